package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static dev.torc.packaging.Chart.map;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real API server takes the chart, and a real scheduler places its pods on made-up machines. All namespaces enforce
 * the restricted level of pod security, so a pod that exists has passed it.
 */
@Large
@SuppressWarnings("NullAway.Init")
class KubernetesTest {
    private static final String CHART = Chart.FOLDER.toString();
    private static final String RELEASED = Chart.RELEASED.toString();

    @TempDir
    static Path folder;

    @AutoClose
    private static ControlPlane cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new ControlPlane(folder);
        cluster.start();
    }

    /** The scheduler prefers the large machine, unless it is told to spread the pods. */
    @Test
    void podsSpreadOverMachinesThatHaveNoZone() throws Exception {
        machine("plain-large", "plain", 64, "");
        machine("plain-a", "plain", 4, "");
        machine("plain-b", "plain", 4, "");

        install("plain", CHART, "--set", "nodeSelector.pool=plain");

        assertThat(machinesOf("plain", "managers", 3)).doesNotHaveDuplicates();
        assertThat(machinesOf("plain", "proxy", 2)).doesNotHaveDuplicates();
        assertThat(machinesOf("plain", "nodes", 6))
                .containsExactly("plain-a", "plain-a", "plain-b", "plain-b", "plain-large", "plain-large");
    }

    @Nightly
    @Test
    void podsWithAllFeaturesSpreadOverZonesAndTheirMachines() throws Exception {
        for (String zone : List.of("a", "b", "c")) {
            machine(zone + "1", "zoned", zone.equals("a") ? 64 : 4, zone);
            machine(zone + "2", "zoned", zone.equals("a") ? 64 : 4, zone);
        }

        install(
                "zoned",
                CHART,
                "--set",
                "nodeSelector.pool=zoned,tls.enabled=true,tls.secret=tls,users.shop.rules=+@all,users.shop.secret=shop,"
                        + "console.enabled=true,backup.to=s3://b/f,backup.serviceAccount.annotations.role=s3");

        assertThat(machinesOf("zoned", "managers", 3))
                .map(name -> name.charAt(0))
                .containsExactly('a', 'b', 'c');
        assertThat(machinesOf("zoned", "nodes", 6)).containsExactly("a1", "a2", "b1", "b2", "c1", "c2");
        assertThat(machinesOf("zoned", "console", 1)).hasSize(1);
    }

    /** The first install is that of Helm 3, without a server-side apply. */
    @Test
    void passwordsOutliveAnUpgradeFromTheReleasedChartAndAnUninstall() throws Exception {
        install("kept", RELEASED, "--server-side=false", "--set", "nodeSelector.pool=none");
        Map<String, String> first = secret("kept");
        await().atMost(ControlPlane.PATIENCE).until(() -> claims("kept").size() == 9);
        List<Object> claims = claims("kept");

        cluster.helm("kept", "upgrade", "shop", CHART, "--reset-then-reuse-values", "--no-hooks");
        assertSamePasswords(secret("kept"), first);
        cluster.helm("kept", "uninstall", "shop");
        assertSamePasswords(secret("kept"), first);
        cluster.helm("kept", "install", "shop", CHART, "--set", "nodeSelector.pool=none");
        assertSamePasswords(secret("kept"), first);

        assertThat(claims("kept")).isEqualTo(claims);
        assertThat(cluster.list("/apis/rbac.authorization.k8s.io/v1/namespaces/kept/roles"))
                .as("helm needs no job, and no rights for one")
                .map(role -> at(role, "metadata", "name"))
                .containsExactly("shop-torc-updater");
    }

    /** Argo CD applies what {@code helm template} prints, again and again. */
    @Test
    void aJobMakesThePasswordsOnceWhereTheChartIsOnlyRendered() throws Exception {
        Chart chart = Chart.render("nodeSelector.pool=none");
        namespace("default");
        sync(chart);
        assertThat(secret("default")).isEmpty();

        assertThat(runJob(chart)).contains("has its passwords now");
        Map<String, String> first = secret("default");
        assertThat(first.get("password")).hasSize(32).isNotEqualTo(first.get("cluster-password"));
        assertSamePasswords(first, first);

        Chart next = Chart.render("nodeSelector.pool=none,image.tag=next");
        sync(next);
        assertThat(runJob(next)).contains("has its passwords already");
        assertThat(secret("default")).isEqualTo(first);
    }

    @Nightly
    @Test
    void aSyncKeepsThePasswordsThatTheReleasedChartHasRendered() throws Exception {
        namespace("synced");
        Map<String, Object> secret =
                new Chart(cluster.helm("synced", "template", "shop", RELEASED)).object("Secret shop-torc");
        map(secret.get("metadata")).put("namespace", "synced");
        cluster.apply(secret);
        Map<String, String> first = secret("synced");

        Map<String, Object> empty = Chart.render().object("Secret shop-torc");
        map(empty.get("metadata")).put("namespace", "synced");
        cluster.apply(empty);

        assertThat(secret("synced")).hasSize(3).isEqualTo(first);
    }

    private static void sync(Chart chart) throws Exception {
        for (Map<String, Object> object : chart.objects.values()) {
            if (!at(object, "metadata").toString().contains("helm.sh/hook")) {
                cluster.apply(object);
            }
        }
    }

    /** Plays the job's pod with a token of its service account, and returns its log. */
    private static String runJob(Chart chart) throws Exception {
        String job = chart.workloads().stream()
                .filter(name -> name.startsWith("Job shop-torc-passwords"))
                .findAny()
                .orElseThrow();
        await().atMost(ControlPlane.PATIENCE)
                .until(() -> !cluster.list(
                                "/api/v1/namespaces/default/pods?labelSelector=job-name%3D" + job.substring(4))
                        .isEmpty());
        try (Pod pod = cluster.play(chart, job)) {
            assertThat(pod.awaitEnd()).as(pod::log).isZero();
            return pod.log();
        }
    }

    private static void assertSamePasswords(Map<String, String> secret, Map<String, String> first) {
        Object password = at(first, "password");
        Object among = at(first, "cluster-password");
        assertThat(secret)
                .containsEntry("password", password.toString())
                .containsEntry("cluster-password", among.toString())
                .containsEntry(
                        "nodes.conf",
                        "requirepass \"%1$s\"\nmasterauth \"%1$s\"\ncluster-password \"%2$s\"\n"
                                .formatted(password, among));
    }

    private static void namespace(String name) throws Exception {
        cluster.apply(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Namespace",
                "metadata",
                Map.of("name", name, "labels", Map.of("pod-security.kubernetes.io/enforce", "restricted"))));
    }

    private static void install(String namespace, String chart, String... more) throws Exception {
        namespace(namespace);
        for (int i = 0; i < 3; i++) {
            volume(namespace, "data-shop-torc-managers-" + (i + 1));
            volume(namespace, "data-shop-torc-nodes-" + 2 * i);
            volume(namespace, "data-shop-torc-nodes-" + (2 * i + 1));
        }
        List<String> arguments = new ArrayList<>(List.of("install", "shop", chart));
        arguments.addAll(List.of(more));
        assertThat(cluster.helm(namespace, arguments.toArray(String[]::new))).doesNotContainIgnoringCase("warning");
    }

    /** Makes up a volume for a claim, which any machine can use. */
    private static void volume(String namespace, String claim) throws Exception {
        cluster.create("/api/v1/persistentvolumes", """
                metadata: {name: %1$s-%2$s}
                spec:
                  claimRef: {namespace: %1$s, name: %2$s}
                  capacity: {storage: 8Gi}
                  accessModes: [ReadWriteOnce]
                  hostPath: {path: /made-up}
                """.formatted(namespace, claim));
    }

    /** Makes up a machine with 4 GB for each processor. */
    private static void machine(String name, String pool, int processors, String zone) throws Exception {
        String zoneLabel = zone.isEmpty() ? "" : ", topology.kubernetes.io/zone: " + zone;
        cluster.create("/api/v1/nodes", """
                metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s, pool: %2$s%3$s}}
                status: {capacity: {cpu: %4$d, memory: %5$dGi, pods: 110}}
                """.formatted(name, pool, zoneLabel, processors, 4 * processors));
    }

    /** Waits until all pods of a part have a machine, and returns these in order. */
    private static List<String> machinesOf(String namespace, String part, int count) throws Exception {
        String path = "/api/v1/namespaces/" + namespace + "/pods?labelSelector=app.kubernetes.io/component%3D" + part;
        await().atMost(ControlPlane.PATIENCE)
                .untilAsserted(() -> assertThat(cluster.list(path))
                        .hasSize(count)
                        .allSatisfy(pod -> assertThat(map(pod.get("spec")).keySet())
                                .as("%s", pod.get("status"))
                                .contains("nodeName")));
        return cluster.list(path).stream()
                .map(pod -> at(pod, "spec", "nodeName").toString())
                .sorted()
                .toList();
    }

    private static List<Object> claims(String namespace) throws Exception {
        return cluster.list("/api/v1/namespaces/" + namespace + "/persistentvolumeclaims").stream()
                .map(claim -> at(claim, "metadata", "uid"))
                .toList();
    }

    private static Map<String, String> secret(String namespace) throws Exception {
        Map<String, Object> secret = cluster.get("/api/v1/namespaces/" + namespace + "/secrets/shop-torc");
        Map<String, String> entries = new TreeMap<>();
        map(secret.getOrDefault("data", Map.of()))
                .forEach((name, text) ->
                        entries.put(name, new String(Base64.getDecoder().decode(text.toString()), UTF_8)));
        return entries;
    }
}
