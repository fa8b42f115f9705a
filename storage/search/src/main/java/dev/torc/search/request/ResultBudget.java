package dev.torc.search.request;

import dev.torc.heap.HeapExhaustedException;
import dev.torc.heap.SharedHeap;
import dev.torc.search.schema.SearchException;
import java.util.concurrent.atomic.AtomicLong;

/** The part of the Java heap that the arguments and results of all searches share. Any thread. */
public final class ResultBudget {
    private static final long SEARCH_BYTES_MAX = 128 << 20;
    private static final int HEAP_CHECK_BYTES = 16 << 10;

    private final long searchBytesMax;
    private final AtomicLong usedBytes = new AtomicLong();

    public ResultBudget() {
        this(SEARCH_BYTES_MAX);
    }

    /** @param searchBytesMax what one search may hold. All together may hold half as much again */
    public ResultBudget(long searchBytesMax) {
        this.searchBytesMax = searchBytesMax;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /** Returns whether so much is in use that replies should not wait for slow readers. */
    public boolean isTight() {
        return usedBytes.get() > searchBytesMax / 4;
    }

    /** Returns the limit for all searches that holds for one of some size. Large ones leave room for small ones. */
    private long allBytesMax(long ownBytes) {
        return searchBytesMax + (isLarge(ownBytes) ? searchBytesMax / 4 : searchBytesMax / 2);
    }

    private boolean isLarge(long bytes) {
        return bytes > searchBytesMax / 128;
    }

    /** What one search holds. */
    final class Share {
        private long bytes;
        private boolean isClosed;

        /**
         * Counts more bytes, or fewer if they are negative.
         *
         * @throws SearchException if there is no room, or the share is closed
         */
        synchronized void add(long more) {
            if (isClosed) {
                throw new SearchException("ERR the search was abandoned");
            }
            if (bytes + more > searchBytesMax) {
                throw new SearchException("ERR the search's results need more than " + (searchBytesMax >> 20)
                        + " MB (narrow the query, lower LIMIT or KNN, or name fewer fields in RETURN or LOAD)");
            }
            if (more > 0
                    && (bytes + more) / HEAP_CHECK_BYTES > bytes / HEAP_CHECK_BYTES
                    && !SharedHeap.PROCESS.hasRoom(more, bytes)) {
                throw new SearchException(HeapExhaustedException.REPLY);
            }
            if (usedBytes.addAndGet(more) > allBytesMax(bytes + more) && more > 0) {
                usedBytes.addAndGet(-more);
                throw new SearchException(
                        "TRYAGAIN other searches hold the memory for results (try again, or ask for less)");
            }
            bytes += more;
        }

        /** Throws what {@link #add} would for bytes that are not kept yet. Looks only at large amounts. */
        void requireRoom(long more) {
            if (isLarge(more)) {
                add(more);
                add(-more);
            }
        }

        synchronized void close() {
            isClosed = true;
            usedBytes.addAndGet(-bytes);
            bytes = 0;
        }
    }
}
