package dev.torc.commands.feature.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.store.Partition;
import dev.torc.store.notes.Notes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** When a budget that clients share is full, the client that takes the most gives way, and INFO counts it. */
@Large
class GreedyClientsTest {
    private static final String OK = "+OK\r\n";
    private static final String NIL = "$-1\r\n";
    private static final int MB = 1 << 20;

    /** How the greedy client connects. */
    enum Greed {
        ONE_CONNECTION,
        RECONNECTS,
        MANY_CONNECTIONS,
        /** Each of its connections takes less than the modest client. */
        MANY_CONNECTIONS_ELSEWHERE
    }

    private final CommandFixture commands = new CommandFixture();
    private final Client modest = commands.client();
    private final List<Client> greedy = new ArrayList<>();
    private long ids = 1_000_000;

    static List<Greed> greeds() {
        return Effort.of(List.of(Greed.RECONNECTS, Greed.MANY_CONNECTIONS_ELSEWHERE), List.of(Greed.values()));
    }

    static List<Greed> lastingGreeds() {
        return greeds().stream().filter(how -> how != Greed.RECONNECTS).toList();
    }

    @BeforeEach
    void describe() {
        commands.server().process(new FakeProcess());
    }

    @AfterEach
    void close() {
        commands.close();
    }

    private static String name(Object start, int bytes) {
        return start + "x".repeat(bytes);
    }

    private static FakeConnection connection(Client client) {
        return (FakeConnection) client.connection();
    }

    private long info(String field) {
        return commands.run(commands.newClient(), "info", "stats")
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
                .findFirst()
                .orElse(-1);
    }

    private Client connect(String host) {
        Client client = new Client(ids++, new FakeConnection(host), commands.nowMs());
        client.authenticated(true);
        commands.server().clients().add(client, Long.MAX_VALUE);
        return client;
    }

    private void disconnect(Client client) {
        commands.disconnect(client);
        commands.server().forget(client);
    }

    /**
     * Lets the greedy client send commands.
     *
     * @param few how many commands each of many connections sends
     * @param first what each connection sends at first, if anything
     */
    private void flood(Greed how, int count, int few, IntFunction<String[]> command, String... first) {
        for (int i = 0; i < count; i++) {
            if (i == 0 || how != Greed.ONE_CONNECTION && i % few == 0) {
                if (i > 0 && how == Greed.RECONNECTS) {
                    disconnect(greedy.removeLast());
                }
                greedy.add(connect(how == Greed.MANY_CONNECTIONS_ELSEWHERE ? "192.0.2.1" : "127.0.0.1"));
                if (first.length > 0) {
                    commands.run(greedy.getLast(), first);
                }
            }
            commands.run(greedy.getLast(), command.apply(i));
        }
    }

    private static String[] words(String... words) {
        return words;
    }

    // ---- leases

    private String lease(Client by, String key) {
        return commands.run(by, "fetch", key, "lease", "600000").split("\r\n", -1)[3];
    }

    private void floodLeases(Greed how, String prefix) {
        int few = how == Greed.MANY_CONNECTIONS ? 20 : 2;
        flood(how, 2_000, few, i -> words("fetch", name(prefix + i, 50_000), "lease", "600000"));
    }

    @Test
    void theLeasesOfAClientThatHasLeftMakeRoom() {
        flood(Greed.ONE_CONNECTION, 300_000, 0, i -> words("fetch", "k" + i, "lease", "600000"));
        disconnect(greedy.getFirst());

        for (int i = 0; i < 1_000; i++) {
            assertThat(commands.run("set", "mine" + i, "v", "lease", lease(modest, "mine" + i)))
                    .isEqualTo(OK);
        }
        assertThat(info("evicted_leases") + Leases.of(commands.server()).count())
                .isEqualTo(300_000);
    }

    @ParameterizedTest
    @MethodSource("greeds")
    void aModestClientKeepsItsLeasesAndGetsNewOnes(Greed how) {
        List<String> keys =
                Stream.of("a", "b", "c").map(key -> name(key, 60_000)).toList();
        List<String> tokens = keys.stream().map(key -> lease(modest, key)).toList();

        floodLeases(how, "");

        assertThat(commands.run("set", name("d", 60_000), "v", "lease", lease(modest, name("d", 60_000))))
                .isEqualTo(OK);
        for (int i = 0; i < keys.size(); i++) {
            assertThat(commands.run("set", keys.get(i), "v", "lease", tokens.get(i)))
                    .isEqualTo(OK);
        }
        assertThat(info("evicted_leases")).isBetween(600L, 800L);
    }

