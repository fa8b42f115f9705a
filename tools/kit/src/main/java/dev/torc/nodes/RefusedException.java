package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.ErrorKind;
import java.io.IOException;

/** Thrown when a node replies with an error. */
public final class RefusedException extends IOException {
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

    public ErrorKind kind() {
        return ErrorKind.of(error);
    }

    /**
     * Whether the command should be sent again, to the slot's current primary. It may already have been executed, but
     * tools send only commands that may run twice.
     */
    public boolean isForTheMoment() {
        return kind().isTemporary();
    }

    /** Whether the node has not run the command, because another node has its slot, or its key under a rule. */
    public boolean isMoved() {
        return kind() == ErrorKind.REDIRECT;
    }

    /** Whether the node wants a password, or another one. */
    public boolean isWrongLogin() {
        return kind() == ErrorKind.WRONG_LOGIN;
    }
}
