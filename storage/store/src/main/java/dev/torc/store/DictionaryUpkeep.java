package dev.torc.store;

import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.Feedback;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces dictionaries: when {@link Feedback} expects a better one, and when they {@linkplain Dictionary#isExpired
 * expire}. Training runs beside compression, because it takes up to two seconds.
 *
 * <p>The values of an expired dictionary are recompressed even while compression is off or overloaded, so they bypass
 * the queues. A key that is renamed or moved can escape a pass, which is therefore repeated until the dictionary is
 * freed.
 */
final class DictionaryUpkeep {
    static final int MAX_DICTIONARIES = 16;

    /** A dictionary of this size takes tens of milliseconds to train, so writers can wait for it. */
    private static final int FIRST_BYTES = 16 << 10;

    private static final int TICKS_BETWEEN_PASSES = 60;
    private static final int BUCKETS_PER_STEP = 4;

    private record Name(int db, long hash) {}

    private final Compression compression;
    private final Keyspace keyspace;
    private final Dictionaries dictionaries;
    private final Feedback feedback;
    private final Compression.Host host;
    private volatile boolean isTraining;
    private volatile boolean isFirstDue;

    // Only the background thread uses these.
    private boolean isRenewalDue;
    private @Nullable IndexCursor pass;
    private int ticksUntilPass;

    DictionaryUpkeep(Compression compression, Compression.Host host) {
        this.compression = compression;
        this.keyspace = compression.keyspace;
        this.dictionaries = compression.dictionaries();
        this.feedback = compression.feedback;
        this.host = host;
    }

    boolean isTraining() {
        return isTraining;
    }

    /** Asks for a small dictionary before any value is tried, because short values hardly shrink without one. */
    void requestFirst() {
        isFirstDue = dictionaries.current().isNone();
    }

    /** Runs once per second. */
    void tick() {
        long nowMs = host.wallMs();
        ticksUntilPass = Math.max(0, ticksUntilPass - 1);
        if (isTraining || keyspace.isHeld(Keyspace.Hold.LOADING)) {
            return;
        }
        isRenewalDue = dictionaries.current().isExpired(nowMs);
        if (!isRenewalDue && pass == null && ticksUntilPass == 0 && dictionaries.hasExpired(nowMs)) {
            pass = new IndexCursor(keyspace.partition(0), keyspace.databases());
        }
    }

    /** Starts a training if one is due, and returns whether it did. */
    boolean train(boolean isActive, LongSupplier random) {
        if (isFirstDue && !isTraining) {
            isFirstDue = false;
            compression.withCodec((current, codec) -> train(current, codec, FIRST_BYTES, false, random));
            return true;
        }
        boolean renews = isRenewalDue;
        if (isTraining || !renews && !(isActive && feedback.isTrainingDue())) {
            return false;
        }
        isRenewalDue = false;
        isTraining = true;
        host.execute(() -> {
            try {
                int maxBytes = Dictionary.maxBytes(keyspace.memory().maxmemory());
                compression.withCodec((current, codec) -> train(current, codec, maxBytes, renews, random));
            } finally {
                isTraining = false;
            }
        });
        return true;
    }

    private void train(Dictionary current, Codec codec, int maxBytes, boolean renews, LongSupplier random) {
        int flushes = keyspace.flushes();
        boolean isAdopted;
        try (DictionaryTraining training = new DictionaryTraining(keyspace, codec, maxBytes)) {
            Optional<DictionaryTraining.Result> better = dictionaries.count() < MAX_DICTIONARIES
                    ? training.run(renews ? Dictionary.NONE : current, random)
                    : Optional.empty();
            synchronized (dictionaries) {
                isAdopted = better.isPresent() && keyspace.flushes() == flushes;
                if (isAdopted) {
                    adopt(better.orElseThrow(), training.sampleBytes());
                } else {
                    feedback.rejected(keyspace.flushes() == flushes ? training.sampleBytes() : 0);
                }
                if (renews && !isAdopted) {
                    dictionaries.withdrawCurrent();
                }
            }
        }
        compression.trained(isAdopted);
    }

    private void adopt(DictionaryTraining.Result result, int sampleBytes) {
        byte[] bytes = result.dictionary();
        Dictionary.stamp(bytes, host.wallMs());
        compression.tolerateGrowth(Dictionary.memoryBytes(bytes.length)); // it takes its memory before it saves any
        dictionaries.add(bytes).release();
        feedback.adopted(sampleBytes, result.misfitShare());
    }

    /** Recompresses some values of expired dictionaries, and returns whether more should follow immediately. */
    boolean retireSome() {
        if (!(pass instanceof IndexCursor cursor)) {
            return false;
        }
        Partition partition = cursor.partition();
        partition.lock();
        try {
            if (partition.cut() != null) {
                return false; // the snapshot would keep both forms in memory
            }
            if (!retireNext(cursor)) {
                pass = cursor.nextPartition(keyspace);
                ticksUntilPass = TICKS_BETWEEN_PASSES;
            }
        } finally {
            partition.unlock();
        }
        return true;
    }

    private boolean retireNext(IndexCursor cursor) {
        Partition partition = cursor.partition();
        CompressedValues values = partition.compressed();
        long nowMs = host.wallMs();
        List<Name> found = new ArrayList<>();
        boolean hasMore = true;
        for (int i = 0; i < BUCKETS_PER_STEP && hasMore && found.isEmpty(); i++) {
            hasMore = cursor.advance(1, record -> {
                if (Record.isCompressed(record) && values.dictionaryOf(record).isExpired(nowMs)) {
                    found.add(new Name(cursor.db(), partition.hashOf(record)));
                }
            });
        }
        found.forEach(name -> values.recompress(name.db, name.hash));
        partition.memory().publishNow();
        return hasMore;
    }
}
