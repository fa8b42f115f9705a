package dev.torc.commands.feature.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.commands.feature.stats.HotKeyTracking;
import dev.torc.store.hashing.Slots;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The options of HOTKEYS START that depend on time, chance and slots. A GET of a missing key has 25 bytes here. */
class HotKeySessionTest {
    private final CommandFixture commands = new CommandFixture();

    @BeforeEach
    void start() {
        commands.server().process(new FakeProcess());
    }

    @AfterEach
    void check() {
        commands.close();
    }

    private String run(String line) {
        return commands.run(line.split(" ", -1)).replace("\r\n", " ");
    }

    @Test
    void aSessionEndsAfterItsDurationAndCostsNothingThen() {
        run("HOTKEYS START METRICS 1 NET DURATION 2");
        run("GET a");
        assertThat(run("INFO hotkeys")).contains("hotkeys-tracking-active:1");

        commands.advance(5000);
        run("GET b");

        assertThat(HotKeyTracking.of(commands.server()).isOn()).isFalse();
        assertThat(run("HOTKEYS GET"))
                .contains("tracking-active :0 ", "collection-duration-ms :2000 ")
                .endsWith("by-net-bytes *2 $1 a :25 ");
    }

    @Test
    void aHeavyKeyIsFoundInASampleAmongManyOthers() {
        run("HOTKEYS START METRICS 1 NET COUNT 1 SAMPLE 10");
        for (int i = 0; i < 20_000; i++) {
            run(i % 10 == 0 ? "GET a" : "GET key" + i);
        }

        String[] words = run("HOTKEYS GET").strip().split(" ", -1);

        assertThat(words[words.length - 2]).isEqualTo("a");
        assertThat(Long.parseLong(words[words.length - 1].substring(1))).isBetween(150 * 25L, 250 * 25L);
    }

    @Test
    void onlyKeysOfTheSelectedSlotsAreShown() {
        Node node = new Node("1".repeat(40), "10.0.0.1", "", 7000, 0, "", false);
        List<Shard> shards = List.of(new Shard(node.id(), 1, node, List.of(), true));
        commands.server()
                .cluster(new FixedCluster(new ClusterView(1, node, shards, List.of(), new short[Slots.COUNT])));
        assertThat(run("HOTKEYS START METRICS 1 NET SLOTS 2 1 1")).startsWith("-ERR duplicate slot");
        assertThat(run("HOTKEYS START METRICS 1 NET SLOTS 1 16384")).startsWith("-ERR Invalid or out of range slot");

        run("HOTKEYS START METRICS 1 NET SLOTS 3 15495 2 1");
        run("GET a");
        run("GET b");

        assertThat(run("HOTKEYS GET"))
                .contains("selected-slots *2 *2 :1 :2 *1 :15495 ")
                .contains("net-bytes-all-commands-selected-slots :25 ", "net-bytes-all-commands-all-slots :50 ")
                .endsWith("by-net-bytes *2 $1 a :25 ");
    }
}
