package dev.torc.protocol.reply;

/**
 * The protocol by which a connection that many clients share receives replies before they are safe, so that a reply
 * which waits for replicas or the journal delays no other.
 *
 * <p>After {@code CLIENT CAPA deferred-replies}, a node sends such a reply immediately, with {@link #FLAG} set in its
 * type byte. For each flagged reply, in their order, it later sends one verdict byte between two replies. The receiver
 * must not act on a flagged reply before its verdict. A node without the capability holds back the whole connection
 * instead, so the receiver need not know which kind it has.
 *
 * <p>A script that may invalidate tags also waits for the other shards. That can take seconds, so it must not delay the
 * verdicts behind it: it gets {@link #AWAITS_SHARDS}, and later a final verdict from a second sequence.
 */
public final class Deferral {
    public static final String CAPABILITY = "deferred-replies";

    /** The bit that no type byte of RESP has. */
    public static final int FLAG = 0x80;

    /** The verdict that a reply is safe: ASCII's ACK. */
    public static final byte CONFIRMED = 0x06;

    /** The verdict that a reply was not confirmed in time, so that the outcome is unknown: ASCII's NAK. */
    public static final byte UNCERTAIN = 0x15;

    /** Replaces {@link #CONFIRMED} if the other shards have yet to confirm: ASCII's ENQ. */
    public static final byte AWAITS_SHARDS = 0x05;

    /** The verdicts on the oldest reply that {@link #AWAITS_SHARDS}: ASCII's DC1 and DC3. */
    public static final byte SHARDS_CONFIRMED = 0x11;

    public static final byte SHARDS_UNCERTAIN = 0x13;

    private Deferral() {}
}
