package dev.torc.store;

import dev.torc.store.compression.HotValues;
import dev.torc.store.compression.RunningCommand;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a partition whose values await compression. A ring holds their hashes. When it overflows, a scan of the
 * index finds the rest, so nothing is forgotten and the memory is fixed. Guarded by the partition's lock.
 */
final class CompressionQueue {
    private static final int SERVER_RING_ENTRIES = 1 << 18;
    private static final int PROBES_PER_TICK = 1;
    private static final int SKIPPED_BYTES_PER_PROBED = 512;
    private static final int SERVER_HOT_CELLS = 1 << 16;
    private static final int PUBLISHED_STEP_BYTES = 16 << 10;

    /** Their entries fit into the smallest ring, and take about ten microseconds to visit. */
    private static final int BUCKETS_PER_REFILL = 16;

    /** Compressing a value that a snapshot has yet to save keeps both forms in memory, up to this many bytes in all. */
    private static final long MAX_SNAPSHOT_BYTES = 16 << 20;

    private final Compression compression;
    private final Partition partition;
    private final HotValues hot;
    private final long[] ring;
    private long head;
    private long tail;

    /** The entries before this position come from a scan, not from writes. */
    private long scannedEnd;

    private @Nullable IndexCursor scan;
    private boolean needsScan;

    /** While new data is incompressible, only the first value of each second is tried, and a sample of the rest. */
    private int probesLeft;

    /** The sample goes by bytes, so that it finds a few long values among many short ones. */
    private long bytesUntilProbe;

    /** Whether values were passed over, and need a scan once the reason is gone. */
    private boolean hasSkipped;

    /** The snapshot for which a value was last passed over. Scans pause while it holds too much memory. */
    private @Nullable Cut awaited;

    /** That snapshot, while a paused scan is all that is left to do. */
    private volatile @Nullable Cut stalledBy;

    private volatile boolean hasWork;

    /** An estimate of the plain bytes that await compression, and how much of it the total includes. */
    private long pendingBytes;

    private long publishedBytes;

    CompressionQueue(Compression compression, Partition partition) {
        this.compression = compression;
        this.partition = partition;
        int partitions = compression.keyspace.partitions();
        ring = new long[SERVER_RING_ENTRIES / partitions];
        hot = new HotValues(SERVER_HOT_CELLS / partitions, compression.frequent, compression.costly, this::cooled);
        tick(false, false);
    }

    // ---- on the request path

    /** Returns the result of {@link HotValues#count}, or false if the use is not counted. */
    boolean used(long hash, long record) {
        boolean isCompressed = Record.isCompressed(record);
        return (isCompressed || !compression.feedback.isResting())
                && hot.samples()
                && (isCompressed || isPlainCandidate(record))
                && hot.count(hash, partition.compressed().compressibleLength(record), false);
    }

    /** Counts a command's use of a compressed value. Whatever else the command does to that value adds nothing. */
    void usedBy(RunningCommand command, long hash, long record, boolean isCostly) {
        if (isCostly || hot.samples()) {
            hot.announce(command);
            hot.count(hash, Record.stringLength(record), isCostly);
        }
    }

    /** Counts a change or a partial read that compression has made more expensive. */
    void usedAtCost(long hash, int length) {
        hot.count(hash, length, true);
    }

    /**
     * Counts a replica's costly use as one of this node, and has the compressor make the value plain once it is hot.
     */
    void usedByReplica(long hash, long record) {
        int length = partition.compressed().compressibleLength(record);
        if (compression.takesLength(length)) {
            usedAtCost(hash, length);
            if (Record.isCompressed(record) && isCostly(hash) && add(hash)) {
                compression.hurry();
            }
        }
    }

    /** Takes a compressed record that is about to become plain. It is known to shrink, so it is never skipped. */
    void inflated(long hash, long record) {
        if (!isHot(hash)) {
            add(hash); // first, so that no thread sees the growth without a backlog
            compression.inflated((long) Record.stringLength(record) - Record.storedLength(record));
        }
    }

    void written(long hash, long record) {
        int length = partition.compressed().compressibleLength(record);
        if (!compression.takesLength(length)) {
            return;
        }
        if (compression.feedback.isResting() && !probes(length)) {
            hasSkipped = true;
            return;
        }
        if (hot.samples()) {
            hot.count(hash, length, false);
        }
        if (!isHot(hash) && add(hash)) {
            addPendingBytes(length);
        }
    }

    private void cooled(long hash, long length) {
        add(hash);
        addPendingBytes(length);
    }

    /** Takes plain bytes that were queued, or a negative number for those that were tried. */
    void addPendingBytes(long bytes) {
        pendingBytes = Math.max(0, pendingBytes + bytes);
        long change = pendingBytes - publishedBytes;
        if (Math.abs(change) >= PUBLISHED_STEP_BYTES || change != 0 && pendingBytes == 0) {
            compression.pendingBytes.addAndGet(change);
            publishedBytes = pendingBytes;
        }
    }

