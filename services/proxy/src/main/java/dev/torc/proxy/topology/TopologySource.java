package dev.torc.proxy.topology;

import dev.torc.topology.SharedSettings;
import java.util.function.Consumer;

/** Follows a topology with threads of its own, and passes on each new {@link Placement}. */
public interface TopologySource extends AutoCloseable {
    /** Reports a sign that the topology has changed. It is then asked for soon. Cheap; any thread may call it. */
    void suspect();

    /**
     * Asks for the current topology now, and passes on any change.
     *
     * @param login for a source that has to ask nodes, and has no login of its own
     * @param then is told, on any thread, whether the topology is current
     */
    default void refresh(NodeLogin login, Consumer<Boolean> then) {
        then.accept(true);
    }

    /** Returns the first placement. Waits a short time for it. */
    Placement first();

    /** Whether nodes or managers have told a topology yet. Until then, {@link #first} is empty or a guess. */
    boolean isKnown();

    /** Returns the cluster's node timeout, or its default if this source cannot tell. */
    default long nodeTimeoutMs() {
        return SharedSettings.DEFAULT_TIMEOUT_MILLIS;
    }

    /** Whether the managers get no answer from a node. Returns false if this source cannot tell. */
    default boolean isDown(NodeAddress node) {
        return false;
    }

    /** Sets an action for each change of {@link #isDown}. */
    default void onHealth(Runnable action) {}

    @Override
    void close();
}
