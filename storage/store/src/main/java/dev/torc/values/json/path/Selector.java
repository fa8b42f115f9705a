package dev.torc.values.json.path;

import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Nodes;

/** Chooses among the children of a container. */
sealed interface Selector {
    /** Chooses at most one child, without reading the others. */
    sealed interface Single extends Selector {
        /** Returns the position of the chosen child, or -1. The node may be of any kind. */
        int indexIn(Nodes document, long node);
    }

    @SuppressWarnings("ArrayRecordComponent") // Names are never compared or changed.
    record Name(byte[] bytes) implements Single {
        @Override
        public int indexIn(Nodes document, long node) {
            return document.kind(node) == JsonKind.OBJECT ? document.indexOf(node, bytes) : -1;
        }
    }

    /** @param index counts from the end if it is negative */
    record Index(long index) implements Single {
        @Override
        public int indexIn(Nodes document, long node) {
            if (document.kind(node) != JsonKind.ARRAY) {
                return -1;
            }
            int size = document.size(node);
            long at = index < 0 ? index + size : index;
            return at >= 0 && at < size ? (int) at : -1;
        }
    }

    record Wildcard() implements Selector {}

    /** Elements from a start up to an end, which is left out. Negative bounds count from the array's end. */
    record Slice(long start, long end, int step) implements Selector {
        int startIn(int size) {
            return within(start, size);
        }

        int endIn(int size) {
            return within(end, size);
        }

        private int within(long bound, int size) {
            long at = bound < 0 ? bound + size : bound;
            return step < 0 ? Math.clamp(at, -1, size - 1) : Math.clamp(at, 0, size);
        }
    }

    record Filter(Condition condition) implements Selector {}
}
