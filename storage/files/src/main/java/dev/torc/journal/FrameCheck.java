package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.Notes;

/**
 * Checks frames and effects from a network, which an attacker may have made. Files of this server need fewer checks.
 * Checked frames can only change a keyspace's data, and damage nothing else. Not thread-safe.
 */
public final class FrameCheck {
    /** Size of the smallest frame, which has one effect without a key. */
    private static final long FRAME_MIN = Frame.HEADER + Effects.HEADER + Frame.TRAILER;

    private final int databases;
    private final Checksum checksum = new Checksum(0, 0);
    private final Effects effects = new Effects();

    /** @param databases number of databases in the keyspace */
    public FrameCheck(int databases) {
        this.databases = databases;
    }

    /** Returns the difference between a checked frame's position and the next one. */
    public static long span(long frame) {
        return Frame.span(Memory.getLong(frame));
    }

    /**
     * Checks a frame.
     *
     * @param available number of bytes from the frame on
     * @param position position that the frame must have
     * @return number of bytes up to the next frame
     * @throws BadFrameException if this is not the next frame
     */
    public long frame(long frame, long available, long position) throws BadFrameException {
        if (available < FRAME_MIN) {
            throw new BadFrameException("frame of " + available + " bytes (expected: at least " + FRAME_MIN + ")");
        }
        long word = Memory.getLong(frame);
        String wrong = Frame.problemOfWord(word, available);
        if (wrong.isEmpty()) {
            wrong = Frame.problem(frame, position, checksum);
        }
        if (!wrong.isEmpty()) {
            throw new BadFrameException(wrong);
        }
        check(effects.of(frame));
        return Frame.padded(Frame.length(word));
    }

    /** Checks effects that are not in a frame, one after the other. Returns how many of them are SETs. */
    public int effects(long address, long length) throws BadFrameException {
        return check(effects.of(address, length));
    }

    private int check(Effects all) throws BadFrameException {
        int sets = 0;
        while (all.hasNext()) {
            String wrong = all.problem();
            if (!wrong.isEmpty()) {
                throw new BadFrameException(wrong);
            }
            Change change = all.checkedAt(all.address());
            check(change);
            sets += change.effect() == Change.Effect.SET ? 1 : 0;
        }
        return sets;
    }

    private void check(Change change) throws BadFrameException {
        if (change.db() >= databases && change.db() != Keyspace.HIDDEN) {
            throw new BadFrameException("database " + change.db() + " (expected: below " + databases + ")");
        }
        switch (change.effect()) {
            case FLUSH, INVALIDATE -> {}
            case NOTE -> {
                if (change.valueLength() > Notes.TEXT_MAX) {
                    throw new BadFrameException(
                            "note of " + change.valueLength() + " bytes (expected: at most " + Notes.TEXT_MAX + ")");
                }
            }
            case SWAP -> {
                if (change.offset() < 0 || change.offset() >= databases) {
                    throw new BadFrameException(
                            "other database " + change.offset() + " (expected: below " + databases + ")");
                }
            }
            default -> checkKeyed(change);
        }
    }

    private static void checkKeyed(Change change) throws BadFrameException {
        if (change.keyLength() > Record.KEY_MAX) {
            throw new BadFrameException(
                    "key of " + change.keyLength() + " bytes (expected: at most " + Record.KEY_MAX + ")");
        }
        int slot = Slots.of(change.key(), change.keyLength());
        if (change.slot() != slot) {
            throw new BadFrameException("hash slot " + change.slot() + " (expected: " + slot + ", the key's)");
        }
        int offset = change.effect() == Change.Effect.SET_RANGE ? change.offset() : 0;
        if (offset < 0 || (long) offset + change.valueLength() > Record.VALUE_MAX) {
            throw new BadFrameException("value of " + change.valueLength() + " bytes at offset " + offset
                    + " (expected: at most " + Record.VALUE_MAX + " in all)");
        }
    }
}
