package dev.torc.links;

import org.jspecify.annotations.Nullable;

/** The messages of a primary. The number on the wire is the ordinal + 1. */
public enum MessageType {
    /** {@link Start}: how the link continues. */
    START,
    /** Frames of the journal, one after the other. */
    FRAMES,
    /** A part of a full copy. */
    SLICE,
    /** The full copy is complete; the body is empty. */
    COPIED,
    /** {@link Heartbeat}: the primary's position. */
    HEARTBEAT,
    /** Effects on slots that move to the receiver, which is a primary itself: {@link Changes}. */
    CHANGES,
    /** The moving slots are frozen from now on. The body has 8 bytes with the number that the receiver must confirm. */
    HOLD,
    /** {@link CommitPosition}: what every holder of a read lease has. */
    COMMIT,
    /** Keys that other nodes have read, see {@link dev.torc.store.SharedUses}. */
    USES;

    private static final MessageType[] ALL = values();

    int number() {
        return ordinal() + 1;
    }

    static @Nullable MessageType of(int number) {
        return number < 1 || number > ALL.length ? null : ALL[number - 1];
    }
}
