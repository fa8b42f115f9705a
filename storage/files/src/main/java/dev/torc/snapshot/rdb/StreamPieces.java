package dev.torc.snapshot.rdb;

import dev.torc.memory.NativeBuffer;
import dev.torc.values.Collection;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/**
 * Encodes a stream's value as Redis writes it, in pieces. This object's memory holds one piece at a time. The stream
 * may be unlocked between two pieces, but it must not change.
 *
 * <pre>
 * number of blocks; of each: its first id (16 bytes), a {@link StreamBlock}
 * length; last, first and greatest deleted id; entries added
 * number of groups; of each: name, last delivered id, entries read,
 *    number of pending entries; of each: id (16 bytes), time of delivery (8 bytes), deliveries
 *    number of consumers; of each: name, time when last seen (8 bytes), from Redis 7.2 on when last active (8 bytes),
 *       number of pending entries, their ids
 *    from Redis 8.8 on: number of entries that were given back, their ids
 * from Redis 8.6 on: {@link ProducerPieces}
 * </pre>
 *
 * <p>A stream gets the oldest type that holds it, so that as many servers as possible can read it. Active times alone
 * are no reason for a newer type: they follow in a field that other servers skip, see {@link #beginActiveTimes}.
 */
public final class StreamPieces {
    private static final int ENTRIES_MAX = 100;

    /** Approximate size in bytes of the entries in a block. */
    private static final int BLOCK_BYTES = 16 << 10;

    /** Maximum number of pending entries in a piece. Each takes up to 33 bytes. */
    private static final int PENDING = 200;

    private static final int PENDING_BYTES = 33;

    /** Maximum size in bytes of a piece without its names and pending entries. */
    private static final int HEAD_BYTES = 128;

    private enum Step {
        START,
        BLOCK_ID,
        BLOCK,
        FACTS,
        GROUP,
        PENDING,
        CONSUMER,
        CONSUMER_PENDING,
        RELEASED_COUNT,
        RELEASED,
        WINDOW,
        PRODUCERS,
        ACTIVE_HEAD,
        ACTIVE,
        END
    }

    private final Stream stream = new Stream();
    private final Group group = new Group(stream);
    private final StreamBlock block = new StreamBlock();
    private final RdbWriter out = new RdbWriter(false);
    private final ProducerPieces producers = new ProducerPieces(stream.producers(), this::to);
    private NativeBuffer memory = NativeBuffer.EMPTY;
    private long length;
    private boolean isString;
    private Step step = Step.END;
    private int blockEntries;
    private int code;

    /** The number of consumers that were written. */
    private int consumers;

    /** Whether a consumer was written without its active time, which differs from the time when it was seen. */
    private boolean lacksActiveTimes;

    /** Position of the next entry to write. */
    private int entry;

    private int groupPosition;
    private int consumer;
    private int consumerEnd;
    private int pending;
    private int pendingEnd;

    /** Returns the maximum size in bytes of the stream's value. */
    long room(Collection rows) {
        stream.open(rows);
        long room = HEAD_BYTES + rows.packedLength() + (long) HEAD_BYTES * stream.first();
        for (int i = stream.first(); i < stream.end(); i++) {
            room += StreamBlock.room(stream.entry(i)) + HEAD_BYTES;
        }
        return room;
    }

    /** Starts again with the first piece. Returns the code of the type in which the stream is written. */
    public int begin(Collection rows) {
        return begin(rows, Rdb.TYPE_STREAM_2);
    }

    /** @param oldestCode the stream is written in no older type than this */
    int begin(Collection rows, int oldestCode) {
        stream.open(rows);
        code = stream.producers().areUsed() ? Rdb.TYPE_STREAM_4 : oldestCode;
        for (int i = Group.first(stream), end = Group.end(stream); i < end; i++) {
            code = group.open(i).releasedCount() > 0 ? Rdb.TYPE_STREAM_5 : code;
        }
        consumers = 0;
        lacksActiveTimes = false;
        step = Step.START;
        return code;
    }

    /**
     * Goes on after the value's last piece with the field {@link Rdb#ACTIVE}, if the value lacks active times. It has 8
     * bytes for each consumer, in their order.
     */
    public void beginActiveTimes() {
        step = lacksActiveTimes ? Step.ACTIVE_HEAD : Step.END;
        lacksActiveTimes = false;
    }

