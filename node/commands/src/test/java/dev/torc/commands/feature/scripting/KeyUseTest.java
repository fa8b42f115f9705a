package dev.torc.commands.feature.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which scripts lock only their keys. */
class KeyUseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            return server.call('get', KEYS[1])                             | true
            return server.sha1hex(server.SERVER_NAME)                      | true
            local server = ARGV[1] return redis.call('set', KEYS[1], server) | true
            return server.call('get', 'other')                             | false
            return server.pcall('get', ARGV[1])                            | false
            local server = server return server.call('get', 'other')       | false
            local server = redis return server.call('get', KEYS[1])        | false
            local call = server.call return call('get', 'other')           | false
            return server[ARGV[1]]('get', 'other')                         | false
            """)
    void serverCountsAsRedis(String source, boolean keepsToKeys) {
        check(source, keepsToKeys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            for _, key in ipairs(KEYS) do redis.call('del', key) end                 | true
            local function get(key) return redis.call('get', key) end get(KEYS[1])   | true
            local keys = KEYS local a = unpack(keys) redis.call('del', a, keys[2])   | true
            for key in ipairs(KEYS) do redis.call('del', key) end                    | false
            local _, list = ipairs(KEYS) list[1] = 'other' redis.call('get', KEYS[1]) | false
            local keys = KEYS keys[1] = 'other' redis.call('get', KEYS[1])           | false
            redis.call('bitop', unpack(ARGV))                                        | false
            """)
    void keysAreFollowedThroughVariables(String source, boolean keepsToKeys) {
        check(source, keepsToKeys);
    }

    private static void check(String source, boolean keepsToKeys) {
        try (CommandFixture commands = new CommandFixture()) {
            commands.server().process(new FakeProcess());
            String sha1 = commands.run("script", "load", source).split("\r\n", -1)[1];

            Script script = Objects.requireNonNull(
                            ScriptCache.of(commands.server()).find(sha1))
                    .use();

            assertThat(script.keepsToKeys()).isEqualTo(keepsToKeys);
        }
    }
}
