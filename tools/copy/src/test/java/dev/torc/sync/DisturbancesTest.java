package dev.torc.sync;

import static dev.torc.nodes.LocalServers.ACCESS;
import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.copy.Audit;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.ServerAddress;
import dev.torc.nodes.SlotMap;
import dev.torc.peers.RedisServer;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Slots move and keys go while a copy runs. The key {@code a} is in slot 15495, and {@code b} in slot 3300. */
@Timeout(180)
class DisturbancesTest {
    private final Path directory;
    private final SyncLab lab;
    private final AtomicInteger border = new AtomicInteger(8_000);

    DisturbancesTest(@TempDir Path directory) {
        this.directory = directory;
        lab = new SyncLab(directory);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Node node(RedisServer server) throws IOException {
        return ACCESS.node("127.0.0.1", server.port());
    }

    private Cluster cluster(RedisServer low, RedisServer high) throws IOException {
        List<Node> nodes = List.of(node(low), node(high));
        return LocalServers.cluster(slot -> nodes.get(slot < border.get() ? 0 : 1));
    }

    @Test
    void aDifferenceFromAfterTheFirstComparisonPreventsTheSwitch() throws IOException {
        RedisServer source = lab.start("redis7");
        int target = lab.port("redis7");
        source.command("SET", "a", "1");
        AtomicBoolean isPlanted = new AtomicBoolean();
        // The switch asks for the primaries just before it pauses them. Its first DUMP is a probe, its second the key.
        Cluster from = new Cluster(ServerAddress.parse("127.0.0.1:" + source.port()), ACCESS, (_, _) -> {
            synchronized (isPlanted) {
                if (ask(target, "INFO", "commandstats").contains("dump:calls=2,") && !isPlanted.getAndSet(true)) {
                    ask(target, "SET", "a", "2");
                    ask(source.port(), "APPEND", "a", "0");
                }
            }
            Node only = node(source);
            return SlotMap.of(_ -> only);
        });
        Job job = lab.job(from, target, true);
        Progress progress = new Progress(1, 0);
        try (Audit audit = new Audit(job.from(), job.to(), true, false, progress.losses())) {
            Switch change = new Switch(job, 600, Set.of(), progress, audit);
            new SyncRun(job, SyncRun.state(null, ""), false, progress, audit).run(() -> {}, change::run);
            assertThatThrownBy(change::result).hasMessageContaining("a: another string");
        }
    }

    @Test
    void theCopyEndsAndForgetsItsPositionsWhenSlotsMove() throws IOException {
        Job job = lab.job(cluster(lab.start("redis7"), lab.start("redis7")), lab.port("redis7"), true);
        Progress progress = new Progress(2, 0);
        Path state = directory.resolve("state");
        try (Audit audit = new Audit(job.from(), job.to(), true, false, progress.losses())) {
            SyncRun run = new SyncRun(job, SyncRun.state(state, "job"), false, progress, audit);
            assertThatThrownBy(() -> run.run(() -> {}, () -> {
                        soon().until(() -> Files.readAllLines(state).size() == 3);
                        border.set(9_000);
                    }))
                    .hasMessageContaining("slots of the source have moved");
        }
        assertThat(state).hasContent("job");
    }

    @Test
    void aKeyStaysWhenItsFormerPrimaryDeletesIt() throws IOException {
        RedisServer low = lab.start("redis7");
        RedisServer high = lab.start("redis7");
        int target = lab.port("redis7");
        low.command("SET", "a", "1");
        high.command("SET", "a", "1");
        lab.follow(lab.job(cluster(low, high), target, true));
        low.command("DEL", "a"); // as MIGRATE has it, if slots have moved between two runs
        low.command("SET", "b", "1");
        soon().until(() -> ask(target, "EXISTS", "b").equals("1"));
        assertThat(ask(target, "EXISTS", "a")).isEqualTo("1");
    }

    @Test
    void keysThatMustGoAreNotCollectedInMemory() throws IOException {
        RedisServer low = lab.start("redis7");
        RedisServer target = lab.start("redis7");
        target.command("MSET", "a", "1", "b", "1");
        Job job = lab.job(cluster(low, lab.start("redis7")), target.port(), true);
        BitSet slots = job.from().map().slotsOf(node(low));
        try (NodeClient source = ACCESS.connect(node(low));
                Copy copy = new Copy(job, slots, new Progress(2, 0), 0, Position.NONE, _ -> {})) {
            copy.end(source, _ -> {});
            assertThat(copy.stale()).isEmpty();
            assertThat(target.list("KEYS", "*")).containsExactly("a");

            target.command("SET", "b", "1");
            copy.empty(-1, List.of());
            assertThat(copy.stale()).isEmpty();
            assertThat(target.list("KEYS", "*")).containsExactly("a");
        }
    }

    @Test
    void withoutPsyncADeletedKeyAlsoLeavesATargetThatHadKeys() throws IOException {
        RedisServer source = lab.start("redis7");
        RedisServer target = lab.start("redis7");
        source.command("ACL", "SETUSER", "default", "-psync");
        source.command("MSET", "a", "1", "b", "1");
        target.command("SET", "own", "1");
        lab.follow(lab.job(SyncLab.side(source.port()), target.port(), false));
        source.command("DEL", "a");
        soon().untilAsserted(() -> assertThat(target.list("KEYS", "*")).containsExactlyInAnyOrder("b", "own"));
    }
}
