package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** MULTI and WATCH through a proxy for two shards. The keys b and c are on the first shard, a and d on the second. */
@Large
@SuppressWarnings("NullAway.Init")
class CrossShardTransactionsTest {
    private static ThreeNodes nodes;
    private static ProxyServer proxy;
    private static RedisServer redis;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        redis = RedisServer.start(directory);
        nodes = new ThreeNodes();
        proxy = nodes.proxy();
    }

    @AfterAll
    static void stop() {
        proxy.close();
        nodes.close();
        redis.close();
    }

    @BeforeEach
    void flush() throws IOException {
        say(proxy.port(), "FLUSHALL");
        say(redis.port(), "FLUSHALL");
    }

    /** Sends commands that are separated by semicolons as one pipeline. */
    private static List<RespReply> say(RespConnection client, String script) {
        return client.callAll(Stream.of(script.split("; ", -1))
                .map(command -> List.of(command.split(" ", -1)))
                .toList());
    }

    private static List<RespReply> say(int port, String script) throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", port)) {
            return say(client, script);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MULTI; SET a 1; SET b 5; INCR a; LPUSH b x; INCR b; GET c; EXEC; MGET a b",
                "MULTI; SET b 1; SET c 2; MGET c b; EXEC",
                "SET a 0; MULTI; MSET a 1 b 2 c 3 d 4; MGET d c b a e; DEL a b e; EXISTS a b c d d; EXEC; MGET a c",
                "MULTI; PING; SET a 1; PUBLISH news x; SET b 1; ECHO hi; UNWATCH; EXEC",
                "MSET a 1 b 2; MULTI; DBSIZE; FLUSHDB; SET b 3; DBSIZE; KEYS *; RANDOMKEY; EXEC",
                "MULTI; EVAL return(redis.call('INCR',KEYS[1])) 1 b; EVAL return(redis.call('INCR',KEYS[1])) 1 a;"
                        + " EVALSHA 0000000000000000000000000000000000000000 1 b; BLPOP c 0; EXEC",
                "WATCH a b; WATCH c; MULTI; SET d 1; EXEC; WATCH b; MULTI; INCR a; EXEC",
                "WATCH a b; SET b 1; MULTI; SET a 1; SET b 2; EXEC; MGET a b",
                "WATCH a b; SET a 1; MULTI; SET a 2; SET b 2; EXEC; MGET a b",
                "WATCH a b; MULTI; EXEC; WATCH a b; SET b 1; UNWATCH; MULTI; SET a 2; SET b 2; EXEC",
                "MULTI; SET a 1; SET b; SET b 1; EXEC; MGET a b",
                "MULTI; SET a 1; SET b 1; DISCARD; MGET a b"
            })
    void repliesAreThoseOfRedis(String script) throws IOException {
        assertThat(say(proxy.port(), script)).isEqualTo(say(redis.port(), script));
        say(proxy.port(), "FLUSHALL");
        say(redis.port(), "FLUSHALL");
        assertThat(say(proxy.port(), "HELLO 3; " + script).stream().skip(1))
                .containsExactlyElementsOf(
                        say(redis.port(), "HELLO 3; " + script).stream().skip(1).toList());
    }

    @Test
    void aTransactionWithUnchangedWatchedKeysIsRetried() throws IOException {
        say(nodes.port(1), "MULTI; SET a abandoned; TORC PREPARE holder.1 15495 0 3300");

        assertThat(say(proxy.port(), "WATCH b d; MULTI; SET a 1; SET c 1; EXEC")
                        .getLast()
                        .wire())
                .isEqualTo("*2\r\n+OK\r\n+OK\r\n");
        assertThat(say(proxy.port(), "MSET b 2 d 2; MULTI; SET a 3; SET c 3; EXEC")
                        .getLast()
                        .items())
                .as("no connection keeps a watch")
                .hasSize(2);
    }

    @Test
    void invalidateTakesEffectAtItsPlaceOnAllShards() throws IOException {
        List<RespReply> replies = say(
                proxy.port(),
                "SET a 1 TAGS 1 t; SET b 1 TAGS 1 t; MULTI; INVALIDATE TAG t; SET c 2 TAGS 1 t; EXEC; MGET a b c");

        assertThat(replies.get(5).wire()).isEqualTo("*2\r\n+OK\r\n+OK\r\n");
        assertThat(replies.getLast().wire()).isEqualTo("*3\r\n$-1\r\n$-1\r\n$1\r\n2\r\n");
    }

    @Test
    void aTransactionLoadsAScriptOnAllShardsAndAcceptsWait() throws IOException {
        String digest = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
        List<RespReply> replies = say(
                proxy.port(),
                "MULTI; SCRIPT FLUSH; SCRIPT EXISTS %s; SET a 1; SET b 1; WAIT 9 0; WAITAOF 0 0 0; EXEC"
                        .formatted(digest));
        assertThat(replies.getLast().wire().replace("\r\n", " "))
                .matches("\\*6 \\+OK \\*1 :0 \\+OK \\+OK :0 \\*2 :[01] :0 "); // a shard has no replica

        try (RespConnection client = new RespConnection("127.0.0.1", proxy.port(), 60_000)) {
            client.expect("MULTI");
            client.expect("SCRIPT", "LOAD", "return 1");
            client.expect("EVALSHA", digest, "1", "a");
            client.expect("EVALSHA", digest, "1", "b");
            assertThat(client.expect("EXEC").wire()).isEqualTo("*3\r\n$40\r\n" + digest + "\r\n:1\r\n:1\r\n");
        }
    }

    @Test
    void aCommandThatCannotSpanShardsIsQueuedAndFailsTheWholeTransaction() throws IOException {
        List<RespReply> replies = say(proxy.port(), "MULTI; SET a 1; RENAME a b; EXEC; EXISTS a b");

        assertThat(replies.get(2).text()).isEqualTo("QUEUED");
        assertThat(replies.get(3).text()).startsWith("CROSSSLOT");
        assertThat(replies.get(4).text()).isEqualTo("0");
    }

    @Test
    void ifOneShardRefusesItsCommandsNoneRuns() throws IOException {
        for (int full = 0; full < 2; full++) {
            say(nodes.port(full), "CONFIG SET maxmemory-policy noeviction maxmemory 1");
            List<RespReply> replies = say(proxy.port(), "MULTI; SET a 1; SET b 1; EXEC; EXISTS a b");
            say(nodes.port(full), "CONFIG SET maxmemory 0");

            assertThat(replies.get(3).text()).startsWith("EXECABORT").contains("OOM");
            assertThat(replies.get(4).text()).isEqualTo("0");
        }
    }

    @Test
    void aTrackingClientDropsWhatItHasReadInParts() throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", proxy.port())) {
            say(client, "HELLO 3; CLIENT TRACKING ON; MULTI; GET a; GET b; EXEC");

            assertThat(client.read().wire()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n_\r\n");
        }
    }

    @Test
    void theShardsAbortAPartThatNobodyDecides() throws IOException {
        say(nodes.port(0), "MULTI; SET b abandoned; TORC PREPARE ticket.1 3300 0 15495");

        assertThat(say(proxy.port(), "GET b").getFirst().wire()).isEqualTo("$-1\r\n");
    }

    @Test
    void theShardsCommitAPartThatWasDecided() throws IOException {
        say(nodes.port(0), "MULTI; SET b 1; TORC PREPARE other.1 3300 0 15495");
        say(nodes.port(1), "TORC TICKET other 15495; MULTI; SET a 1; TORC DECIDE other.1 15495 0 3300");

        assertThat(say(proxy.port(), "MGET a b").getFirst().wire()).isEqualTo("*2\r\n$1\r\n1\r\n$1\r\n1\r\n");
    }
}
