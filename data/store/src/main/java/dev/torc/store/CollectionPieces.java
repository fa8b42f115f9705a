package dev.torc.store;

import dev.torc.memory.PageHeap;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.View;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a collection in pieces, as it was when a view was opened. Each piece is copied under the partition's lock,
 * which takes some ten microseconds, and is then read without the lock. Changes by commands have no effect on what is
 * read.
 */
public final class CollectionPieces implements AutoCloseable {
    /**
     * Approximate size of a piece in bytes. A piece contains whole blocks of entries, and a single entry may be larger.
     */
    static final int PIECE = 64 << 10;

    private final PageHeap pages;
    private final View whole = new View();
    private final Collection source = new Collection(whole, 0);
    private final View view = new View();
    private final Collection piece = new Collection(view, 0);
    private @Nullable Partition partition;
    private Kind kind = Kind.SET;
    private long value;
    private int valueLength;
    private int inView;
    private boolean backwards;
    private int from;
    private int to;
    private int next;
    private int first;
    private long copy;
    private int copyPages;

    public CollectionPieces(PageHeap pages) {
        this.pages = pages;
    }

    /**
     * Opens the collection of a snapshot's large record. Returns its number of entries.
     *
     * @param fromTheEnd whether the last piece comes first; its entries are then read backwards, too
     */
    public int open(Cut.Large of, boolean fromTheEnd) {
        long layout = Record.layout(of.record());
        return open(
                of.partition(),
                CollectionEditor.kind(Record.type(of.record())),
                Record.valueAddress(of.record(), layout),
                Record.valueLength(layout),
                of.view(),
                fromTheEnd);
    }

    /** Opens the collection with a given record value, which must not change meanwhile. */
    int open(Partition of, Kind ofKind, long address, int length, int nodesView, boolean fromTheEnd) {
        partition = of;
        kind = ofKind;
        value = address;
        valueLength = length;
        inView = nodesView;
        backwards = fromTheEnd;
        int count = CollectionHead.count(kind, address);
        range(0, count);
        return count;
    }

    /** Limits the reading to the pieces with entries from position {@code start} to before {@code end}. */
    void range(int start, int end) {
        from = start;
        to = end;
        next = backwards ? end : start;
    }

    /** Returns the position of the first entry in the last piece that was read. */
    int first() {
        return first;
    }

    /** Returns the next piece, or null at the end. It is valid until the next call. */
    public @Nullable Collection next() {
        return next(PIECE);
    }

    /** Returns the next piece like {@link #next()}, with about {@code pieceBytes} bytes. */
    @Nullable Collection next(int pieceBytes) {
        Partition of = partition;
        if (of == null || (backwards ? next <= from : next >= to)) {
            return null;
        }
        of.lock();
        try {
            whole.of(value, valueLength, of.collections().nodes(), inView);
            Collection all = source.open(kind, null);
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
            reserve(length);
            all.copyPacked(first, end, copy);
            view.of(copy, (int) length);
            return piece.open(kind, null);
        } finally {
            of.unlock();
        }
    }

    /** Locks the partition and passes the whole collection to {@code reader}. */
    public void read(Consumer<Collection> reader) {
        Partition of = Objects.requireNonNull(partition);
        of.lock();
        try {
            whole.of(value, valueLength, of.collections().nodes(), inView);
            reader.accept(source.open(kind, null));
        } finally {
            of.unlock();
        }
    }

    private void reserve(long bytes) {
        if (bytes > (long) copyPages * PageHeap.PAGE_SIZE) {
            close();
            int needed = PageHeap.pages(bytes);
            copy = pages.allocateBytes((long) needed * PageHeap.PAGE_SIZE);
            copyPages = needed;
        }
    }

    @Override
    public void close() {
        if (copyPages > 0) {
            pages.free(copy, copyPages);
            copyPages = 0;
        }
    }
}
