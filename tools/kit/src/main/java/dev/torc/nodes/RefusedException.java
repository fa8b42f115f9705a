package dev.torc.nodes;

import java.io.IOException;
import java.util.List;

/** Thrown when a node replies with an error. */
public final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;
    private static final List<String> FOR_THE_MOMENT =
            List.of("MOVED", "CLUSTERDOWN", "LOADING", "READONLY", "TRYAGAIN", "NOREPLICAS", "UNCERTAIN", "PARTIAL");

    private final String error;

    /** @param error as the node sent it, without the minus sign */
    RefusedException(String what, String error) {
        super(what + ": " + error);
        this.error = error;
    }

    /** Returns the error as the node sent it, without the minus sign. */
    public String error() {
        return error;
    }

    /**
     * Whether the error will go away, because slots are moving or a primary is changing. The command should then be
     * sent again, to the slot's current primary. It may already have been executed.
     */
    public boolean isForTheMoment() {
        return isForTheMoment(error);
    }

    /** Whether the node cannot answer just now. Such an error tells nothing about the command. */
    public boolean isUnready() {
        return isForTheMoment() || error.startsWith("BUSY ") || error.startsWith("MASTERDOWN");
    }

    static boolean isForTheMoment(String error) {
        return FOR_THE_MOMENT.stream().anyMatch(error::startsWith);
    }
}
