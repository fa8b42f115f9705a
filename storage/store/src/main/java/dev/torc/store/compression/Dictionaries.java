package dev.torc.store.compression;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The dictionaries of a keyspace or a file by ID, and a pool of the codecs that use them. New values are compressed
 * with the <em>current</em> dictionary; earlier ones stay as long as something refers to them. Thread-safe.
 */
public final class Dictionaries implements AutoCloseable {
    private static final int IDS = 256;

    private final AtomicReferenceArray<@Nullable Dictionary> byId = new AtomicReferenceArray<>(IDS);
    private final List<Dictionary> all = new ArrayList<>();

    /** Those that no {@link #forget} has followed, oldest first. */
    private final List<Dictionary> live = new ArrayList<>();

    private final List<Codec> codecs = new ArrayList<>();
    private final Deque<Codec> idleCodecs = new ArrayDeque<>();
    private final LongConsumer charge;
    private volatile Dictionary current = Dictionary.NONE;

    /** The {@link #trainingTimes} of those in the journal's base snapshot. */
    private List<Long> saved = List.of();

    /** @param charge receives each change of the dictionaries' memory, in bytes */
    public Dictionaries(LongConsumer charge) {
        this.charge = charge;
        byId.set(0, Dictionary.NONE);
    }

    /** The caller must hold a reference, or the lock of a record that does. */
    public Dictionary get(int id) {
        return Objects.requireNonNull(byId.get(id));
    }

    public Dictionary current() {
        return current;
    }

    public synchronized int count() {
        return all.size();
    }

    /** Returns the current dictionary, which the caller must release. */
    public synchronized Dictionary retainCurrent() {
        current.retain();
        return current;
    }

    /** Returns all that a key may use, with the current one last. The caller must release them. */
    public synchronized List<Dictionary> retainAll() {
        live.forEach(Dictionary::retain);
        return List.copyOf(live);
    }

    /**
     * Makes a new dictionary the current one. The caller must release it.
     *
     * @throws IllegalStateException if zstd rejects the bytes, or all IDs are taken
     */
    public synchronized Dictionary add(byte[] bytes) {
        int id = IntStream.range(0, IDS)
                .filter(each -> byId.get(each) == null)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("too many dictionaries"));
        Dictionary added = new Dictionary(id, bytes);
        byId.set(id, added);
        all.add(added);
        live.add(added);
        charge.accept(added.memoryBytes());
        makeCurrent(added);
        return added;
    }

    /** Stops using all dictionaries after the last key was flushed, because they contain fragments of its values. */
    public synchronized void forget() {
        live.clear();
        makeCurrent(Dictionary.NONE);
    }

    /** Compresses new values without a dictionary, until another is added. */
    public synchronized void withdrawCurrent() {
        makeCurrent(Dictionary.NONE);
    }

    public synchronized boolean hasExpired(long nowMs) {
        return live.stream().anyMatch(each -> each.isExpired(nowMs));
    }

    /** Returns the {@link Dictionary#trainedMs} of all that a snapshot would contain now. */
    public synchronized List<Long> trainingTimes() {
        return live.stream().map(Dictionary::trainedMs).toList();
    }

    /** Takes the {@link #trainingTimes} from when the journal's base snapshot was begun or loaded. */
    public synchronized void saved(List<Long> trainingTimes) {
        saved = trainingTimes;
    }

    /** Whether the journal's base snapshot has an expired dictionary, and a new one would not. */
    public synchronized boolean isRewriteDue(long nowMs) {
        return saved.stream().anyMatch(trainedMs -> Dictionary.isExpired(trainedMs, nowMs)) && !hasExpired(nowMs);
    }

    private void makeCurrent(Dictionary next) {
        next.retain();
        current.release();
        current = next;
    }

    public synchronized void freeUnused() {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).isUnused()) {
                Dictionary unused = all.remove(i);
                live.remove(unused);
                byId.set(unused.id(), null);
                codecs.forEach(Codec::unbind);
                unused.close();
                charge.accept(-unused.memoryBytes());
            }
        }
    }

    /** Returns a codec for the caller alone, until it is {@linkplain #give given back}. */
    public synchronized Codec take() {
        if (!idleCodecs.isEmpty()) {
            return idleCodecs.pop();
        }
        codecs.add(new Codec());
        return codecs.getLast();
    }

    public synchronized void give(Codec codec) {
        idleCodecs.push(codec);
    }

    /** No other thread may use a dictionary or a codec any longer. */
    @Override
    public synchronized void close() {
        codecs.forEach(Codec::close);
        codecs.clear();
        idleCodecs.clear();
        all.forEach(Dictionary::close);
        all.clear();
    }
}
