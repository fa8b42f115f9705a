package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.eviction.Evictor;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixReader;
import dev.torc.store.prefixes.PrefixTotals;
import dev.torc.store.prefixes.PrefixTotals.Sums;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts keys and bytes by prefix. The {@link LargestKeys} are measured, and so are small databases. The rest is
 * estimated from a sample whose size does not depend on the number of keys.
 *
 * <p>Keys with and without the {@link Evictor#VOLATILE_BIT} are sampled separately, so that state is found among any
 * number of cache entries. One thread calls {@link #step} until it returns false. Each step locks one partition.
 */
public final class KeyCensus {
    /**
     * @param name a key, or a prefix followed by {@code *}. It is shortened, and bytes other than printable ASCII are
     *     written as {@code %XX}
     * @param prefix the prefix itself, or that of the key
     */
    public record Group(String name, Prefix prefix, Sums sums) {
        public int db() {
            return prefix.db();
        }

        public long bytes() {
            return sums.get(Figure.BYTES);
        }
    }

    /** The keys to read in each stratum. The databases share half of them evenly, and half by size. */
    private static final int SAMPLE_KEYS = 32_768;

    /** The index entries that may be passed over for each key that is read. */
    private static final int ENTRIES_PER_SAMPLE = 16;

    private static final int BUCKETS_AT_ONCE = 64;
    private static final int NAME_BYTES = 64;
    private static final int GROUPS = 3;

    /** A key with this fraction of its class's bytes is named. A smaller one counts under its prefix. */
    private static final double NAMED_SHARE = 0.1;

    /** Smaller groups are not reported. */
    private static final double NEGLIGIBLE_SHARE = 0.02;

    /** The keys whose slots have the same volatile bit. The arrays are indexed by database. */
    private final class Stratum {
        final boolean isVolatile;
        final PrefixTotals sample = new PrefixTotals();

        /** One bucket in this many is read. */
        final long[] strides = new long[keyspace.databases()];

        /** The keys that the sample stands for, and those that it has. */
        final long[] keys = new long[strides.length];

        final long[] drawn = new long[strides.length];

        Stratum(boolean isVolatile) {
            this.isVolatile = isVolatile;
            long used = IntStream.range(0, strides.length)
                    .filter(db -> keyspace.size(db) > 0)
                    .count();
            double all = Math.max(1, keyspace.size());
            Arrays.setAll(strides, db -> {
                long size = keyspace.size(db);
                double budget = Math.ceil(SAMPLE_KEYS * (1.0 / Math.max(1, used) + size / all) / 2);
                long own = size == 0 ? 0 : keyspace.sum(partition -> keysIn(partition, db));
                return (long) Math.ceil(Math.max(1, Math.max(own, size / ENTRIES_PER_SAMPLE)) / budget);
            });
        }

        long keysIn(Partition partition, int db) {
            if (!(partition.index(db) instanceof Index index)) {
                return 0;
            }
            long marked = partition.classes.keepsState()
                    ? index.classes.keys(KeyClass.CACHE_ENTRY)
                    : partition.stats().volatileKeys[db];
            return isVolatile ? marked : index.size() - marked;
        }

        boolean has(long slotValue) {
            return slotValue != 0 && Evictor.isVolatile(Index.state(slotValue)) == isVolatile;
        }

        void addTo(PrefixTotals totals) {
            totals.addAll(sample, db -> strides[db] == 1 ? 1 : (double) keys[db] / drawn[db]);
            for (int db = 0; db < keys.length; db++) {
                if (keyClass == null && drawn[db] == 0 && keys[db] > 0) {
                    totals.of(new Prefix(db, Prefix.REMAINDER)).add(Figure.KEYS, (double) keys[db]);
                }
            }
        }
    }

    private final Keyspace keyspace;
    private final @Nullable KeyClass keyClass;
    private final boolean hidesCompression;
    private final long classBytes;
    private final LongSupplier random;
    private final List<Stratum> strata;
    private final PrefixReader reader = new PrefixReader();
    private final PrefixTotals measured = new PrefixTotals();
    private final List<Group> named = new ArrayList<>();
    private int next;

    /** Begins a census of a class other than cache entries, for {@link #largest}. */
    public KeyCensus(Keyspace keyspace, KeyClass keyClass, LongSupplier random) {
        this(keyspace, keyClass, false, random);
    }

    private KeyCensus(Keyspace keyspace, @Nullable KeyClass keyClass, boolean hidesCompression, LongSupplier random) {
        this.keyspace = keyspace;
        this.keyClass = keyClass;
        this.hidesCompression = hidesCompression;
        this.classBytes = keyClass == null ? 0 : keyspace.sum(partition -> partition.classes.total.bytes(keyClass));
        this.random = random;
        this.strata = keyClass == null ? List.of(new Stratum(false), new Stratum(true)) : List.of(new Stratum(false));
    }

    /**
     * Counts all keys, which takes some milliseconds. Takes the locks, each for a short time.
     *
     * @param hidesCompression whether compressed values count with {@link PartitionMemory#plainBytes}
     */
    public static PrefixTotals take(Keyspace keyspace, boolean hidesCompression, LongSupplier random) {
        KeyCensus census = new KeyCensus(keyspace, null, hidesCompression, random);
        boolean hasMore = true;
        while (hasMore) {
            hasMore = census.step();
        }
        return census.totals();
    }

    /** Examines the next partition, and returns whether more are left. */
    public boolean step() {
        Partition partition = keyspace.partition(next++);
        partition.runLocked(() -> {
            for (int db = 0; db < keyspace.databases(); db++) {
                if (partition.index(db) instanceof Index index) {
                    examine(partition, db, index);
                }
            }
        });
        return next < keyspace.partitions();
    }

    private PrefixTotals totals() {
        PrefixTotals totals = new PrefixTotals();
        totals.addAll(measured, _ -> 1);
        strata.forEach(stratum -> stratum.addTo(totals));
        return totals;
    }

    /** Returns the largest groups, the largest first. */
    public List<Group> largest() {
        Stream<Group> prefixes = totals().rows().stream()
                .map(row -> new Group(
                        escaped(row.getKey().text().getBytes(StandardCharsets.UTF_8)), row.getKey(), row.getValue()));
        return Stream.concat(named.stream(), prefixes)
                .filter(group -> group.bytes() >= NEGLIGIBLE_SHARE * classBytes)
                .sorted(Comparator.comparingLong(Group::bytes).reversed())
                .limit(GROUPS)
                .toList();
    }

    private void examine(Partition partition, int db, Index index) {
        strata.forEach(stratum -> stratum.keys[db] += stratum.keysIn(partition, db));
        long[] large = partition.classes.largest.hashes(db);
        for (long hash : large) {
            long record = index.recordWithHash(hash);
            if (record != 0 && isLarge(partition, record)) {
                long slotValue = Memory.getLong(index.locateRecord(hash, record));
                strata.forEach(stratum -> stratum.keys[db] -= stratum.has(slotValue) ? 1 : 0);
                measure(partition, db, record);
            } else {
                partition.classes.largest.note(db, hash, 0);
            }
        }
        for (Stratum stratum : strata) {
            if (stratum.keysIn(partition, db) > 0) {
                sample(partition, db, stratum, large);
            }
        }
    }

    private static boolean isLarge(Partition partition, long record) {
        return partition.classes.bytes(record) >= LargestKeys.MIN_BYTES;
    }

    private void measure(Partition partition, int db, long record) {
        long bytes = partition.classes.bytes(record);
        if (keyspace.memory().classOf(record) == keyClass && bytes >= NAMED_SHARE * classBytes) {
            long layout = Record.layout(record);
            int length = Record.keyLength(layout);
            byte[] name = Memory.toArray(Record.keyAddress(record, layout), Math.min(length, NAME_BYTES));
            named.add(new Group(
                    escaped(name) + (length > NAME_BYTES ? "*" : ""),
                    reader.prefixOf(db, Record.keyAddress(record, layout), length),
                    new Sums().add(Figure.BYTES, (double) bytes).saw(reader.keyBit(), bytes)));
        } else {
            count(partition, db, record, measured);
        }
    }

    /**
     * Reads one random bucket of each stride. Every segment counts as having the most buckets possible, so that all
     * keys have the same chance, even if a hash tag has put most of them in one slot.
     */
    private void sample(Partition partition, int db, Stratum stratum, long[] large) {
        long stride = stratum.strides[db];
        int read = 0;
        for (long from = 0; partition.index(db) instanceof Index index; from += stride) {
            long position = from + (stride == 1 ? 0 : Math.unsignedMultiplyHigh(random.getAsLong(), stride));
            if (position / Segment.BUCKETS_MAX >= index.segments().size()) {
                return;
            }
            long segment = index.segments().get((int) (position / Segment.BUCKETS_MAX));
            int bucket = (int) (position % Segment.BUCKETS_MAX);
            if (bucket < Segment.buckets(segment)) {
                readBucket(partition, db, Segment.bucket(segment, bucket), stratum, large);
                if (++read % BUCKETS_AT_ONCE == 0) {
                    partition.letOthersIn();
                }
            }
        }
    }

    private void readBucket(Partition partition, int db, long bucket, Stratum stratum, long[] large) {
        for (long slot = bucket; slot < bucket + Segment.BUCKET_BYTES; slot += Long.BYTES) {
            if (stratum.has(Memory.getLong(slot))) {
                long record = Index.recordAt(slot);
                if (!isLarge(partition, record)
                        || Arrays.stream(large).noneMatch(hash -> hash == partition.hashOf(record))) {
                    stratum.drawn[db]++;
                    count(partition, db, record, stratum.sample);
                }
            }
        }
    }

    private void count(Partition partition, int db, long record, PrefixTotals into) {
        if (keyClass != null && keyspace.memory().classOf(record) != keyClass) {
            return;
        }
        long layout = Record.layout(record);
        long bytes = hidesCompression
                ? partition.memory().plainBytes(record) + ClassLedger.INDEX_BYTES
                : partition.classes.bytes(record);
        into.of(reader.prefixOf(db, Record.keyAddress(record, layout), Record.keyLength(layout)))
                .saw(reader.keyBit(), bytes)
                .add(Figure.KEYS, 1)
                .add(Figure.BYTES, (double) bytes)
                .add(Figure.UNEVICTABLE_BYTES, isEvictable(partition.evictor().policy(), record) ? 0 : (double) bytes);
    }

    private boolean isEvictable(EvictionPolicy policy, long record) {
        return policy.evicts()
                && !keyspace.memory().isSpared(record)
                && (policy.keepsState()
                        ? KeyClass.of(record) != KeyClass.STATE
                        : !policy.volatileOnly() || Record.hasExpiry(record));
    }

    /** Clients split INFO's values at commas and equals signs, and some interpret backslashes. */
    private static String escaped(byte[] name) {
        StringBuilder text = new StringBuilder();
        for (byte b : name) {
            text.append(
                    b > ' ' && b < 0x7F && "%,=\\\"".indexOf(b) < 0 ? Character.toString(b) : "%%%02X".formatted(b));
        }
        return text.toString();
    }
}
