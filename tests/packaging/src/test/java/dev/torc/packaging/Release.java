package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The release {@code shop} in a namespace of its own, with three managers and two nodes. No machine takes their pods,
 * so a test reports their state as a kubelet would. Pods have short names, such as {@code nodes-0}.
 */
final class Release {
    static final List<String> PODS = List.of("managers-1", "managers-2", "managers-3", "nodes-0", "nodes-1");

    private static final String PREFIX = "shop-torc-";

    private final ControlPlane cluster;
    private final String namespace;

    /** Installs a chart, and waits until all pods exist. None of them is ready. */
    Release(ControlPlane cluster, String namespace, Path chart, String... options) throws Exception {
        this.cluster = cluster;
        this.namespace = namespace;
        helm(List.of("install", "shop", chart.toString(), "--create-namespace", "--set=nodes.shards=1"), options);
        awaitPods();
    }

    /** Upgrades to today's chart, and waits until the StatefulSet controller has acted on it. */
    void upgrade(String... options) throws Exception {
        helm(List.of("upgrade", "shop", Chart.FOLDER.toString(), "--reset-then-reuse-values", "--no-hooks"), options);
        for (String part : List.of("managers", "nodes")) {
            await().atMost(ControlPlane.PATIENCE).ignoreExceptions().until(() -> {
                Map<String, Object> set = cluster.get(setPath(part));
                return at(set, "metadata", "generation").equals(at(set, "status", "observedGeneration"));
            });
        }
    }

    private void helm(List<String> command, String... options) throws Exception {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(options));
        cluster.helm(namespace, words.toArray(String[]::new));
    }

    Pod startUpdater() throws Exception {
        return cluster.play(
                new Chart(cluster.helm(namespace, "get", "manifest", "shop")), "Deployment shop-torc-updater");
    }

    String setPath(String part) {
        return "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + PREFIX + part;
    }

    String podPath(String pod) {
        return "/api/v1/namespaces/" + namespace + "/pods/" + PREFIX + pod;
    }

    /** Returns the pods' unique ids by their names. A pod that is replaced gets another id. */
    Map<String, Object> ids() throws Exception {
        Map<String, Object> ids = new TreeMap<>();
        for (Map<String, Object> pod : cluster.list("/api/v1/namespaces/" + namespace + "/pods")) {
            ids.put(at(pod, "metadata", "name").toString().replace(PREFIX, ""), at(pod, "metadata", "uid"));
        }
        ids.keySet().retainAll(PODS);
        return ids;
    }

    void awaitPods() {
        await().atMost(ControlPlane.PATIENCE)
                .untilAsserted(() -> assertThat(ids()).containsOnlyKeys(PODS));
    }

    /** Reports that pods have been ready for an hour. */
    void available(List<String> pods) throws Exception {
        for (String pod : pods) {
            report(pod, true, Instant.now().minus(1, ChronoUnit.HOURS));
        }
    }

    /** Reports that a pod has just got ready. The time lies ahead, so this holds however slow the test is. */
    void justReady(String pod) throws Exception {
        report(pod, true, Instant.now().plus(1, ChronoUnit.HOURS));
    }

    /** Reports that a pod runs and is not ready. */
    void unready(String pod) throws Exception {
        report(pod, false, Instant.now());
    }

    private void report(String pod, boolean isReady, Instant since) throws Exception {
        cluster.patch(podPath(pod) + "/status", """
                status:
                  phase: Running
                  conditions: [{type: Ready, status: "%s", lastTransitionTime: "%s"}]
                  containerStatuses: [{name: torc, state: {running: {}}}]
                """.formatted(isReady ? "True" : "False", since));
    }
}
