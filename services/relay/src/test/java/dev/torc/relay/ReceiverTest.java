package dev.torc.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.Event.Digests.Scope;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A real server of region us hears region eu. The test is eu's relay, Kafka, and the receiver's thread and clock. */
@Large
@Timeout(120)
class ReceiverTest {
    private static final String MISSING = "$-1";
    private static final long HOUR_MS = 3_600_000;

    /** A key in the upper half of the slots, and one in the second quarter. */
    private static final String HIGH = "foo";

    private static final String LOW = "bar";

    private final MemoryLog log = new MemoryLog("eu", 2);
    private final List<Event.Digests> questions = new ArrayList<>();
    private final List<Event.Digests> compared = new ArrayList<>();
    private Path directory;
    private Region eu;
    private Region us;
    private ConnectedNodes ofEu;
    private ConnectedNodes ofUs;
    private Receiver receiver;
    private long clockMs;

    /** The time of eu's last clock. Each is an hour later than the one before, and all are in the past. */
    private long toldMs = System.currentTimeMillis() - 1_000 * HOUR_MS;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        eu = region("eu", "eu");
        us = region("us", "us");
        ofEu = new ConnectedNodes(eu.home(), 0);
        ofUs = new ConnectedNodes(us.home(), 0);
        startReceiver(ofUs);
    }

    private Region region(String name, String folder, String... lines) throws IOException {
        return new Region(name, Files.createDirectories(directory.resolve(folder)), "", lines);
    }

    private void startReceiver(Nodes nodes) {
        log.pause();
        Receiver.Mending mending = new Receiver.Mending() {
            @Override
            public void ask(List<Event.Digests> asked) {
                questions.addAll(asked);
            }

            @Override
            public void compare(Event.Digests digests) {
                compared.add(digests);
            }
        };
        receiver = new Receiver("us", log, nodes, mending, new Traffic(), () -> clockMs, System::currentTimeMillis);
    }

    @AfterEach
    void stop() throws IOException {
        ofEu.close();
        ofUs.close();
        eu.close();
        us.close();
    }

    /** Lets the receiver do all that it can. */
    private void run() {
        for (int i = 0; i < 6; i++) {
            clockMs += Receiver.RETRY_MS;
            receiver.step();
        }
    }

    private void append(String key, byte[] state) {
        byte[] name = key.getBytes(UTF_8);
        log.append(Topics.partition(Slots.of(name), log.count()), new Event.Key(name, state));
    }

    private void tell(String key) throws IOException {
        append(
                key,
                callAll(ofEu, "REGION", "CHANGED", key)
                        .values()
                        .iterator()
                        .next()
                        .item(0)
                        .bytes());
    }

    /** Sets a key in eu, and tells it with a clock behind it. */
    private void change(String key, String value) throws IOException {
        eu.ask("set " + key + " " + value);
        tell(key);
        tellClock();
    }

    private void tellClock() {
        toldMs += HOUR_MS;
        for (int partition = 0; partition < log.count(); partition++) {
            log.append(partition, clock(log.count()));
        }
    }

    private Event.Clock clock(int partitions) {
        return new Event.Clock(partitions, Map.of("server", toldMs), Map.of());
    }

    /** Answers the receiver's questions as eu's relay does, if these are all of its replicated keys. */
    private void answer(String... keys) throws IOException {
        for (int partition = 0; partition < log.count(); partition++) {
            log.append(partition, Event.Retold.BEGINNING);
        }
        answer(Scope.HISTORY, keys);
    }

    private void answer(Scope scope, String... keys) throws IOException {
        for (String key : keys) {
            tell(key);
        }
        for (Event.Digests question : questions) {
            for (int slot = question.firstSlot(), i = 0; i < question.digests().size(); i++) {
                log.append(
                        Topics.partition(slot + i, log.count()), new Event.Digests(1, slot + i, List.of("0"), scope));
            }
        }
        questions.clear();
        tellClock();
    }

    private boolean vouches(Region region) throws IOException {
        return region.ask("region fresh " + (System.currentTimeMillis() - toldMs + HOUR_MS / 2) + " eu")
                .equals("+OK");
    }

    @Test
    void invalidationsPassAFullServer() throws IOException {
        us.ask("set k old");
        change("r:deleted", "old");
        run();
        us.ask("config set maxmemory-policy noeviction maxmemory 1");
        eu.ask("del r:deleted");
        tell("r:deleted");
        change("k", "new");
        run();

        assertThat(us.ask("exists k r:deleted")).isEqualTo(":0");
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void aValueWithoutRoomStopsTheClockButNoInvalidation() throws IOException {
        change("r:{a}", "old");
        run();
        long committed = log.committed(1);
        us.ask("set {a}k old");
        us.ask("config set maxmemory-policy noeviction maxmemory 1");
        change("r:{a}", "new");
        change("{a}k", "new");
        run();
        receiver.finish();

        assertThat(us.ask("get {a}k")).isEqualTo(MISSING);
        assertThat(vouches(us)).isFalse();
        assertThat(log.committed(1)).isEqualTo(committed);

        us.ask("config set maxmemory 0");
        run();
        assertThat(us.ask("get r:{a}")).isEqualTo("new");
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void anEventWithoutRightsStopsTheClock() throws IOException {
        us.ask("set k old");
        us.ask("acl setuser default -region|merge");
        change("k", "new");
        run();
        assertThat(vouches(us)).isFalse();

        us.ask("acl setuser default +@all");
        run();
        assertThat(us.ask("get k")).isEqualTo(MISSING);
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void eventsThatCanNeverBeAppliedForgetTheirKeys() throws IOException {
        us.ask("mset bad old r:bad old r:plain old other old");
        append("bad", new byte[] {99});
        append("r:bad", new byte[] {3, 1});
        eu.ask("config set region-replicate other");
        change("r:plain", "new");
        change("other", "new");
        run();

        assertThat(us.ask("exists bad r:bad r:plain other")).isEqualTo(":0");
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void aServerThatComesBackFromASnapshotHearsAgain() throws IOException {
        us.ask("mset k old untouched old");
        change("r:k", "old");
        run();
        us.ask("save");
        change("k", "new");
        change("r:k", "new");
        run();
        assertThat(vouches(us)).isTrue();

        us.restart();
        assertThat(us.ask("get k")).isEqualTo("old");
        assertThat(vouches(us)).isFalse();
        run();
        assertThat(us.ask("get k")).isEqualTo(MISSING);
        assertThat(us.ask("get r:k")).isEqualTo("new");
        assertThat(us.ask("get untouched")).isEqualTo("old");
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void marksDoNotPassEventsThatWereLostSinceTheLastMark() throws IOException {
        us.ask("set k old");
        tellClock();
        run();
        us.ask("save");
        change("k", "new");
        receiver.step(); // applies the event, but it is not yet time for the marks
        assertThat(us.ask("get k")).isEqualTo(MISSING);
        us.restart();
        ofUs.close(); // the receiver's next command gets a new connection, and no error tells of the restart

        run();
        assertThat(us.ask("get k")).isEqualTo(MISSING);
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void aReplicaVouchesOnlyForWhatItHas() throws IOException {
        try (Region replica = region("us", "replica", "replicaof 127.0.0.1 " + us.port())) {
            us.ask("set k old");
            tellClock();
            run();
            await().until(() -> vouches(replica));
            assertThat(replica.ask("info regions")).containsPattern("region_eu:behind_ms=\\d+\r\n");

            replica.ask("replicaof no one");
            change("k", "new");
            run();
            assertThat(vouches(us)).isTrue();
            assertThat(vouches(replica)).isFalse();

            try (ConnectedNodes successor = new ConnectedNodes(replica.home(), 0)) {
                startReceiver(successor);
                run();
            }
            assertThat(replica.ask("get k")).isEqualTo(MISSING);
            assertThat(vouches(replica)).isTrue();
        }
    }

    @Test
    void noEventComesTwiceWhenKafkaForgetsItsOffsets() throws IOException {
        change("k", "new");
        run();
        us.ask("set k newest");
        log.forgetCommits();
        startReceiver(ofUs);
        run();

        assertThat(us.ask("get k")).isEqualTo("newest");
    }

    @Test
    void droppedEventsAreMendedBeforeTheClockGoesOn() throws IOException {
        us.ask("set k old");
        change("r:k", "old");
        run();
        change("k", "new");
        change("r:k", "new");
        log.drop(0);
        log.drop(1);
        log.forgetCommits();
        tellClock();
        run();
        tellClock();
        run();
        assertThat(us.ask("get k")).isEqualTo(MISSING);
        assertThat(us.ask("get r:k")).isEqualTo("old");
        assertThat(vouches(us)).isFalse();

        us.ask("set k loaded");
        questions.clear();
        startReceiver(ofUs); // the next relay asks again, but forgets nothing
        tellClock();
        run();
        assertThat(vouches(us)).isFalse();
        answer("r:k");
        run();
        assertThat(us.ask("get r:k")).isEqualTo("new");
        assertThat(us.ask("get k")).isEqualTo("loaded");
        assertThat(vouches(us)).isTrue();
        assertThat(compared).hasSize(Slots.COUNT);
    }

    /** Has Kafka drop an invalidation of r:dead, and lets the receiver ask for what it lacks. */
    private void loseAnInvalidation() throws IOException {
        change("r:dead", "1 tags 1 t");
        us.ask("set r:own 1 tags 1 u");
        run();
        RespValue own =
                callAll(ofUs, "REGION", "CHANGED", "r:own").values().iterator().next();
        callAll(ofEu, "REGION", "MERGE", "r:own", own.item(0).bytes());
        log.append(0, invalidate("invalidate tag t"));
        log.drop(0);
        run();
        tellClock();
        run();
    }

    @ParameterizedTest
    @EnumSource(names = {"KEYS", "HISTORY"})
    void afterLostEventsAnAnswerCountsOnlyBehindAWholeHistory(Scope scope) throws IOException {
        loseAnInvalidation();
        questions.clear();
        startReceiver(ofUs);
        run();
        tellClock();
        run();
        assertThat(questions).extracting(Event.Digests::scope).containsOnly(Scope.HISTORY);

        answer(scope);
        run();

        assertThat(vouches(us)).isFalse();
        assertThat(us.ask("exists r:own")).isEqualTo(":1");
    }

    @ParameterizedTest
    @CsvSource({"2, 3600000, 0", "2, 0, 3600000", "9999, 0, 0"})
    void aClockThatCannotBeRightCountsForNothing(int partitions, long aheadMs, long heardAheadMs) throws IOException {
        run();
        long nowMs = System.currentTimeMillis();
        for (int partition = 0; partition < log.count(); partition++) {
            log.append(
                    partition,
                    new Event.Clock(partitions, Map.of("server", nowMs + aheadMs), Map.of("us", nowMs + heardAheadMs)));
        }
        run();
        tellClock();
        run();

        assertThat(receiver.heard()).containsEntry("eu", toldMs);
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void aServerTakesNoTimeFromTheFuture() throws IOException {
        Node node = ofUs.slots().primary(0);
        String token = ofUs.callAt(node, "REGION", "MARKS", "eu").item(0).text();
        long laterMs = System.currentTimeMillis() + HOUR_MS;

        assertThat(ofUs.callAt(node, "REGION", "MARKS", "eu", "RAISE", token, "log 1 0:7:" + laterMs)
                        .text())
                .contains("in the future");
        assertThat(us.ask("region clock eu 0 1 0 " + laterMs)).startsWith("-ERR clock");
        assertThat(us.ask("region clock eu " + laterMs + " 1")).startsWith("-ERR clock");
        assertThat(us.ask("region fresh 0 eu")).startsWith("-STALE");
    }

    @Test
    void aQuestionWithoutAnAnswerIsRepeated() {
        tellClock();
        log.drop(0);
        run();
        tellClock();
        run();
        assertThat(questions).isNotEmpty();
        questions.clear();
        clockMs += SourceReader.ASK_AGAIN_MS;
        run();

        assertThat(questions).isNotEmpty();
    }

    @Test
    void droppedEventsMayBeOfSlotsThatThePartitionNoLongerHas() throws IOException {
        us.ask("set " + LOW + " old");
        change("r:{" + LOW + "}", "old");
        run();
        change(LOW, "new");
        change("r:{" + LOW + "}", "new");
        log.drop(0);
        log.growTo(4); // the keys are in partition 1 now
        run();
        tellClock();
        run();
        assertThat(us.ask("get " + LOW)).isEqualTo(MISSING);

        questions.replaceAll(all -> new Event.Digests(2, 0, all.digests().subList(0, Slots.COUNT / 4)));
        answer();
        run();
        assertThat(vouches(us)).as("only partition 0 is mended").isFalse();
    }

    @Test
    void theHighestNumberOfPartitionsCounts() throws IOException {
        tellClock();
        run();
        log.growTo(4);
        log.append(0, clock(4));
        run();
        assertThat(vouches(us))
                .as("new partitions have nothing of earlier times")
                .isTrue();

        toldMs += HOUR_MS;
        log.append(0, clock(2)); // from a relay that does not know of the new partitions yet
        log.append(1, clock(2));
        run();
        assertThat(vouches(us)).isFalse();
        tellClock();
        run();
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void offsetsOfADeletedTopicDoNotCountInTheNextOne() throws IOException {
        us.ask("set " + HIGH + " old");
        tellClock();
        run();
        change(HIGH, "new");
        log.replace(1);
        tellClock();
        tellClock();
        run();
        assertThat(us.ask("get " + HIGH)).isEqualTo(MISSING);

        tellClock();
        run();
        answer();
        run();
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void anUpgradeGoesOnAtTheOffsetsOfTheOlderRelay() throws IOException {
        change("k", "new");
        log.commitAllUnmarked();
        log.drop(0);
        log.drop(1);
        us.ask("set k newest");
        tellClock();
        run();

        assertThat(us.ask("get k")).isEqualTo("newest");
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void theReceiverOutlivesALogWithoutALeader() throws IOException {
        us.ask("set k old");
        change("k", "new");
        log.down(true);
        for (int i = 0; i < 100; i++) {
            run();
        }
        log.down(false);
        run();

        assertThat(us.ask("get k")).isEqualTo(MISSING);
        assertThat(vouches(us)).isTrue();
    }

    @Test
    void valuesOfOneLengthOnTheSsdDiffer() throws IOException {
        Path files = Files.createDirectories(directory.resolve("files"));
        try (Region small = region(
                        "us",
                        "ssd",
                        "maxmemory 8mb",
                        "maxmemory-policy allkeys-lru",
                        "ssd-dir " + files,
                        "compression no",
                        "ssd-size 256mb");
                ConnectedNodes nodes = new ConnectedNodes(small.home(), 0)) {
            List<Object> merge = new ArrayList<>(List.of("REGION", "MERGE"));
            List<Object> changed = new ArrayList<>(List.of("REGION", "CHANGED"));
            for (int i = 0; i < 400; i++) {
                small.ask("setrange k" + i + " 50000 a");
                eu.ask("setrange k" + i + " 50000 " + (i % 2 == 0 ? "a" : "b"));
                changed.add("k" + i);
            }
            await().until(() -> small.ask("info everything").matches("(?s).*ssd_keys:[1-9].*"));
            RespValue theirs =
                    callAll(ofEu, changed.toArray()).values().iterator().next();
            RespValue own =
                    callAll(nodes, changed.toArray()).values().iterator().next();
            for (int i = 0; i < 400; i++) {
                merge.addAll(List.of("k" + i, theirs.item(i).bytes()));
                assertThat(Arrays.equals(own.item(i).bytes(), theirs.item(i).bytes()))
                        .isEqualTo(i % 2 == 0);
            }
            callAll(nodes, merge.toArray());

            for (int i = 0; i < 400; i++) {
                assertThat(small.ask("exists k" + i)).as("k" + i).isEqualTo(i % 2 == 0 ? ":1" : ":0");
            }
        }
    }

    @Test
    void forgottenSlotsVoidTheLeasesOfMissingKeys() throws IOException {
        String token = callAll(ofUs, "FETCH", HIGH)
                .values()
                .iterator()
                .next()
                .items()
                .getLast()
                .text();
        log.append(1, Topics.slots(1, 2));
        run();

        assertThat(us.ask("set " + HIGH + " old lease " + token)).isEqualTo(MISSING);
    }

    /** Returns the event of the tags that a command invalidates in eu. */
    private Event.Tags invalidate(String command) throws IOException {
        String position = eu.ask("client position");
        eu.ask(command);
        RespValue pair = ofEu.callAt(ofEu.slots().primary(0), "TORC", "CHANGES", position, 9)
                .item(8);
        return new Event.Tags(
                List.of(new Event.Tag(pair.item(0).integer(), pair.item(1).integer())));
    }

    @Test
    void aTagThatArrivesLateOrTwiceEndsNoLaterValue() throws IOException {
        us.ask("set old v tags 1 t");
        change("r:old", "v tags 1 t");
        Event.Tags tags = invalidate("invalidate tag t");
        change("r:new", "v tags 1 t");
        run();
        log.append(0, tags);
        run();
        us.ask("set new v tags 1 t");
        log.append(0, tags);
        run();

        assertThat(us.ask("exists old r:old")).isEqualTo(":0");
        assertThat(us.ask("exists new r:new")).isEqualTo(":2");
    }

    @Test
    void theTagsOfAReleasedRelayEndAllValuesAtTheirArrival() throws IOException {
        us.ask("set old v tags 1 t");
        us.ask("set r:old v tags 1 t");
        us.ask("set other v tags 1 u");
        log.append(
                0,
                Objects.requireNonNull(
                        Event.read(null, invalidate("invalidate tag t").recordValue())));
        run();

        assertThat(us.ask("exists old r:old")).isEqualTo(":0");
        assertThat(us.ask("exists other")).isEqualTo(":1");
    }

    @Test
    void aSourceThatIsNoRegionHasTheSameFigure() throws IOException {
        assertThat(us.ask("region fresh 3600000 db:shop")).startsWith("-STALE changes of db:shop");
        Node node = ofUs.slots().primary(0);
        String token = ofUs.callAt(node, "REGION", "MARKS", "db:shop").item(0).text();
        ofUs.callAt(node, "REGION", "MARKS", "db:shop", "RAISE", token, "wal 1 0:7:" + System.currentTimeMillis());
        us.ask("config set region \"\"");

        assertThat(us.ask("region fresh 3600000")).isEqualTo("+OK");
        assertThat(us.ask("info regions")).contains("source_db_shop:behind_ms=");
        ofUs.callAt(node, "REGION", "MARKS", "db:shop", "LOWER", "wal 1 0:1:1");
        assertThat(us.ask("region fresh 3600000")).startsWith("-STALE changes of db:shop");
        ofUs.callAt(node, "REGION", "MARKS", "db:shop", "DROP");
        assertThat(us.ask("region fresh 3600000")).isEqualTo("+OK");
    }

    @Test
    void marksAreNoReasonToSave() throws IOException {
        tellClock();
        run();

        assertThat(vouches(us)).isTrue();
        assertThat(us.ask("info persistence")).contains("rdb_changes_since_last_save:0\r\n");
    }

    /** Runs a command at each primary, and returns their replies. */
    private static Map<Node, RespValue> callAll(Nodes nodes, Object... words) throws IOException {
        Map<Node, RespValue> replies = new LinkedHashMap<>();
        for (Node primary : nodes.slots().primaries()) {
            replies.put(primary, nodes.callAt(primary, words));
        }
        return replies;
    }
}
