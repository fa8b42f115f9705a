package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A large collection as it was when this object was created, for reading it in pieces. Later changes of its key have no
 * effect. Until {@link #close}, commands copy each node of the partition before they first change it.
 */
public final class FrozenCollection implements AutoCloseable {
    private final Partition partition;
    private final int view;
    private final PageHeap pages;
    private final CollectionPieces pieces;
    private final Kind kind;
    private final byte[] head;
    private final int from;
    private final int to;
    private final boolean backwards;

    /**
     * Address of the copy of the collection's head. It is allocated with the first piece, so an unread collection uses
     * almost no memory.
     */
    private long headPage;

    /**
     * Freezes a record's whole collection. The caller holds the partition's lock.
     *
     * @param record record of a large collection
     */
    public FrozenCollection(Partition partition, long record, PageHeap pages) {
        this(
                partition,
                CollectionEditor.kind(Record.type(record)),
                Record.valueAddress(record, Record.layout(record)),
                Record.valueLength(Record.layout(record)),
                0,
                CollectionHead.count(
                        CollectionEditor.kind(Record.type(record)), Record.valueAddress(record, Record.layout(record))),
                false,
                pages);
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
        this(partition, of.kind(), of.space().base(), of.space().length(), from, to, backwards, pages);
    }

    private FrozenCollection(
            Partition partition,
            Kind kind,
            long value,
            int length,
            int from,
            int to,
            boolean backwards,
            PageHeap pages) {
        this.partition = partition;
        this.pages = pages;
        this.pieces = new CollectionPieces(pages);
        this.kind = kind;
        this.head = Memory.toArray(value, length);
        this.from = from;
        this.to = to;
        this.backwards = backwards;
        this.view = partition.collections().nodes().openView();
    }

    /**
     * Returns whether a record's collection is larger than {@code bytes} and stored in nodes, so that freezing it pays
     * off.
     */
    public static boolean isWorthIt(long record, long bytes) {
        return LargeCollections.nodeBytes(record) > bytes;
    }

    /**
     * Returns the approximate size in bytes of all replaced nodes of the partition that are not freed yet. Needs no
     * lock.
     */
    public long heldBytes() {
        return partition.collections().nodes().heldBytes();
    }

    /**
     * Returns the position of the first entry in the last piece. It may come before the first position that was asked
     * for.
     */
    public int first() {
        return pieces.first();
    }

    /** Returns the next piece, or null at the end. It is valid until the next call. Locks the partition. */
    public @Nullable Collection next() {
        return next(CollectionPieces.PIECE);
    }

    /** Returns the next piece like {@link #next()}, with about {@code pieceBytes} bytes. */
    public @Nullable Collection next(int pieceBytes) {
        open();
        return pieces.next(pieceBytes);
    }

    /**
     * Passes the whole collection to {@code reader}. The partition is locked meanwhile, so the reader must be quick.
     */
    public void read(Consumer<Collection> reader) {
        open();
        pieces.read(reader);
    }

    private void open() {
        if (headPage == 0) {
            headPage = pages.allocate(1);
            Memory.copy(head, 0, headPage, head.length);
            pieces.open(partition, kind, headPage, head.length, view, backwards);
            pieces.range(from, to);
        }
    }

    /** Ends the view and frees its memory. Locks the partition. */
    @Override
    public void close() {
        pieces.close();
        if (headPage != 0) {
            pages.free(headPage, 1);
        }
        partition.lock();
        try {
            partition.collections().nodes().closeView(view);
        } finally {
            partition.unlock();
        }
    }
}
