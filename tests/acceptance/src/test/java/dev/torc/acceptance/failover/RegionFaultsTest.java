package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.relay.rule.Confirmed;
import dev.torc.relay.rule.OneRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link OneRule one rule} of invalidation holds on two clusters with a real broker, through each kind of fault.
 * More rounds: {@code -Dtorc.rounds=20 -Dtorc.seed=7}.
 */
@Nightly
@Timeout(3_600)
class RegionFaultsTest {
    private static final int STEPS = 200;

    /** How long a primary runs without its replica. The replica may still be promoted afterwards. */
    private static final long ALONE_MS = 250;

    /** After this time, a primary without {@code min-replicas-to-ack} no longer waits for its replica. */
    private static final long LONG_ALONE_MS = 3_000;

    private static final long SEED = Long.getLong("torc.seed", 1);

    private interface Trouble {
        void play() throws Exception;
    }

    private final Random random = new Random(SEED);
    private ClusterRegions regions;
    private OneRule rule;

    @Test
    void noOldValueIsServedAndNewOnesLive(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        try (ClusterRegions started = new ClusterRegions(home)) {
            regions = started;
            regions.start();
            rule = new OneRule(regions, random, 2);
            calmDown();
            for (int round = Integer.getInteger("torc.rounds", 1); round > 0; round--) {
                List<Trouble> troubles = new ArrayList<>(List.of(
                        this::movingSlots,
                        this::busyScript,
                        this::fullMemory,
                        this::valuesOnTheSsd,
                        this::plannedFailover,
                        () -> killedPrimary(Confirmed.INVALIDATIONS),
                        () -> killedPrimary(Confirmed.WRITES),
                        this::killedPrimaryThatNeedsItsReplica,
                        this::restart,
                        this::killedRelay));
                Collections.shuffle(troubles, random);
                for (Trouble trouble : troubles) {
                    steps();
                    trouble.play();
                    calmDown();
                }
            }
        }
        OneRule.Checks checks = rule.checks();
        assertThat(List.of(checks.afterOwn(), checks.afterOthers(), checks.promised()))
                .as("%s", checks)
                .allMatch(count -> count > 50);
    }

