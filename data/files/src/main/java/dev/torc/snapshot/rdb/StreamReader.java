package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.Record;
import dev.torc.values.Bytes;
import dev.torc.values.Collection;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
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

    StreamReader(PageHeap pages) {
        this.stream = new Stream(pages);
        this.group = new Group(stream);
        this.scratch = new Scratch(pages);
    }

    /** Reads the stream at the reader's position. */
    void read(RdbReader from, Collection to) {
        stream.open(to);
        stream.create();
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
            pending -= givenBack(from);
        }
        require(pending == 0); // all pending entries belong to exactly one consumer
    }

    private long consumer(RdbReader from) {
        from.string(string, Record.VALUE_MAX);
        long name = string.decoded(scratch);
        require(group.consumer(name, string.length()) == Group.NOBODY);
        long seenMs = Memory.getLong(from.bytes(Long.BYTES));
        if (from.code() >= Rdb.TYPE_STREAM_3) {
            from.bytes(
                    Long.BYTES); // skips the time at which the consumer last got entries, which Redis 7.0 does not have
        }
        long consumer = group.createConsumer(name, string.length(), seenMs);
        return pendingOf(consumer, from.length(), from);
    }

    /**
     * Reads pending entries that no consumer has any more. Here each pending entry has one, so they get a consumer
     * without a name, as XPENDING of Redis shows them: XCLAIM and XAUTOCLAIM find them.
     */
    private long givenBack(RdbReader from) {
        long count = from.length();
        if (count == 0) {
            return 0;
        }
        long nobody = group.consumer(0, 0);
        return pendingOf(nobody == Group.NOBODY ? group.createConsumer(0, 0, 0) : nobody, count, from);
    }

    /** Reads the ids of a consumer's pending entries. */
    private long pendingOf(long consumer, long pending, RdbReader from) {
        for (long left = pending; left > 0; left--) {
            Pending before = group.pending(id(from.bytes(2 * Long.BYTES)));
            if (before == null || before.consumer() != Group.NOBODY) {
                throw damaged();
            }
            group.put(new Pending(before.id(), consumer, before.deliveredMs(), before.deliveries()), before);
        }
        return pending;
    }

    private static void require(boolean good) {
        if (!good) {
            throw damaged();
        }
    }

    private static RdbFormatException damaged() {
        return new RdbFormatException("damaged stream", 0);
    }

    @Override
    public void close() {
        stream.close();
        scratch.close();
    }
}
