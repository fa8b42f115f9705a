package dev.torc.commands.feature.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.script.value.LuaString;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeseenCommandsTest {
    /** In each source, W stands for a write and K for a call of KEYS. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            W return K                                                  ; keys
            W for _, k in ipairs(K) do end                              ; keys
            W if #K > 0 then return 1 end                               ; keys
            W repeat local c = redis.pcall('SCAN', 0) until c           ; scan
            W while true do K break end                                 ; keys
            if x then W end K                                           ; keys
            if x then return end W K                                    ; keys
            for i = 1, 2 do W break end K                               ; keys
            local call = redis.call call('del', 'k') call('flushdb')    ; flushdb
            local function f() return K end W f()                       ; keys
            local function f() W return 1 end f() K                     ; keys
            local function f() f() end W f() K                          ; keys
            K W                                                         ; ""
            W if x then K end                                           ; ""
            W return x and K                                            ; ""
            W while x do K end                                          ; ""
            W if x then return end K                                    ; ""
            W repeat if x then break end K until true                   ; ""
            for i = 1, 2 do if x then return end W end K                ; ""
            local function f() K end W                                  ; ""
            local function f() K end W return {f}                       ; ""
            local function f() if x then return end K end W f()         ; ""
            W if x then redis.call('INVALIDATE', 'TAG', 't') end        ; invalidate|tag
            W redis.call('invalidate', ARGV[1], ARGV[2])                ; invalidate|family
            W pcall(function() redis.call('invalidate', 'all') end)     ; invalidate|all
            """)
    void findsWhatMustBePossibleBeforeTheFirstWrite(String source, String commands) {
        String text = source.replaceAll("\\bW\\b", "redis.call('set', 'k', 1)")
                .replaceAll("\\bK\\b", "redis.call('keys', '*')");
        Script script = Script.compile(LuaString.of(text), CommandFixture.ALL_COMMANDS);
        assertThat(script.foreseen().stream().map(CommandSpec::fullName).collect(Collectors.joining(" ")))
                .isEqualTo(commands);
    }
}
