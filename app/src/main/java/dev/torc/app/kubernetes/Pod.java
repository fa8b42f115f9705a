package dev.torc.app.kubernetes;

import static dev.torc.app.kubernetes.ApiServer.at;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pod of a StatefulSet.
 *
 * @param uid tells this pod from its successor, which has the same name
 * @param isOutdated whether it was made from another template than the StatefulSet has now
 */
record Pod(String name, String uid, State state, boolean isOutdated) {
    enum State {
        /** The pod is being deleted, or does not exist yet. */
        AWAY,
        /** No container runs: the pod waits for a machine or an image, or has crashed. */
        STOPPED,
        /** The pod runs and is not ready. It may hold data in its memory. */
        UNREADY,
        READY
    }

    /**
     * Reads a pod as the API server shows it.
     *
     * @param json null if there is no such pod
     * @param revision of the StatefulSet's template
     */
    static Pod of(String name, @Nullable Map<?, ?> json, String revision) {
        if (json == null || at(json, "metadata", "deletionTimestamp") != null) {
            return new Pod(name, "", State.AWAY, false);
        }
        boolean isOutdated = !revision.equals(at(json, "metadata", "labels", "controller-revision-hash"));
        return new Pod(name, String.valueOf(at(json, "metadata", "uid")), state(json.get("status")), isOutdated);
    }

    private static State state(@Nullable Object status) {
        if (items(at(status, "conditions"))
                .anyMatch(each -> "Ready".equals(at(each, "type")) && "True".equals(at(each, "status")))) {
            return State.READY;
        }
        return items(at(status, "containerStatuses")).anyMatch(each -> at(each, "state", "running") != null)
                ? State.UNREADY
                : State.STOPPED;
    }

    private static Stream<?> items(@Nullable Object json) {
        return json instanceof List<?> list ? list.stream() : Stream.empty();
    }
}
