package dev.torc.values.json.path;

import dev.torc.heap.SharedHeap;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.Operand.Query;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Follows one path through one document, depth first, so it keeps no nodes but its results.
 *
 * <p>A filter's query that begins with {@code $} has the same outcome for each child. Such queries run once, before the
 * path. All other recursion leads deeper into the document or into the path, and both have a bound.
 */
final class PathWalk {
    /** What a filter's query has selected: a range of the stack. */
    record Found(int from, int count) {}

    private static final int PLACE_BYTES = 36;

    private final Nodes document;
    private final Budget budget;
    private final Filters filters;
    private final List<Found> foundFromRoot = new ArrayList<>();

    /** The nodes that the queries of all unfinished comparisons have selected, above those of the root's queries. */
    private long[] stack = new long[8];

    private int top;

    PathWalk(Nodes document, PathWork work) {
        this.document = document;
        this.budget = new Budget(document, work);
        this.filters = new Filters(document, budget, this);
    }

    List<Place> find(List<Segment> segments, List<Query> rootQueries) {
        for (Query query : rootQueries) {
            foundFromRoot.add(new Stacker(query, Integer.MAX_VALUE).from(document.root()));
        }
        Collector collector = new Collector(segments);
        collector.follow(0, Place.root(document));
        return collector.results;
    }

    /** Decides a filter, and forgets what its queries have selected. */
    boolean holds(Condition condition, long child) {
        int below = top;
        boolean holds = filters.holds(condition, child);
        top = below;
        return holds;
    }

    /** Runs a filter's query for one child. It may stop when it has enough nodes. */
    Found run(Query query, long child, int enough) {
        return query.rootIndex() == Query.RELATIVE
                ? new Stacker(query, enough).from(child)
                : foundFromRoot.get(query.rootIndex());
    }

    long node(Found found, int index) {
        return stack[found.from() + index];
    }

    private static void checkResults(int count) {
        if (count > JsonPath.RESULTS_MAX) {
            throw new JsonException("path selects too many values (expected: at most " + JsonPath.RESULTS_MAX
                    + ", with the arrays and objects around them); select their parent, or a slice");
        }
    }

    /** Returns the position of the child that a name or an index chooses, or -1. */
    int indexIn(long container, Selector.Single selector) {
        budget.spendOnLookUp(container);
        if (selector instanceof Selector.Name name) {
            budget.spendOnBytes(name.bytes().length);
        }
        return selector.indexIn(document, container);
    }

    /** Follows the segments of a path or a query. Its methods return false to stop. */
    private abstract class Walk {
        private final List<Segment> segments;

        /** How many places on the way to the current node lie on no result's way yet. */
        int newPlaces;

        Walk(List<Segment> segments) {
            this.segments = segments;
        }

        abstract void accept(Place selected);

        abstract boolean hasEnough();

        /** Applies the segments from a position on to a node. */
        final boolean follow(int position, Place place) {
            if (position == segments.size()) {
                accept(place);
                return !hasEnough();
            }
            if (!isContainer(place.node())) {
                return true;
            }
            Segment segment = segments.get(position);
            for (Selector selector : segment.selectors()) {
                budget.spend(1);
                if (!select(selector, position + 1, place)) {
                    return false;
                }
            }
            return !segment.descends() || children(place, 0, (index, child) -> enter(position, place, index, child));
        }

        private boolean select(Selector selector, int next, Place place) {
            return switch (selector) {
                case Selector.Single single -> {
                    int index = indexIn(place.node(), single);
                    yield index < 0 || enter(next, place, index, document.child(place.node(), index));
                }
                case Selector.Wildcard _ -> children(place, 0, (index, child) -> enter(next, place, index, child));
                case Selector.Slice slice -> document.kind(place.node()) != JsonKind.ARRAY || slice(slice, next, place);
                case Selector.Filter(Condition condition) -> filter(condition, next, place);
            };
        }

        private boolean filter(Condition condition, int next, Place place) {
            return children(place, 0, (index, child) -> !holds(condition, child) || enter(next, place, index, child));
        }

        private boolean slice(Selector.Slice slice, int next, Place array) {
            int size = document.size(array.node());
            int start = slice.startIn(size);
            int end = slice.endIn(size);
            int step = slice.step();
            if (step == 1) {
                budget.spendOnLookUp(array.node());
                return children(array, start, (index, child) -> index < end && enter(next, array, index, child));
            }
            for (long at = start; step != 0 && (step > 0 ? at < end : at > end); at += step) {
                if (!select(new Selector.Index(at), next, array)) {
                    return false;
                }
            }
            return true;
        }

        private boolean children(Place container, int from, Nodes.Visitor visitor) {
            document.forEach(container.node(), from, visitor);
            return !hasEnough();
        }

        private boolean enter(int position, Place parent, int index, long child) {
            budget.enter();
            newPlaces++;
            boolean goesOn = follow(position, parent.child(index, child));
            newPlaces = Math.max(0, newPlaces - 1);
            budget.leave();
            return goesOn;
        }

        private boolean isContainer(long node) {
            JsonKind kind = document.kind(node);
            return kind == JsonKind.ARRAY || kind == JsonKind.OBJECT;
        }
    }

    /** Gathers the results of the path. A result keeps the places above it on the heap, so they count too. */
    private final class Collector extends Walk {
        private final List<Place> results = new ArrayList<>();
        private int places;

        Collector(List<Segment> segments) {
            super(segments);
        }

        @Override
        void accept(Place selected) {
            places += newPlaces;
            newPlaces = 0;
            checkResults(places);
            results.add(selected);
            SharedHeap.PROCESS.countItem(results.size(), places / results.size() * PLACE_BYTES);
        }

        @Override
        boolean hasEnough() {
            return false;
        }
    }

    /** Puts what a filter's query selects on the stack. */
    private final class Stacker extends Walk {
        private final int bottom = top;
        private final int enough;

        Stacker(Query query, int enough) {
            super(query.segments());
            this.enough = enough;
        }

        Found from(long start) {
            follow(0, new Place(null, 0, start));
            return new Found(bottom, top - bottom);
        }

        @Override
        void accept(Place selected) {
            checkResults(top + 1);
            if (top == stack.length) {
                SharedHeap.PROCESS.require(2L * top * Long.BYTES, 0);
                stack = Arrays.copyOf(stack, 2 * top);
            }
            stack[top++] = selected.node();
        }

        @Override
        boolean hasEnough() {
            return top - bottom >= enough;
        }
    }
}