    @Test
    void regionsWorkWhileTheirPlacementRulesChange(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
            throws Exception {
        try (ClusterRegions started = new ClusterRegions(home)) {
            regions = started;
            regions.start();
            rule = new OneRule(regions, random, 2);
            calmDown();
            // The prefixes match the keys' hash tags.
            for (String change : List.of("eu ADD S", "us ADD TAGGED", "eu REMOVE S")) {
                String[] words = change.split(" ", -1);
                TestCluster cluster = regions.cluster(words[0]);
                rule.note(change);
                try (RespConnection node = cluster.connect(anyPrimary(cluster))) {
                    node.send("TORC PLACEMENT " + words[1] + " 0 PREFIX " + words[2] + "\r\n");
                    stepsUntil(change, node::hasInput);
                    assertThat(node.read().text()).isEqualTo("OK");
                }
                rule.matchAndFill(words[0]);
                calmDown();
            }
        }
        assertThat(rule.checks().afterOthers()).isGreaterThan(20);
    }

    private void steps() {
        for (int i = 0; i < STEPS; i++) {
            rule.step();
        }
    }

    private void stepsUntil(String what, Callable<Boolean> isOver) {
        TestCluster.await(what).pollInSameThread().until(() -> {
            for (int i = 0; i < 20; i++) {
                rule.step();
            }
            return isOver.call();
        });
    }

    /** Waits until all nodes vouch for all that has happened, and reads every key. */
    private void calmDown() throws IOException {
        for (String region : regions.names()) {
            regions.cluster(region).awaitBalance();
        }
        long calmMs = regions.nowMs();
        for (String region : regions.names()) {
            TestCluster.await("all nodes of " + region + " vouch")
                    .pollInSameThread()
                    .untilAsserted(() -> assertThat(
                                    regions.callAll(region, "REGION", "FRESH", Long.toString(regions.nowMs() - calmMs)))
                            .noneMatch(RespReply::isError));
        }
        rule.valuesStay();
        rule.readAll();
    }

    private int anyPrimary(TestCluster cluster) throws IOException {
        return cluster.members(random.nextInt(2)).getFirst();
    }

    private void configure(String region, String settings) {
        assertThat(regions.callAll(region, ("CONFIG SET " + settings).split(" ")))
                .noneMatch(RespReply::isError);
    }

    // ---- faults that lose nothing

    private void movingSlots() throws IOException {
        for (String region : regions.names()) {
            TestCluster cluster = regions.cluster(region);
            rule.note("slots move in " + region);
            cluster.weigh(0, cluster.topology().shards().getFirst().weight() == 50 ? 100 : 50);
            stepsUntil("the slots have moved", () -> cluster.topology().isBalanced());
        }
    }

    private void busyScript() throws IOException {
        TestCluster us = regions.cluster("us");
        int node = anyPrimary(us);
        rule.note("a script keeps node " + node + " of us busy");
        try (RespConnection script = us.connect(node);
                RespConnection other = us.connect(node)) {
            script.send("EVAL \"while true do end\" 0\r\n");
            TestCluster.await("the script runs")
                    .until(() -> other.call("DBSIZE").isError());
            steps();
            other.expect("SCRIPT", "KILL");
            assertThat(script.read().isError()).isTrue();
        }
    }

    private void plannedFailover() throws IOException {
        TestCluster us = regions.cluster("us");
        long epoch = us.epoch();
        rule.note("us hands a shard over");
        us.beginFailover(0);
        stepsUntil("the shard has another primary", () -> us.epoch() > epoch);
    }

    // ---- faults that may lose values

    private void fullMemory() {
        rule.note("us is full");
        rule.valuesMayGo();
        configure("us", "maxmemory-policy noeviction maxmemory 1");
        steps();
        configure("us", "maxmemory 100mb");
    }

    private void valuesOnTheSsd() throws IOException {
        rule.note("values of us go to the SSD");
        rule.valuesMayGo();
        configure("us", "compression no maxmemory-policy allkeys-lru maxmemory 2mb");
        String value = "f".repeat(20_000);
        IntStream.range(0, 300)
                .forEach(i -> regions.call("us", "fill" + i, false, List.of(List.of("SET", "fill" + i, value))));
        assertThat(regions.callAll("us", "INFO", "everything"))
                .anyMatch(info -> info.text().matches("(?s).*\\bssd_keys:[1-9].*"));
        steps();
        configure("us", "maxmemory 100mb");
    }

    /** A primary dies shortly after its link has broken, so its replica takes over without the last changes. */
    private void killedPrimary(Confirmed confirmed) throws Exception {
        TestCluster us = regions.cluster("us");
        int index = random.nextInt(2);
        regions.confirm(confirmed);
        rule.fill("us");
        long safeMs = regions.nowMs();
        int node = us.members(index).getFirst();
        if (killWithoutReplica(us, index, ALONE_MS)) {
            rule.failedOver("us", safeMs);
        } else {
            // On a busy machine the replica may lag for so long that no reply waits for it.
            rule.note("the replica did not keep up");
            rule.mayHaveLost("us", safeMs);
        }
        regions.confirm(Confirmed.INVALIDATIONS);
        us.startNode(node);
        readUntilWhole(us);
    }

    /** With {@code min-replicas-to-ack}, a failover may lose no change, however long the replica has been away. */
    private void killedPrimaryThatNeedsItsReplica() throws Exception {
        TestCluster us = regions.cluster("us");
        int index = random.nextInt(2);
        setAcks(us, 1);
        rule.fill("us");
        int node = us.members(index).getFirst();
        killWithoutReplica(us, index, LONG_ALONE_MS);
        TestCluster.await("the replica takes over")
                .until(() -> us.members(index).getFirst() != node);
        us.startNode(node, "--min-replicas-to-ack", "1");
        readUntilWhole(us);
        setAcks(us, 0);
    }

    /** Sets {@code min-replicas-to-ack} in us, and returns when the leases have it. */
    private void setAcks(TestCluster us, int acks) {
        configure("us", "min-replicas-to-ack " + acks);
        TestCluster.await("writes wait for " + acks + " replicas")
                .until(() -> us.report().leases().values().stream().allMatch(lease -> lease.acks() == acks));
    }

    /**
     * Cuts a shard's replica off, changes rows for a while, and kills the primary.
     *
     * @return whether the shard's lease has listed the replica all the time
     */
    private boolean killWithoutReplica(TestCluster us, int index, long aloneMs) throws Exception {
        String shard = us.topology().shards().get(index).id();
        us.awaitEqualData();
        us.awaitComplete(); // a replica lags while it computes its digest
        List<Integer> members = us.members(index);
        int node = members.getFirst();
        TorcProcess replica = us.node(members.getLast());
        rule.valuesMayGo();
        rule.note("node " + node + " of us loses its replica, and is killed");
        replica.pause();
        try (RespConnection operator = us.connect(node)) {
            operator.expect("CLIENT", "KILL", "TYPE", "replica");
        }
        boolean wasListed = us.listsReplica(shard);
        FutureTask<Boolean> isStillListed = new FutureTask<>(() -> {
            us.node(node).kill();
            boolean isListed = us.listsReplica(shard);
            replica.resume();
            return isListed;
        });
        CompletableFuture.delayedExecutor(aloneMs, TimeUnit.MILLISECONDS).execute(isStillListed);
        for (long endMs = regions.nowMs() + aloneMs; regions.nowMs() < endMs; ) {
            rule.change("us");
        }
        return isStillListed.get() && wasListed;
    }

    private void readUntilWhole(TestCluster us) {
        TestCluster.await("us is whole").pollInSameThread().until(() -> {
            rule.readAll();
            return us.report().isComplete();
        });
        steps();
    }

    /** The node comes back with the files that it had earlier, as after a restore of its disk. */
    private void restart() throws Exception {
        TestCluster eu = regions.cluster("eu");
        int node = anyPrimary(eu);
        rule.valuesMayGo();
        long safeMs = regions.nowMs();
        eu.node(node).kill();
        eu.keepFiles(node);
        eu.startNode(node);
        calmDown();
        steps();
        rule.note("node " + node + " of eu comes back with older files");
        eu.node(node).kill();
        rule.mayHaveLost("eu", safeMs);
        eu.restoreFiles(node);
        eu.startNode(node);
        stepsUntil("eu is whole", () -> eu.report().isComplete());
        steps();
    }

    private void killedRelay() throws IOException {
        String region = regions.names().get(random.nextInt(2));
        rule.note("the relay of " + region + " is killed");
        rule.valuesMayGo();
        regions.relay(region).kill();
        steps();
        regions.startRelay(region);
        steps();
    }
}
