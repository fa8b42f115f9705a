package dev.torc.store;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Key;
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
 * <p>Takes no lock, so it may read a bucket or record that another thread is changing or freeing. That is harmless:
 * memory stays readable after it was freed, and a look-up checks the {@link #hint} under the lock. Each thread needs
 * its own object.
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

    /** Number of buckets that are searched for one key. Fewer than one key in a hundred has spilled further. */
    private static final int BUCKETS_MAX = 6;

    private final Keyspace keyspace;
    private final int[] dbs = new int[KEYS_MAX];
    private final long[] hashes = new long[KEYS_MAX];
    private final int[] tags = new int[KEYS_MAX];
    private final long[] stamps = new long[KEYS_MAX];
    private final long[] entries = new long[KEYS_MAX];
    private final long[] segments = new long[KEYS_MAX];
    private final long[] segmentEnds = new long[KEYS_MAX];

    /** For each key, the bucket that its search has reached. */
    private final long[] buckets = new long[KEYS_MAX];

    /** For each key, the slot that has its tag, or 0. */
    private final long[] slots = new long[KEYS_MAX];

    private final long[] records = new long[KEYS_MAX];

    /** The keys whose search goes on. */
    private final int[] searching = new int[KEYS_MAX];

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

    /**
     * Adds the key with this hash to the next run. If {@value #KEYS_MAX} keys are waiting, they are run first.
     *
     * @return the key's number in the run
     */
    public int add(int db, long hash) {
        if (keys == KEYS_MAX) {
            run();
        }
        dbs[keys] = db;
        hashes[keys] = hash;
        slots[keys] = 0;
        return keys++;
    }

    /** Tells a key in which slot the last run has found the key with this number. */
    public void hint(int number, Key to) {
        to.hint(slots[number], stamps[number]);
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
        for (int round = 0; n > 0 && round < BUCKETS_MAX; round++) {
            n = searchBuckets(n);
        }
        int found = recordsRead;
        readRecords(found);
        if (found > 0 && !CheckedMode.ON) { // the checked mode refuses to read the head of a freed record
            int bytes = Math.clamp(Record.size(Record.layout(records[found - 1])), CACHE_LINE, RECORD_BYTES_MAX);
            recordBytes = (7 * recordBytes + bytes + 7) >>> 3;
        }
        if (addedNames > 1) {
            readLeaves(addedNames);
        }
    }

    private void readLeaves(int n) {
        for (int i = 0; i < n; i++) {
            int key = namedKeys[i];
            long record = slots[key] == 0 ? 0 : recordIn(slots[key]);
            Memory.putLong(header.address(), record == 0 ? 0 : Memory.peekLong(record));
            int type = Record.typeInHeader(header.address());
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

    /** Finds the home buckets of the added keys. Returns how many keys have one. */
    private int locateBuckets(int added) {
        // Many partitions do not fit the fastest cache. In a loop of their own, the ways to their directories overlap.
        for (int i = 0; i < added; i++) {
            long hash = hashes[i];
            Partition partition = keyspace.partitionOf(hash);
            stamps[i] = partition.layout.stamp(dbs[i]);
            Index index = partition.index(dbs[i]);
            entries[i] = index == null ? 0 : index.entryOf(hash);
        }
        int n = 0;
        for (int i = 0; i < added; i++) {
            long entry = entries[i];
            int bucketsThere = Directory.buckets(entry);
            if (bucketsThere != 0) {
                long segment = PageHeap.BASE + Directory.segmentOffset(entry);
                tags[i] = Segment.tag(hashes[i], Directory.depth(entry));
                segments[i] = segment;
                segmentEnds[i] = Segment.bucket(segment, bucketsThere);
                buckets[i] = Segment.bucket(segment, Segment.home(tags[i], bucketsThere));
                searching[n++] = i;
            }
        }
        return n;
    }

    /** Looks into the bucket that each search has reached. Returns how many searches go on in the next bucket. */
    private int searchBuckets(int n) {
        long sum = 0;
        for (int i = 0; i < n; i++) {
            sum += Memory.peekLong(buckets[searching[i]]);
        }
        int missed = 0;
        for (int i = 0; i < n; i++) {
            int key = searching[i];
            int matches = Segment.slotsWith(buckets[key], tags[key]);
            long slot = buckets[key] + 8L * Integer.numberOfTrailingZeros(matches);
            long record = matches == 0 ? 0 : recordIn(slot);
            if (record != 0) {
                slots[key] = slot;
                records[recordsRead++] = record;
            } else {
                searching[missed++] = key;
            }
        }
        for (int i = 0; i < missed; i++) {
            int key = searching[i];
            sum += Memory.peekLong(segments[key]) + Memory.peekLong(nextBucket(key));
        }
        read += sum;
        int goingOn = 0;
        for (int i = 0; i < missed; i++) {
            int key = searching[i];
            if (Segment.mayOverflow(segments[key], buckets[key])) {
                buckets[key] = nextBucket(key);
                searching[goingOn++] = key;
            }
        }
        return goingOn;
    }

    private long nextBucket(int key) {
        long next = buckets[key] + Segment.BUCKET_BYTES;
        return next == segmentEnds[key] ? Segment.bucket(segments[key], 0) : next;
    }

    private void readRecords(int n) {
        long sum = 0;
        int last = recordBytes - Long.BYTES;
        for (int i = 0; i < n; i++) {
            long record = records[i];
            sum += Memory.peekLong(record) + Memory.peekLong(record + CACHE_LINE) + Memory.peekLong(record + last);
        }
        read += sum;
    }

    /**
     * Returns the record in a slot, or 0. Another thread may have reused the slot's memory, so only addresses in
     * readable memory are returned.
     */
    private static long recordIn(long slot) {
        long value = Memory.peekLong(slot);
        long record = Index.record(value);
        return value == 0 || record > PageHeap.readableEnd() - RECORD_BYTES_MAX - Long.BYTES ? 0 : record;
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
