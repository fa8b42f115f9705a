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
import dev.torc.peers.Forwarder;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slots move and keys go while a copy runs. The key {@code a} is in slot 15495, and {@code b} in slot 3300. */
@Large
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

    @ParameterizedTest
    @CsvSource({
        "redis7, +client, SET a 2, a: another string",
        "redis7, -client, SET a 2, a: another string",
        "redis7, +client, SWAPDB 0 1, a: missing",
        "redis7, +client, XREADGROUP GROUP g early STREAMS s >, s: another stream",
        "redis7, +client, XGROUP CREATE s other 0, s: another stream",
        "redis7, +client, XGROUP SETID s g $, s: another stream",
        "redis7, +client, XACK s g 1-1, s: another stream",
        "redis7, +client, XCLAIM s g thief 0 1-1, s: another stream",
        "redis7, +client, XSETID s 9-9, s: another stream",
        "torc, +client, XACK s g 1-1, s: another stream",
        "torc, +client, SET b 2, b: only at the target"
    })
    void aWriteToTheTargetAfterTheFirstComparisonPreventsTheSwitch(
            String product, String right, String write, String difference) throws IOException {
        int target = lab.port(product);
        ask(target, "ACL", "SETUSER", "default", right);
        assertThat(switchWithAWrite(target, write)).startsWith("1 ").contains("no switch", difference);
    }

    @Test
    void thePauseComparesOnlyChangedKeysAndNotTheTargetsOwn() throws IOException {
        int target = lab.port("redis7");
        assertThat(switchWithAWrite(target, "SET own 1", "--into-data")).startsWith("0 ");
        assertThat(ask(target, "INFO", "commandstats"))
                .as("a probe, a, s and own")
                .contains("dump:calls=4,");
    }

    @Test
    void thePauseComparesOnlyStreamsAfterACommandThatNamesNone() throws IOException {
        int target = lab.port("redis7");
        assertThat(switchWithAWrite(target, "XACK s g 7-7")).startsWith("0 ");
        assertThat(ask(target, "INFO", "commandstats"))
                .as("a probe, a, and s twice")
                .contains("dump:calls=4,");
    }

    /** Runs a switch, and writes to the target just before the source's writers are paused. */
    private String switchWithAWrite(int target, String write, String... more) throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("SET", "a", "1");
        source.command("XADD", "s", "1-1", "f", "v");
        source.command("XADD", "s", "2-2", "f", "v");
        source.command("XGROUP", "CREATE", "s", "g", "0");
        source.command("XREADGROUP", "GROUP", "g", "reader", "COUNT", "1", "STREAMS", "s", ">");
        try (Forwarder relay = new Forwarder(source.port());
                RespConnection writer = new RespConnection("127.0.0.1", target)) {
            relay.changeRequests(text -> {
                if (text.contains("\nPAUSE")) {
                    writer.expect(write.split(" "));
                }
                return text;
            });
            return SyncLab.run(
                    relay.port(),
                    target,
                    Stream.concat(Stream.of(more), Stream.of("--switch=600")).toArray(String[]::new));
        }
    }

    @Test
    void theCopyEndsAndForgetsItsPositionsWhenSlotsMove() throws IOException {
        Job job = lab.job(cluster(lab.start("redis7"), lab.start("redis7")), lab.port("redis7"), true);
        Progress progress = new Progress(2, 0);
        Path state = directory.resolve("state");
        try (Audit audit = new Audit(job.from(), job.to(), _ -> true, true, false, progress.losses())) {
            SyncRun run = new SyncRun(job, SyncRun.state(state, "job"), List.of(), progress, audit);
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
