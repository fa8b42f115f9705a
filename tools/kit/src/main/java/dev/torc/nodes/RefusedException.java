package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.Set;

/** Thrown when a node replies with an error. */
public final class RefusedException extends IOException {
    /**
     * Errors after which a tool tries again. UNCERTAIN and PARTIAL are among them, because tools send only commands
     * that may run twice. The proxy has its own list: it repeats a client's command only if it has certainly not run.
     */
    private static final Set<String> FOR_THE_MOMENT = Set.of(
            "MOVED",
            "ASK",
            "TRYAGAIN",
            "CLUSTERDOWN",
            "MASTERDOWN",
            "LOADING",
            "BUSY",
            "READONLY",
            "NOREPLICAS",
            "UNCERTAIN",
            "PARTIAL");

    private final String error;

    /** @param error as the node sent it, without the minus sign */
    public RefusedException(String what, String error) {
        super(what + ": " + error);
        this.error = error;
    }

    /** Returns a node's reply, or throws it if it is an error. */
    public static RespValue check(String address, RespValue reply) throws IOException {
        if (reply.isError()) {
            throw new RefusedException(address, reply.text());
        }
        return reply;
    }

    /** Returns the error as the node sent it, without the minus sign. */
    public String error() {
        return error;
    }

    /**
     * Whether the error will go away, because slots are moving, a primary is changing, or the node is busy. The command
     * should then be sent again, to the slot's current primary. It may already have been executed.
     */
    public boolean isForTheMoment() {
        return isForTheMoment(error);
    }

    /** Whether the node has not run the command, because another node has its slot. */
    public boolean isMoved() {
        return error.startsWith("MOVED ");
    }

    /** Whether the node wants a password, or another one. */
    public boolean isWrongLogin() {
        return isWrongLogin(error);
    }

    public static boolean isWrongLogin(String error) {
        return error.startsWith("WRONGPASS") || error.startsWith("NOAUTH") || error.startsWith("ERR AUTH");
    }

    /** Whether an error reply will go away, like {@link #isForTheMoment()}. */
    public static boolean isForTheMoment(String error) {
        return FOR_THE_MOMENT.contains(error.split(" ", 2)[0]);
    }
}
