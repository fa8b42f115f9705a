package dev.torc.snapshot.rdb;

import static dev.torc.snapshot.rdb.RdbFormatException.damaged;
import static dev.torc.snapshot.rdb.RdbFormatException.require;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.Record;
import dev.torc.values.Bytes;
import dev.torc.values.Collection;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Producers.Window;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/** Reads streams as Redis 5 to 8.8 write them. {@link StreamPieces} and {@link StreamBlock} describe the layout. */
final class StreamReader implements AutoCloseable {
    private final Stream stream;
    private final Group group;
    private final RdbString string = new RdbString();
    private final Scratch scratch;
    private final PackedStrings block = new PackedStrings();

    /** Field names that the entries of the current block share. */
    private final PackedStrings names = new PackedStrings();

    /** Walks through the shared names for one entry. */
    private final PackedStrings entryNames = new PackedStrings();

    /** The number of the stream's consumers that were read. */
    private int consumers;

    StreamReader(PageHeap pages) {
        this.stream = new Stream(pages);
        this.group = new Group(stream);
        this.scratch = new Scratch(pages);
    }

    /** Reads the stream at the reader's position. */
    void read(RdbReader from, Collection to) {
        stream.open(to);
        stream.create();
        consumers = 0;
        for (long left = from.length(); left > 0; left--) {
            from.string(string, Record.VALUE_MAX);
            require(string.length() == 2 * Long.BYTES);
            StreamId first = id(string.decoded(scratch));
            from.string(string, Record.VALUE_MAX);
            block.open(PackedStrings.Form.LISTPACK, string.decoded(scratch), string.length());
            entries(first);
        }
        require(from.length() == stream.length());
        StreamId last = id(from);
        require(last.compareTo(stream.topId()) >= 0);
        stream.lastId(last);
        if (from.code() != Rdb.TYPE_STREAM) {
            id(from); // skips the first entry's id: the entries give it
            stream.maxDeletedId(id(from));
            stream.entriesAdded(from.number());
        }
        for (long left = from.length(); left > 0; left--) {
            group(from);
        }
        if (from.code() >= Rdb.TYPE_STREAM_4) {
            producers(from);
        }
    }

    private static StreamId id(long at) {
        return new StreamId(Long.reverseBytes(Memory.getLong(at)), Long.reverseBytes(Memory.getLong(at + Long.BYTES)));
    }

    private static StreamId id(RdbReader from) {
        long ms = from.number();
        return new StreamId(ms, from.number());
    }

    // ---- entries

    private long integer() {
        require(block.next() && Bytes.isInteger(block.address(), block.length()));
        return Bytes.integer(block.address(), block.length());
    }

    private int count() {
        long count = integer();
        require(count >= 0 && count <= Integer.MAX_VALUE);
        return (int) count;
    }

    private void entries(StreamId first) {
        long left = (long) count() + count();
        int shared = count();
        names.at(block);
        for (int i = 0; i < shared; i++) {
            require(block.next());
        }
        require(integer() == 0);
        for (; left > 0; left--) {
            entry(first, shared);
        }
        require(!block.next());
    }

    private void entry(StreamId first, int shared) {
        long flags = integer();
        long ms = first.ms() + integer();
        StreamId id = new StreamId(ms, first.seq() + integer());
        boolean same = (flags & StreamBlock.SAME_FIELDS) != 0;
        boolean deleted = (flags & StreamBlock.DELETED) != 0;
        int fields = same ? shared : count();
        PackedStrings shownNames = same ? entryNames.at(names) : block;
        stream.begin(fields);
        for (int i = 0; i < fields; i++) {
            require(shownNames.next());
            long name = shownNames.address();
            int nameLength = shownNames.length();
            require(block.next());
            if (!deleted) {
                stream.field(name, nameLength, block.address(), block.length());
            }
        }
        integer(); // skips the number of the entry's elements, which serves to read backwards
        if (!deleted) {
            require(id.compareTo(stream.lastId()) > 0);
            stream.add(id);
        }
    }

    // ---- groups

