package dev.torc.store;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.values.Kind;
import dev.torc.values.LeavesAhead;
import dev.torc.values.Nodes;

/**
 * Loads into the processor's cache what the look-ups of several keys need: first each key's bucket, then each key's
 * record. One look-up after the other would wait for every such cache line, for hundreds of nanoseconds if the data is
 * larger than the caches. Here a dozen or two are loaded at the same time. Java has no prefetch instruction, so this
 * class uses plain loads. It also helps commands that only write, because the next lock waits for all writes before it.
 *
 * <p>While a processor waits for a load, it looks ahead only one or two hundred instructions. So each pass only loads
 * and adds. The next addresses are computed between the passes.
 *
 * <p>If a command names an element of a large set or hash, {@link LeavesAhead} goes on from the key's record.
 *
 * <p>Takes no lock, so it may read a bucket or record that another thread is changing or freeing. That is harmless: the
 * results are discarded, and memory stays readable after it was freed. Each thread needs its own object.
 */
public final class ReadAhead {
    /**
     * Maximum number of keys in one run. More would gain nothing, as a core has at most about two dozen cache misses
     * under way.
     */
    public static final int KEYS_MAX = 32;

    private static final int CACHE_LINE = 64;

    /** Maximum number of bytes to load of a record. The processor itself fetches what follows. */
    private static final int RECORD_BYTES_MAX = 3 * CACHE_LINE;

    private final Keyspace keyspace;
    private final int[] dbs = new int[KEYS_MAX];
    private final long[] hashes = new long[KEYS_MAX];
    private final long[] tags = new long[KEYS_MAX];
    private final long[] segments = new long[KEYS_MAX];
    private final long[] buckets = new long[KEYS_MAX];
    private final long[] nextBuckets = new long[KEYS_MAX];
    private final long[] records = new long[KEYS_MAX];

    /** Numbers of the keys that are not in their home bucket. They may have spilled into the next one. */
    private final int[] elsewhere = new int[KEYS_MAX];

    /** For each added key, its index in {@link #tags} and the arrays of buckets, or -1 if it has no bucket. */
    private final int[] located = new int[KEYS_MAX];

    /** The keys that come with the name of an element, and the address and length of that name. */
    private final int[] namedKeys = new int[KEYS_MAX];

    private final long[] names = new long[KEYS_MAX];
    private final int[] nameLengths = new int[KEYS_MAX];
    private final LeavesAhead leaves = new LeavesAhead(KEYS_MAX);

    /** A copy of a record's first word, which stays the same while it is decoded. */
    private final NativeBuffer header = NativeBuffer.automatic(2 * Long.BYTES);

    private int keys;
    private int named;
    private int leavesRead;
    private int recordsRead;

    @SuppressWarnings("unused") // prevents the compiler from removing the loads
    private long read;

    /** Moving average of the last records' sizes in bytes, limited to what is loaded of a record. */
    private int recordBytes = CACHE_LINE;

