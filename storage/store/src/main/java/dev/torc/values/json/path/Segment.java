package dev.torc.values.json.path;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a path: {@code .name}, {@code [0,1]} or {@code ..name}.
 *
 * @param descends whether the selectors also apply to all descendants, as after {@code ..}
 */
record Segment(List<Selector> selectors, boolean descends) {
    /** Returns the segment's one name or index, or null if it may select several nodes. */
    Selector.@Nullable Single single() {
        return !descends && selectors.size() == 1 && selectors.getFirst() instanceof Selector.Single one ? one : null;
    }

    static boolean areSingular(List<Segment> segments) {
        for (int i = 0; i < segments.size(); i++) {
            if (segments.get(i).single() == null) {
                return false;
            }
        }
        return true;
    }
}
