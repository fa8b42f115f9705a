package dev.torc.commands.data.json;

import dev.torc.values.json.Place;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The nodes that a path has found. It may find a node twice, or one within another. */
final class Matches {
    private final long[] sorted;
    private final BitSet visited = new BitSet();

    Matches(List<Place> places) {
        sorted = new long[places.size()];
        Arrays.setAll(sorted, i -> places.get(i).node());
        Arrays.sort(sorted);
    }

    /** Returns whether a match lies within another one. */
    boolean enclose(Place match) {
        for (Place outer = match.parent(); outer != null; outer = outer.parent()) {
            if (Arrays.binarySearch(sorted, outer.node()) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns true only for the first call with a match's node. */
    boolean isFirstVisit(Place match) {
        int index = Arrays.binarySearch(sorted, match.node());
        boolean isFirst = !visited.get(index);
        visited.set(index);
        return isFirst;
    }
}
