package dev.torc.console.actions;

import dev.torc.console.live.ManagerView;
import dev.torc.nodes.NodeAccess;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A cluster's managers. */
public interface ClusterControl extends AutoCloseable {
    /** Connects to managers. */
    @FunctionalInterface
    interface Opener {
        /** @param settings the nodes' settings whose names begin with {@code cluster-} */
        ClusterControl open(Map<String, String> settings, NodeAccess nodes) throws IOException;
    }

    ManagerView look() throws IOException;

    /**
     * Returns, in lines for people, what an action would do. Changes nothing.
     *
     * @throws IOException if the action is not possible; the message says why
     */
    List<String> preview(Action action) throws IOException;

    /** Hands an action to the managers. Returns in lines what they do now. */
    List<String> run(Action action) throws IOException;

    @Override
    void close();
}
