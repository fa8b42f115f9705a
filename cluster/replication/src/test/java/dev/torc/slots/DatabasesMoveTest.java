package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slots move in a cluster with several databases, spread ones and whole ones. */
@Large
class DatabasesMoveTest {
    private static final String WHOLE = "cluster-whole-databases 1";
    private static final int KEYS = 100;
    private static final SlotSet HOME = SlotSet.range(WholeDatabases.homeOf(16), WholeDatabases.homeOf(16));
    private static final SlotSet OTHERS = SlotSet.ALL.without(HOME);

    @TempDir
    Path directory;

    private static void fill(TwoShards shards, int db) throws IOException {
        try (TestClient client = shards.connect(0)) {
            client.ask("select " + db);
            for (int i = 0; i < KEYS; i++) {
                assertThat(client.ask("set key" + i + " v")).isEqualTo("+OK");
            }
        }
    }

    private static long keys(TwoShards shards, int shard, int db) {
        return shards.server(shard).state().keyspace().size(db);
    }

    @Test
    void flushingOneDatabaseDuringAMoveLeavesTheOthers() throws IOException {
        try (TwoShards shards = new TwoShards(directory, "cluster-databases 2");
                TestClient source = shards.connect(0)) {
            fill(shards, 0);
            fill(shards, 1);
            String move = shards.begin(SlotSet.ALL, 1);
            awaitTrue(() -> keys(shards, 1, 0) + keys(shards, 1, 1) == 2 * KEYS);

            source.ask("flushdb");
            shards.sealInTheEnd(move, SlotSet.ALL, 1);

            assertThat(keys(shards, 1, 0)).isZero();
            assertThat(keys(shards, 1, 1)).isEqualTo(KEYS);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, false, 1", "0, true, 1", "0, false, 2"})
    void aFlushAtTheTargetRestartsTheCopyOnlyIfKeysAreMissing(int db, boolean isAtSourceToo, int copies)
            throws IOException {
        try (TwoShards shards = new TwoShards(directory, "cluster-databases 2");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            fill(shards, 0);
            String move = shards.begin(SlotSet.ALL, 1);
            awaitTrue(() -> keys(shards, 1, 0) == KEYS);

            target.ask("select " + db);
            assertThat(target.ask("flushdb")).isEqualTo("+OK");
            if (isAtSourceToo) {
                source.ask("flushdb");
                fill(shards, 0);
            }
            shards.sealInTheEnd(move, SlotSet.ALL, 1);

            assertThat(keys(shards, 1, 0)).isEqualTo(KEYS);
            assertThat(shards.copiesBegun(1)).isEqualTo(copies);
        }
    }

    @Test
    void theTargetFollowsTheChangesOfAWholeDatabase() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE);
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            fill(shards, 0);
            fill(shards, 16);
            String move = shards.begin(HOME, 1);
            awaitTrue(() -> keys(shards, 1, 16) == KEYS);
            source.ask("select 16");
            source.ask("rename key1 renamed");
            source.ask("append key2 w");
            shards.sealInTheEnd(move, HOME, 1);
            shards.commit(move, HOME, 1);

            target.ask("select 16");
            assertThat(target.ask("exists key1 renamed")).isEqualTo(":1");
            assertThat(target.ask("get key2")).isEqualTo("vw");
            assertThat(keys(shards, 1, 0)).isZero();
            awaitTrue(() -> keys(shards, 0, 16) == 0);
            assertThat(keys(shards, 0, 0)).isEqualTo(KEYS);
        }
    }

    @Test
    void aWholeDatabaseStaysWhileTheHashSlotsOfItsKeysLeave() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE)) {
            fill(shards, 0);
            fill(shards, 16);

            shards.move(OTHERS, 1);

            awaitTrue(() -> keys(shards, 0, 0) == 0);
            assertThat(keys(shards, 0, 16)).isEqualTo(KEYS);
            assertThat(keys(shards, 1, 16)).isZero();
        }
    }

    @Test
    void aNodeWithoutTheLineDoesNotStartWithTheData() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE, "appendonly yes")) {
            fill(shards, 16);
        }
        assertThatThrownBy(() -> new TwoShards(directory, "appendonly yes").close())
                .hasStackTraceContaining("16 (expected: below 16");
    }

    @Test
    void keysStayWhenTheirDatabaseIsNoLongerWhole() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE, "appendonly yes")) {
            fill(shards, 0);
            fill(shards, 16);
        }
        try (TwoShards shards =
                new TwoShards(directory, OTHERS, "cluster-databases 17", "databases 17", "appendonly yes")) {
            awaitTrue(() -> keys(shards, 0, 0) == 0);
            assertThat(keys(shards, 0, 16)).isEqualTo(KEYS);
        }
    }

    @Test
    void aRestartedSourceDeletesAWholeDatabaseThatHasMovedAway() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE, "appendonly yes")) {
            fill(shards, 16);
            awaitTrue(() ->
                    !shards.server(0).state().keyspace().notes().of("whole").isEmpty());
        }
        int home = WholeDatabases.homeOf(16);
        try (TwoShards shards = new TwoShards(directory, SlotSet.range(home, home), WHOLE, "appendonly yes")) {
            awaitTrue(() -> keys(shards, 0, 16) == 0);
        }
    }

    @Test
    void clusterScanFindsAllKeysOfAWholeDatabaseAtItsShard() throws IOException {
        try (TwoShards shards = new TwoShards(directory, OTHERS, WHOLE);
                TestClient client = shards.connect(0)) {
            fill(shards, 16);
            client.ask("select 16");

            assertThat(scan(client, "")).hasSize(KEYS).doesNotHaveDuplicates();
            assertThat(scan(client, " match key7")).containsExactly("key7");
            assertThat(scan(client, " slot " + WholeDatabases.homeOf(16))).hasSize(KEYS);
            assertThat(scan(client, " slot 1")).isEmpty();
        }
    }

    @Test
    void slotStatsTellOfAWholeDatabaseAtItsHomeSlot() throws IOException {
        try (TwoShards shards = new TwoShards(directory, OTHERS, WHOLE, "cluster-slot-stats-enabled cpu");
                TestClient client = shards.connect(0)) {
            fill(shards, 16);

            assertThat(client.ask("cluster slot-stats orderby cpu-usec limit 1"))
                    .isEqualTo("*1");
            List<String> words = new ArrayList<>();
            while (words.size() < 7) {
                words.add(client.reply());
            }

            assertThat(String.join(" ", words))
                    .matches(
                            "\\*2 :" + WholeDatabases.homeOf(16) + " \\*4 key-count :" + KEYS + " cpu-usec :[1-9]\\d*");
        }
    }

    private static List<String> scan(TestClient client, String options) throws IOException {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        do {
            assertThat(client.ask("clusterscan " + cursor + options)).isEqualTo("*2");
            cursor = client.reply();
            for (int left = Integer.parseInt(client.reply().substring(1)); left > 0; left--) {
                keys.add(client.reply());
            }
        } while (!cursor.equals("0"));
        return keys;
    }

    @Test
    void aShardThatGivesAllSlotsAwayKeepsNothingOfAWholeDatabase() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE)) {
            fill(shards, 0);
            fill(shards, 16);

            shards.move(SlotSet.range(0, 9000), 1);
            shards.move(SlotSet.range(9001, 16383), 1);

            awaitTrue(() -> keys(shards, 0, 0) + keys(shards, 0, 16) == 0);
            assertThat(List.of(keys(shards, 1, 0), keys(shards, 1, 16))).containsOnly((long) KEYS);
        }
    }

    @Test
    void aReaderIsToldToForgetTheKeysOfAWholeDatabaseThatLeaves() throws IOException {
        try (TwoShards shards = new TwoShards(directory, WHOLE);
                TestClient reader = shards.connect(0)) {
            fill(shards, 16);
            reader.send("client reply skip\r\nhello 3\r\n");
            reader.ask("select 16");
            reader.ask("client tracking on");
            assertThat(reader.ask("get key1")).isEqualTo("v");

            shards.move(HOME, 1);

            assertThat(reader.reply() + reader.reply()).isEqualTo(">2invalidate");
        }
    }

    @Test
    void rightsHoldForEveryKeyOfAWholeDatabase() throws IOException {
        try (TwoShards shards = new TwoShards(directory, OTHERS, WHOLE, "user ann on nopass ~job* +@all");
                TestClient ann = shards.connect(0)) {
            fill(shards, 16);
            assertThat(ann.ask("auth ann x")).isEqualTo("+OK");
            ann.ask("select 16");

            assertThat(ann.ask("rpush job1 1")).isEqualTo(":1");
            assertThat(ann.ask("rename job1 job2")).isEqualTo("+OK");
            assertThat(ann.ask("rename key1 job3")).startsWith("-NOPERM");
            assertThat(ann.ask("sort job2 get key*")).startsWith("-").contains("ACL");
            assertThat(ann.ask("eval \"return redis.call('llen', 'job' .. 2)\" 0"))
                    .isEqualTo(":1");
            assertThat(ann.ask("eval \"return redis.call('get', 'key' .. 1)\" 0"))
                    .startsWith("-")
                    .contains("key");
        }
    }
}
