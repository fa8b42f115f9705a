package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.Nodes;
import dev.torc.values.Space;
import org.jspecify.annotations.Nullable;

/**
 * The collections of a partition that are too large for one record. Their record contains only the head of trees, whose
 * {@link Nodes} belong to the key's current record. If a snapshot still holds an older record, it reads the nodes
 * through its view.
 *
 * <p>Guarded by the partition's lock.
 */
final class LargeCollections {
    private final Heap heap;
    private final Nodes nodes;

    LargeCollections(Heap heap) {
        this.heap = heap;
        this.nodes = new Nodes(heap);
    }

    Nodes nodes() {
        return nodes;
    }

    /** Returns whether a record contains only the head of a collection. */
    static boolean isLarge(long record) {
        return Record.typeInHeader(record) != Record.STRING && CollectionHead.isLarge(Record.valueAddress(record));
    }

    /** Returns the size in bytes of the nodes that belong to a record, or 0. */
    static long nodeBytes(long record) {
        return isLarge(record)
                ? CollectionHead.nodeBytes(Kind.of(Record.type(record)), Record.valueAddress(record))
                : 0;
    }

    /** Gives up the nodes of a record whose key is removed or gets another value. They are freed later, in slices. */
    void discard(long record) {
        if (isLarge(record)) {
            CollectionHead.discard(Kind.of(Record.type(record)), Record.valueAddress(record), nodes);
        }
    }

    /**
     * Checks a record's collection, if it has one, and returns the size of its nodes in bytes. Throws AssertionError at
     * a broken invariant.
     */
    long check(Partition partition, long record) {
        if (Record.hasCollection(record)) {
            new CollectionView().open(partition, record).check();
        }
        return nodeBytes(record);
    }

    /** Builds trees from a packed collection. Their head is at {@link Made#base} until {@link Made#close}. */
    Made make(int type, int seed, long packed, int length) {
        Made made = new Made(packed, length);
        new Collection(made, seed).open(Kind.of(type), null).enlarge();
        return made;
    }

    /** Like {@link #make} for a hash, but returns null unless {@link Collection#enlargeInOrder} succeeds. */
    @Nullable Made makeInOrder(int seed, long packed, int length) {
        Made made = new Made(packed, length);
        return new Collection(made, seed).open(Kind.HASH, null).enlargeInOrder() ? made : null;
    }

    /** Copies a large collection, which may belong to another partition or to no key. */
    Made copy(Collection of) {
        Made made = new Made(0, 0);
        try {
            of.copy(nodes, made.renew(of.headLength()));
        } catch (MemoryExhaustedException e) {
            made.close();
            throw e;
        }
        made.settle();
        return made;
    }

    /** The head of trees that no record contains yet. */
    final class Made extends Space implements AutoCloseable {
        private long head;
        private int headLength;

        private Made(long packed, int packedLength) {
            base = packed;
            length = packedLength;
        }

        @Override
        protected Nodes nodes() {
            return nodes;
        }

        @Override
        protected void own() {}

        @Override
        protected boolean resizeInPlace(int newLength) {
            return false;
        }

        @Override
        protected long renew(long newLength) {
            head = heap.allocate(newLength, Heap.OTHER);
            headLength = (int) newLength;
            return head;
        }

        @Override
        protected void settle() {
            base = head;
            length = headLength;
        }

        /** Gives up the trees if no record took them over. */
        void discard(int type) {
            CollectionHead.discard(Kind.of(type), head, nodes);
        }

        @Override
        public void close() {
            if (head != 0) {
                heap.free(head, Heap.OTHER);
            }
        }
    }
}
