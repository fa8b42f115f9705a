package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Some state belongs to a connection: WAIT, CLIENT REPLY, CLIENT TRACKING and subscriptions. The proxy keeps it
 * although clients share connections to nodes.
 */
@Large
@Timeout(60)
@SuppressWarnings("NullAway.Init")
class OwnConnectionsTest {
    private static final String ALL_CHANGED = ">2 $10 invalidate _ ";

    private static RedisServer server;
    private static RedisServer replica;
    private static ProxyServer proxy;
    private TestClient client;
    private TestClient other;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = RedisServer.start(Files.createDirectories(directory.resolve("a")), "--save", "");
        replica = RedisServer.start(
                Files.createDirectories(directory.resolve("b")),
                "--save",
                "",
                "--replicaof",
                "127.0.0.1 " + server.port());
        await().until(() -> server.text("INFO", "replication").contains("state=online"));
        proxy = TestProxy.to(server.port());
    }

    @AfterAll
    static void stop() {
        proxy.close();
        replica.close();
        server.close();
    }

    @BeforeEach
    void connect() {
        client = new TestClient(proxy.port());
        other = new TestClient(proxy.port());
        other.say("FLUSHALL");
    }

    @AfterEach
    void disconnect() {
        client.close();
        other.close();
    }

    private void track(String options) {
        assertThat(client.say("HELLO 3")).startsWith("%7 ");
        assertThat(client.say("CLIENT TRACKING ON" + options)).isEqualTo("+OK ");
    }

    // ---- WAIT

    @Test
    void waitCountsTheReplicasThatHaveAClientsWrites() {
        client.say("SET a 1");
        assertThat(client.say("WAIT 1 0")).isEqualTo(":1 ");
        assertThat(replica.text("GET", "a")).isEqualTo("1");
        long start = System.nanoTime();
        assertThat(client.say("WAIT 2 100")).isEqualTo(":1 ");
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(90_000_000);
        assertThat(client.say("WAIT x 0")).startsWith("-ERR");
    }

    @Test
    void waitDoesNotCountWritesOfALostNode() {
        client.say("SET a 1");
        server.command("CLIENT", "KILL", "TYPE", "normal");
        await().until(() -> other.say("GET a").equals("$1 1 "));
        assertThat(client.say("WAIT 1 0")).startsWith("-UNCERTAIN ");
        client.say("SET a 2");
        assertThat(client.say("WAIT 1 0")).isEqualTo(":1 ");
    }

    // ---- CLIENT REPLY and PAUSE

    @Test
    void clientsMayTurnRepliesOff() {
        client.queue("CLIENT", "REPLY", "SKIP");
        client.queue("SET", "a", "1");
        client.queue("GET", "a");
        assertThat(client.reply()).isEqualTo("$1 1 ");
        client.queue("CLIENT", "REPLY", "OFF");
        client.queue("INCR", "a");
        client.queue("PING");
        client.queue("MGET", "a", "b");
        client.queue("CLIENT", "REPLY", "SKIP");
        client.queue("INCR", "a");
        client.queue("CLIENT", "REPLY", "ON");
        assertThat(client.reply()).isEqualTo("+OK ");
        assertThat(client.say("GET a")).isEqualTo("$1 3 ");
        assertThat(client.say("CLIENT REPLY maybe")).startsWith("-ERR syntax error");
    }

    @Test
    void aPauseHoldsWritesOrAllCommands() {
        assertThat(client.say("CLIENT PAUSE 20000 WRITE")).isEqualTo("+OK ");
        assertThat(client.say("GET a")).isEqualTo("$-1 ");
        other.queue("SET", "a", "1");
        other.flush();
        assertThat(client.say("GET a")).isEqualTo("$-1 ");
        assertThat(client.say("CLIENT UNPAUSE")).isEqualTo("+OK ");
        assertThat(other.reply()).isEqualTo("+OK ");

        long start = System.nanoTime();
        client.say("CLIENT PAUSE 100");
        assertThat(client.say("GET a")).isEqualTo("$1 1 ");
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(100_000_000);
        assertThat(client.say("CLIENT PAUSE x")).startsWith("-ERR timeout");
        assertThat(client.say("CLIENT PAUSE 1 some")).startsWith("-ERR CLIENT PAUSE mode");
    }

    // ---- CLIENT TRACKING

    @Test
    void clientsHearOfChangesOfKeysThatTheyHaveRead() {
        other.say("SET a 1");
        assertThat(client.say("CLIENT TRACKING ON")).startsWith("-ERR").contains("HELLO 3");
        track("");
        assertThat(client.say("CLIENT TRACKINGINFO")).isEqualTo("%3 $5 flags ~1 $2 on $8 redirect :0 $8 prefixes *0 ");
        assertThat(client.say("GET a")).isEqualTo("$1 1 ");
        other.say("SET b 1");
        other.say("SET a 2");
        assertThat(client.reply()).isEqualTo(">2 $10 invalidate *1 $1 a ");
        assertThat(client.say("GET a")).isEqualTo("$1 2 ");
        assertThat(client.say("CLIENT TRACKING OFF")).isEqualTo("+OK ");
        other.say("SET a 3");
        assertThat(client.say("GET a")).isEqualTo("$1 3 ");
    }

    @Test
    void trackingOptionsWorkAsWithoutTheProxy() {
        track(" BCAST PREFIX user: NOLOOP");
        other.say("SET other 1");
        client.say("SET user:1 own");
        other.say("SET user:2 1");
        assertThat(client.reply()).isEqualTo(">2 $10 invalidate *1 $6 user:2 ");
        assertThat(client.say("CLIENT TRACKING ON")).startsWith("-ERR You can't switch BCAST mode");
        client.say("CLIENT TRACKING OFF");
        track(" OPTIN");
        client.say("GET a");
        assertThat(client.say("CLIENT CACHING YES")).isEqualTo("+OK ");
        assertThat(client.say("MGET b c")).isEqualTo("*2 _ _ ");
        client.say("GET d");
        other.say("MSET a 1 d 1");
        other.say("SET c 1");
        assertThat(client.reply()).isEqualTo(">2 $10 invalidate *1 $1 c ");
        assertThat(client.say("CLIENT CACHING NO")).startsWith("-ERR CLIENT CACHING NO");
    }

    /** This node refuses CLIENT CAPA, as an earlier release does. */
    @Test
    void theWishForConfirmedDeletesIsPassedOnAndMayBeRefused() {
        other.say("SET a 1");
        server.command("CONFIG", "RESETSTAT");
        assertThat(client.say("CLIENT CAPA confirmed-deletes")).isEqualTo("+OK ");

        assertThat(client.say("DEL a")).isEqualTo(":1 ");

        // The new connection has also told of its reads.
        assertThat(server.text("INFO", "everything")).contains("errorstat_ERR:count=2");
    }

    @Test
    void aLostNodeInvalidatesAllKeys() {
        track("");
        client.say("GET a");
        server.command("CLIENT", "KILL", "TYPE", "normal");
        assertThat(client.reply()).isEqualTo(ALL_CHANGED);
        await().until(() -> other.say("SET a 1").equals("+OK "));
        assertThat(client.say("GET a")).isEqualTo("$1 1 ");
        other.say("SET a 2");
        assertThat(client.reply()).isEqualTo(">2 $10 invalidate *1 $1 a ");
    }

    /**
     * A client caches everything that it reads, with many requests in flight. In the end its cache agrees with the
     * server.
     */
    @Test
    void invalidationsNeverOvertakeTheReplyWithTheOldValue() {
        track("");
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        AtomicBoolean reading = new AtomicBoolean(true);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; reading.get(); i++) {
                other.say("SET key" + i % 7 + " " + i);
            }
        });
        Map<String, String> cache = new HashMap<>();
        for (int round = 0; round < 100; round++) {
            int[] keys = random.ints(50, 0, 7).toArray();
            for (int key : keys) {
                client.queue("GET", "key" + key);
            }
            for (int key : keys) {
                cache.put("$key" + key, replyOrForget(cache));
            }
        }
        reading.set(false);
        writer.join();
        client.queue("ECHO", "end");
        for (int key = 0; key < 7; key++) { // the node sends all invalidations before these replies
            client.queue("EXISTS", "key" + key);
            replyOrForget(cache);
        }
        replyOrForget(cache);
        cache.forEach((key, value) -> assertThat(other.say("GET " + key.substring(1)))
                .as("%s, seed %d", key, seed)
                .isEqualTo(value));
    }

    private String replyOrForget(Map<String, String> cache) {
        while (true) {
            String reply = client.reply();
            if (!reply.startsWith(">")) {
                return reply;
            }
            cache.remove("$" + reply.split(" ", -1)[5]);
        }
    }

    // ---- order

    @Test
    void repliesToSubscriptionsKeepTheirPlace() {
        client.queue("SUBSCRIBE", "a", "b");
        client.queue("GET", "x");
        client.queue("PING", "y");
        client.queue("UNSUBSCRIBE", "c", "a", "b");
        client.queue("GET", "x");
        client.queue("UNSUBSCRIBE", "d", "e");
        client.queue("ECHO", "end");
        assertThat(client.reply()).isEqualTo("*3 $9 subscribe $1 a :1 ");
        assertThat(client.reply()).isEqualTo("*3 $9 subscribe $1 b :2 ");
        assertThat(client.reply()).startsWith("-ERR Can't execute 'get'");
        assertThat(client.reply()).isEqualTo("*2 $4 pong $1 y ");
        assertThat(client.reply()).isEqualTo("*3 $11 unsubscribe $1 c :2 ");
        assertThat(client.reply()).isEqualTo("*3 $11 unsubscribe $1 a :1 ");
        assertThat(client.reply()).isEqualTo("*3 $11 unsubscribe $1 b :0 ");
        assertThat(client.reply()).isEqualTo("$-1 ");
        assertThat(client.reply()).isEqualTo("*3 $11 unsubscribe $1 d :0 ");
        assertThat(client.reply()).isEqualTo("*3 $11 unsubscribe $1 e :0 ");
        assertThat(client.reply()).isEqualTo("$3 end ");
    }

    @Test
    void laterCommandsWaitForABlockedOne() {
        client.queue("BLPOP", "list", "0");
        client.queue("SET", "after", "1");
        client.flush();
        await().until(() -> other.say("INFO clients").contains("blocked_clients:1"));
        assertThat(other.say("EXISTS after")).isEqualTo(":0 ");
        other.say("RPUSH list x");
        assertThat(client.reply()).isEqualTo("*2 $4 list $1 x ");
        assertThat(client.reply()).isEqualTo("+OK ");
        assertThat(other.say("INFO clients")).contains("blocked_clients:0");
    }

    @Test
    void aDisconnectedClientGetsNoElement() {
        client.queue("BLPOP", "list", "0");
        client.queue("GET", "x");
        client.flush();
        await().until(() -> server.text("INFO", "clients").contains("blocked_clients:1"));
        client.close();
        await().until(() -> server.text("INFO", "clients").contains("blocked_clients:0"));
        assertThat(other.say("RPUSH list x")).isEqualTo(":1 ");
        assertThat(other.say("LLEN list")).isEqualTo(":1 ");
    }

    // ---- large values

    @Test
    void largeValuesUseASeparateConnection() {
        other.ask("SET", "large", "x".repeat(1_000_000));
        client.say("GET small");
        List<String> before = readingConnections();
        for (int i = 0; i < 3; i++) {
            assertThat(client.say("GET large")).hasSizeGreaterThan(1_000_000);
        }
        assertThat(readingConnections()).filteredOn(id -> !before.contains(id)).hasSize(1);
    }

    /** Returns the ids of the server's connections, without those that ask for the topology from time to time. */
    private static List<String> readingConnections() {
        return server.text("CLIENT", "LIST", "TYPE", "normal")
                .lines()
                .filter(line -> line.matches(".* cmd=(get|ping) .*"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }
}
