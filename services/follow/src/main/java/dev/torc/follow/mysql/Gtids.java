package dev.torc.follow.mysql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A set of transactions by their global ids (GTIDs), as runs of numbers for each origin. In MySQL an origin is a
 * server's UUID, perhaps with a tag. In MariaDB it is {@code DOMAIN-SERVER}, and its one run begins at 1.
 */
final class Gtids {
    /** Transactions of one origin, with both ends. */
    record Run(String origin, long first, long last) {}

    private final Map<String, NavigableMap<Long, Long>> byOrigin = new TreeMap<>();

    static Gtids of(Collection<Run> runs) {
        Gtids gtids = new Gtids();
        runs.forEach(gtids::add);
        return gtids;
    }

    void add(Run run) {
        NavigableMap<Long, Long> runs = byOrigin.computeIfAbsent(run.origin, _ -> new TreeMap<>());
        Map.Entry<Long, Long> before = runs.floorEntry(run.first);
        long first = before != null && before.getValue() >= run.first - 1 ? before.getKey() : run.first;
        long last = run.last;
        for (Map.Entry<Long, Long> next = runs.ceilingEntry(first);
                next != null && next.getKey() - 1 <= last;
                next = runs.ceilingEntry(first)) {
            last = Math.max(last, next.getValue());
            runs.remove(next.getKey());
        }
        runs.put(first, last);
    }

    void addAll(Gtids others) {
        others.runs().forEach(this::add);
    }

    boolean containsAll(Gtids others) {
        return others.runs().stream().allMatch(this::contains);
    }

    private boolean contains(Run run) {
        Map.Entry<Long, Long> around = byOrigin.getOrDefault(run.origin, Collections.emptyNavigableMap())
                .floorEntry(run.first);
        return around != null && around.getValue() >= run.last;
    }

    List<Run> runs() {
        List<Run> all = new ArrayList<>();
        byOrigin.forEach((origin, runs) -> runs.forEach((first, last) -> all.add(new Run(origin, first, last))));
        return all;
    }

    Gtids copy() {
        return of(runs());
    }

    @Override
    public String toString() {
        return byOrigin.toString();
    }
}
