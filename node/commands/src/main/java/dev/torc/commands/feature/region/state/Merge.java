package dev.torc.commands.feature.region.state;

import dev.torc.store.Record;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Merges two regions' states of a key into their least upper bound. The merge is commutative, associative and
 * idempotent, so regions converge once each has the other's latest state.
 *
 * <p>The higher {@link KeyState#base} wins entirely. States with the same base have seen the same SET or DEL, and take
 * the newer of each region's counter part, each element's state, and the expiry time.
 */
public final class Merge {
    private Merge() {}

    public static KeyState of(KeyState a, KeyState b) {
        int order = compareBases(a, b);
        if (order != 0) {
            return order > 0 ? a : b;
        }
        return new KeyState(
                a.base(),
                a.type(),
                start(a, b),
                max(a.extension(), b.extension()),
                max(a.expiry(), b.expiry()),
                join(a.parts(), b.parts(), Merge::max),
                join(a.elements(), b.elements(), Element::join));
    }

    /**
     * Compares who has seen the later SET or DEL. After a DEL, two regions may begin values of different types: then
     * the type decides, so that all regions choose the same one.
     */
    public static int compareBases(KeyState a, KeyState b) {
        int byStamp = Long.compare(a.base(), b.base());
        return byStamp != 0 ? byStamp : Integer.compare(a.type(), b.type());
    }

    /**
     * Returns the changes of elements that {@link #of} drops with the lower base, although they are later than the
     * elements that stay. Their region had not heard of the new value. The merging region makes them again as its own
     * writes of the same time, and tells them. As a part of the merge they would make its result depend on the order.
     */
    public static Map<String, Element> toRedo(KeyState a, KeyState b, int region) {
        if (a.base() == b.base() || a.type() != b.type()) {
            return Map.of();
        }
        KeyState kept = a.base() > b.base() ? a : b;
        KeyState dropped = a.base() > b.base() ? b : a;
        Map<String, Element> redone = new HashMap<>();
        dropped.elements().forEach((name, change) -> {
            Element staying = kept.elements().get(name);
            long stamp = Stamp.inRegion(change.stamp(), region);
            if (staying != null
                    && change.count() == null
                    && (staying.isThere() || change.isThere())
                    && Math.min(stamp, change.stamp()) > Math.max(kept.base(), staying.stamp())) {
                redone.put(name, new Element(stamp, change.isThere(), change.score(), change.value()));
            }
        });
        return Collections.unmodifiableMap(redone);
    }

    /**
     * Returns a state that has replaced another one, with a trace of the later changes that were lost with that one.
     * Each trace is a removed element with the change's stamp. So an earlier write of the element cannot take its
     * place.
     */
    public static KeyState withTraces(KeyState kept, KeyState dropped) {
        if (kept.base() <= dropped.base() || kept.type() != dropped.type() && kept.type() != KeyState.DELETED) {
            return kept;
        }
        Map<String, Element> traces = new HashMap<>();
        dropped.elements().forEach((name, change) -> {
            boolean hasNoOlderForm = dropped.type() == Record.SET && change.isThere();
            Element staying = kept.elements().getOrDefault(name, Element.removed(Stamp.NONE));
            // A change that was made again differs only in its region.
            if (Stamp.inRegion(change.stamp(), 0) > Math.max(kept.base(), staying.newest()) && !hasNoOlderForm) {
                traces.put(name, Element.removed(change.stamp()));
            }
        });
        return traces.isEmpty() ? kept : kept.changed(dropped.type(), traces);
    }

    /** Returns the value for both states. That of a counter counts first, because only a number can have parts. */
    private static @Nullable String start(KeyState a, KeyState b) {
        if (a.parts().isEmpty() != b.parts().isEmpty()) {
            return a.parts().isEmpty() ? b.value() : a.value();
        }
        return greater(a.value(), b.value());
    }

    /**
     * Returns one of two values for the same stamp. They only differ if one region has lost its value, or if a failover
     * has lost the stamp of a later one. Any rule will do that chooses the same in all regions.
     */
    private static @Nullable String greater(@Nullable String a, @Nullable String b) {
        if (a == null || b == null) {
            return a == null ? b : a;
        }
        int byLength = Integer.compare(a.length(), b.length());
        return byLength > 0 || byLength == 0 && a.compareTo(b) >= 0 ? a : b;
    }

    static <T extends Comparable<T>> T max(T a, T b) {
        return a.compareTo(b) >= 0 ? a : b;
    }

    static <K, V> Map<K, V> join(Map<K, V> a, Map<K, V> b, BinaryOperator<V> both) {
        if (a.isEmpty() || b.isEmpty()) {
            return a.isEmpty() ? b : a;
        }
        Map<K, V> joined = new HashMap<>(a);
        b.forEach((name, value) -> joined.merge(name, value, both));
        return Map.copyOf(joined);
    }
}
