package dev.torc.copy;

import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.snapshot.HeldValue;
import dev.torc.store.hashing.Homes;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Large
class CopierTest {
    private static final int ELEMENTS = 30_000;
    private static final long EXPIRE_AT_MS = 4_000_000_000_000L;
    private static final DatabaseKey KEY = new DatabaseKey(0, "key");

    /** A set and a stream as Redis 8.6 dumps them. */
    private static final String NEWER_SET = "140d0d0000000200816102816202ff0d00c19a3e74b389481d";

    private static final String NEWER_STREAM =
            "1a0110000000000000000100000000000000011d1d0000000a0001010001010181660200010201000100018176"
                    + "020401ff010101010100000100406440640000000d007d385660a1119e73";

    private final Losses losses = new Losses();
    private final LocalServers servers;
    private final RedisServer redis;
    private final Node source;

    CopierTest(@TempDir Path directory) throws IOException {
        servers = new LocalServers(directory);
        source = servers.start();
        redis = RedisServer.start(
                Files.createDirectories(directory.resolve("redis")), "--save", "", "--databases", "2");
    }

    @AfterEach
    void stop() {
        servers.close();
        redis.close();
    }

    private Node target(String product) throws IOException {
        return product.equals("torc") ? servers.start() : LocalServers.ACCESS.node("127.0.0.1", redis.port());
    }

    private static Cluster cluster(Node node) {
        return Cluster.of(LocalServers.ACCESS, List.of(node));
    }

    private static Command command(int database, Object... words) {
        return new Command(database, List.of(NodeClient.words(words)), List.of(new DatabaseKey(database, KEY.name())));
    }

    /** Returns the payload of a key of the source. */
    private byte[] dump() throws IOException {
        try (NodeClient client = LocalServers.ACCESS.connect(source)) {
            return Objects.requireNonNull(client.call("DUMP", "key").bytes());
        }
    }

    private void fill(String command) throws IOException {
        for (int i = 0; i < ELEMENTS; i += 1000) {
            List<String> words = new ArrayList<>(List.of(command, "key"));
            for (int j = i; j < i + 1000; j++) {
                if (command.equals("ZADD")) {
                    words.add(j == 0 ? "-inf" : Double.toString(j / 7.0));
                }
                words.add("entry-" + j);
                if (command.equals("HSET")) {
                    words.add("value-" + j);
                }
            }
            ask(source, words.toArray(String[]::new));
        }
    }

    /** Returns how many keys were kept. */
    private long restore(Node target, byte[] payload, long expireAtMs, boolean replaces) throws IOException {
        try (Copier copier = new Copier(cluster(target), replaces, losses)) {
            copier.restore(KEY, expireAtMs, payload);
            copier.finish();
            return copier.kept();
        }
    }

    /** One RESTORE would hold the target for a second. */
    @ParameterizedTest
    @CsvSource({"RPUSH, torc", "HSET, torc", "SADD, redis", "ZADD, redis"})
    void aLargeCollectionGoesInPieces(String command, String product) throws IOException {
        Node target = target(product);
        fill(command);
        restore(target, dump(), EXPIRE_AT_MS, true);

        assertThat(ask(target, "INFO", "commandstats")).doesNotContain("cmdstat_restore:");
        assertThat(ask(target, "PEXPIRETIME", "key")).isEqualTo(Long.toString(EXPIRE_AT_MS));
        assertThat(ask(target, "DBSIZE")).isEqualTo("1");
        try (NodeClient client = LocalServers.ACCESS.connect(target);
                HeldValue held = new HeldValue()) {
            assertThat(held.read(Objects.requireNonNull(
                                    client.call("DUMP", "key").bytes()))
                            .digest())
                    .isEqualTo(held.read(dump()).digest());
        }
        assertThat(losses.count()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "JSON.SET key . 7, a JSON document",
        "BF.ADD key x, a Bloom filter",
        "BF.RESERVE key 0.01 900000, a Bloom filter"
    })
    void anOpaqueValueArrivesAtTorcAndIsCountedAtARedisWithoutItsModule(String command, String what)
            throws IOException {
        ask(source, command.split(" "));
        Node torc = target("torc");
        restore(torc, dump(), 0, true);
        assertThat(ask(torc, "DUMP", "key")).isEqualTo(ask(source, "DUMP", "key"));
        assertThat(losses.count()).isZero();

        restore(target("redis"), dump(), 0, true);

        assertThat(losses.line(Loss.TYPES)).contains("1 key whose", "'key' (" + what + ")");
        assertThat(redis.command("DBSIZE")).isEqualTo(0L);
    }

