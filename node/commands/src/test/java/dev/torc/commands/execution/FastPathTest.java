package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.store.hashing.Slots;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command in a batch does what it would do alone, although it skips checks. */
class FastPathTest {
    private static final List<String> ON_KEYS = List.of("""
            get K, get K, set K 1, set K 1, set K 2 ex 9, incr K, hset K f 1, get, get K K, set K, del K, del a b, \
            mget K b, mset K 1 b 2, hgetall K, rpush K x, lmove K b left right, sunionstore a K, sort K by w*, lmove K\
            """.split(", "));

    private static final List<String> OTHER = List.of(
            "multi",
            "exec",
            "discard",
            "select 1",
            "reset",
            "client reply skip",
            "client reply off",
            "client reply on",
            "auth half x",
            "auth default x",
            "subscribe c",
            "unsubscribe",
            "unknown");

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void close() {
        commands.close();
    }

    private String batch(String... lines) {
        return commands.runBatch(
                commands.client(), Stream.of(lines).map(FastPathTest::words).toList());
    }

    private static String[] words(String line) {
        return line.split(" ", -1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void batchesGiveTheRepliesAndStatisticsOfSingleCommands(int seed) {
        Random random = new Random(seed);
        try (CommandFixture single = new CommandFixture()) {
            String[] user = words("acl setuser half on nopass ~a +@all &*");
            assertThat(commands.run(user)).isEqualTo(single.run(user));
            for (int i = 0; i < 60; i++) {
                List<String> lines = new ArrayList<>(List.of("reset"));
                while (lines.size() < 32) {
                    List<String> from = random.nextInt(8) == 0 ? OTHER : ON_KEYS;
                    lines.add(from.get(random.nextInt(from.size())).replace("K", random.nextBoolean() ? "a" : "b"));
                }
                StringBuilder expected = new StringBuilder();
                lines.forEach(line -> expected.append(single.run(words(line))));
                assertThat(batch(lines.toArray(String[]::new))).as("%s", lines).isEqualTo(expected.toString());
            }
            assertThat(counts(commands)).contains("cmdstat_get").isEqualTo(counts(single));
        }
    }

    private static String counts(CommandFixture of) {
        return of.run(of.newClient(), "info", "commandstats", "errorstats");
    }

    @Test
    void eachKeyIsCheckedForItsSlot() {
        Node here = new Node("1".repeat(40), "127.0.0.1", "", 1, 0, "", false);
        Node there = new Node("2".repeat(40), "127.0.0.1", "", 2, 0, "", false);
        short[] owners = new short[Slots.COUNT];
        int slot = Slots.of("far".getBytes(StandardCharsets.US_ASCII));
        owners[slot] = 1;
        List<Shard> shards =
                List.of(new Shard("1", 1, here, List.of(), true), new Shard("2", 1, there, List.of(), true));
        commands.server().cluster(new FixedCluster(new ClusterView(1, here, shards, List.of(), owners)));
        assertThat(batch("get a", "get b", "get far", "get a"))
                .isEqualTo("$-1\r\n$-1\r\n-MOVED " + slot + " 127.0.0.1:2\r\n$-1\r\n");
        assertThat(batch("del a", "del b", "del far", "del a", "del a far"))
                .startsWith(":0\r\n:0\r\n-MOVED " + slot + " 127.0.0.1:2\r\n:0\r\n-CROSSSLOT");
    }

    @Test
    void writesEndAtMaxmemory() {
        commands.keyspace().memory().maxmemory(commands.keyspace().memory().usedBytesNow() + 20_000);
        String[] sets = Stream.iterate(0, i -> i + 1)
                .limit(30)
                .map(i -> "set " + i + " " + "v".repeat(2_000))
                .toArray(String[]::new);
        assertThat(batch(sets)).startsWith("+OK\r\n+OK\r\n").contains("-OOM");
    }

    @Test
    void writesThatBeganWithAmpleMemoryEndAtMaxmemory() {
        long limit = 40 << 20;
        commands.keyspace().memory().maxmemory(limit);
        String value = "v".repeat(4_000);
        String replies = "";
        for (int key = 0; key < 12_000; key += 30) {
            replies = batch(Stream.iterate(key, i -> i + 1)
                    .limit(30)
                    .map(i -> "set " + i + " " + value)
                    .toArray(String[]::new));
        }

        assertThat(replies).startsWith("-OOM").doesNotContain("+OK");
        assertThat(commands.keyspace().memory().usedBytesNow()).isBetween(limit * 99 / 100, limit * 101 / 100);
    }

    @Test
    void aWriteWaitsWhenTheJournalHasNoRoomForIt() {
        commands.log(new WriteLog() {
            @Override
            public boolean hasRoomFor(long bytes) {
                return bytes < 100;
            }

            @Override
            public boolean isComplete() {
                return false;
            }

            @Override
            public void beginGroup() {}

            @Override
            public void endGroup() {}
        });
        assertThat(batch("set a 1", "set a 2", "set a " + "v".repeat(100), "get a"))
                .isEqualTo("+OK\r\n+OK\r\n");
        assertThat(commands.client().postponed()).isTrue();
    }

    @Test
    void theSlowLogCanSeeEachCommand() {
        commands.run("config", "set", "slowlog-log-slower-than", "0");
        commands.run("slowlog", "reset");
        batch("get a", "get b", "get c", "get d");
        assertThat(commands.run("slowlog", "len")).isEqualTo(":5\r\n");
    }

    @Test
    void theNextBatchIsCheckedAnew() {
        commands.run("acl", "setuser", "half", "on", "nopass", "~a", "+@all");
        Client other = commands.newClient();
        commands.run(other, "auth", "half", "x");
        batch("get b", "get b", "get b");
        assertThat(commands.runBatch(other, List.of(words("get b"), words("get b"))))
                .matches("(-NOPERM.*\r\n){2}");
    }

    @Test
    void repeatedCommandsDoNotAskForTheServersState() {
        int[] questions = {0};
        Replication real = commands.server().replication();
        InvocationHandler counting = (_, method, arguments) -> {
            questions[0] += method.getName().equals("refusal") ? 1 : 0;
            return method.invoke(real, arguments);
        };
        Class<?>[] types = {Replication.class};
        commands.server()
                .replication((Replication) Proxy.newProxyInstance(getClass().getClassLoader(), types, counting));
        batch("get a", "set a 1", "get b", "set b 1", "get c", "set c 1", "get d");
        assertThat(questions[0]).isEqualTo(2);
        batch("get a", "del a b", "get b", "del c", "hgetall c", "get c", "hgetall d");
        assertThat(questions[0]).isEqualTo(2 + 3);
    }
}
