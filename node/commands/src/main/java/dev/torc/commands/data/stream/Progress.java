package dev.torc.commands.data.stream;

import dev.torc.values.stream.Group;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.OptionalLong;

/**
 * Counts the entries that a group has read, and those that are left. XDEL removes entries that nobody counts, so the
 * numbers are not always known.
 */
final class Progress {
    private Progress() {}

    /** Returns whether XDEL removed an entry from this id on that lay among the remaining entries. */
    static boolean hasHoleBehind(Stream stream, StreamId id) {
        StreamId deleted = stream.maxDeletedId();
        return !deleted.equals(StreamId.MIN)
                && id.compareTo(deleted) <= 0
                && stream.length() > 0
                && stream.firstId().compareTo(deleted) <= 0;
    }

    /** Returns a group's number of entries read after it has got one more. */
    static long withNext(Stream stream, long entriesRead, StreamId id) {
        if (entriesRead != Group.UNKNOWN && !hasHoleBehind(stream, id)) {
            return entriesRead + 1;
        }
        return stream.entriesAdded() > 0 ? stream.entriesUpTo(id) : entriesRead;
    }

    /** Returns how many entries the open group has not got yet, if that is known. */
    static OptionalLong lag(Stream stream, Group group) {
        long added = stream.entriesAdded();
        if (added == 0) {
            return OptionalLong.of(0);
        }
        long read = group.entriesRead();
        if (read == Group.UNKNOWN || hasHoleBehind(stream, group.lastDelivered())) {
            read = stream.entriesUpTo(group.lastDelivered());
        }
        return read == Group.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(added - read);
    }
}