    public ReadAhead(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Adds the key with this hash to the next run. If {@value #KEYS_MAX} keys are waiting, they are run first. */
    public void add(int db, long hash) {
        if (keys == KEYS_MAX) {
            run();
        }
        dbs[keys] = db;
        hashes[keys] = hash;
        keys++;
    }

    /** Adds the name of one field or member of the key that was added last. Its bytes must stay until the run. */
    public void addName(long name, int length) {
        namedKeys[named] = keys - 1;
        names[named] = name;
        nameLengths[named] = length;
        named++;
    }

    /** Loads what the look-ups of the added keys need, and removes the keys from the list. */
    public void run() {
        int added = keys;
        int addedNames = named;
        keys = 0;
        named = 0;
        recordsRead = 0;
        if (added < 2) {
            return; // a single look-up has nothing to overlap with
        }
        int n = locateBuckets(added);
        long sum = 0;
        for (int i = 0; i < n; i++) {
            sum += Memory.peekLong(buckets[i]);
        }
        int found = 0;
        int missed = 0;
        for (int i = 0; i < n; i++) {
            long record = recordIn(buckets[i], tags[i]);
            if (record != 0) {
                records[found++] = record;
            } else {
                elsewhere[missed++] = i;
            }
        }
        sum += readRecords(found);
        if (missed > 0) {
            sum += readElsewhere(missed);
        }
        if (found > 0 && !CheckedMode.ON) { // the checked mode refuses to read the head of a freed record
            int bytes = Math.clamp(Record.size(Record.layout(records[found - 1])), CACHE_LINE, RECORD_BYTES_MAX);
            recordBytes = (7 * recordBytes + bytes + 7) >>> 3;
        }
        read = sum;
        if (addedNames > 1) {
            readLeaves(addedNames);
        }
    }

    private void readLeaves(int n) {
        for (int i = 0; i < n; i++) {
            int key = namedKeys[i];
            long record = located[key] < 0 ? 0 : recordOf(located[key]);
            Memory.putLong(header.address(), record == 0 ? 0 : Memory.peekLong(record));
            int type = Record.type(header.address());
            if (type == Record.SET || type == Record.HASH) {
                long head = Record.valueAddress(record, Record.layout(header.address()));
                if (LeavesAhead.isWorthwhile(head)) {
                    Nodes nodes = keyspace.partitionOf(hashes[key]).collections.nodes();
                    leaves.add(nodes, Kind.of(type), head, names[i], nameLengths[i]);
                }
            }
        }
        leavesRead = leaves.run();
    }

    private long recordOf(int i) {
        long record = recordIn(buckets[i], tags[i]);
        return record != 0 ? record : recordIn(nextBuckets[i], tags[i]);
    }

    /** Finds the home buckets of the added keys. Returns how many keys have one. */
    private int locateBuckets(int added) {
        int n = 0;
        for (int i = 0; i < added; i++) {
            long hash = hashes[i];
            Index index = keyspace.partitionOf(hash).index(dbs[i]);
            long entry = index == null ? 0 : index.entryOf(hash);
            int bucketsThere = Directory.buckets(entry);
            located[i] = bucketsThere != 0 ? n : -1;
            if (bucketsThere != 0) {
                long segment = PageHeap.BASE + Directory.segmentOffset(entry);
                int tag = Segment.tag(hash, Directory.depth(entry));
                int home = Segment.home(tag, bucketsThere);
                tags[n] = tag;
                segments[n] = segment;
                buckets[n] = Segment.bucket(segment, home);
                nextBuckets[n] = Segment.bucket(segment, home + 1 == bucketsThere ? 0 : home + 1);
                n++;
            }
        }
        return n;
    }

    private long readRecords(int n) {
        recordsRead += n;
        long sum = 0;
        int last = recordBytes - Long.BYTES;
        for (int i = 0; i < n; i++) {
            long record = records[i];
            sum += Memory.peekLong(record);
            sum += Memory.peekLong(record + CACHE_LINE);
            sum += Memory.peekLong(record + last);
        }
        return sum;
    }

    /**
     * Loads what the look-ups of absent or spilled keys need: the segment's header, which tells whether the bucket has
     * spilled, and the next bucket.
     */
    private long readElsewhere(int n) {
        long sum = 0;
        for (int i = 0; i < n; i++) {
            int key = elsewhere[i];
            sum += Memory.peekLong(segments[key]) + Memory.peekLong(nextBuckets[key]);
        }
        int found = 0;
        for (int i = 0; i < n; i++) {
            int key = elsewhere[i];
            long record = recordIn(nextBuckets[key], tags[key]);
            if (record != 0) {
                records[found++] = record;
            }
        }
        return sum + readRecords(found);
    }

    /**
     * Returns the record that the bucket holds under this tag, or 0. If there are several, it is the last one. With tag
     * 0 an empty slot may hide it. The code has no branches, because the processor could not predict them. Another
     * thread may have reused the bucket's memory, so only addresses in readable memory are returned.
     */
    private static long recordIn(long bucket, long tag) {
        long match = 0;
        for (int i = 0; i < Segment.SLOTS; i++) {
            long slot = Memory.peekLong(bucket + 8L * i);
            long same = ((slot >>> Segment.TAG_SHIFT ^ tag) - 1) >> 63; // all ones if the tags are equal
            match = match & ~same | slot & same;
        }
        long record = Index.record(match);
        return match == 0 || record > PageHeap.readableEnd() - RECORD_BYTES_MAX - Long.BYTES ? 0 : record;
    }

    /** Returns how many records the last run loaded. */
    int recordsRead() {
        return recordsRead;
    }

    /** Returns how many leaves the last run with names loaded. */
    int leavesRead() {
        return leavesRead;
    }
}
