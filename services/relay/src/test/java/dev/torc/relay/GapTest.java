package dev.torc.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is left of replicated values when simulated regions have missed each other's changes. */
@Large
class GapTest {
    private static final List<String> NAMES = List.of("eu", "us");
    private static final int STEPS_MAX = 3_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private SimulatedRegions regions;

    @BeforeEach
    void start() throws IOException {
        regions = new SimulatedRegions(NAMES, random);
        hear(NAMES);
    }

    @AfterEach
    void close() throws IOException {
        regions.close();
    }

    /** Runs commands, which are parted by semicolons, at the key's primary. K stands for the key. */
    private String run(String region, String key, String commands) {
        List<List<String>> all = new ArrayList<>();
        for (String command : commands.split(";")) {
            all.add(List.of(command.replace("K", key).split(" ")));
        }
        String reply = regions.call(region, key, false, all).getLast().toString();
        regions.pause();
        return reply;
    }

    private List<String> regionsWith(String key) {
        return NAMES.stream()
                .filter(region -> run(region, key, "exists K").contains("1"))
                .toList();
    }

    /** Lets the relays work until the other regions vouch for all that some regions have done so far. */
    private void hear(List<String> sources) {
        long sinceMs = regions.nowMs();
        for (int step = 0; !regions.doAllVouch(sources, sinceMs); step++) {
            assertThat(step).as("steps until %s", regions.relays).isLessThan(STEPS_MAX);
            regions.advance(20);
            regions.relays.values().forEach(relay -> relay.step(random));
            regions.clusters.values().forEach(cluster -> {
                cluster.primaries.forEach(SimulatedServer::tidy);
                IntStream.range(0, SimulatedCluster.SHARDS).forEach(cluster::replicate);
            });
        }
    }

    /** Loses what a region has yet to tell. */
    private void lose(String region, String how) throws IOException {
        SimulatedCluster cluster = regions.clusters.get(region);
        if (how.equals("events")) {
            SimulatedTopic topic = regions.topics.get(region);
            for (int step = 0; step < 60; step++) {
                cluster.primaries.forEach(SimulatedServer::tidy);
                regions.relays.get(region).step(random);
            }
            IntStream.range(0, topic.partitions()).forEach(topic::drop);
            return;
        }
        for (int shard = 0; shard < SimulatedCluster.SHARDS; shard++) {
            if (how.equals("restart")) {
                cluster.restart(shard, cluster.primaries.get(shard).history.size());
            }
            cluster.primaries.get(shard).overflowJournal();
        }
    }

