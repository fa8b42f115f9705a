package dev.torc.store;

import dev.torc.store.hashing.TagHash;
import java.util.ArrayList;
import java.util.List;

/**
 * The invalidated tags that entries of one partition may still have, with the numbers of their invalidations.
 *
 * <p>New rows go into the youngest <em>layer</em>. A sweep closes the layers when it begins and frees them when it
 * ends. A snapshot closes them too, and keeps them to tell which entries were dead at its cut.
 *
 * <p>Guarded by the partition's lock.
 */
final class DeadTags {
    private static final int PARTS = 32;

    private static final class Layer {
        final TagTable[] parts;
        int rows;
        long newest;
        boolean isInSweep;
        boolean hasFamilies;

        /** The number of an invalidation of all tags, or 0. */
        long ofAll;

        Layer(TagMemory memory) {
            this.parts = TagTable.parts(PARTS, memory);
        }

        long numberOf(long tag) {
            long ofFamily = hasFamilies ? highest(TagHash.familyOf(tag)) : 0;
            return Math.max(Math.max(ofAll, ofFamily), highest(tag));
        }

        private long highest(long hash) {
            return parts[TagTable.partOf(hash, PARTS)].highest(hash);
        }
    }

    private final TagMemory memory;
    private final List<Layer> layers = new ArrayList<>();
    private final List<Layer> atCut = new ArrayList<>();
    private boolean isLastOpen;
    private long newest;
    private volatile int rows;

    DeadTags(TagMemory memory) {
        this.memory = memory;
    }

    /** Returns the number of rows. Needs no lock. */
    int rows() {
        return rows;
    }

    /** Returns the highest number of all rows, or 0. */
    long newest() {
        return newest;
    }

    void add(long tag, long number) {
        Layer layer = layerFor(number);
        layer.hasFamilies |= TagHash.isFamily(tag);
        TagTable part = layer.parts[TagTable.partOf(tag, PARTS)];
        if (part.put(tag, Math.max(number, part.get(tag)))) {
            countRow(layer);
        }
    }

    /** Adds a row that concerns every tag. */
    void addAll(long number) {
        Layer layer = layerFor(number);
        layer.ofAll = Math.max(layer.ofAll, number);
        countRow(layer);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the lock writes
    private void countRow(Layer layer) {
        layer.rows++;
        rows++;
    }

    private Layer layerFor(long number) {
        if (!isLastOpen) {
            layers.add(new Layer(memory));
            isLastOpen = true;
        }
        Layer layer = layers.getLast();
        layer.newest = Math.max(layer.newest, number);
        newest = Math.max(newest, number);
        return layer;
    }

    /** Returns the number of the last invalidation that concerns a tag, or 0. */
    long numberOf(long tag) {
        return numberIn(layers, tag);
    }

    /** Returns what {@link #numberOf} returned at the moment of {@link #beginCut}. */
    long numberAtCut(long tag) {
        return numberIn(atCut, tag);
    }

    private static long numberIn(List<Layer> some, long tag) {
        long number = 0;
        for (int i = 0; i < some.size(); i++) {
            number = Math.max(number, some.get(i).numberOf(tag));
        }
        return number;
    }

    void beginSweep() {
        isLastOpen = false;
        layers.forEach(layer -> layer.isInSweep = true);
    }

    /** Drops the rows that were there at {@link #beginSweep}, because their entries are freed. */
    void endSweep() {
        layers.stream()
                .filter(layer -> layer.isInSweep && !atCut.contains(layer))
                .forEach(DeadTags::free);
        layers.removeIf(layer -> layer.isInSweep);
        rows = layers.stream().mapToInt(layer -> layer.rows).sum();
        newest = layers.stream().mapToLong(layer -> layer.newest).max().orElse(0);
    }

    void beginCut() {
        isLastOpen = false;
        atCut.addAll(layers);
    }

    /** Returns whether there were rows at {@link #beginCut}. */
    boolean hadRowsAtCut() {
        return !atCut.isEmpty();
    }

    void endCut() {
        atCut.stream().filter(layer -> !layers.contains(layer)).forEach(DeadTags::free);
        atCut.clear();
    }

    private static void free(Layer layer) {
        for (TagTable part : layer.parts) {
            part.clear();
        }
    }
}
