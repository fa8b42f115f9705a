package dev.torc.links;

import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.memory.MemoryRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The primary's first message: how the link goes on.
 *
 * <pre>
 *  0   8  mode: 1 continue, 2 copy, 3 resume the copy, 4 copy in spread order
 *  8   8  process: the ID of the primary's run XOR that of its newest epoch; inverted for spread order
 * 16   8  seed of the primary's hash, by which a copy is ordered; 0 to continue
 * 24   8  position of the first frame to come
 * 32   8  keys that the primary has, about
 * 40   8  number of epochs, then 24 bytes for each: number, id, first position
 * </pre>
 *
 * @param keys for those who watch, and so that an empty primary does not empty its replica
 */
public record Start(Mode mode, long process, long seed, long position, long keys, EpochTable epochs) {
    /** What the primary sends next. */
    public enum Mode {
        /** Frames after a position that both sides have. */
        CONTINUE,
        /** A full copy from its beginning. */
        COPY,
        /** The rest of an interrupted copy. */
        RESUME,
        /**
         * A full copy from its beginning, which jumps between the slots so that the replica can store it in parallel.
         */
        SPREAD_COPY
    }

    /** Maximum number of an epoch, and maximum position. Later ones need numbers, too. */
    private static final long NUMBER_MAX = 1L << 62;

    private static final int FIXED = 48;
    private static final int ENTRY = 24;
    private static final Mode[] MODES = Mode.values();

    /** Returns whether the same process sent both messages, with no restart or promotion in between. */
    public boolean isFromSameTermAs(Start other) {
        Epoch mine = epochs.newest();
        Epoch theirs = other.epochs.newest();
        long difference = process ^ mine.id() ^ other.process ^ theirs.id();
        return mine.number() == theirs.number() && (difference == 0 || difference == -1);
    }

    public void write(Buffer to) {
        to.appendLong(mode.ordinal() + 1);
        to.appendLong(process);
        to.appendLong(seed);
        to.appendLong(position);
        to.appendLong(keys);
        to.appendLong(epochs.entries().size());
        for (EpochTable.Entry entry : epochs.entries()) {
            to.appendLong(entry.epoch().number());
            to.appendLong(entry.epoch().id());
            to.appendLong(entry.firstPosition());
        }
    }

    /** @throws LinkException if the bytes are not a valid start */
    public static Start read(long address, long length) throws LinkException {
        MemoryRange body = new MemoryRange().set(address, length);
        long count = length < FIXED ? -1 : body.getLong(address + 40);
        if (count < 0 || count > EpochTable.MAX || length != FIXED + count * ENTRY) {
            throw new LinkException("start of " + length + " bytes (expected: " + FIXED + " and " + ENTRY
                    + " for each of at most " + EpochTable.MAX + " epochs)");
        }
        long mode = body.getLong(address);
        long position = body.getLong(address + 24);
        if (mode < 1 || mode > MODES.length || position < 0 || position > NUMBER_MAX) {
            throw new LinkException("start in mode " + mode + " at position " + position + " (expected: mode 1 to "
                    + MODES.length + ", a position from 0 to " + NUMBER_MAX + ")");
        }
        List<EpochTable.Entry> entries = new ArrayList<>();
        for (long at = address + FIXED; at < address + length; at += ENTRY) {
            entries.add(new EpochTable.Entry(new Epoch(body.getLong(at), body.getLong(at + 8)), body.getLong(at + 16)));
        }
        return new Start(
                MODES[(int) mode - 1],
                body.getLong(address + 8),
                body.getLong(address + 16),
                position,
                body.getLong(address + 32),
                table(entries));
    }

    static EpochTable table(List<EpochTable.Entry> entries) throws LinkException {
        for (EpochTable.Entry entry : entries) {
            long number = entry.epoch().number();
            if (number < 0 || number > NUMBER_MAX) {
                throw new LinkException("epoch " + number + " (expected: 0 to " + NUMBER_MAX + ")");
            }
        }
        try {
            return EpochTable.of(entries);
        } catch (IllegalArgumentException e) {
            throw new LinkException(String.valueOf(e.getMessage()));
        }
    }
}
