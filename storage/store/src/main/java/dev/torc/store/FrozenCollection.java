package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.Nodes;
import dev.torc.values.View;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A collection as it was at one moment, for reading it in pieces. Each piece is copied under the partition's lock,
 * which takes some ten microseconds, and is then read without the lock. Later changes of the key have no effect: until
 * {@link #close}, commands copy each node of the partition before they first change it.
 */
public final class FrozenCollection implements AutoCloseable {
    /**
     * Approximate size of a piece in bytes. A piece contains whole blocks of entries, and a single entry may be larger.
     */
    static final int PIECE = 64 << 10;

    private final Partition partition;
    private final Kind kind;
    private final int view;
    private final Scratch headCopy;
    private final Scratch pieceCopy;
    private final PackedValue plain;
    private final View whole = new View();
    private final Collection source = new Collection(whole, 0);
    private final View part = new View();
    private final Collection piece = new Collection(part, 0);

    /** The collection's head if this object has opened the view; null if the record itself does not change. */
    private byte @Nullable [] head;

    /** Address of the record's value or of a copy of {@link #head}. The copy is made for the first piece. */
    private long value;

    private int valueLength;
    private int from;
    private int to;
    private boolean backwards;
    private int next;
    private int first;

    private FrozenCollection(Partition partition, Kind kind, int view, PageHeap pages) {
        this.partition = partition;
        this.kind = kind;
        this.view = view;
        this.headCopy = new Scratch(pages);
        this.pieceCopy = new Scratch(pages);
        this.plain = new PackedValue(pages);
    }

    /**
     * Freezes a part of a collection. The caller holds the partition's lock.
     *
     * @param of large collection that a command has open
     * @param from first position
     * @param to position after the last one
     * @param backwards whether the last piece comes first; its entries are then read backwards, too
     */
    public FrozenCollection(Partition partition, Collection of, int from, int to, boolean backwards, PageHeap pages) {
        this(partition, of.kind(), partition.collections.nodes().openView(), pages);
        valueLength = of.space().length();
        head = Memory.toArray(of.space().base(), valueLength);
        range(from, to, backwards);
    }

    /** Reads a collection that a snapshot's cut has frozen. */
    public static FrozenCollection of(Cut.Large large, boolean backwards, PageHeap pages) {
        return inPlace(large.partition(), large.record(), large.view(), backwards, pages);
    }

    /** Reads a collection whose partition the caller keeps locked until the last piece. Nothing is locked again. */
    public static FrozenCollection locked(Partition partition, long record, boolean backwards, PageHeap pages) {
        return inPlace(partition, record, Nodes.LIVE, backwards, pages);
    }

    private static FrozenCollection inPlace(
            Partition partition, long record, int view, boolean backwards, PageHeap pages) {
        FrozenCollection made = new FrozenCollection(partition, Kind.of(Record.type(record)), view, pages);
        made.value = made.plain.plainAddress(partition.keyspace, record);
        made.valueLength = Record.stringLength(record);
        made.range(0, CollectionHead.count(made.kind, made.value), backwards);
        return made;
    }

    private void range(int start, int end, boolean fromTheEnd) {
        from = start;
        to = end;
        backwards = fromTheEnd;
        next = fromTheEnd ? end : start;
    }

    /**
     * Returns whether a record's collection is larger than {@code bytes} and stored in nodes, so that freezing it pays
     * off.
     */
    public static boolean isWorthIt(long record, long bytes) {
        return LargeCollections.nodeBytes(record) > bytes;
    }

    /** Returns the number of entries that were asked for. */
    public int count() {
        return to - from;
    }

    /**
     * Returns the approximate size in bytes of all replaced nodes of the partition that are not freed yet. Needs no
     * lock.
     */
    public long heldBytes() {
        return partition.collections.nodes().heldBytes();
    }

    /**
     * Returns the position of the first entry in the last piece. It may come before the first position that was asked
     * for.
     */
    public int first() {
        return first;
    }

    /** Returns the next piece, or null at the end. It is valid until the next call. Locks the partition. */
    public @Nullable Collection next() {
        return next(PIECE);
    }

    /** Returns the next piece like {@link #next()}, with about {@code pieceBytes} bytes. */
    public @Nullable Collection next(int pieceBytes) {
        if (backwards ? next <= from : next >= to) {
            return null;
        }
        read(all -> copyPiece(all, pieceBytes));
        return piece.open(kind, null);
    }

    private void copyPiece(Collection all, int pieceBytes) {
        all.entry(backwards ? next - 1 : next);
        first = all.blockFirst();
        int end = first + all.blockCount();
        long bytes = all.blockLength();
        while (bytes < pieceBytes && (backwards ? first > from : end < to)) {
            all.entry(backwards ? first - 1 : end);
            first = backwards ? all.blockFirst() : first;
            end = backwards ? end : all.blockFirst() + all.blockCount();
            bytes += all.blockLength();
        }
        next = backwards ? first : end;
        long length = all.packedLength(bytes);
        long copy = pieceCopy.room(length);
        all.copyPacked(first, end, copy);
        part.of(copy, (int) length);
    }

    /**
     * Passes the whole collection to {@code reader}. The partition is locked meanwhile, so the reader must be quick.
     */
    public void read(Consumer<Collection> reader) {
        if (head != null && value == 0) {
            value = headCopy.copyOf(head);
        }
        boolean locks = view != Nodes.LIVE;
        if (locks) {
            partition.lock();
        }
        try {
            whole.of(value, valueLength, partition.collections.nodes(), view);
            reader.accept(source.open(kind, null));
        } finally {
            if (locks) {
                partition.unlock();
            }
        }
    }

    /** Frees the memory. Locks the partition if this object has frozen the collection itself. */
    @Override
    public void close() {
        headCopy.close();
        pieceCopy.close();
        plain.close();
        if (head != null) {
            partition.runLocked(() -> partition.collections.nodes().closeView(view));
        }
    }
}
