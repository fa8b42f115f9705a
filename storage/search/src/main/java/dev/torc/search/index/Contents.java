package dev.torc.search.index;

import static dev.torc.search.index.DocumentTable.NONE;

import dev.torc.search.document.Document;
import dev.torc.search.index.SearchIndex.Figures;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Schema;
import dev.torc.search.terms.TermIndex;
import dev.torc.search.terms.Terms;
import dev.torc.search.vector.VectorIndex;
import dev.torc.search.vector.VectorIndexes;
import dev.torc.store.CountedHeap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * The documents of a generation, with their terms and vectors. A number's terms never change: a document with other
 * terms gets a new number. The old one is dead, and is used again when a sweep has taken it out of the terms.
 *
 * <p>Guarded by the generation's read-write lock. The figures need no lock.
 */
final class Contents {
    /** A sweep begins when there is one dead number for so many documents. */
    private static final int DOCUMENTS_A_DEAD = 8;

    /** The longest start of a key that the figures show. */
    private static final int FAILED_KEY_MAX = 1_024;

    private record Failures(
            long count, @Nullable String last, @Nullable String lastKey) {}

    private final Schema schema;
    private final CountedHeap heap;
    private final long seed;
    private final DocumentTable documents;
    private final TermIndex terms;
    private final List<Field> vectorFields = new ArrayList<>();
    private final List<VectorIndex> vectorIndexes = new ArrayList<>();
    private final long graphs;
    private RoaringBitmap dead = new RoaringBitmap();
    private RoaringBitmap swept = new RoaringBitmap();
    private volatile TermIndex.@Nullable Sweep sweep;
    private volatile int deadCount;
    private volatile Failures failures = new Failures(0, null, null);

    Contents(IndexContext host, Schema schema, CountedHeap heap) {
        this.schema = schema;
        this.heap = heap;
        this.seed = host.random().getAsLong();
        this.terms = new TermIndex(schema, heap);
        for (Field field : schema.fields()) {
            if (field.type() instanceof FieldType.Vector type) {
                vectorFields.add(field);
                vectorIndexes.add(VectorIndexes.create(type, heap, host.random().getAsLong()));
            }
        }
        this.graphs = vectorFields.stream()
                .filter(field -> ((FieldType.Vector) field.type()).algorithm() == FieldType.Algorithm.HNSW)
                .count();
        this.documents = new DocumentTable(host.keyspace(), heap, 1 + vectorFields.size());
    }

    DocumentTable documents() {
        return documents;
    }

    TermIndex terms() {
        return terms;
    }

    List<VectorIndex> vectorIndexes() {
        return vectorIndexes;
    }

    VectorIndex vectorsOf(Field field) {
        return vectorIndexes.get(vectorFields.indexOf(field));
    }

    // ---- figures

    int size() {
        return documents.size();
    }

    /**
     * Returns what a document costs on average. A small index counts as one of a thousand, because of its fixed part.
     */
    long bytesPerDocument() {
        return heap.usedBytes() / Math.max(1_000, size());
    }

    /** Returns the number of fields whose vectors must be linked. */
    long graphs() {
        return graphs;
    }

    long unlinkedVectors() {
        long unlinked = 0;
        for (int i = 0; i < vectorIndexes.size(); i++) {
            unlinked += vectorIndexes.get(i).unlinked();
        }
        return unlinked;
    }

    Figures figures(long living, Backlog backlog, long searches) {
        Failures failed = failures;
        return new Figures(
                living,
                terms.size(),
                heap.usedBytes(),
                terms.bytes(),
                vectorIndexes.stream().mapToLong(VectorIndex::bytes).sum(),
                backlog.builtShare(),
                backlog.waitingKeys(),
                unlinkedVectors(),
                searches,
                failed.count,
                failed.last,
                failed.lastKey);
    }

    // ---- updates

    /** Gives an update its digests and vectors. Needs no lock. */
    void digest(Update update) {
        Document document = update.document;
        if (document == null) {
            return;
        }
        update.digests = new long[1 + vectorFields.size()];
        update.vectors = new float[vectorFields.size()][];
        int vector = 0;
        for (Field field : schema.fields()) {
            long part = document.has(field) ? 1 : 0;
            if (field.type() instanceof FieldType.Vector) {
                float[] values = document.vector(field);
                update.vectors[vector++] = values;
                update.digests[vector] = values == null ? 0 : document.digest(field, seed) | 1;
            } else {
                part += document.digest(field, seed + field.number());
            }
            update.digests[0] = Long.rotateLeft((update.digests[0] + part) * 0x9E37_79B9_7F4A_7C15L, 31);
        }
    }

    /** Returns whether an update is of a key that neither has a document nor gets one. Needs the read lock. */
    boolean isNothingNew(Update update) {
        return update.document == null && update.failure == null && documents.find(update.key, update.hash) == NONE;
    }

    /** Needs the read lock. The answer holds as long as the caller has the partition's turn. */
    boolean needsNewNumber(Update update) {
        if (update.document == null) {
            return false;
        }
        int number = documents.find(update.key, update.hash);
        return number == NONE || documents.digest(number, 0) != update.digests[0] || documents.isTooHigh(number);
    }

    /** Needs the write lock. */
    void apply(Update update) {
        int old = documents.find(update.key, update.hash);
        if (update.document == null) {
            if (update.failure != null) {
                String key = update.key.substring(0, Math.min(update.key.length(), FAILED_KEY_MAX));
                failures = new Failures(failures.count + 1, update.failure, key);
            }
            if (old != NONE) {
                remove(old);
            }
            return;
        }
        int number = old;
        if (update.terms instanceof Terms split) {
            number = documents.add(update.key, update.hash);
            terms.add(number, split);
        }
        for (int i = 0; i < vectorIndexes.size(); i++) {
            updateVector(i, old, number, update);
        }
        documents.describe(number, update);
        if (old != NONE && old != number) {
            bury(old);
        }
    }

    private void updateVector(int place, int old, int number, Update update) {
        VectorIndex index = vectorIndexes.get(place);
        long before = old == NONE ? 0 : documents.digest(old, 1 + place);
        if (before != update.digests[1 + place]) {
            if (before != 0) {
                index.remove(old);
            }
            if (update.vectors[place] instanceof float[] vector) {
                index.add(number, vector);
            }
        } else if (before != 0 && old != number) {
            index.move(old, number);
        }
    }

    /** Removes a partition's documents that a scan has not met, because their keys are gone. Needs the write lock. */
    void removeUnseen(int partition, int scan) {
        for (int number : documents.unseen(partition, scan)) {
            remove(number);
        }
    }

    private void remove(int number) {
        vectorIndexes.forEach(index -> index.remove(number));
        bury(number);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the write lock writes
    private void bury(int number) {
        documents.remove(number);
        dead.add(number);
        deadCount = deadCount + 1;
    }

    // ---- sweeps

    /**
     * Needs no lock.
     *
     * @param isUrgent whether a single dead number is worth a sweep
     */
    boolean needsSweep(boolean isUrgent) {
        return sweep != null || deadCount > (isUrgent ? 0 : size() / DOCUMENTS_A_DEAD);
    }

    /** Does a slice of a sweep, and returns how many numbers have become free. Needs the write lock. */
    int sweep() {
        TermIndex.Sweep running = sweep;
        if (running == null) {
            swept = dead;
            dead = new RoaringBitmap();
            deadCount = 0;
            running = terms.sweep(swept);
            sweep = running;
        }
        if (running.step()) {
            return 0;
        }
        sweep = null;
        documents.release(swept);
        return swept.getCardinality();
    }
}
