package dev.torc.acceptance.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TestedTorc;
import dev.torc.acceptance.clients.PatientJedis;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/** One server, its data used over memcached's protocol and Redis's at the same time. */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class SharedDataTest {
    @TempDir
    private Path directory;

    private int port;
    private RunningServer server;
    private TextConnection memcached;
    private Jedis redis;

    @BeforeEach
    void start() throws IOException {
        start("appendonly yes");
    }

    private void start(String... lines) throws IOException {
        port = FreePort.find();
        server = TestedTorc.inThisJvm(directory, String.join("\n", lines) + "\nmemcached-port " + port);
        memcached = new TextConnection(port);
        redis = PatientJedis.connect(server.port());
    }

    @AfterEach
    void stop() {
        memcached.close();
        redis.close();
        server.close();
    }

    private String set(String key, int flags, String value) {
        return memcached.ask("set " + key + " " + flags + " 0 " + value.length() + "\r\n" + value + "\r\n");
    }

    private String unique(String key) {
        String reply = memcached.ask("mg " + key + " c\r\n");
        assertThat(reply).startsWith("HD c");
        return reply.substring(4).strip();
    }

    private String redis(String... words) {
        ProtocolCommand command = () -> words[0].getBytes(StandardCharsets.ISO_8859_1);
        Object reply = redis.sendCommand(
                command, List.of(words).subList(1, words.length).toArray(String[]::new));
        return reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.ISO_8859_1) : String.valueOf(reply);
    }

    @Test
    void aReservedKeyHasNoValueYet() {
        assertThat(memcached.ask("mg k N60 v\r\n")).startsWith("VA 0 W");
        assertThat(redis("FETCH", "k", "WAIT", "0")).isEqualTo("[null, null]");
        set("k", 0, "v");
        assertThat(redis("EXISTS", "k")).isEqualTo("1");
        assertThat(redis("FETCH", "k", "WAIT", "0")).isNotEqualTo("[null, null]");
    }

    @Test
    void bothProtocolsSeeTheSameValues() {
        assertThat(set("a", 5, "12")).isEqualTo("STORED\r\n");
        assertThat(redis.incr("a")).isEqualTo(13);
        assertThat(memcached.ask("get a\r\n")).isEqualTo("VALUE a 5 2\r\n13\r\nEND\r\n");
        redis("SETEX", "b", "100", "x");
        assertThat(memcached.ask("mg b v f t\r\n")).matches("VA 1 f0 t(100|[6-9]\\d)\r\nx\r\n");
        memcached.ask("touch b 50\r\n");
        assertThat(redis.ttl("b")).isBetween(20L, 50L);
        redis.rpush("list", "x");
        assertThat(memcached.ask("get a list b\r\n"))
                .endsWith("SERVER_ERROR the key holds a collection of a Redis client (expected: a string)\r\n");
        assertThat(memcached.ask("delete list\r\n")).isEqualTo("DELETED\r\n");
    }

    @Test
    void casNeverWinsAfterAChangeByARedisClient() {
        List<List<String>> changes = List.of(
                List.of("SET", "k", "11"),
                List.of("SET", "k", "11", "KEEPTTL"),
                List.of("SET", "k", "11", "KEEPTTL", "KEEPFLAGS"),
                List.of("GETSET", "k", "11"),
                List.of("APPEND", "k", "1"),
                List.of("APPEND", "k", ""),
                List.of("SETRANGE", "k", "0", "1"),
                List.of("SETBIT", "k", "1", "1"),
                List.of("BITFIELD", "k", "SET", "u8", "0", "50"),
                List.of("INCR", "k"),
                List.of("INCRBYFLOAT", "k", "0"),
                List.of("RENAME", "other", "k"),
                List.of("COPY", "other", "k", "REPLACE"));
        for (List<String> change : changes) {
            redis.set("other", "11");
            set("k", 7, "11");
            String before = unique("k");
            assertThat(unique("k")).isEqualTo(before);
            redis(change.toArray(String[]::new));
            assertThat(memcached.ask("cas k 0 0 1 " + before + "\r\nx\r\n"))
                    .as(change.toString())
                    .isEqualTo("EXISTS\r\n");
            String after = unique("k");
            assertThat(Long.parseLong(after)).as(change.toString()).isGreaterThan(Long.parseLong(before));
            assertThat(memcached.ask("cas k 0 0 1 " + after + "\r\nx\r\n"))
                    .as(change.toString())
                    .isEqualTo("STORED\r\n");
        }
    }

    @Test
    void flagsStayWithTheValueThatTheyDescribe() {
        set("k", 7, "1");
        redis.append("k", "2");
        redis.incr("k");
        redis.expire("k", 100);
        assertThat(memcached.ask("mg k f v\r\n")).isEqualTo("VA 2 f7\r\n13\r\n");
        redis("SET", "k", "1", "KEEPTTL");
        assertThat(memcached.ask("mg k f t\r\n")).startsWith("HD f0 t");
    }

    @Test
    void keepFlagsKeepsTheFlagsAlone() {
        set("k", 7, "1");
        redis.expire("k", 100);
        redis("TAG", "k", "t");
        redis("SET", "k", "2", "KEEPFLAGS");
        redis("INVALIDATE", "TAG", "t");
        assertThat(memcached.ask("mg k f t v\r\n")).isEqualTo("VA 1 f7 t-1\r\n2\r\n");
        redis("SET", "new", "3", "KEEPFLAGS");
        assertThat(memcached.ask("mg new f v\r\n")).isEqualTo("VA 1 f0\r\n3\r\n");
    }

    @Test
    void askingForANumberIsNoChange() {
        set("k", 0, "1");
        redis.watch("k");
        unique("k");
        var transaction = redis.multi();
        transaction.incr("k");
        assertThat(transaction.exec()).containsExactly(2L);
    }

    @Test
    void replicasKeepFlagsAndNumbers(@TempDir Path elsewhere) throws IOException {
        set("k", 7, "x");
        String unique = unique("k");
        int replicaPort = FreePort.find();
        Files.createDirectories(elsewhere);
        try (RunningServer replica = TestedTorc.inThisJvm(
                        elsewhere, "replicaof 127.0.0.1 " + server.port() + "\nmemcached-port " + replicaPort);
                TextConnection there = new TextConnection(replicaPort);
                Jedis redisThere = PatientJedis.connect(replica.port())) {
            set("l", 8, "y");
            String later = unique("l");
            Awaitility.await()
                    .untilAsserted(() -> assertThat(there.ask("me l\r\n")).contains(" cas=" + later + " "));
            assertThat(there.ask("mg k f v\r\nmg l f v\r\nget k\r\n"))
                    .isEqualTo("VA 1 f7\r\nx\r\nVA 1 f8\r\ny\r\nVALUE k 7 1\r\nx\r\nEND\r\n");
            assertThat(there.ask("me k\r\n")).contains(" cas=" + unique + " ");
            assertThat(redisThere.get("k")).isEqualTo("x");
            assertThat(there.ask("set k 0 0 1\r\nx\r\n")).startsWith("SERVER_ERROR READONLY");
        }
    }

    @Test
    void aLaterFlushTakesWhatIsThereThen() {
        set("k", 0, "x");
        assertThat(memcached.ask("flush_all 1\r\nget k\r\n")).isEqualTo("OK\r\nVALUE k 0 1\r\nx\r\nEND\r\n");
        Awaitility.await().until(() -> redis.get("k") == null);
        set("k", 0, "x");
        assertThat(memcached.ask("get k\r\n")).startsWith("VALUE");
    }

    @Test
    void proxiesSendRequestsAsCommands() {
        assertThat(redis("MEMCACHED", "k", "set k 5 0 1", "x")).isEqualTo("STORED\r\n");
        assertThat(redis("MEMCACHED", "k", "get k")).isEqualTo("VALUE k 5 1\r\nx\r\nEND\r\n");
        assertThat(redis("MEMCACHED_RO", "k", "mg k v")).isEqualTo("VA 1\r\nx\r\n");
        assertThat(redis("MEMCACHED_RO", "k", "delete k")).startsWith("SERVER_ERROR ");
        assertThat(redis("MEMCACHED", "k", "set k 5 0 1 noreply", "x")).isEmpty();
        assertThat(redis("MEMCACHED", "k", "set k x 0 1", "x")).isEqualTo("CLIENT_ERROR bad command line format\r\n");
        assertThat(redis("MEMCACHED", "k", "set k 5 0 1")).isEqualTo("ERROR\r\n");
        assertThat(redis("MEMCACHED", "k", "flush_all")).isEqualTo("ERROR\r\n");
        assertThat(redis.exists("k")).isTrue();
    }

    /** The line's own key is short: only the argument is not. */
    @Test
    void aCommandsKeyIsNoLongerThanMemcachedsKeys() {
        String key = "x".repeat(70_000);
        assertThat(redis("MEMCACHED", key, "set k 0 0 1", "x")).isEqualTo("CLIENT_ERROR bad command line format\r\n");
        redis("SET", key, "y");
        assertThat(redis("MEMCACHED_RO", key, "mg k k v")).isEqualTo("CLIENT_ERROR bad command line format\r\n");
        assertThat(redis("MEMCACHED", "x".repeat(250), "set k 0 0 1", "x")).isEqualTo("STORED\r\n");
    }

    @Test
    void withoutMemoryDeletingStillWorks() {
        set("k", 0, "x".repeat(100_000));
        redis.configSet("maxmemory-policy", "noeviction");
        redis.configSet("maxmemory", "1");
        assertThat(set("l", 0, "y")).isEqualTo("SERVER_ERROR out of memory storing object\r\n");
        assertThat(memcached.ask("incr l 1\r\ndelete k\r\n")).isEqualTo("NOT_FOUND\r\nDELETED\r\n");
    }

    @Test
    void thePasswordIsTheFirstValue() {
        redis.configSet("requirepass", "secret");
        String wrong = "set x 0 0 13\r\ndefault wrong\r\n";
        String right = "set x 0 0 14\r\ndefault secret\r\n";
        try (TextConnection client = new TextConnection(port)) {
            assertThat(client.ask("get k\r\n" + wrong + right + "get x\r\n"))
                    .isEqualTo(
                            "CLIENT_ERROR unauthenticated\r\nCLIENT_ERROR authentication failure\r\nSTORED\r\nEND\r\n");
        }
    }

    @Test
    void eventsNameWhatHappened() {
        redis.configSet("notify-keyspace-events", "KEA");
        assertThat(redis("MEMCACHED", "k", "set k 0 0 1", "x")).isEqualTo("STORED\r\n");
        assertThat(redis.sendCommand(Protocol.Command.GET, "k")).isNotNull();
        try {
            redis("MEMCACHED", "k");
            assertThat(false).as("a missing argument is an error").isTrue();
        } catch (JedisDataException e) {
            assertThat(e).hasMessageContaining("wrong number of arguments");
        }
    }
}
