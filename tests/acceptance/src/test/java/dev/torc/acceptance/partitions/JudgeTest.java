package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.history.Operation;
import dev.torc.acceptance.partitions.History.Change;
import dev.torc.acceptance.partitions.History.Ending;
import dev.torc.acceptance.partitions.History.Hold;
import dev.torc.acceptance.partitions.History.Key;
import dev.torc.acceptance.partitions.History.Read;
import dev.torc.acceptance.partitions.History.Way;
import dev.torc.acceptance.partitions.History.Witness;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The judge finds each broken promise, and allows what a failover may do. Times are in seconds. */
class JudgeTest {
    private static final long S = 1_000_000_000;
    private static final Key KEY = new Key("k", 0, Ending.TAG);

    private final History history = new History();
    private final Set<String> survivors = new HashSet<>();

    @Test
    void aPrimaryMustNotServeAnInvalidatedValue() {
        change("old", 1, 1);
        change(null, 3, 2);
        read(Way.PRIMARY, "old", 3);
        assertThat(verdict(false)).as("while the invalidation is on its way").isEmpty();

        read(Way.PRIMARY, "old", 5);
        assertThat(verdict(false)).singleElement().asString().startsWith("an old value");
    }

    @Test
    void aReplicaMayServeItWithinTheBound() {
        change("old", 1, 1);
        change("new", 3, 1);
        change("newer", 5, 1);
        read(Way.REPLICA, "old", 7);
        assertThat(verdict(false)).isEmpty();

        read(Way.REPLICA, "old", 8);
        assertThat(verdict(false)).singleElement().asString().contains("4.0 s after SET new ");
    }

    @Test
    void aWitnessMustNotBeLost() {
        survivors.remove(change("lost", 3, 1).id());
        assertThat(verdict(false)).singleElement().asString().startsWith("a lost write");
    }

    @Test
    void aFillMayBeLostButAnOverwriteMayNot() {
        Key key = new Key("plain", 0, Ending.NOTHING);
        history.changes().add(new Change(key, "fill", S, 2 * S, "proxy", null));
        history.reads().add(new Read(Way.PRIMARY, key, null, 3 * S, 3 * S + 1, "node"));
        assertThat(verdict(false)).isEmpty();
        assertThat(verdict(true)).isNotEmpty();

        history.changes().add(new Change(key, "old", 4 * S, 5 * S, "node", witness(5, 1)));
        history.changes().add(new Change(key, "new", 6 * S, 7 * S, "proxy", null));
        history.reads().add(new Read(Way.PRIMARY, key, "old", 8 * S, 8 * S + 1, "node"));
        assertThat(verdict(false)).singleElement().asString().startsWith("an old value");
    }

    @Test
    void anInvalidationMustNotBeLost() {
        change("old", 1, 1);
        history.changes().add(new Change(KEY, null, 3 * S, 4 * S, "node", null));
        read(Way.PRIMARY, "old", 5);
        assertThat(verdict(false)).singleElement().asString().startsWith("an old value");
    }

    @Test
    void aWriteOfUnknownOutcomeMayComeLateButARefusedOneNever() {
        history.changes().add(new Change(KEY, "late", S, Operation.UNKNOWN, "node", null));
        change("new", 3, 1);
        read(Way.PRIMARY, "late", 9);
        assertThat(verdict(true)).isEmpty();

        read(Way.PRIMARY, "refused", 9);
        assertThat(verdict(true)).singleElement().asString().contains("whose write was refused");
    }

    @Test
    void aPrimaryMustNotAcknowledgeAfterItsSuccessor() {
        change("first", 1, 1);
        change("second", 3, 2);
        assertThat(verdict(false)).isEmpty();

        change("third", 5, 1);
        assertThat(verdict(false)).singleElement().asString().startsWith("two primaries");
    }

    @Test
    void holdersOfALockMustNotOverlap() {
        history.holds().add(new Hold("lock", S, 9 * S, "node"));
        history.holds().add(new Hold("other", 2 * S, 3 * S, "node"));
        assertThat(verdict(false)).isEmpty();

        history.holds().add(new Hold("lock", 5 * S, 6 * S, "node"));
        assertThat(verdict(false)).singleElement().asString().startsWith("two holders");
    }

    /** Adds a change that takes a second, and survives. */
    private Witness change(@Nullable String value, long at, long epoch) {
        Witness witness = witness(at + 1, epoch);
        history.changes().add(new Change(KEY, value, at * S, (at + 1) * S, "node", witness));
        return witness;
    }

    private Witness witness(long at, long epoch) {
        survivors.add("at " + at);
        return new Witness("at " + at, epoch, at * S);
    }

    private void read(Way way, String value, long at) {
        history.reads().add(new Read(way, KEY, value, at * S, at * S + 1, "node"));
    }

    private List<String> verdict(boolean isStrict) {
        return new Judge(history, isStrict, survivors, new ClusterFigures()).verdict(1);
    }
}
