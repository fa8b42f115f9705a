package dev.torc.protocol.reply;

import dev.torc.memory.Memory;

/**
 * What an error reply of Torc or Redis says about its command. Nodes, proxies and tools all classify errors here, and
 * each decides by the kind whether to wait, retry or give up. Classifying allocates nothing.
 */
public enum ErrorKind {
    /** The command would fail again. Every error that no other kind names is of this kind. */
    PERMANENT(Outcome.FAILED, "ERR not executed: the request does not fit"),

    /** The server wants a password, or a different one. */
    WRONG_LOGIN(Outcome.FAILED, "WRONGPASS", "NOAUTH", "ERR AUTH"),

    /** Another node serves the key. */
    REDIRECT(Outcome.NOT_EXECUTED, "MOVED", "ASK"),

    /** The server is a replica. That is temporary only where a failover can bring another primary. */
    NOT_PRIMARY(
            Outcome.NOT_EXECUTED,
            "READONLY",
            "ERR WAIT cannot be used with replica instances",
            "ERR WAITAOF cannot be used with replica instances"),

    /** The server serves no data at present, because it is starting or is cut off. */
    UNAVAILABLE(Outcome.NOT_EXECUTED, "CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOMASTERLINK"),

    /** The command met a migration, a change of roles or a competing command. */
    INTERRUPTED(Outcome.NOT_EXECUTED, "TRYAGAIN", "UNBLOCKED force unblock"),

    /**
     * The server refuses on purpose, or a proxy has already timed out. The client should back off, so nothing between
     * it and the server may hide the error by retrying.
     */
    BACK_OFF(Outcome.NOT_EXECUTED, "BUSY", "NOREPLICAS", "QUOTA", "ERR not executed"),

    /** The command may have taken effect, wholly or in part. */
    UNCERTAIN(Outcome.UNKNOWN, "UNCERTAIN", "PARTIAL");

    /** What became of the command. */
    public enum Outcome {
        /** It has not run, for a reason that passes. Any command may be retried. */
        NOT_EXECUTED,

        /** It may have run. Only an idempotent command may be retried. */
        UNKNOWN,

        /** A retry does not help. */
        FAILED
    }

    /** In the order of their declaration, since the first match counts. */
    private static final ErrorKind[] ALL = values();

    private final Outcome outcome;

    /** The whole words with which errors of this kind begin. */
    @SuppressWarnings("ImmutableEnumChecker") // never modified
    private final String[] beginnings;

    ErrorKind(Outcome outcome, String... beginnings) {
        this.outcome = outcome;
        this.beginnings = beginnings;
    }

    /** Classifies an error's text, which has no leading minus sign. */
    public static ErrorKind of(String error) {
        for (ErrorKind kind : ALL) {
            for (String words : kind.beginnings) {
                int end = words.length();
                if (error.startsWith(words) && (error.length() == end || !Character.isLetter(error.charAt(end)))) {
                    return kind;
                }
            }
        }
        return PERMANENT;
    }

    /** Classifies a whole error reply in memory, including its minus sign and line end. */
    public static ErrorKind ofReply(long address, int length) {
        for (ErrorKind kind : ALL) {
            for (String words : kind.beginnings) {
                if (words.length() + 1 < length && beginsWith(address + 1, words)) {
                    return kind;
                }
            }
        }
        return PERMANENT;
    }

    private static boolean beginsWith(long text, String words) {
        for (int i = 0; i < words.length(); i++) {
            if (Memory.getByte(text + i) != words.charAt(i)) {
                return false;
            }
        }
        return !Character.isLetter(Memory.getByte(text + words.length()) & 0xff);
    }

    public Outcome outcome() {
        return outcome;
    }

    /** Whether a retry may succeed. Unless the command is idempotent, check its {@link #outcome} instead. */
    public boolean isTemporary() {
        return outcome != Outcome.FAILED;
    }

    /**
     * Whether a client that sees a cluster as one server is spared this error, by retrying its command until the
     * failover or migration is over.
     */
    public boolean isHiddenByProxy() {
        return outcome == Outcome.NOT_EXECUTED && this != BACK_OFF;
    }
}