    @Test
    void aLargeValueReplacesAKeyOnlyIfItMay() throws IOException {
        Node target = target("torc");
        fill("HSET");
        ask(source, "TAG", "key", "red");
        ask(target, "SET", "key", "mine");

        assertThat(restore(target, dump(), 0, false)).isEqualTo(1);
        assertThat(ask(target, "GET", "key")).isEqualTo("mine");
        assertThat(restore(target, dump(), 0, true)).isZero();
        assertThat(ask(target, "HLEN", "key")).isEqualTo(Integer.toString(ELEMENTS));
        assertThat(ask(target, "TTL", "key")).isEqualTo("-1");
        assertThat(ask(target, "TORC", "TAGS", "key", "red")).isEqualTo("1");
        assertThat(restore(target, dump(), 1, true)).isZero();
        assertThat(ask(target, "DBSIZE")).as("it has expired").isEqualTo("0");
    }

    @Test
    void aLargeValueThatIsRefusedLeavesNoDraft() throws IOException {
        fill("SADD");
        redis.command("ACL", "SETUSER", "default", "-rename");
        redis.command("SET", "key", "mine");
        restore(target("redis"), dump(), 0, true);
        assertThat(losses.line(Loss.REFUSED)).contains("1 key that", "'key' (NOPERM");
        assertThat(redis.command("DBSIZE")).isEqualTo(1L);
        assertThat(redis.text("GET", "key")).isEqualTo("mine");
    }

    @Test
    void aDraftThatIsEvictedHalfwayDoesNotBecomeTheValue() throws IOException {
        Draft draft = new Draft(KEY, Homes.NONE, 0, true, (name, to) -> {
            to.send(NodeClient.words("RPUSH", name, "first"));
            to.send(NodeClient.words("DEL", name));
            to.send(NodeClient.words("RPUSH", name, "second"));
        });
        try (NodeClient client = LocalServers.ACCESS.connect(target("redis"))) {
            assertThat(draft.write(client)).contains("evicted");
        }
        assertThat(redis.command("DBSIZE")).isEqualTo(0L);
    }

    /** A source's link breaks while its last command is still in a buffer, and a new copy follows. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commandsOfABrokenLinkNeverLandAfterANewCopy(boolean isLarge) throws IOException {
        if (isLarge) {
            fill("RPUSH");
        }
        String length = ask(source, "RPUSH", "key", "new");
        try (Copier copier = new Copier(cluster(target("redis")), true, losses, new HashSet<>())) {
            copier.run(command(0, "RPUSH", "key", "old"));
            assertThat(redis.command("EXISTS", "key")).as("the command waits").isEqualTo(0L);
            copier.restore(KEY, 0, dump());
            copier.finish();
            copier.run(command(0, "RPUSH", "key", "later"));
            copier.finish();
        }
        assertThat(redis.list("LRANGE", "key", "-2", "-1")).containsExactly("new", "later");
        assertThat(redis.command("LLEN", "key")).isEqualTo(Long.parseLong(length) + 1);
    }

    @Test
    void aCommandForAMissingDatabaseDoesNotRunInAnother() throws IOException {
        Set<DatabaseKey> stale = new HashSet<>();
        try (Copier copier = new Copier(cluster(target("redis")), true, losses, stale)) {
            copier.run(command(5, "SET", "key", "of database 5"));
            copier.finish();
        }
        assertThat(redis.command("DBSIZE")).isEqualTo(0L);
        assertThat(stale).containsExactly(new DatabaseKey(5, "key"));
    }

    @Test
    void dumpsOfNewerServersLoadInOlderOnes() throws IOException {
        restore(target("redis"), HexFormat.of().parseHex(NEWER_SET), 0, true);
        assertThat(redis.list("SMEMBERS", "key")).containsExactlyInAnyOrder("a", "b");
        restore(target("redis"), HexFormat.of().parseHex(NEWER_STREAM), 0, true);
        assertThat(redis.text("XRANGE", "key", "-", "+")).isEqualTo("[[1-1, [f, v]]]");
    }
}