    private void group(RdbReader from) {
        from.string(string, Record.VALUE_MAX);
        long name = string.decoded(scratch);
        require(!group.open(name, string.length()));
        byte[] groupName = from.code() == Rdb.TYPE_STREAM_5 ? Memory.toArray(name, string.length()) : new byte[0];
        StreamId last = id(from);
        long read = from.code() == Rdb.TYPE_STREAM ? stream.entriesUpTo(last) : from.number();
        group.create(name, string.length(), last, read);
        long pending = from.length();
        for (long left = pending; left > 0; left--) {
            StreamId id = id(from.bytes(2 * Long.BYTES));
            long deliveredMs = Memory.getLong(from.bytes(Long.BYTES));
            require(group.pending(id) == null);
            group.put(new Pending(id, Group.NOBODY, deliveredMs, from.number()), null);
        }
        for (long left = from.length(); left > 0; left--) {
            pending -= consumer(from);
        }
        if (from.code() == Rdb.TYPE_STREAM_5) {
            pending -= released(from, groupName);
        }
        require(pending == 0); // all pending entries belong to exactly one consumer
    }

    private long consumer(RdbReader from) {
        from.string(string, Record.VALUE_MAX);
        long name = string.decoded(scratch);
        require(group.consumer(name, string.length()) == Group.NOBODY);
        long seenMs = Memory.getLong(from.bytes(Long.BYTES));
        long activeMs = from.code() >= Rdb.TYPE_STREAM_3
                ? Memory.getLong(from.bytes(Long.BYTES))
                : consumers < from.activeTimes() ? from.activeMs(consumers) : seenMs;
        consumers++;
        long consumer = group.createConsumer(name, string.length(), seenMs, activeMs);
        return pendingOf(consumer, from.length(), from);
    }

    /** Reads the ids of the pending entries that were given back, in the order in which that happened. */
    private long released(RdbReader from, byte[] groupName) {
        long count = from.length();
        if (count > 0) {
            try (NativeBuffer name = NativeBuffer.copyOf(groupName)) {
                group.beginQueue(name.address(), groupName.length);
            }
        }
        return pendingOf(group.released(), count, from);
    }

    /** Reads the ids of a consumer's pending entries. */
    private long pendingOf(long consumer, long pending, RdbReader from) {
        for (long left = pending; left > 0; left--) {
            Pending before = group.pending(id(from.bytes(2 * Long.BYTES)));
            if (before == null || before.consumer() != Group.NOBODY) {
                throw damaged();
            }
            long deliveredMs = consumer == group.released() ? 0 : before.deliveredMs();
            group.put(new Pending(before.id(), consumer, deliveredMs, before.deliveries()), before);
        }
        return pending;
    }

    // ---- producers

    private void producers(RdbReader from) {
        long durationS = from.number();
        long maxSize = from.number();
        require(Window.isValid(durationS, maxSize));
        Window window = new Window((int) durationS, (int) maxSize);
        Producers producers = stream.producers();
        for (long left = from.length(); left > 0; left--) {
            from.string(string, Record.VALUE_MAX);
            long name = string.decoded(scratch);
            require(producers.find(name, string.length()) == Producers.NONE);
            messages(from, producers.create(name, string.length(), window));
        }
        long added = from.number();
        long duplicates = from.number();
        if (!producers.areUsed() && added == 0 && duplicates == 0 && window.equals(Window.DEFAULT)) {
            stream.create(window); // Redis writes all this for each stream, and such a one fits older formats
            return;
        }
        if (!producers.areUsed()) {
            producers.configure(window);
        }
        producers.count(added, duplicates);
    }

    private void messages(RdbReader from, long producer) {
        for (long left = from.length(); left > 0; left--) {
            from.string(string, Record.VALUE_MAX);
            long message = string.decoded(scratch);
            require(stream.producers().entryOf(producer, message, string.length(), 0) == null);
            stream.producers().remember(producer, message, string.length(), id(from), 0);
        }
    }

    @Override
    public void close() {
        stream.close();
        scratch.close();
    }
}
