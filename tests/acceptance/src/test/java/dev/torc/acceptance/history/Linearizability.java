package dev.torc.acceptance.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether the operations on one key can be put in an order that respects time, and in which each read finds the last
 * write.
 *
 * <p>The search is that of Wing and Gong ("Testing and verifying concurrent objects", 1993) with Lowe's memory of the
 * places where it was before ("Testing for linearizability", 2017). Two things keep it short for a key. A read that
 * fits now can always be taken now, as it changes nothing. A write of unknown outcome whose value nobody read can be
 * left out.
 */
public final class Linearizability {
    public enum Verdict {
        LINEARIZABLE,
        VIOLATED,
        /** The search was given up. */
        UNDECIDED
    }

    /** @param explanation the operations around the first reply that fits into no order; empty if there is none */
    public record Result(Verdict verdict, String explanation) {}

    private static final int EXPLAINED = 12;

    private final List<Operation> operations;
    private final int[] values;
    private final long[] marks;

    /**
     * A list of events in the order of time: operation i begins with event i, and ends with event i + n, unless its end
     * is unknown.
     */
    private final int[] next;

    private final int[] previous;
    private final int head;

    private int furthest = -1;

    private Linearizability(List<Operation> history) {
        operations = history;
        int n = history.size();
        values = new int[n];
        marks = new Random(n).longs(n).toArray();
        Map<@Nullable String, Integer> numbers = new HashMap<>();
        numbers.put(null, 0);
        for (int i = 0; i < n; i++) {
            values[i] = numbers.computeIfAbsent(history.get(i).value(), _ -> numbers.size());
        }
        head = 2 * n;
        next = new int[2 * n + 1];
        previous = new int[2 * n + 1];
        List<Integer> events = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            events.add(i);
            if (history.get(i).isKnown()) {
                events.add(i + n);
            }
        }
        events.sort(Comparator.<Integer>comparingLong(this::timeOf).thenComparing(event -> event >= n));
        int last = head;
        for (int event : events) {
            next[last] = event;
            previous[event] = last;
            last = event;
        }
        next[last] = head;
        previous[head] = last;
    }

    private long timeOf(int event) {
        int n = operations.size();
        return event < n
                ? operations.get(event).sentNs()
                : operations.get(event - n).endNs();
    }

    /** @param steps after how many the search is given up */
    public static Result check(List<Operation> history, int steps) {
        Set<@Nullable String> read = history.stream()
                .filter(Operation::isRead)
                .map(Operation::value)
                .collect(Collectors.toCollection(HashSet::new));
        List<Operation> relevant = history.stream()
                .filter(operation -> operation.isRead()
                        ? operation.isKnown()
                        : operation.isKnown() || read.contains(operation.value()))
                .toList();
        return new Linearizability(relevant).search(steps);
    }

    /**
     * A decision that can be taken back.
     *
     * @param isOnly whether any other decision at this place would lead to the same
     */
    private record Step(int operation, int valueBefore, boolean isOnly) {}

    private Result search(int steps) {
        int n = operations.size();
        Deque<Step> taken = new ArrayDeque<>();
        Set<Long> seen = new HashSet<>();
        long done = 0;
        int value = 0;
        int event = next[head];
        for (int step = 0; event != head; step++) {
            if (step >= steps) {
                return new Result(Verdict.UNDECIDED, "");
            }
            int operation = event < n ? event : event - n;
            boolean isRead = operations.get(operation).isRead();
            boolean ends = event >= n;
            boolean fits = !ends && (!isRead || values[operation] == value);
            int valueAfter = values[operation];
            if (fits && (isRead || seen.add((done ^ marks[operation]) * 31 + valueAfter))) {
                taken.push(new Step(operation, value, isRead));
                done ^= marks[operation];
                value = valueAfter;
                remove(operation);
                event = next[head];
            } else if (!ends) {
                event = next[event];
            } else {
                if (furthest < 0 || timeOf(event) > timeOf(furthest)) {
                    furthest = event;
                }
                Step last;
                do {
                    if (taken.isEmpty()) {
                        return new Result(Verdict.VIOLATED, explain());
                    }
                    last = taken.pop();
                    done ^= marks[last.operation];
                    value = last.valueBefore;
                    restore(last.operation);
                } while (last.isOnly);
                event = next[last.operation];
            }
        }
        return new Result(Verdict.LINEARIZABLE, "");
    }

    private void remove(int operation) {
        unlink(operation);
        if (operations.get(operation).isKnown()) {
            unlink(operation + operations.size());
        }
    }

    /** In the opposite order, so that neighbours are right again. */
    private void restore(int operation) {
        if (operations.get(operation).isKnown()) {
            link(operation + operations.size());
        }
        link(operation);
    }

    private void unlink(int event) {
        next[previous[event]] = next[event];
        previous[next[event]] = previous[event];
    }

    private void link(int event) {
        next[previous[event]] = event;
        previous[next[event]] = event;
    }

    private String explain() {
        Operation stuck = operations.get(furthest - operations.size());
        List<Operation> before = operations.stream()
                .filter(operation -> operation.sentNs() <= stuck.endNs())
                .sorted(Comparator.comparingLong(Operation::sentNs))
                .toList();
        List<Operation> shown = new ArrayList<>(before.subList(Math.max(0, before.size() - EXPLAINED), before.size()));
        // Who wrote what was read, though it may be long ago.
        before.stream()
                .filter(operation -> !operation.isRead() && Objects.equals(operation.value(), stuck.value()))
                .filter(operation -> operation.value() != null && !shown.contains(operation))
                .forEach(operation -> shown.add(0, operation));
        return "no order has " + stuck + "; before it:\n  "
                + shown.stream().map(Operation::toString).collect(Collectors.joining("\n  "));
    }
}