    @ParameterizedTest
    @CsvSource({"journal, ''", "journal, journal", "events, events", "restart, journal", "restart, restart"})
    void taggedValuesOfAllRegionsStayAndInvalidatedOnesEnd(String atEu, String atUs) throws IOException {
        List<String> ways = List.of("set K v", "incr K", "hset K f v", "sadd K m", "zadd K 1 m");
        List<String> keys = new ArrayList<>();
        for (String region : NAMES) {
            for (String tag : List.of("alive", "of-eu", "of-us")) {
                for (String way : ways) {
                    keys.add("r:" + region + ":" + way.split(" ")[0] + ":" + tag);
                    run(region, keys.getLast(), way + ";tag K " + tag);
                }
            }
        }
        hear(NAMES);

        NAMES.forEach(region -> run(region, "any", "invalidate tag of-" + region));
        lose("eu", atEu);
        if (!atUs.isEmpty()) {
            lose("us", atUs);
        }
        hear(NAMES);

        for (String key : keys) {
            assertThat(regionsWith(key)).as(key).isEqualTo(key.endsWith("alive") ? NAMES : List.of());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tag old:1", "family old", "match r:old*"})
    void aLostInvalidationAlsoJudgesValuesThatItsRegionHasNotHeardOf(String what) throws IOException {
        regions.topics.get("us").isDown = true;
        run("us", "r:old", "set K v tags 1 old:1");
        run("us", "r:other", "set K v tags 1 other:1");
        run("eu", "any", "invalidate " + what);
        lose("eu", "journal");

        hear(List.of("eu"));
        assertThat(regionsWith("r:old")).isEmpty();
        assertThat(regionsWith("r:other")).containsExactly("us");

        lose("us", "journal");
        regions.topics.get("us").isDown = false;
        hear(NAMES);
        assertThat(regionsWith("r:old")).isEmpty();
        assertThat(regionsWith("r:other")).isEqualTo(NAMES);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void aValueIsInDoubtOnlyIfNoShardRemembersTheInvalidations(int restarted, int left) throws IOException {
        regions.topics.get("us").isDown = true;
        run("us", "r:unheard", "set K v tags 1 t");
        run("eu", "any", "invalidate tag other");
        run("us", "r:later", "set K v tags 1 t");
        SimulatedCluster eu = regions.clusters.get("eu");
        for (int i = 0; i < restarted; i++) {
            int shard = (eu.shardOf("r:unheard") + i) % SimulatedCluster.SHARDS;
            eu.restart(shard, eu.primaries.get(shard).history.size());
        }
        lose("eu", "journal");

        hear(List.of("eu"));

        assertThat(regionsWith("r:unheard")).hasSize(left);
        assertThat(regionsWith("r:later")).containsExactly("us");
        assertThat(run("us", "r:unheard", "info regions")).contains("region_values_in_doubt:" + (1 - left));
    }

    @Test
    void aLongListOfLivingValuesComesInPieces() throws IOException {
        int count = KeyResender.LISTED_MAX + 500;
        regions.call(
                "us",
                "{a}",
                false,
                IntStream.range(0, count + 100)
                        .mapToObj(i -> List.of("set", "r{a}" + i, "v", "tags", "1", i < count ? "alive" : "dead"))
                        .toList());
        regions.pause();
        hear(NAMES);
        run("eu", "any", "invalidate tag dead");
        lose("eu", "restart");

        hear(NAMES);

        assertThat(run("us", "{a}", "info regions")).contains("region_values_in_doubt:100");
        assertThat(run("us", "{a}", "dbsize")).contains(Integer.toString(count));
    }

    @ParameterizedTest
    @CsvSource({"set K 0.5, set K 1.5, get K", "hset K f 0.5 g 1, hset K f 1.5, hget K f"})
    void aChangeThatIsLostInAGapEndsTheOlderValue(String first, String lost, String read) throws IOException {
        run("eu", "r:changed", first);
        run("eu", "r:same", first);
        hear(NAMES);
        run("eu", "r:changed", lost + ";invalidate all");
        lose("eu", "journal");

        hear(NAMES);

        assertThat(run("us", "r:changed", read)).doesNotContain("0.5");
        assertThat(run("us", "r:same", read)).contains("0.5");
    }

    @Test
    void aPatternCostsOneCommandForEachShard() throws IOException {
        List<String> keys = IntStream.range(0, 200).mapToObj(i -> "p:" + i).toList();
        keys.forEach(key -> run("us", key, "set K v"));
        run("us", "other", "set K v");
        SimulatedCluster us = regions.clusters.get("us");
        us.move(0, 100, 200);
        us.move(1, Slots.COUNT - 200, Slots.COUNT - 100);
        List<EventLog.Entry> entries = new ArrayList<>();
        for (SlotSet slots : Topics.byPartition(SlotSet.ALL, 12)) {
            EventLog.Partition partition = new EventLog.Partition("eu", Topics.partition(slots.first(), 12));
            entries.add(new EventLog.Entry(
                    partition, 0, new Event.Match("p:*".getBytes(ISO_8859_1), regions.nowMs(), slots)));
            entries.add(new EventLog.Entry(partition, 1, new Event.Clock(12, Map.of(), Map.of())));
            entries.add(new EventLog.Entry(partition, 2, new Event.Digests(0, 0, List.of("0"))));
        }
        int before = us.commands;

        assertThat(new Delivery(us, new Traffic()).apply(entries)).isEmpty();

        assertThat(us.commands - before).isEqualTo(SimulatedCluster.SHARDS);
        assertThat(keys).allMatch(key -> regionsWith(key).isEmpty());
        assertThat(regionsWith("other")).containsExactly("us");
    }
}
