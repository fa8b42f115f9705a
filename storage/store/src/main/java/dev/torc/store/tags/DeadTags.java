package dev.torc.store.tags;

import dev.torc.store.hashing.TagHash;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The invalidated tags that entries of one partition may still have, with the numbers of their invalidations.
 *
 * <p>New rows go into the youngest <em>layer</em>. A sweep closes the layers when it begins and frees them when it
 * ends. A snapshot closes them too, and keeps them to tell which entries were dead at its cut.
 *
 * <p>An invalidation concerns all partitions of an {@link Area}, so they share its layer and the row is written once. A
 * shared layer changes only while they are all locked. It takes rows during one round of sweeps, and later rounds sweep
 * it. The last partition that lets go of it frees it.
 *
 * <p>Guarded by the partition's lock.
 */
public final class DeadTags {
    private static final int PARTS = 32;

    /** The dead tags of the partitions in one area of a {@link TagReach}. Guarded by all of their locks together. */
    public static final class Area {
        private final TableMemory memory;
        private final List<DeadTags> partitions = new ArrayList<>();

        public Area(TableMemory memory) {
            this.memory = memory;
        }

        /** Returns the dead tags of a further partition. Called only while the keyspace is created. */
        public DeadTags join() {
            partitions.add(new DeadTags(memory));
            return partitions.getLast();
        }

        /**
         * Adds a row for all partitions.
         *
         * @param round the current {@link TagSweeps#round}
         */
        public void add(long tag, long number, int round) {
            DeadTags first = partitions.getFirst();
            if (partitions.size() == 1) {
                first.add(tag, number);
                return;
            }
            Layer layer = first.shared;
            if (layer == null || layer.round != round) {
                layer = new Layer(first, partitions.size(), round);
                for (DeadTags each : partitions) {
                    each.layers.add(layer);
                }
                first.shared = layer;
            }
            layer.add(tag, number);
        }
    }

    private static final class Layer {
        /** The {@link #round} of a layer that is not shared. Every sweep that begins takes it. */
        static final int NO_ROUND = -1;

        final TagTable[] parts;

        /** The partition whose {@link DeadTags#rows} count this layer. */
        final DeadTags owner;

        final AtomicInteger users;
        final int round;
        int rows;
        long newest;
        boolean hasFamilies;

        /** The number of an invalidation of all tags, or 0. */
        long ofAll;

        Layer(DeadTags owner, int users, int round) {
            this.parts = TagTable.parts(PARTS, owner.memory);
            this.owner = owner;
            this.users = new AtomicInteger(users);
            this.round = round;
        }

        void add(long tag, long number) {
            newest = Math.max(newest, number);
            hasFamilies |= TagHash.isFamily(tag);
            TagTable part = parts[TagTable.partOf(tag, PARTS)];
            if (part.put(tag, Math.max(number, part.get(tag)))) {
                countRow();
            }
        }

        void addAll(long number) {
            newest = Math.max(newest, number);
            ofAll = Math.max(ofAll, number);
            countRow();
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the owner's lock writes
        private void countRow() {
            rows++;
            owner.rows++;
        }

        void letGo() {
            if (users.decrementAndGet() == 0) {
                for (TagTable part : parts) {
                    part.clear();
                }
            }
        }

        long numberOf(long tag) {
            long ofFamily = hasFamilies ? highest(TagHash.familyOf(tag)) : 0;
            return Math.max(Math.max(ofAll, ofFamily), highest(tag));
        }

        private long highest(long hash) {
            return parts[TagTable.partOf(hash, PARTS)].highest(hash);
        }
    }

    private final TableMemory memory;
    private final List<Layer> layers = new ArrayList<>();
    private final List<Layer> atCut = new ArrayList<>();
    private final List<Layer> inSweep = new ArrayList<>();

    /** The open layer of this partition alone, or null. */
    private @Nullable Layer own;

    /** The open layer of the area, or null. Only its first partition knows it. */
    private @Nullable Layer shared;

    private volatile int rows;

    private DeadTags(TableMemory memory) {
        this.memory = memory;
    }

    /** Returns the number of rows. Shared ones count in one partition only. Needs no lock. */
    public int rows() {
        return rows;
    }

    public boolean isEmpty() {
        return layers.isEmpty();
    }

    /** Returns the highest number of all rows, or 0. */
    public long newest() {
        long newest = 0;
        for (int i = 0; i < layers.size(); i++) {
            newest = Math.max(newest, layers.get(i).newest);
        }
        return newest;
    }

    /** Adds a row for this partition alone. */
    public void add(long tag, long number) {
        ownLayer().add(tag, number);
    }

    /** Adds a row that concerns every tag. */
    public void addAll(long number) {
        ownLayer().addAll(number);
    }

    private Layer ownLayer() {
        if (own == null) {
            own = new Layer(this, 1, Layer.NO_ROUND);
            layers.add(own);
        }
        return own;
    }

    /** Returns the number of the last invalidation that concerns a tag, or 0. */
    public long numberOf(long tag) {
        return numberIn(layers, tag);
    }

    /** Returns what {@link #numberOf} returned at the moment of {@link #beginCut}. */
    public long numberAtCut(long tag) {
        return numberIn(atCut, tag);
    }

    private static long numberIn(List<Layer> some, long tag) {
        long number = 0;
        for (int i = 0; i < some.size(); i++) {
            number = Math.max(number, some.get(i).numberOf(tag));
        }
        return number;
    }

    /** Closes the layers that this round frees. A shared one of an earlier round gets no more rows anyway. */
    public void beginSweep(int round) {
        own = null;
        inSweep.clear();
        layers.stream().filter(layer -> layer.round != round).forEach(inSweep::add);
    }

    /** Drops the rows that {@link #beginSweep} has closed, because their entries are freed. */
    public void endSweep() {
        inSweep.stream().filter(layer -> !atCut.contains(layer)).forEach(Layer::letGo);
        layers.removeAll(inSweep);
        inSweep.clear();
        rows = layers.stream()
                .filter(layer -> layer.owner.equals(this))
                .mapToInt(layer -> layer.rows)
                .sum();
    }

    /** Drops all rows. Called for all partitions under all their locks. */
    public void clear() {
        own = null;
        shared = null;
        inSweep.clear();
        inSweep.addAll(layers);
        endSweep();
    }

    /** Closes all layers. Called for all partitions under all their locks. */
    public void beginCut() {
        own = null;
        shared = null;
        atCut.addAll(layers);
    }

    /** Returns whether there were rows at {@link #beginCut}. */
    public boolean hadRowsAtCut() {
        return !atCut.isEmpty();
    }

    public void endCut() {
        atCut.stream().filter(layer -> !layers.contains(layer)).forEach(Layer::letGo);
        atCut.clear();
    }
}
