package dev.torc.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the replies to invalid commands with redis-server's, since clients compare error texts. */
@Large
class ErrorTextsRedisTest {
    @TempDir
    static Path directory;

    private static RedisServer redis;
    private static RespConnection raw;
    private static CommandFixture torc;

    @BeforeAll
    static void start() throws Exception {
        redis = RedisServer.startNewer(directory, "--save", "");
        raw = new RespConnection("127.0.0.1", redis.port());
        torc = new CommandFixture();
        for (String line : List.of("SET string text", "SET max 9223372036854775807", "RPUSH list x")) {
            String[] words = line.split(" ", -1);
            assertThat(torc.run(words)).isEqualTo(raw.call(words).wire());
        }
    }

    @AfterAll
    static void stop() throws Exception {
        torc.close();
        raw.close();
        redis.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LSET list 9 x",
                "LPOS list x COUNT -1",
                "LPOS list x MAXLEN -1",
                "SET k v EX 0",
                "GETEX string PX -1",
                "DECRBY max -9223372036854775808",
                "SETRANGE string -1 x",
                "SETRANGE string 536870911 xx",
                "LCS list string",
                "LCS string max LEN IDX",
                "COPY string string",
                "RESTORE string 0 x",
                "RESTORE new 0 x",
                "RESTORE new -1 x",
                "RESTORE new 0 x IDLETIME -1",
                "RESTORE new 0 x FREQ 256",
                "EXPIRE string 1 NX XX",
                "EXPIRE string 1 GT LT",
                "EXPIRE string 1 bogus",
                "SORT string",
                "SWAPDB x 1",
                "SWAPDB 1 x",
                "CLIENT LIST ID x",
                "CLIENT KILL ID 0",
                "CLIENT UNBLOCK 1 bogus",
                "CLIENT LIST TYPE bogus",
                "CLIENT KILL USER bogus",
                "FAILOVER ABORT",
                "FAILOVER TIMEOUT 0",
                "FAILOVER",
                "REPLICAOF no two",
                "LATENCY GRAPH bogus",
                "XADD stream 0-0 f v",
                "XADD stream x f v",
                "XADD stream MAXLEN 1 MINID 1 * f v",
                "XADD stream MAXLEN -1 * f v",
                "XADD stream MAXLEN 1 LIMIT 1 * f v",
                "XRANGE stream x +",
                "XRANGE stream (18446744073709551615-18446744073709551615 +",
                "XREAD GROUP g c STREAMS stream 0",
                "XREADGROUP STREAMS stream 0",
            })
    void invalidCommandsGetRedissReplies(String line) {
        String[] words = line.split(" ", -1);
        String expected = raw.call(words).wire();
        assertThat(expected).startsWith("-");
        assertThat(torc.run(words)).isEqualTo(expected);
    }

    @Test
    void helloOfAClientWithoutPasswordGetsAnErrorThatBeginsLikeRediss() throws IOException {
        String start = "-NOAUTH HELLO must be called with the client already authenticated";
        raw.call("CONFIG", "SET", "requirepass", "secret");
        torc.run("CONFIG", "SET", "requirepass", "secret");
        try (RespConnection other = new RespConnection("127.0.0.1", redis.port(), 10_000)) {
            assertThat(other.call("HELLO", "3").wire()).startsWith(start);
            Client stranger = torc.newClient();
            stranger.authenticated(false);
            assertThat(torc.run(stranger, "HELLO", "3")).startsWith(start);
        } finally {
            raw.call("CONFIG", "SET", "requirepass", "");
            torc.run("CONFIG", "SET", "requirepass", "");
        }
    }

    /** Long texts go on in Torc's own words. */
    @ParameterizedTest
    @ValueSource(strings = {"OBJECT FREQ string", "DEBUG SLEEP 0"})
    void longErrorsBeginLikeRediss(String line) {
        String[] words = line.split(" ", -1);
        assertThat(raw.call(words).wire()).startsWith("-ERR ");
        assertThat(torc.run(words)).startsWith(raw.call(words).wire().substring(0, 30));
    }
}
