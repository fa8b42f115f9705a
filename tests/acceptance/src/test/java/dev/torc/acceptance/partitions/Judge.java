package dev.torc.acceptance.partitions;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;

import dev.torc.acceptance.history.Linearizability;
import dev.torc.acceptance.history.Operation;
import dev.torc.acceptance.history.Operation.Kind;
import dev.torc.acceptance.partitions.History.Change;
import dev.torc.acceptance.partitions.History.Ending;
import dev.torc.acceptance.partitions.History.Hold;
import dev.torc.acceptance.partitions.History.Key;
import dev.torc.acceptance.partitions.History.Read;
import dev.torc.acceptance.partitions.History.Way;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks a round's history against the promises. No check but the age in tracking clients depends on the machine's
 * speed.
 *
 * <ol>
 *   <li>No read is older than its {@link Way}'s bound. A read's age begins when the first change was acknowledged that
 *       followed its value and must not be lost.
 *   <li>No primary acknowledges a write that was sent after its successor had acknowledged one.
 *   <li>Two clients never hold a lock at the same time.
 *   <li>No acknowledged write is lost, unless it may have been a fill.
 *   <li>With {@code min-replicas-to-ack}, fills are not lost either, and the primaries' replies are linearizable.
 * </ol>
 */
final class Judge {
    private static final int SEARCH_STEPS = 2_000_000;

    private final History history;
    private final boolean isStrict;
    private final Set<String> survivors;
    private final ClusterFigures figures;

    /** One example of each broken promise. */
    private final Map<String, String> broken = new LinkedHashMap<>();

    /**
     * @param isStrict whether {@code min-replicas-to-ack} was set
     * @param survivors the witnesses that the cluster has in the end
     */
    Judge(History history, boolean isStrict, Set<String> survivors, ClusterFigures figures) {
        this.history = history;
        this.isStrict = isStrict;
        this.survivors = survivors;
        this.figures = figures;
    }

    /**
     * Returns the broken promises.
     *
     * @param slowness factor for the bounds that timers keep
     */
    List<String> verdict(double slowness) {
        Map<Key, List<Change>> changes = history.changes().stream().collect(groupingBy(Change::key));
        history.reads().stream().collect(groupingBy(Read::key)).forEach((key, reads) -> {
            List<Change> ofKey = changes.getOrDefault(key, List.of());
            checkAges(ofKey, reads, slowness);
            if (isStrict && key.ending() == Ending.NOTHING) {
                checkOrder(ofKey, reads);
            }
        });
        history.changes().stream()
                .filter(change -> change.witness() != null)
                .collect(groupingBy(change -> change.key().shard()))
                .values()
                .forEach(this::checkPrimaries);
        history.changes().stream().filter(Change::isAcknowledged).forEach(this::checkLoss);
        history.holds().stream().collect(groupingBy(Hold::lock)).values().forEach(this::checkHolds);
        return List.copyOf(broken.values());
    }

    /** Returns a key's acknowledged changes that cannot have been fills, or are confirmed for another reason. */
    private List<Change> confirmed(List<Change> changes) {
        long presentNs = changes.stream()
                .filter(change -> change.key().ending() == Ending.NOTHING && change.witness() != null)
                .mapToLong(Change::endNs)
                .min()
                .orElse(Long.MAX_VALUE);
        return changes.stream()
                .filter(Change::isAcknowledged)
                .filter(change ->
                        isStrict || change.value() == null || change.witness() != null || change.sentNs() > presentNs)
                .sorted(comparingLong(Change::endNs))
                .toList();
    }

    private void checkAges(List<Change> changes, List<Read> reads, double slowness) {
        Map<String, Change> writes = new HashMap<>();
        changes.stream().filter(change -> change.value() != null).forEach(change -> writes.put(change.value(), change));
        List<Change> kept = confirmed(changes);
        for (Read read : reads) {
            Change write = writes.get(read.value());
            if (write == null && read.value() != null) {
                broken.putIfAbsent("refused", "a value whose write was refused: " + read);
            } else if (write != null || read.key().ending() == Ending.NOTHING) {
                long writtenNs = write == null ? Long.MIN_VALUE : write.endNs();
                Change next = kept.stream()
                        .filter(change -> change.sentNs() > writtenNs)
                        .findFirst()
                        .orElse(null);
                long ageNs = next == null ? 0 : Math.max(0, read.sentNs() - next.endNs());
                figures.read(read.way(), ageNs);
                if (ageNs > read.way().bound.toNanos() * (read.way().needsTimer ? slowness : 1)) {
                    broken.putIfAbsent(
                            read.way().name(), "an old value: " + read + ", " + Time.seconds(ageNs) + " after " + next);
                }
            } else {
                figures.read(read.way(), 0); // a key that is invalidated may be missing at any time
            }
        }
    }

    private void checkOrder(List<Change> changes, List<Read> reads) {
        List<Operation> operations = new ArrayList<>();
        changes.forEach(change -> operations.add(
                new Operation(Kind.WRITE, change.value(), change.sentNs(), change.endNs(), change.by())));
        reads.stream()
                .filter(read -> read.way() == Way.PRIMARY)
                .forEach(read ->
                        operations.add(new Operation(Kind.READ, read.value(), read.sentNs(), read.endNs(), read.by())));
        Linearizability.Result result = Linearizability.check(operations, SEARCH_STEPS);
        switch (result.verdict()) {
            case LINEARIZABLE -> figures.count("linearizable histories of a key");
            case UNDECIDED -> figures.count("histories too hard to check");
            case VIOLATED -> broken.putIfAbsent("order", "not linearizable:\n" + result.explanation());
        }
    }

    private void checkPrimaries(List<Change> ofShard) {
        Map<Long, Change> firstOfEpoch = new HashMap<>();
        ofShard.stream()
                .sorted(comparingLong(change -> change.witness().endNs()))
                .forEach(change -> firstOfEpoch.putIfAbsent(change.witness().epoch(), change));
        for (int i = 1; i < firstOfEpoch.size(); i++) {
            figures.count("changes of a primary");
        }
        for (Change change : ofShard) {
            firstOfEpoch.forEach((epoch, first) -> {
                if (epoch > change.witness().epoch() && first.witness().endNs() < change.sentNs()) {
                    broken.putIfAbsent("primaries", "two primaries: " + change + " after " + first);
                }
            });
        }
    }

    private void checkLoss(Change change) {
        figures.count(change.value() == null ? "acknowledged invalidations" : "acknowledged writes");
        if (change.witness() != null && !survivors.contains(change.witness().id())) {
            broken.putIfAbsent("lost", "a lost write: the witness of " + change);
        }
    }

    private void checkHolds(List<Hold> ofLock) {
        Hold longest = null;
        for (Hold hold : ofLock.stream().sorted(comparingLong(Hold::fromNs)).toList()) {
            figures.count("locks taken");
            if (longest != null && hold.fromNs() < longest.untilNs()) {
                broken.putIfAbsent("lock", "two holders of a lock: " + longest + " and " + hold);
            }
            longest = longest == null || hold.untilNs() > longest.untilNs() ? hold : longest;
        }
    }
}
