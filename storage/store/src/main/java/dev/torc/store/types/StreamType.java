package dev.torc.store.types;

import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamCheck;
import dev.torc.values.stream.StreamId;
import java.io.IOException;

/** Streams, with their groups, consumers and pending entries. */
public final class StreamType extends CollectionType {
    public static final StreamType TYPE = new StreamType();

    /** The words for what a server lacks if it has no XADD IDMP. */
    public static final String IDEMPOTENT_IDS = "the idempotent ids and settings of a stream";

    private StreamType() {
        super(Kind.STREAM, "stream", "a stream", 6, "stream", "stream");
    }

    @Override
    public void visit(Collection value, ValueVisitor visitor) {
        Stream stream = new Stream().open(value);
        for (int i = stream.first(); i < stream.end(); i++) {
            Entry entry = stream.entry(i);
            visitor.id(entry.id());
            while (entry.next()) {
                visitor.element(entry.name(), entry.nameLength());
                visitor.element(entry.value(), entry.valueLength());
            }
        }
        visitor.detail(stream.lastId());
        for (int i = Group.first(stream); i < Group.end(stream); i++) {
            visitGroup(stream.group().open(i), i, visitor);
        }
    }

    @Override
    public void build(Collection value, BuildCommands to) throws IOException {
        new StreamCommands(value, to).write();
    }

    /**
     * Leaves out times and counters. Redis's replicas have other ones than their primary, and Redis 6 lacks some. The
     * messages of producers count as such, because each server frees the expired ones at its own time.
     */
    private static void visitGroup(Group group, int position, ValueVisitor visitor) {
        visitor.detail(group.nameAt(position), group.nameLengthAt(position));
        visitor.detail(group.lastDelivered());
        for (int i = group.firstConsumer(); i < group.endOfConsumers(); i++) {
            long consumer = group.consumer(i);
            int first = group.firstPendingOf(consumer, StreamId.MIN);
            int end = group.endOfPendingOf(consumer);
            if (first < end) {
                visitor.detail(group.nameAt(i), group.nameLengthAt(i));
            }
            for (int at = first; at < end; at++) {
                visitor.detail(group.idOfPendingOf(at));
            }
        }
        for (int at = group.firstQueued(), end = at + group.releasedCount(); at < end; at++) {
            visitor.detail(group.queued(at));
        }
    }

    @Override
    public String problem(Collection value) {
        return new StreamCheck().problem(value);
    }
}