    private boolean probes(int length) {
        bytesUntilProbe -= length;
        if (bytesUntilProbe > 0 && probesLeft == 0) {
            return false;
        }
        probesLeft = Math.max(0, probesLeft - 1);
        bytesUntilProbe = (long) SKIPPED_BYTES_PER_PROBED * length;
        return true;
    }

    boolean isHot(long hash) {
        return hot.isHot(hash) && !compression.isForced();
    }

    boolean isCostly(long hash) {
        return hot.isCostly(hash) && !compression.isForced();
    }

    /** Returns false if the key has just been added. */
    private boolean add(long hash) {
        if (head != tail && ring[(int) (tail - 1) & ring.length - 1] == hash) {
            return false; // several edits in a row
        }
        if (stalledBy != null) {
            stalledBy = null;
        }
        if (tail - head < ring.length) {
            ring[(int) tail++ & ring.length - 1] = hash;
        } else {
            needsScan = true;
        }
        setHasWork(true);
        return true;
    }

    // ---- for the compressor

    boolean isPlainCandidate(long record) {
        return !Record.isCompressed(record)
                && compression.takesLength(partition.compressed().compressibleLength(record));
    }

    /** Whether there is work that can be done now. Needs no lock. */
    boolean isReady() {
        return hasWork && !isStalled();
    }

    /** Whether the remaining work waits for a snapshot. Needs no lock. */
    boolean isStalled() {
        return isFull(stalledBy);
    }

    private static boolean isFull(@Nullable Cut snapshot) {
        return snapshot != null && snapshot.heldBytes() > MAX_SNAPSHOT_BYTES;
    }

    /** Returns whether a value that the snapshot still needs has to wait. If so, a later scan finds it again. */
    boolean postponesForSnapshot() {
        if (!(partition.cut() instanceof PartitionCut part) || !isFull(part.whole())) {
            return false;
        }
        awaited = part.whole();
        requestScan();
        return true;
    }

    /** Returns whether {@link #remove} has a key. If not, it continues a scan. */
    boolean hasNext() {
        if (head == tail && awaited != null) {
            awaited = isFull(awaited) && partition.cut() != null ? awaited : null;
            stalledBy = awaited;
            if (awaited != null) {
                return false;
            }
        }
        if (head == tail && scan == null && needsScan) {
            needsScan = false;
            scan = new IndexCursor(partition, compression.keyspace.databases());
        }
        if (head == tail && scan != null && !refill(scan, this::isPlainCandidate)) {
            scan = null;
        }
        setHasWork(head != tail || scan != null || needsScan);
        return head != tail;
    }

    /** Adds some keys that a cursor finds. Returns false at its end. */
    boolean refill(IndexCursor cursor, LongPredicate isWanted) {
        boolean hasMore = cursor.advance(BUCKETS_PER_REFILL, record -> {
            if (isWanted.test(record)) {
                add(partition.hashOf(record));
            }
        });
        scannedEnd = tail;
        return hasMore;
    }

    boolean isNextFromWrite() {
        return head >= scannedEnd;
    }

    long remove() {
        return ring[(int) head++ & ring.length - 1];
    }

    /** Returns the hashes of up to so many keys that are next, or that were last if too few are waiting. */
    long[] recent(int count) {
        long from = Math.max(0, Math.min(head, tail - Math.min(count, ring.length)));
        return LongStream.range(from, Math.min(tail, from + count))
                .map(at -> ring[(int) at & ring.length - 1])
                .toArray();
    }

    void skipped() {
        hasSkipped = true;
    }

    void requestScan() {
        needsScan = true;
        hasSkipped = false;
        setHasWork(true);
    }

    void scanIfSkipped() {
        if (hasSkipped) {
            requestScan();
        }
    }

    void addHot() {
        hot.clear();
    }

    /** Queues the values that were left plain to save CPU time. */
    void addHotAndSkipped() {
        hot.clear();
        scanIfSkipped();
    }

    void databasesSwapped() {
        needsScan |= scan != null;
    }

    /** Runs once per second. */
    void tick(boolean decays, boolean isCrowded) {
        probesLeft = PROBES_PER_TICK;
        if (decays || isCrowded) {
            hot.decay(decays);
        }
        if (!compression.feedback.isResting()) {
            scanIfSkipped();
        }
    }

    void close() {
        hot.clear();
        setHasWork(false);
    }

    private void setHasWork(boolean has) {
        if (hasWork != has) {
            hasWork = has;
            compression.unfinished.addAndGet(has ? 1 : -1);
            addPendingBytes(has ? 0 : -pendingBytes);
        }
    }
}
