package dev.torc.store;

import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Feedback;
import dev.torc.store.compression.Samples;
import dev.torc.store.compression.StoredForm;
import java.util.BitSet;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * One attempt to train a better dictionary. Half of the samples are recent writes, and half come from all keys, so that
 * one dictionary suits both new and earlier kinds of data. Samples that the training has not seen decide whether the
 * result is better.
 */
final class DictionaryTraining implements AutoCloseable {
    private static final int HELD_OUT_SHARE = 8;
    private static final int MAX_RECENT_KEYS = 16_384;
    private static final int MAX_BUCKETS = 16_384;

    /** A smaller gain does not pay for recompressing everything. */
    private static final double MIN_GAIN = 0.04;

    /** @param misfitShare see {@link Feedback} */
    @SuppressWarnings("ArrayRecordComponent") // results are never compared
    record Result(byte[] dictionary, double misfitShare) {}

    private final Keyspace keyspace;
    private final Codec codec;

    private final Samples training;
    private final Samples heldOut;

    /** A filter for keys that were sampled already. */
    private final BitSet seen = new BitSet();

    DictionaryTraining(Keyspace keyspace, Codec codec, int maxDictionaryBytes) {
        this.keyspace = keyspace;
        this.codec = codec;
        int capacity = maxDictionaryBytes * Samples.BYTES_PER_DICTIONARY_BYTE;
        training = new Samples(capacity);
        heldOut = new Samples(capacity / 4);
    }

    int sampleBytes() {
        return training.bytes();
    }

    /** Returns a dictionary that is clearly better than the current one, if it finds one. No lock may be held. */
    Optional<Result> run(Dictionary current, LongSupplier random) {
        sample(random);
        return training.train(Dictionary.MAX_BYTES).flatMap(bytes -> judge(bytes, current));
    }

    /** Alternates between the two sources, because zstd tunes its parameters on the last samples. */
    private void sample(LongSupplier random) {
        PrimitiveIterator.OfLong hashes = recentKeys().iterator();
        int recentBytes = 0;
        for (int buckets = 0; !training.isFull() && (hashes.hasNext() || buckets < MAX_BUCKETS); ) {
            int before = training.bytes();
            boolean isRecent = hashes.hasNext() && (2 * recentBytes <= before || buckets == MAX_BUCKETS);
            sampleAt(isRecent ? hashes.nextLong() : random.getAsLong(), isRecent);
            recentBytes += isRecent ? training.bytes() - before : 0;
            buckets += isRecent ? 0 : 1;
        }
    }

    /** Returns hashes from all partitions in turn. */
    private LongStream recentKeys() {
        int each = MAX_RECENT_KEYS / keyspace.partitions();
        long[] hashes = new long[MAX_RECENT_KEYS];
        keyspace.forEachPartition(partition -> {
            long[] recent =
                    partition.compressed().queue instanceof CompressionQueue queue ? queue.recent(each) : new long[0];
            for (int i = 0; i < recent.length; i++) {
                hashes[i * keyspace.partitions() + partition.number()] = recent[i];
            }
        });
        return LongStream.of(hashes).filter(hash -> hash != 0);
    }

    /** Samples the key with a hash, or those near it. */
    private void sampleAt(long hash, boolean isExact) {
        Partition partition = keyspace.partitionOf(hash);
        partition.runLocked(() -> {
            int likely = partition.randomDatabase(hash);
            for (int db = 0; db < keyspace.databases(); db++) {
                Index index = partition.index(db);
                if (index != null && isExact) {
                    add(partition, index.recordWithHash(hash));
                } else if (index != null && db == likely) {
                    index.scanBucket(index.segments().sample(hash), slot -> add(partition, Index.recordAt(slot)));
                }
            }
        });
    }

    private void add(Partition partition, long record) {
        int length = record == 0 ? 0 : partition.compressed().compressibleLength(record);
        if (length < StoredForm.MIN_LENGTH || length > StoredForm.MAX_LENGTH) {
            return;
        }
        int mark = (int) Record.hash(record, keyspace.hasher()) & 0xF_FFFF;
        if (!seen.get(mark)) {
            seen.set(mark);
            Samples to = mark % HELD_OUT_SHARE == 0 ? heldOut : training;
            to.add(partition.compressed().packedAddress(record, codec), length);
        }
    }

    private Optional<Result> judge(byte[] bytes, Dictionary current) {
        Dictionary candidate = new Dictionary(0, bytes);
        try {
            long before = 0;
            long after = 0;
            int misfits = 0;
            for (int i = 0; i < heldOut.count(); i++) {
                int old = heldOut.storedLength(i, codec, current);
                int stored = heldOut.storedLength(i, codec, candidate);
                if (Math.min(old, stored) < heldOut.length(i)) {
                    before += old;
                    after += stored;
                }
                misfits += Feedback.isMisfit(stored, heldOut.storedLength(i, codec, Dictionary.NONE)) ? 1 : 0;
            }
            boolean isBetter = before - after > MIN_GAIN * Math.max(before, heldOut.bytes() / 8);
            return isBetter ? Optional.of(new Result(bytes, (double) misfits / heldOut.count())) : Optional.empty();
        } finally {
            codec.unbind();
            candidate.close();
        }
    }

    @Override
    public void close() {
        training.close();
        heldOut.close();
    }
}
