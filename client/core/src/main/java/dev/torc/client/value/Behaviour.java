package dev.torc.client.value;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * What a map or collection does that its elements do not show.
 *
 * @param kind in words for an error
 * @param comparator null for the natural order, or for none
 */
record Behaviour(String kind, @Nullable Comparator<?> comparator) {
    private static final String BY_IDENTITY = "a collection by identity";
    private static final String WEAK = "a collection with weak keys";

    /** Returns whether copies of the keys will not do: nobody finds them, or they vanish as garbage. */
    boolean needsItsOwnKeys() {
        return kind.equals(BY_IDENTITY) || kind.equals(WEAK);
    }

    /** @param collection a map or collection, without wrappers */
    static Behaviour of(Object collection) {
        Comparator<?> comparator = comparator(collection);
        return new Behaviour(kind(collection), Comparator.naturalOrder().equals(comparator) ? null : comparator);
    }

    private static @Nullable Comparator<?> comparator(Object collection) {
        if (collection instanceof SortedMap<?, ?> map) {
            return map.comparator();
        }
        if (collection instanceof SortedSet<?> set) {
            return set.comparator();
        }
        if (collection instanceof PriorityQueue<?> queue) {
            return queue.comparator();
        }
        return collection instanceof PriorityBlockingQueue<?> queue ? queue.comparator() : null;
    }

    private static String kind(Object collection) {
        String name = collection.getClass().getName();
        if (SerialForm.hasAccessOrder(collection)) {
            return "a map in the order of access";
        }
        if (collection instanceof IdentityHashMap<?, ?> || name.equals("java.util.IdentityHashMap$KeySet")) {
            return BY_IDENTITY;
        }
        if (collection instanceof WeakHashMap<?, ?> || name.equals("java.util.WeakHashMap$KeySet")) {
            return WEAK;
        }
        if (collection instanceof PriorityQueue<?> || collection instanceof PriorityBlockingQueue<?>) {
            return "a queue by priority";
        }
        if (collection instanceof BlockingQueue<?> queue) {
            return "a blocking queue with room for " + queue.remainingCapacity() + " more";
        }
        if (name.equals("java.util.Collections$AsLIFOQueue")) {
            return "a stack as a queue";
        }
        if (collection instanceof Properties all && !all.keySet().containsAll(all.stringPropertyNames())) {
            return "properties with defaults";
        }
        return "a plain collection";
    }
}
