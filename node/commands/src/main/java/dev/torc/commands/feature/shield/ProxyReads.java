package dev.torc.commands.feature.shield;

import java.util.Locale;

/**
 * What the reads on a proxy's connection are. The proxy says so once, by CLIENT CAPA. Many clients share such a
 * connection, so nothing waits on it. The proxy's client waits instead, while the proxy asks again.
 *
 * <pre>
 *   FIRST ──AskAgain──▶ AGAIN ──AskAgain──▶ … ──time is over──▶ LAST
 *     └──────────────────┴──the client cannot wait any longer──▶ MISSED
 * </pre>
 *
 * <p>{@link AskAgain} opens no load, and every miss opens one. So the shield counts each miss that a client hears. Each
 * step has connections of its own, so that a read of another key needs no mark.
 */
public enum ProxyReads {
    /** The first attempt of each read. It may get {@link AskAgain}. */
    FIRST,
    /** Reads that have waited. They may get {@link AskAgain} once more. */
    AGAIN,
    /** Reads that have waited for as long as they may. They get the value or a miss. */
    LAST,
    /**
     * Reads that have found no value, and cannot wait. They miss even if there is a value now, since it may come from a
     * later command of their client.
     */
    MISSED,
    /** Reads that get what is there, at once, and see a value's deadline as its TTL. Their clients may copy keys. */
    EXACT,
    /**
     * Like EXACT, but with the TTL that was set: their clients watch keys or cache replies. Earlier releases ignore
     * this capability, so a proxy announces EXACT before it.
     */
    WATCHED;

    boolean isExact() {
        return this == EXACT || this == WATCHED;
    }

    /** Returns the word for CLIENT CAPA. */
    public String capability() {
        return "proxy-reads-" + name().toLowerCase(Locale.ROOT);
    }
}
