package dev.torc.commands.feature.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code redis.call} hands words to a command, and its reply to the script. */
class RedisCallTest {
    private final CommandFixture commands = new CommandFixture();

    @BeforeEach
    void start() {
        commands.server().process(new FakeProcess());
    }

    @AfterEach
    void close() {
        commands.close();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "-tonumber('0'), 0",
        "-42, -42",
        "1700000000123456, 1700000000123456",
        "1e17 - 16, 99999999999999984",
        "0.5, 0.5",
        "1/0, inf"
    })
    void numbersBecomeWords(String number, String word) {
        assertThat(commands.run("eval", "return redis.call('echo', " + number + ")", "0"))
                .isEqualTo("$" + word.length() + "\r\n" + word + "\r\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            redis.call('incr', 'text')                               | 1 | 1
            redis.call('incr')                                       | 1 | 1
            return redis.pcall('incr', 'text')                       | 1 | 1
            error(redis.pcall('incr', 'text'))                       | 1 | 1
            redis.pcall('incr', 'text') redis.pcall('incr') return 1 | 2 | 0
            local _, e = pcall(redis.call, 'incr', 'text') error(e)  | 2 | 1
            redis.call()                                             | 1 | 1
            return redis.error_reply('ERR own')                      | 1 | 1
            """)
    void eachErrorCountsOnce(String script, int errors, int failedScripts) {
        commands.run("set", "text", "a");

        commands.run("eval", script, "0");

        assertThat(commands.run("info", "errorstats")).contains("errorstat_ERR:count=" + errors + "\r\n");
        assertThat(commands.run("info", "commandstats"))
                .containsPattern("cmdstat_eval:.*failed_calls=" + failedScripts);
    }

    @Test
    void shortAndLongRepliesFollowEachOther() {
        String script = """
                for length = 16300, 16400 do
                    for _, text in ipairs({string.rep('a', length), 'b', string.rep('c', 5 * length)}) do
                        if redis.call('echo', text) ~= text then return length end
                    end
                end
                return 0""";
        assertThat(commands.run("eval", script, "0")).isEqualTo(":0\r\n");
    }

    @Test
    void aReplyThatIsTooLargeForTheHeapLeavesNothingForTheNextCall() {
        commands.run("setrange", "large", "202000000", "x");
        String script =
                "local _, problem = pcall(redis.call, 'get', KEYS[1]) return {problem, redis.call('echo', 'next')}";
        assertThat(commands.run("eval", script, "1", "large"))
                .contains("needs more memory")
                .endsWith("$4\r\nnext\r\n");
    }
}
