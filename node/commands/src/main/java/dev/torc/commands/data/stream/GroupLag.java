package dev.torc.commands.data.stream;

import dev.torc.values.stream.Group;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.OptionalLong;

/**
 * Counts the entries that a group has read, and those that are left. XDEL removes entries that nobody counts, so the
 * numbers are not always known.
 */
final class GroupLag {
    private GroupLag() {}

    /** Returns whether XDEL removed an entry from this id on. */
    private static boolean hasHoleFrom(Stream stream, StreamId id) {
        StreamId deleted = stream.maxDeletedId();
        return !deleted.equals(StreamId.MIN) && id.compareTo(deleted) <= 0;
    }

    /**
     * Returns a group's number of entries read after it has got one more.
     *
     * @param last the id that the group got before
     * @param mayBeTrimmed false if that entry is known to be in the stream
     */
    static long withNext(Stream stream, long entriesRead, StreamId last, StreamId next, boolean mayBeTrimmed) {
        boolean counts = entriesRead != Group.UNKNOWN
                && !hasHoleFrom(stream, last)
                && (!mayBeTrimmed || last.compareTo(stream.firstId()) >= 0);
        if (counts) {
            return entriesRead + 1;
        }
        return stream.entriesAdded() > 0 ? stream.entriesUpTo(next) : entriesRead;
    }

    /** Returns how many entries the open group has not got yet, if that is known. */
    static OptionalLong lag(Stream stream, Group group) {
        long added = stream.entriesAdded();
        if (added == 0 || stream.length() == 0) {
            return OptionalLong.of(0);
        }
        StreamId first = stream.firstId();
        if (group.lastDelivered().compareTo(first) < 0 && stream.maxDeletedId().compareTo(first) < 0) {
            return OptionalLong.of(stream.length());
        }
        long read = group.entriesRead();
        if (read == Group.UNKNOWN || hasHoleFrom(stream, group.lastDelivered())) {
            read = stream.entriesUpTo(group.lastDelivered());
        }
        return read == Group.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(added - read);
    }
}
