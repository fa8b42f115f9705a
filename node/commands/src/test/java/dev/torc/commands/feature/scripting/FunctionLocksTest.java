package dev.torc.commands.feature.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ScriptHandler;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.data.string.StringCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which functions lock only their keys. */
class FunctionLocksTest {
    private static final String READS_ITS_KEY = "function(keys) return redis.call('get', keys[1]) end";
    private static final String READS_ANOTHER_KEY = "function() return redis.call('incr', 'other') end";

    private final Watched fcall = new Watched();
    private final CommandFixture commands = commands(fcall);

    /** FCALL, and what it holds when it runs. */
    private static final class Watched implements ScriptHandler {
        private final FunctionCall real = new FunctionCall();
        final List<Boolean> heldAll = new ArrayList<>();
        Runnable afterChoiceOfLocks = () -> {};

        @Override
        public boolean usesAnyKey(Call call) {
            boolean any = real.usesAnyKey(call);
            afterChoiceOfLocks.run();
            return any;
        }

        @Override
        public @Nullable Set<ScriptFlag> flags(Call call) {
            return real.flags(call);
        }

        @Override
        public void run(Call call) {
            heldAll.add(call.inner().holdsAllLocks());
            real.run(call);
        }
    }

    private static CommandFixture commands(ScriptHandler fcall) {
        CommandRegistry.Builder all = CommandRegistry.builder();
        StringCommands.register(all);
        all.onScript("fcall", fcall).on("function|load", Locking.ALL, FunctionCommands::load);
        CommandFixture commands = new CommandFixture(all.build());
        commands.server().process(new FakeProcess());
        return commands;
    }

    @AfterEach
    void close() {
        commands.close();
    }

    private static String library(String variables, String function) {
        return "#!lua name=lib\n" + variables + " redis.register_function('f', " + function + ")";
    }

    private void load(String library) {
        assertThat(commands.run("function", "load", "replace", library)).isEqualTo("$3\r\nlib\r\n");
    }

    private boolean locksAll(String variables, String body) {
        load(library(Objects.requireNonNullElse(variables, ""), "function(keys, args) " + body + " end"));
        assertThat(commands.run("fcall", "f", "2", "a", "b", "c")).doesNotStartWith("-");
        return fcall.heldAll.getLast();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            | return redis.call('get', keys[1])
            | local key = keys[1] redis.call('set', key, args[1])
            | for i = 1, #keys do redis.call('incr', keys[i]) end
            | local n = 0 local function add(key) n = n + redis.call('incr', key) end add(keys[1]) add(keys[2])
            local function get(key) return redis.call('get', key) end             | get(keys[1]) get(keys[2])
            local all = function(list) redis.call('mget', unpack(list)) end       | all(keys)
            local function f(k, n) if n > 0 then f(k, n - 1) end redis.call('get', k) end | f(keys[1], 3)
            local function less(a, b) return a < b end                            | table.sort(args, less)
            local HOUR = 60 * 60 local DAY = 24 * HOUR                            | redis.call('setex', keys[1], DAY, 1)
            local LIMITS = {free = 1, paid = 9}                                   | return LIMITS[args[1]] or #LIMITS
            local n = 0 redis.register_function('g', function() n = n + 1 end)    | return 1
            """)
    void theseLockOnlyTheirKeys(String variables, String body) {
        assertThat(locksAll(variables, body)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            | redis.call('get', args[1])
            | redis.call('get', keys[1] .. ':more')
            | keys = args redis.call('get', keys[1])
            | keys[1] = 'other' redis.call('get', keys[1])
            | table.insert(keys, 1, 'other') redis.call('get', keys[1])
            | local key = keys[1] key = 'other' redis.call('get', key)
            | for _, key in ipairs(args) do redis.call('get', key) end
            | loadstring('redis.call([[get]], [[other]])')()
            local function get(key) redis.call('get', key) end                    | get(keys[1]) get('other')
            local function get(key) redis.call('get', key) end                    | get(keys[1]) pcall(get, 'other')
            local function get(list) redis.call('get', list[1]) end               | get(keys) get(args)
            local function f(k) redis.call('get', k) if k ~= 'x' then f('x') end end | f(keys[1])
            local function put(...) (...)[1] = 'other' end                        | put(keys) redis.call('get', keys[1])
            local function put(list) list[1] = 'other' end                        | put(keys) redis.call('get', keys[1])
            local function same(list) return list end                             | same(keys)[1] = 'other'
            local KEY = 'other'                                                   | redis.call('get', KEY)
            """)
    void theseMayUseOtherKeys(String variables, String body) {
        assertThat(locksAll(variables, body)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            local n = 0                                                           | n = n + 1
            local n = 0 redis.register_function('g', function() n = n + 1 end)    | return n
            local n = 0 local function add() n = n + 1 end local function g() add() end | g()
            local seen = {}                                                       | seen[keys[1]] = true
            local seen = {}                                                       | table.insert(seen, 1)
            local seen = {} local alias = seen                                    | alias.a = 1
            local seen = {} redis.register_function('g', function() seen.a = 1 end) | return seen.a
            local seen = {{}}                                                     | seen[1].a = 1
            local seen = nil or {}                                                | seen.a = 1
            local function new() local n = 0 return function() n = n + 1 end end local add = new() | add()
            local function g() end redis.register_function('g', function() g = nil end) | g()
            """)
    void theseUseVariablesThatChange(String variables, String body) {
        assertThat(locksAll(variables, body)).isTrue();
    }

    @Test
    void aFunctionMayBeRegisteredByNamedArguments() {
        load("#!lua name=lib\nlocal read = " + READS_ITS_KEY
                + " redis.register_function{function_name = 'f', callback = read, flags = {'no-writes'}}");
        commands.run("set", "a", "1");

        assertThat(commands.run("fcall", "f", "1", "a")).isEqualTo("$1\r\n1\r\n");
        assertThat(fcall.heldAll).containsExactly(false);
    }

    @Test
    void aFunctionThatWasReplacedAfterItsLocksWereChosenGetsAll() {
        load(library("", READS_ITS_KEY));
        Libraries libraries = Libraries.of(commands.server());
        Library next = Library.load(library("", READS_ANOTHER_KEY), commands.server(), new LoadBudget());
        fcall.afterChoiceOfLocks = () -> libraries.store.changeLocally(libraries.edit(
                draft -> {
                    draft.put(next);
                    return ChangeResult.ok();
                },
                false));

        assertThat(commands.run("fcall", "f", "1", "a")).isEqualTo(":1\r\n");
        assertThat(fcall.heldAll).containsExactly(false, true);
    }

    @Test
    void aTransactionLocksAllForItsFunctions() {
        load(library("", READS_ITS_KEY));
        commands.client().inExec(true);

        assertThat(commands.run("fcall", "f", "1", "a")).isEqualTo("$-1\r\n");
        assertThat(fcall.heldAll).containsExactly(true);
    }

    @Test
    void aLibraryThatWouldTakeLongToCheckLocksAllFromThereOn() {
        load("#!lua name=lib\nlocal function long() " + "type(1) ".repeat(2_000) + "end"
                + " for i = 1, 1000 do redis.register_function('f' .. i, function() long() end) end");

        commands.run("fcall", "f1", "1", "a");
        commands.run("fcall", "f1000", "1", "a");

        assertThat(fcall.heldAll).containsExactly(false, true);
    }
}