    /** Writes the next piece to {@link #address}. Returns false if there is none. */
    public boolean next(Collection rows) {
        stream.open(rows);
        switch (step) {
            case START -> start(rows);
            case BLOCK_ID -> {
                to(HEAD_BYTES);
                out.oneByte(2 * Long.BYTES);
                id(stream.id(entry));
                finish(Step.BLOCK);
            }
            case BLOCK -> block();
            case FACTS -> facts();
            case GROUP -> group();
            case PENDING -> pending();
            case CONSUMER -> consumer();
            case CONSUMER_PENDING -> consumerPending();
            case RELEASED_COUNT -> releasedCount();
            case RELEASED -> released();
            case WINDOW -> {
                producers.begin();
                finish(Step.PRODUCERS);
            }
            case PRODUCERS -> finish(producers.next() ? Step.PRODUCERS : Step.END);
            case ACTIVE_HEAD -> {
                to(HEAD_BYTES).activeTimesHead(consumers);
                groupPosition = Group.first(stream);
                consumer = 0;
                consumerEnd = 0;
                finish(Step.ACTIVE);
            }
            case ACTIVE -> activeTimes();
            case END -> {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the piece is the content of a string, so that its length must be written before it. */
    public boolean isString() {
        return isString;
    }

    public long address() {
        return memory.address();
    }

    public long length() {
        return length;
    }

    private RdbWriter to(long bytes) {
        if (memory.size() < bytes) {
            memory = NativeBuffer.automatic(bytes + bytes / 2);
        }
        isString = false;
        return out.to(memory);
    }

    private void finish(Step next) {
        length = out.position() - memory.address();
        step = next;
    }

    private void id(StreamId id) {
        out.word(Long.reverseBytes(id.ms()));
        out.word(Long.reverseBytes(id.seq()));
    }

    private void numbers(StreamId id) {
        out.number(id.ms());
        out.number(id.seq());
    }

    private void start(Collection rows) {
        to(HEAD_BYTES);
        int entries = stream.length();
        long average = rows.packedLength() / rows.count() + 1;
        blockEntries = Math.clamp(BLOCK_BYTES / average, 1, ENTRIES_MAX);
        out.length((entries + blockEntries - 1) / blockEntries);
        entry = stream.first();
        finish(entries == 0 ? Step.FACTS : Step.BLOCK_ID);
    }

    private void block() {
        int end = Math.min(entry + blockEntries, stream.end());
        long room = HEAD_BYTES;
        for (int i = entry; i < end; i++) {
            room += StreamBlock.room(stream.entry(i));
        }
        to(room + StreamBlock.room(stream.entry(entry)));
        length = block.write(stream, entry, end, memory);
        isString = true;
        entry = end;
        step = end == stream.end() ? Step.FACTS : Step.BLOCK_ID;
    }

    private void facts() {
        to(HEAD_BYTES);
        out.length(stream.length());
        numbers(stream.lastId());
        numbers(stream.firstId());
        numbers(stream.maxDeletedId());
        out.number(stream.entriesAdded());
        groupPosition = Group.first(stream);
        out.length(Group.end(stream) - groupPosition);
        nextGroup();
    }

    private void nextGroup() {
        Step behind = code >= Rdb.TYPE_STREAM_4 ? Step.WINDOW : Step.END;
        finish(groupPosition == Group.end(stream) ? behind : Step.GROUP);
    }

    private void name(int position) {
        int nameLength = group.nameLengthAt(position);
        to(HEAD_BYTES + 2L * nameLength);
        out.string(group.nameAt(position), nameLength);
    }

    private void group() {
        name(groupPosition);
        group.open(groupPosition);
        numbers(group.lastDelivered());
        out.number(group.entriesRead());
        pending = group.firstPending(StreamId.MIN);
        pendingEnd = group.endOfPending();
        out.length(pendingEnd - pending);
        finish(Step.PENDING);
    }

    private void pending() {
        to((PENDING + 1) * PENDING_BYTES);
        group.open(groupPosition);
        for (int left = PENDING; left > 0 && pending < pendingEnd; left--) {
            Pending each = group.pending(pending++);
            id(each.id());
            out.word(each.deliveredMs());
            out.number(each.deliveries());
        }
        if (pending < pendingEnd) {
            finish(Step.PENDING);
            return;
        }
        consumer = group.firstConsumer();
        consumerEnd = group.endOfConsumers();
        out.length(consumerEnd - consumer);
        nextConsumer();
    }

    private void nextConsumer() {
        if (consumer < consumerEnd) {
            finish(Step.CONSUMER);
        } else if (code == Rdb.TYPE_STREAM_5) {
            finish(Step.RELEASED_COUNT);
        } else {
            groupPosition++;
            nextGroup();
        }
    }

    private void consumer() {
        name(consumer);
        group.open(groupPosition);
        out.word(group.seenMs(consumer));
        if (code >= Rdb.TYPE_STREAM_3) {
            out.word(group.activeMs(consumer));
        } else {
            lacksActiveTimes |= group.activeMs(consumer) != group.seenMs(consumer);
        }
        consumers++;
        pending = group.firstPendingOf(group.consumer(consumer), StreamId.MIN);
        pendingEnd = group.endOfPendingOf(group.consumer(consumer));
        out.length(pendingEnd - pending);
        finish(Step.CONSUMER_PENDING);
    }

    private void consumerPending() {
        to(PENDING * PENDING_BYTES);
        for (int left = PENDING; left > 0 && pending < pendingEnd; left--) {
            id(group.idOfPendingOf(pending++));
        }
        if (pending < pendingEnd) {
            finish(Step.CONSUMER_PENDING);
        } else {
            consumer++;
            nextConsumer();
        }
    }

    private void releasedCount() {
        pending = group.open(groupPosition).firstQueued();
        pendingEnd = pending + group.releasedCount();
        to(HEAD_BYTES).length(pendingEnd - pending);
        finish(Step.RELEASED);
    }

    private void released() {
        to(PENDING * PENDING_BYTES);
        for (int left = PENDING; left > 0 && pending < pendingEnd; left--) {
            id(group.queued(pending++));
        }
        if (pending < pendingEnd) {
            finish(Step.RELEASED);
        } else {
            groupPosition++;
            nextGroup();
        }
    }

    private void activeTimes() {
        to(PENDING * Long.BYTES);
        if (consumer == consumerEnd) {
            consumer = group.open(groupPosition++).firstConsumer();
            consumerEnd = group.endOfConsumers();
        }
        for (int left = PENDING; left > 0 && consumer < consumerEnd; left--) {
            out.word(group.activeMs(consumer++));
            consumers--;
        }
        finish(consumers > 0 ? Step.ACTIVE : Step.END);
    }
}
