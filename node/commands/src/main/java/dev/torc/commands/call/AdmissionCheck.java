package dev.torc.commands.call;

import dev.torc.commands.call.spec.CommandSpec;

/** One condition that a command must meet before it runs. {@code AdmissionOrder} lists all of them. */
@FunctionalInterface
public interface AdmissionCheck {
    /** The occasion on which a command is checked. */
    enum Context {
        /** A client's request is about to run, or to be queued by MULTI. */
        COMMAND,
        /** A client's request is about to be sent to all shards, each of which admits it as a {@link #COMMAND}. */
        BROADCAST,
        /** EXEC is being admitted, and this is one of its queued commands. */
        QUEUED,
        /** EXEC is about to run this command. */
        EXEC,
        /** A script is about to run this command. */
        SCRIPT,
        /** Another client has changed the key of this blocked command, and runs it on its own thread. */
        SERVED,
        /** A blocked command retries, because its time has come or its key has expired. */
        RETRY,
        /** A blocked command has timed out, and uses its key once more. */
        TIMEOUT,
        /** The caller only asks whether the client has permission, so a check must have no side effects. */
        QUESTION;

        /** Whether the client has just sent the command. */
        public boolean isRequest() {
            return this == COMMAND || this == BROADCAST;
        }

        /** Whether a check may take locks or return {@link Verdict#WAIT}. */
        public boolean mayWait() {
            return isRequest() || this == QUEUED;
        }
    }

    /**
     * Checks the command that the call has begun.
     *
     * @param hash the hash of its key, if it has exactly one
     */
    Verdict check(Call call, long hash, Context context);

    /** Whether the check can ever stop this command. The answer is cached. */
    default boolean appliesTo(CommandSpec spec) {
        return true;
    }

    /** Whether the check's feature is in use. The answer is cached until {@link ServerState#featureSwitched}. */
    default boolean isOn() {
        return true;
    }
}
