package dev.torc.commands.call;

import dev.torc.protocol.reply.ErrorReply;

/** The result of an {@link AdmissionCheck}: run the command, wait, or refuse it. */
public sealed interface Verdict {
    /** This command may run. The next one is checked again. */
    Verdict RUN = new Run(false);

    /**
     * This command may run, and so may its repeats: later commands with the same name in the client's batch or script,
     * whatever their keys and values are. Only commands that {@linkplain CommandRegistry#usesOnlyKeys use only keys}
     * have repeats.
     */
    Verdict RUN_REPEATS = new Run(true);

    /** The check has postponed the client. The command is admitted from the start when the client is woken. */
    Verdict WAIT = new Wait();

    record Run(boolean coversRepeats) implements Verdict {}

    record Wait() implements Verdict {}

    /**
     * The command must not run. Nothing has been replied yet.
     *
     * @param isRouting whether cluster clients act on the error, as on MOVED, so that EXEC must reply with it unchanged
     * @param isForwardable whether the error is only for a replica that cannot have its primary answer instead
     */
    record Refuse(String error, boolean isRouting, boolean isForwardable) implements Verdict {
        public Refuse(String error, boolean isRouting) {
            this(error, isRouting, false);
        }
    }

    static Verdict refuse(String error) {
        return new Refuse(error, false);
    }

    static Verdict refuse(ErrorReply error) {
        return refuse(error.text());
    }
}
