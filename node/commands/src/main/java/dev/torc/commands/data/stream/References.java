package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import org.jspecify.annotations.Nullable;

/** What a command that removes entries does about the groups that still refer to them. */
enum References {
    /** KEEPREF: the entries stay pending. */
    KEEP,
    /** DELREF: the entries are no longer pending in any group. */
    DELETE,
    /** ACKED: an entry is removed only if all groups have read and acknowledged it. */
    ACKNOWLEDGED;

    /** Returns the option that argument {@code i} names, or null. */
    static @Nullable References of(Call call, int i) {
        if (call.is(i, "keepref")) {
            return KEEP;
        }
        return call.is(i, "delref") ? DELETE : call.is(i, "acked") ? ACKNOWLEDGED : null;
    }

    /** Returns the last id that this option allows to remove. */
    StreamId lastRemovable(Stream stream) {
        StreamId last = StreamId.MAX;
        if (this == ACKNOWLEDGED) {
            Group group = new Group(stream);
            for (int i = Group.first(stream), end = Group.end(stream); i < end; i++) {
                StreamId delivered = group.open(i).lastDelivered();
                last = delivered.compareTo(last) < 0 ? delivered : last;
            }
        }
        return last;
    }

    /** Prepares the groups for the removal of an entry. Returns false if the entry must stay. */
    boolean release(Stream stream, StreamId id) {
        if (this == KEEP) {
            return true;
        }
        Group group = new Group(stream);
        for (int i = Group.first(stream), end = Group.end(stream); i < end; i++) {
            Pending pending = group.open(i).pending(id);
            if (this == ACKNOWLEDGED
                    && (pending != null || group.lastDelivered().compareTo(id) < 0)) {
                return false;
            }
            if (pending != null) {
                group.remove(pending);
            }
        }
        return true;
    }
}
