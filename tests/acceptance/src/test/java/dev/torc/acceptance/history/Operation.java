package dev.torc.acceptance.history;

import org.jspecify.annotations.Nullable;

/**
 * One command on one key. Each value is written once only.
 *
 * @param value what was written or read; null: the key was deleted, or was not there
 * @param sentNs it had no effect before
 * @param endNs when the reply was read; {@link #UNKNOWN}: none came, so it may have an effect at any later time, or
 *     none
 * @param server the process that answered; empty if there were several
 */
public record Operation(Kind kind, @Nullable String value, long sentNs, long endNs, String server) {
    public static final long UNKNOWN = Long.MAX_VALUE;

    public enum Kind {
        READ,
        WRITE
    }

    boolean isRead() {
        return kind == Kind.READ;
    }

    boolean isKnown() {
        return endNs != UNKNOWN;
    }

    @Override
    public String toString() {
        String end = isKnown() ? Long.toString(endNs / 1000) : "?";
        return kind + " " + value + " [" + sentNs / 1000 + ", " + end + "] us " + server;
    }
}
