package dev.torc.packaging;

import static dev.torc.packaging.Release.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which pods an upgrade takes, with Kubernetes' real controllers and the chart's updater as a process. */
@Large
@SuppressWarnings("NullAway.Init")
class KubernetesUpgradeTest {
    private static final String NEXT = "--set=image.tag=next";

    @TempDir
    static Path folder;

    @AutoClose
    private static ControlPlane cluster;

    @AutoClose
    private Pod updater;

    private Release release;
    private Map<String, Object> ids;

    @BeforeAll
    static void start() throws Exception {
        cluster = new ControlPlane(folder);
        cluster.start();
    }

    @Test
    void aPodIsReplacedOnlyWhileAllOthersAreAvailable() throws Exception {
        install("down", Chart.FOLDER, "--set=tls.enabled=true,tls.secret=tls"); // with TLS, nodes have minReadySeconds
        release.available(PODS);
        release.unready("managers-1");
        release.unready("nodes-0");

        release.upgrade(NEXT);
        assertThat(release.ids()).as("Kubernetes itself takes no pod").isEqualTo(ids);
        updater = release.startUpdater();

        awaitReplaced("managers-1");
        awaitStandstill("these pods are ready: shop-torc-managers-1.");
        release.available(List.of("managers-1"));
        awaitReplaced("managers-3");

        release.unready("managers-1"); // fails in the middle of the update
        release.available(List.of("managers-3"));
        awaitStandstill("these pods are ready: shop-torc-managers-1.");
        release.available(List.of("managers-1"));
        awaitReplaced("managers-2");
        release.available(List.of("managers-2"));

        awaitReplaced("nodes-0");
        release.justReady("nodes-0");
        awaitStandstill("shop-torc-nodes have been ready for long enough.");
        release.available(List.of("nodes-0"));
        awaitReplaced("nodes-1");

        assertThat(updater.passes("readinessProbe")).as("helm --wait ends").isFalse();
        release.available(List.of("nodes-1"));
        await().atMost(ControlPlane.PATIENCE).until(() -> updater.passes("readinessProbe"));
    }

    /** Such a pod stays ready while it hands over. The first install is that of Helm 3, without a server-side apply. */
    @Nightly
    @Test
    void anUpgradeFromTheReleasedChartWaitsForAPodThatIsDrained() throws Exception {
        install("drained", Chart.RELEASED, "--server-side=false");
        release.available(PODS);
        cluster.patch(release.podPath("managers-1"), "metadata: {finalizers: [test.example/slow]}");
        cluster.delete(release.podPath("managers-1"));

        release.upgrade(NEXT);
        updater = release.startUpdater();
        awaitStandstill("these pods are ready: shop-torc-managers-1.");

        cluster.patch(release.podPath("managers-1"), "metadata: {finalizers: []}");
        awaitReplaced("managers-1");
        release.available(List.of("managers-1"));
        awaitReplaced("managers-3");
        String upgrade = "/api/v1/namespaces/drained/configmaps";
        for (String next : List.of("managers-2", "nodes-1", "nodes-0")) {
            assertThat(cluster.get(upgrade).toString()).as("older pods run").contains("shop-torc-upgrade");
            release.available(PODS);
            awaitReplaced(next);
        }
        release.available(PODS);
        await().atMost(ControlPlane.PATIENCE).until(() -> updater.passes("readinessProbe"));
        release.upgrade(NEXT);
        assertThat(cluster.get(upgrade).toString()).doesNotContain("shop-torc-upgrade");
    }

    @Nightly
    @Test
    void anUpgradeMendsPodsThatCannotStartAndLeavesThoseThatMayHoldData() throws Exception {
        install("broken", Chart.FOLDER);
        release.unready("managers-1");

        release.upgrade(NEXT);
        updater = release.startUpdater();

        awaitReplaced("managers-2", "managers-3");
        awaitStandstill("ready: shop-torc-managers-1, shop-torc-managers-2, shop-torc-managers-3.");
    }

    @Nightly
    @Test
    void allPodsComeBackTogetherWithoutTheUpdater() throws Exception {
        install("restarted", Chart.FOLDER);

        for (String pod : PODS) {
            cluster.delete(release.podPath(pod));
        }

        awaitReplaced(PODS.toArray(String[]::new));
    }

    @Nightly
    @Test
    void theManualsStepLetsAServerSideApplyUpgradeTheReleasedChart() throws Exception {
        install("applied", Chart.RELEASED, "--server-side=true");
        assertThatThrownBy(() -> release.upgrade(NEXT)).hasMessageContaining("only allowed for updateStrategy");

        String patch = "{\"spec\": {\"updateStrategy\": {\"type\": \"OnDelete\", \"rollingUpdate\": null}}}";
        assertThat(Commands.ROOT.resolve("docs/upgrading.md")).content().contains(patch);
        cluster.patch(release.setPath("managers"), patch);
        cluster.patch(release.setPath("nodes"), patch);
        release.upgrade(NEXT);

        assertThat(release.ids()).isEqualTo(ids);
    }

    private void install(String namespace, Path chart, String... options) throws Exception {
        release = new Release(cluster, namespace, chart, options);
        ids = release.ids();
    }

    /** Waits until these pods are new ones, while all others are still the same. */
    private void awaitReplaced(String... pods) throws Exception {
        Map<String, Object> before = new HashMap<>(ids);
        await().atMost(ControlPlane.PATIENCE).untilAsserted(() -> {
            ids = release.ids();
            assertThat(ids).containsOnlyKeys(PODS);
            assertThat(PODS)
                    .as(() -> updater == null ? "" : updater.log())
                    .filteredOn(pod -> !Objects.equals(ids.get(pod), before.get(pod)))
                    .containsExactly(pods);
        });
    }

    /** Waits until the updater's last line says why it waits, and checks that no pod was taken. */
    private void awaitStandstill(String reason) throws Exception {
        await().atMost(ControlPlane.PATIENCE)
                .untilAsserted(() -> assertThat(updater.log().strip()).endsWith(reason));
        assertThat(release.ids()).as(updater::log).isEqualTo(ids);
    }
}
