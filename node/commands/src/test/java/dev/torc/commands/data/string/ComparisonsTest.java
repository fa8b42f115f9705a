package dev.torc.commands.data.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compare and set, by the replies that Redis 8.4 documents: the redis-server beside the tests is older. */
class ComparisonsTest {
    private static final String OK = "+OK\r\n";
    private static final String NULL = "$-1\r\n";
    private static final String WRONG_TYPE = "-WRONGTYPE Operation against a key holding the wrong kind of value\r\n";

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void check() {
        commands.close();
    }

    @Test
    void setsOnlyWhatTheCallerExpects() {
        run("set k one");
        assertThat(run("set k two ifeq other")).isEqualTo(NULL);
        assertThat(run("set k two ifeq one")).isEqualTo(OK);
        assertThat(run("set k three ifne two")).isEqualTo(NULL);
        assertThat(run("set k three IFNE one PX 50")).isEqualTo(OK);
        assertThat(run("get k")).isEqualTo("$5\r\nthree\r\n");
        assertThat(run("pttl k")).isEqualTo(":50\r\n");
        assertThat(run("set k four ifeq three keepttl")).isEqualTo(OK);
        assertThat(run("pttl k")).isEqualTo(":50\r\n");
    }

    @Test
    void aMissingKeyIsNotEqualToAnything() {
        assertThat(run("set k v ifeq v")).isEqualTo(NULL);
        assertThat(run("set k v ifdeq 0123456789abcdef")).isEqualTo(NULL);
        assertThat(run("exists k")).isEqualTo(":0\r\n");
        assertThat(run("set k v ifne v")).isEqualTo(OK);
        assertThat(run("set other v ifdne 0123456789abcdef")).isEqualTo(OK);
    }

    @Test
    void comparesDigestsWithoutRegardToCase() {
        run("set k hello");
        String digest = run("digest k").substring(5, 21);
        assertThat(run("set k a ifdne " + digest)).isEqualTo(NULL);
        assertThat(run("set k a ifdeq " + digest.replace(digest.charAt(3), 'g')))
                .isEqualTo(NULL);
        assertThat(run("set k a ifdeq " + digest.toUpperCase(java.util.Locale.ROOT)))
                .isEqualTo(OK);
        assertThat(run("set k b ifdeq short")).isEqualTo("-ERR must be exactly 16 hexadecimal characters\r\n");
        assertThat(run("get k")).isEqualTo("$1\r\na\r\n");
    }

    @Test
    void returnsTheOldValueWhetherItIsReplacedOrNot() {
        run("set k one");
        assertThat(run("set k two ifeq other get")).isEqualTo("$3\r\none\r\n");
        assertThat(run("set k two get ifeq one")).isEqualTo("$3\r\none\r\n");
        assertThat(run("get k")).isEqualTo("$3\r\ntwo\r\n");
    }

    @Test
    void conditionsExcludeEachOther() {
        for (String conditions : new String[] {"nx ifeq a", "ifeq a xx", "ifeq a ifne b", "ifeq", "ifdeq"}) {
            assertThat(run("set k v " + conditions)).as(conditions).isEqualTo("-ERR syntax error\r\n");
        }
    }

    @Test
    void deletesOnlyWhatTheCallerExpects() {
        run("set k one");
        assertThat(run("delex k ifeq two")).isEqualTo(":0\r\n");
        assertThat(run("delex k ifne one")).isEqualTo(":0\r\n");
        assertThat(run("delex k ifeq one")).isEqualTo(":1\r\n");
        assertThat(run("delex k ifeq one")).isEqualTo(":0\r\n");
        run("set k two");
        assertThat(run("delex k")).isEqualTo(":1\r\n");
        assertThat(run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void onlyStringsAreCompared() {
        run("lpush l a");
        assertThat(run("set l v ifeq a")).isEqualTo(WRONG_TYPE);
        assertThat(run("digest l")).isEqualTo(WRONG_TYPE);
        assertThat(run("delex l ifeq a"))
                .isEqualTo("-ERR Key should be of string type if conditions are specified\r\n");
        assertThat(run("delex l")).isEqualTo(":1\r\n");
        run("set k v");
        assertThat(run("delex k if v")).isEqualTo("-ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE\r\n");
        assertThat(run("delex k ifeq")).isEqualTo("-ERR wrong number of arguments for 'delex' command\r\n");
        assertThat(run("digest missing")).isEqualTo(NULL);
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }
}
