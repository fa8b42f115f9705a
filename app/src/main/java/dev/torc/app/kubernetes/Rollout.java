package dev.torc.app.kubernetes;

import static dev.torc.app.kubernetes.ApiServer.at;
import static dev.torc.app.kubernetes.ApiServer.number;

import dev.torc.app.kubernetes.Pod.State;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the outdated pods of a StatefulSet whose update strategy is {@code OnDelete}. <b>A pod that runs is replaced
 * only while all others are available.</b>
 *
 * <p>Kubernetes' own rolling update does not keep this rule. With the policy {@code Parallel} it looks only at pods
 * with higher numbers, and ignores disruption budgets. With {@code OrderedReady} it creates no pod while one with a
 * lower number is not ready, so the managers would never have a majority.
 *
 * <p>Each step is decided from what the API server shows, so the process may end at any moment.
 */
final class Rollout {
    private final ApiServer api;
    private final URI set;
    private final URI pods;
    private final String name;

    Rollout(ApiServer api, URI server, String namespace, String name) {
        this.api = api;
        this.set = server.resolve("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name);
        this.pods = server.resolve("/api/v1/namespaces/" + namespace + "/pods/");
        this.name = name;
    }

    /** Replaces at most one pod. Returns what it did or waits for, or null if all pods are up to date and available. */
    @Nullable String step() throws IOException, InterruptedException {
        Map<?, ?> json = api.get(set);
        long count = number(json, "spec", "replicas");
        if (number(json, "status", "observedGeneration") != number(json, "metadata", "generation")
                || number(json, "status", "replicas") > count) {
            return "Waiting for Kubernetes to apply the change of " + name + ".";
        }
        if (Stream.of("updatedReplicas", "availableReplicas").allMatch(each -> number(json, "status", each) == count)) {
            return null;
        }
        List<Pod> all = pods(json, count);
        List<Pod> down = all.stream().filter(pod -> pod.state() != State.READY).toList();
        // A pod is available when it has been ready for minReadySeconds. The controller counts these pods.
        boolean isSettled = number(json, "status", "availableReplicas") >= count - down.size();
        for (Pod pod : all.reversed()) {
            boolean areOthersUp = isSettled && down.stream().allMatch(pod::equals);
            if (pod.isOutdated() && (areOthersUp || pod.state() == State.STOPPED)) {
                replace(pod);
                return "Replacing " + pod.name() + ".";
            }
        }
        return down.isEmpty()
                ? "Waiting until all pods of " + name + " have been ready for long enough."
                : "Waiting until these pods are ready: "
                        + String.join(", ", down.stream().map(Pod::name).toList()) + ".";
    }

    private List<Pod> pods(Map<?, ?> json, long count) throws IOException, InterruptedException {
        String revision = String.valueOf(at(json, "status", "updateRevision"));
        long first = number(json, "spec", "ordinals", "start");
        List<Pod> all = new ArrayList<>();
        for (long i = first; i < first + count; i++) {
            String pod = name + "-" + i;
            all.add(Pod.of(pod, api.find(pods.resolve(pod)), revision));
        }
        return all;
    }

    /**
     * Evicts a ready pod, so that the disruption budget counts it together with the drains of machines. Other pods are
     * deleted, because an exhausted budget would protect the very pods that an upgrade is meant to mend.
     */
    private void replace(Pod pod) throws IOException, InterruptedException {
        Map<String, ?> options = Map.of("preconditions", Map.of("uid", pod.uid()));
        if (pod.state() == State.READY) {
            Map<String, ?> eviction = Map.of(
                    "apiVersion",
                    "policy/v1",
                    "kind",
                    "Eviction",
                    "metadata",
                    Map.of("name", pod.name()),
                    "deleteOptions",
                    options);
            api.send("POST", pods.resolve(pod.name() + "/eviction"), eviction);
        } else {
            api.send("DELETE", pods.resolve(pod.name()), options);
        }
    }
}
