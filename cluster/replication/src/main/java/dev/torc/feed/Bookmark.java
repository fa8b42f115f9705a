package dev.torc.feed;

import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;

/**
 * A position in the history of the data that exists in no other history. A server that has lost everything and counts
 * from the start again recognizes that a bookmark is not its own. The text consists of the epoch's number, the
 * position, and the epoch's id: {@code 3-4096-9f1c}.
 *
 * @param epoch epoch of the changes before the position
 */
public record Bookmark(Epoch epoch, long position) {
    public static final Bookmark NONE = new Bookmark(Epoch.NONE, 0);

    /** Returns a journal's end. */
    public static Bookmark of(EpochTable epochs, long end) {
        Epoch before = end == 0 ? Epoch.NONE : epochs.at(end - 1);
        return new Bookmark(before.equals(Epoch.NONE) ? epochs.newest() : before, end);
    }

    /** @throws NumberFormatException if the text is not a bookmark */
    public static Bookmark parse(String text) {
        String[] parts = text.split("-", -1);
        if (parts.length != 3) {
            throw new NumberFormatException(text);
        }
        return new Bookmark(
                new Epoch(Long.parseUnsignedLong(parts[0]), Long.parseUnsignedLong(parts[2], 16)),
                Long.parseUnsignedLong(parts[1]));
    }

    /**
     * Returns whether a journal has the same changes before this position as the journal that the bookmark comes from.
     */
    public boolean isIn(EpochTable epochs, long end) {
        return position >= 0 && position <= Math.min(end, epochs.endOf(epoch));
    }

    @Override
    public String toString() {
        return epoch.number() + "-" + position + "-" + Long.toHexString(epoch.id());
    }
}
