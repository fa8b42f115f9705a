package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.logging.Logging;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.topology.placement.Separation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades that change the size, in Helm's order: first the hook, then the number of pods. Pods are processes. */
@Large
class ChartResizeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String PASSWORD = "of-clients";
    private static final String NODES = "StatefulSet shop-torc-nodes";
    private static final String CONFIG = "ConfigMap shop-torc";
    private static final String HOOK = "Job shop-torc-resize";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private final String managers = "127.0.0.1:" + FreePort.find();
    private final List<Pod> pods = new ArrayList<>();

    /** The nodes' pods by number. Those from {@link #running} on have only their volumes. */
    private final List<Pod> nodes = new ArrayList<>();

    private int running;

    @BeforeAll
    static void needHelm() {
        Programs.requireFromConda("helm", "kubernetes-helm");
        Logging.setLevel("warning"); // ZooKeeper's client would log each packet
    }

    @AfterEach
    void endPods() {
        pods.forEach(Pod::close);
    }

    @Nightly
    @Test
    void theClusterFollowsTheValuesUnderWritesAndKeepsEveryAcknowledgedKey() throws Exception {
        Chart large = render(2, 1);
        Chart deep = render(1, 2);
        pod(Map.of(Pod.INDEX, "1")).start(large, "StatefulSet shop-torc-managers");
        scale(large);
        Pod proxy = pod(Map.of()).start(large, "Deployment shop-torc-proxy");
        AtomicBoolean isOver = new AtomicBoolean();
        Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
        FutureTask<Integer> writer = new FutureTask<>(() -> write(proxy, isOver, acknowledged));
        int timeout = 10_000; // the longest session that the managers grant
        try (ClusterObserver cluster =
                new ClusterObserver(new CoordinationSettings(managers, "torc", "among-us", null, timeout), PASSWORD)) {
            cluster.waitAtLeast(PATIENCE.toSeconds() / 2);
            assertApart(awaitSize(cluster, 2, 1));
            await().atMost(PATIENCE).until(() -> proxy.passes("readinessProbe"));
            Thread.ofPlatform().daemon().start(writer);
            await().atMost(PATIENCE).until(() -> acknowledged.size() > 200);

            refuseForLackOfMemory(large, deep);
            assertThat(cluster.look().topology().shards()).hasSize(2).allMatch(shard -> shard.weight() == 1);

            upgrade(large, deep);
            awaitSize(cluster, 1, 2);

            await().atMost(PATIENCE).untilAsserted(() -> useKeysTogether(proxy));

            upgrade(deep, large); // the last pod comes back with its volume
            assertThat(resizeOutsideKubernetes("--shards", "2")).endsWith("Done.\n");
            assertThat(cluster.look().topology().shards()).hasSize(2);
            assertApart(awaitSize(cluster, 2, 1));
            assertThat(cluster.look().topology().rules()).contains("queue");
            useKeysTogether(proxy);
            await().atMost(PATIENCE).until(() -> acknowledged.size() > 300);
        } finally {
            isOver.set(true);
        }

        assertThat(writer.get(2, TimeUnit.MINUTES)).isGreaterThan(300);
        try (RespConnection connection = connect(proxy)) {
            for (int key : acknowledged) {
                assertThat(connection.call("GET", "key:" + key).wire()).endsWith("\r\n" + key + "\r\n");
            }
        }
    }

    @Test
    void withoutManagersTheHookStopsOnlyAnUpgradeThatChangesTheSize() throws Exception {
        Chart live = render(2, 1);
        assertThat(at(live.object(HOOK), "metadata", "annotations", "helm.sh/hook"))
                .isEqualTo("pre-upgrade,pre-rollback");

        Pod firstSync = hook(Map.of("data", Map.of()), live);
        Pod sameSize = hook(live.object(CONFIG), live);
        Pod smaller = hook(live.object(CONFIG), render(1, 1));

        assertThat(firstSync.awaitEnd()).as(firstSync::log).isZero();
        assertThat(sameSize.awaitEnd()).as(sameSize::log).isZero();
        assertThat(smaller.awaitEnd()).as(smaller::log).isOne();
        assertThat(smaller.log()).contains("no manager runs");
    }

    private static void useKeysTogether(Pod proxy) throws IOException {
        try (RespConnection connection = connect(proxy)) {
            String script = "for i = 1, 20 do redis.call('GET', 'queue:' .. i) end return 'done'";
            assertThat(connection.call("EVAL", script, "1", "queue:new").text()).isEqualTo("done");
        }
    }

    private static Chart render(int shards, int replicas) throws Exception {
        return Chart.render("managers.count=1,nodes.shards=" + shards + ",nodes.replicas=" + replicas)
                .withPassword(PASSWORD);
    }

    private Pod pod(Map<String, String> fields) throws IOException {
        Map<String, String> hosts = Map.of("shop-torc-managers-1.shop-torc-managers:2181", managers);
        pods.add(new Pod(folder.resolve("pod-" + pods.size()), hosts, fields));
        return pods.getLast();
    }

    /** Starts a release's hook, which finds the config map of the release before it. */
    private Pod hook(Map<String, Object> liveConfig, Chart next) throws Exception {
        Map<String, Object> own = next.object(CONFIG);
        next.withSecret("shop-torc-tls", Map.of()).objects.put(CONFIG, liveConfig);
        Pod hook = pod(Map.of()).start(next, HOOK);
        next.objects.put(CONFIG, own);
        return hook;
    }

    private void upgrade(Chart live, Chart next) throws Exception {
        Pod hook = hook(live.object(CONFIG), next);
        assertThat(hook.awaitEnd()).as(this::logs).isZero();
        scale(next);
    }

    /** Kills the highest pods without any grace, or starts new ones. Neighbours run on different machines. */
    private void scale(Chart chart) throws Exception {
        int wanted = (Integer) at(chart.object(NODES), "spec", "replicas");
        for (; running > wanted; running--) {
            nodes.get(running - 1).close();
        }
        for (; running < wanted; running++) {
            if (running == nodes.size()) {
                nodes.add(pod(Map.of(Pod.INDEX, "" + running, "spec.nodeName", "machine-" + running % 2)));
            }
            nodes.get(running).start(chart, NODES);
        }
    }

    /** Runs the command that waits until the cluster has the whole size. */
    private String resizeOutsideKubernetes(String option, String value) throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "among-us");
        return Commands.run(
                Commands.launcher(folder).toString(),
                "cluster",
                "resize",
                option,
                value,
                "--managers",
                managers,
                "--password-file",
                password.toString());
    }

    private static void assertApart(ClusterReport report) {
        assertThat(report.topology().shards())
                .allMatch(shard -> Separation.crowded(shard, report.topology(), report.places())
                        .isEmpty());
    }

    private void refuseForLackOfMemory(Chart live, Chart next) throws Exception {
        limitMemory(true);
        Pod hook = hook(live.object(CONFIG), next);
        assertThat(hook.awaitEnd()).as(hook::log).isOne();
        assertThat(hook.log()).contains("the data does not fit into 1 shard", "Nothing was changed");
        limitMemory(false);
    }

    /** Leaves each node no more memory than it uses. Nothing is evicted then: writes may be refused. */
    private void limitMemory(boolean isLimited) throws IOException {
        for (Pod node : nodes) {
            try (RespConnection connection = connect(node)) {
                connection.call("AUTH", Chart.ADMIN_PASSWORD);
                String used = connection.call("INFO", "memory").wire().replaceAll("(?s).*\nused_memory:(\\d+).*", "$1");
                String limit = isLimited ? used : "0";
                assertThat(connection
                                .call("CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", limit)
                                .wire())
                        .isEqualTo("+OK\r\n");
            }
        }
    }

    private ClusterReport awaitSize(ClusterObserver cluster, int shards, int replicas) throws IOException {
        await().atMost(PATIENCE).ignoreException(IOException.class).untilAsserted(() -> {
            ClusterReport report = cluster.look();
            assertThat(report.topology().shards())
                    .as(this::logs)
                    .hasSize(shards)
                    .allMatch(shard -> shard.replicas().size() == replicas);
            assertThat(report.isComplete() && report.topology().isBalanced())
                    .as(this::logs)
                    .isTrue();
        });
        return cluster.look();
    }

    /** Writes new keys until it is told to stop. Returns how many were acknowledged. */
    private static int write(Pod proxy, AtomicBoolean isOver, Queue<Integer> acknowledged) throws IOException {
        try (RespConnection connection = connect(proxy)) {
            for (int key = 0; !isOver.get(); key++) {
                if (connection.call("SET", "key:" + key, "" + key).wire().equals("+OK\r\n")) {
                    acknowledged.add(key);
                }
                LockSupport.parkNanos(5_000_000); // keeps the number of keys small
            }
        }
        return acknowledged.size();
    }

    private static RespConnection connect(Pod pod) throws IOException {
        RespConnection connection = new RespConnection("127.0.0.1", pod.port);
        connection.call("AUTH", PASSWORD);
        return connection;
    }

    private String logs() {
        return pods.stream().map(Pod::log).collect(Collectors.joining("\n\n"));
    }
}
