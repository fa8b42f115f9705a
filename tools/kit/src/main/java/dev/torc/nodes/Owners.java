package dev.torc.nodes;

import dev.torc.topology.Node;
import java.io.IOException;

/** Tells which node is the primary of each slot. */
@FunctionalInterface
public interface Owners {
    /** Asks the cluster for the current primaries. */
    Table now() throws IOException;

    /** The primaries of all slots at one moment. */
    @FunctionalInterface
    interface Table {
        Node primary(int slot);
    }
}