    @Test
    void leasesInOnePartitionMakeRoomForOthers() {
        floodLeases(Greed.ONE_CONNECTION, "{one}");

        for (int i = 0; i < 20; i++) {
            lease(modest, name("open" + i, MB));
            assertThat(commands.run("set", name(i, MB), "v", "lease", lease(modest, name(i, MB))))
                    .isEqualTo(OK);
        }
    }

    @Test
    void aLeaseThatGaveWayStoresNothingAndItsWaiterLoads() {
        Client loader = connect("127.0.0.1");
        Client waiter = connect("127.0.0.1");
        String key = name("k", 10_000); // too long for its partition's own room, where no lease gives way
        String token = lease(loader, key);
        assertThat(commands.run(waiter, "fetch", key)).isEmpty();

        IntStream.range(0, 70).forEach(i -> lease(loader, name(i, MB)));

        assertThat(commands.run(loader, "set", key, "old", "lease", token)).isEqualTo(NIL);
        String next = commands.heard(waiter).split("\r\n", -1)[3];
        assertThat(commands.run(waiter, "set", key, "new", "lease", next)).isEqualTo(OK);
    }

    @Test
    void aClientThatReconnectsStoresWithItsToken() {
        Client first = connect("127.0.0.1");
        String token = lease(first, "k");
        disconnect(first);

        floodLeases(Greed.ONE_CONNECTION, "");

        assertThat(commands.run("set", "k", "v", "lease", token)).isEqualTo(OK);
    }

    @Test
    void aTransactionCannotTakeMoreLeasesThanThereIsRoomFor() {
        String token = lease(modest, "k");
        Client client = connect("127.0.0.1");
        commands.run(client, "multi");
        IntStream.range(0, 100).forEach(i -> commands.run(client, "fetch", name(i, MB)));
        commands.run(client, "exec");

        assertThat(Leases.of(commands.server()).count()).isLessThan(80);
        assertThat(commands.run("set", "k", "v", "lease", token)).isEqualTo(OK);
        assertThat(commands.run("set", name("l", MB), "v", "lease", lease(modest, name("l", MB))))
                .isEqualTo(OK);
    }

    @Test
    void aLongLeaseDoesNotKeepShorterOnesFromBeingFreed() {
        lease(modest, "{one}long");
        IntStream.range(0, 10).forEach(i -> commands.run("fetch", "{one}" + i, "lease", "10"));
        commands.advance(11);

        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            Partition partition = commands.keyspace().partition(i);
            partition.lock();
            Leases.of(commands.server()).tidy(partition, commands.nowMs());
            partition.unlock();
        }

        assertThat(Leases.of(commands.server()).count()).isEqualTo(1);
    }

    // ---- what clients hold while they are connected

    /** Fills a budget of so many megabytes with names of a quarter megabyte. */
    private void fill(Greed how, int megabytes, IntFunction<String[]> command, String... first) {
        flood(how, 4 * megabytes + 8, how == Greed.MANY_CONNECTIONS ? 8 : 1, command, first);
        greedy.forEach(client -> connection(client).runTasks());
    }

    private List<Client> closed() {
        greedy.forEach(client -> connection(client).runTasks());
        connection(modest).runTasks();
        assertThat(connection(modest).killed()).isFalse();
        return greedy.stream().filter(client -> connection(client).killed()).toList();
    }

    @ParameterizedTest
    @MethodSource("lastingGreeds")
    void aModestClientWatchesKeysAndTheGreedyOnesTransactionFails(Greed how) {
        fill(how, 64, i -> words("watch", name(i, MB / 4)));

        assertThat(commands.run("watch", name("mine", MB))).isEqualTo(OK);

        assertThat(closed()).isEmpty();
        commands.run("multi");
        assertThat(commands.run("exec")).isEqualTo("*0\r\n");
        long failed = greedy.stream()
                .peek(client -> commands.run(client, "multi"))
                .filter(client -> commands.run(client, "exec").equals("*-1\r\n"))
                .count();
        assertThat(failed).isPositive().isEqualTo(info("evicted_watchers"));
    }

    @Test
    void aTransactionFailsAsSoonAsItsWatchHasGivenWay() {
        fill(Greed.ONE_CONNECTION, 64, i -> words("watch", name(i, MB / 4)));
        assertThat(info("rejected_watchers")).isPositive();
        commands.run(greedy.getFirst(), "multi");

        commands.run("watch", name("mine", MB));

        assertThat(commands.run(greedy.getFirst(), "exec")).isEqualTo("*-1\r\n");
        commands.run(greedy.getFirst(), "watch", "k");
        closed();
        commands.run("set", "k", "v");
        commands.run(greedy.getFirst(), "multi");
        assertThat(commands.run(greedy.getFirst(), "exec")).isEqualTo("*-1\r\n");
    }

    @Test
    void aModestClientWaitsForAKeyAndTheGreedyOneGetsAnError() {
        flood(Greed.MANY_CONNECTIONS, 7, 1, i -> words("blpop", name(i, 9 * MB), "0"));

        assertThat(commands.run("blpop", name("mine", 2 * MB), "0")).isEmpty();

        assertThat(closed()).isEmpty();
        assertThat(greedy.stream().map(commands::heard).filter(reply -> !reply.isEmpty()))
                .containsExactly("-ERR clients wait for too many keys\r\n");
        commands.run(connect("127.0.0.1"), "rpush", name("mine", 2 * MB), "v");
        assertThat(commands.heard(modest)).endsWith("$1\r\nv\r\n");
        assertThat(info("evicted_waiters")).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("lastingGreeds")
    void aModestClientSubscribesAndTheGreedyOneIsClosed(Greed how) {
        fill(how, 128, i -> words("subscribe", name(i, MB / 4)));

        assertThat(commands.run("subscribe", name("mine", MB))).startsWith("*3\r\n$9\r\nsubscribe");

        assertThat(closed()).isNotEmpty().hasSize((int) info("evicted_subscribers"));
    }

    @ParameterizedTest
    @MethodSource("lastingGreeds")
    void aModestClientTracksAPrefixAndTheGreedyOneIsClosed(Greed how) {
        fill(how, 32, i -> words("client", "tracking", "on", "bcast", "prefix", name(i, MB / 4)), "hello", "3");

        assertThat(commands.run("client", "tracking", "on", "bcast", "prefix", name("mine", MB)))
                .isEqualTo(OK);

        assertThat(closed())
                .isNotEmpty()
                .hasSize((int) info("evicted_prefix_trackers"))
                .allMatch(client -> connection(client).pushed().endsWith("invalidate\r\n_\r\n"));
    }

    // ---- tracked keys

    private void track(int keysMax) {
        assertThat(commands.run("config", "set", "tracking-table-max-keys", Integer.toString(keysMax)))
                .isEqualTo(OK);
        modest.protocol(3);
        commands.run("client", "tracking", "on");
    }

    @ParameterizedTest
    @MethodSource("greeds")
    void aModestClientKeepsItsTrackedKeys(Greed how) {
        track(5_000);
        IntStream.range(0, 50).forEach(i -> commands.run("get", "mine" + i));

        int few = how == Greed.MANY_CONNECTIONS ? 1_000 : 40;
        flood(how, 30_000, few, i -> words("get", "k" + i), "client", "tracking", "on");

        assertThat(connection(modest).pushed()).isEmpty();
        assertThat(info("tracking_total_keys")).isEqualTo(5_000);
        assertThat(info("evicted_tracked_keys")).isEqualTo(25_050);
    }

    @Test
    void aLargeTableOfTrackedKeysStaysWithinA64thOfItsLimit() {
        track(100_000);

        IntStream.range(0, 105_000).forEach(i -> commands.run("get", "k" + i));
        assertThat(info("tracking_total_keys")).isBetween(100_000L - 100_000 / 64, 100_000L + 100_000 / 64);

        commands.run("config", "set", "tracking-table-max-keys", "10");
        KeyWatch.of(commands.server()).keepLimit();
        assertThat(info("tracking_total_keys")).isBetween(0L, 10L);
    }

    @Test
    void trackedKeysInOnePartitionMakeRoomForOthers() {
        track(1_000);
        flood(Greed.ONE_CONNECTION, 2_000, 0, i -> words("get", "{one}" + i), "client", "tracking", "on");

        IntStream.range(0, 50).forEach(i -> commands.run("get", "mine" + i));

        assertThat(connection(modest).pushed()).isEmpty();
        assertThat(info("tracking_total_keys")).isEqualTo(1_000);
    }

    @Test
    void longNamesTakeMoreOfTheTrackedKeys() {
        track(1_000);

        IntStream.range(0, 1_000).forEach(i -> commands.run("get", name(i, 10 << 10)));

        assertThat(info("tracking_total_keys")).isBetween(90L, 100L);
    }

    @Test
    void readersOfTrackedKeysAreBoundedToo() {
        track(100);

        flood(
                Greed.MANY_CONNECTIONS_ELSEWHERE,
                10_000,
                50,
                i -> words("get", "k" + i % 50),
                "client",
                "tracking",
                "on");

        assertThat(info("tracking_total_items")).isBetween(1_000L, 3_200L);
    }

    // ---- scripts

    @ParameterizedTest
    @MethodSource("greeds")
    void aModestClientKeepsItsScript(Greed how) {
        String digest = commands.run("script", "load", "return 7").split("\r\n", -1)[1];

        flood(how, 400, 5, i -> words("script", "load", "return '" + name(i, 100_000) + "'"));

        assertThat(commands.run("evalsha", digest, "0")).isEqualTo(":7\r\n");
        assertThat(info("evicted_scripts")).isPositive();
    }

    // ---- patterns

    @ParameterizedTest
    @MethodSource("greeds")
    void aModestClientInvalidatesAPatternWhileManyWait(Greed how) {
        commands.run("set", "mine:1", "v");
        int few = how == Greed.MANY_CONNECTIONS ? 50 : 1;
        flood(how, 300, few, i -> words("invalidate", "match", i + ":*"));
        Client client = how == Greed.ONE_CONNECTION ? modest : connect("192.0.2.2");

        assertThat(commands.run(client, "invalidate", "match", "mine:*")).isEqualTo(OK);

        assertThat(commands.run("exists", "mine:1")).isEqualTo(":0\r\n");
        assertThat(info("rejected_patterns")
                        + PatternInvalidations.of(commands.server()).progress().size())
                .isEqualTo(301);
    }

    private void loadAllLibraries() {
        String library = "#!lua name=l%d\nredis.register_function('f%d', function() end)";
        for (int i = 0; i < Notes.DEFINITIONS_MAX; i++) {
            assertThat(commands.run("function", "load", library.formatted(i, i)))
                    .contains("l" + i);
        }
        assertThat(commands.run("function", "load", library.formatted(5_000, 5_000)))
                .contains("no room");
    }

    @Test
    void functionsLeaveRoomForPatterns() {
        loadAllLibraries();

        assertThat(commands.run("invalidate", "match", "k*")).contains("OK");
    }

    @Test
    void aMessageWithoutRoomIsCounted() {
        Mailbox mailbox =
                new Mailbox(Runnable::run, () -> false, commands.server().mail());
        List<String> outcomes = new ArrayList<>();
        Mailbox.Letter letter = new Mailbox.Letter() {
            @Override
            public void deliver() {
                outcomes.add("delivered");
            }

            @Override
            public void refuse() {
                outcomes.add("refused");
            }
        };

        mailbox.post(letter, 100 * MB);
        mailbox.post(letter, MB);

        assertThat(outcomes).containsExactly("refused", "delivered");
        assertThat(info("rejected_messages")).isEqualTo(1);
    }

    @Test
    void aPatternThatComesAgainAndAgainHoldsUpNoOther() {
        IntStream.range(0, 2_000).forEach(i -> commands.run("set", "mine:" + i, "v"));
        PatternInvalidations patterns = PatternInvalidations.of(commands.server());
        commands.run("invalidate", "match", "other:*");
        commands.run("invalidate", "match", "mine:*");

        for (int i = 0; i < 500; i++) {
            commands.run("invalidate", "match", "other:*");
            patterns.run(commands.nowMs());
        }

        assertThat(commands.run("dbsize")).isEqualTo(":0\r\n");
    }
}
