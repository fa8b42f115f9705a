package dev.torc.sync;

import dev.torc.copy.Command;
import dev.torc.copy.Copier;
import dev.torc.copy.CopyAgainException;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.FatalException;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.sync.Progress.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The copy of one primary's slots: what every kind of source does to the target. It outlives the connections to the
 * source. One thread uses it.
 */
final class Copy implements AutoCloseable {
    /** Maximum number of stale keys in memory. */
    static final int STALE_MAX = 100_000;

    private final Job job;
    private final BitSet slots;
    private final Homes homes;
    private final Progress progress;
    private final int index;
    private final Set<DatabaseKey> stale = new LinkedHashSet<>();
    private final Copier copier;
    private final ClusterClient target;
    private final Consumer<Position> reached;
    private Position position;
    private boolean isTargetEmpty;
    private boolean wasBegun;
    private @Nullable String restartReason;
    private Phase phase = Phase.COPIES;

    /**
     * @param index index of this primary in the progress
     * @param since position up to which the target already has everything, or {@link Position#NONE}
     * @param reached gets each position from which a later run can go on
     */
    Copy(Job job, BitSet slots, Progress progress, int index, Position since, Consumer<Position> reached)
            throws IOException {
        this.job = job;
        this.slots = slots;
        this.homes = job.from().map().homes();
        this.progress = progress;
        this.index = index;
        this.position = since;
        this.reached = reached;
        this.wasBegun = !since.equals(Position.NONE);
        this.target = new ClusterClient(job.to(), Copier.PATIENCE);
        this.isTargetEmpty = !wasBegun && job.filter().databases(target).isEmpty();
        this.copier = new Copier(job.to(), true, progress.losses(), stale);
    }

    BitSet slots() {
        return slots;
    }

    /** Returns whether a key is selected and in this copy's slots. A key that has moved away is its new primary's. */
    boolean has(DatabaseKey key) {
        return job.filter().has(key) && slots.get(key.home(homes));
    }

    Job job() {
        return job;
    }

    Progress progress() {
        return progress;
    }

    Copier copier() {
        return copier;
    }

    /** Returns the keys that must be read from the source. The copier adds those whose commands have failed. */
    Set<DatabaseKey> stale() {
        return stale;
    }

    /** Returns the position after the last change that was taken, where another connection can continue. */
    Position position() {
        return position;
    }

    void position(Position taken) {
        position = taken;
    }

    /** Discards the position, so that the next connection copies all keys and reports why. */
    void startOver(CopyAgainException cause) {
        position = Position.NONE;
        restartReason = cause.getMessage();
    }

    /** Returns whether the target has keys of this copy, also from an earlier run. */
    boolean wasBegun() {
        return wasBegun;
    }

    Phase phase() {
        return phase;
    }

    void report(Phase now, long behindBytes) {
        phase = now;
        progress.reached(index, phase, stale.isEmpty() ? behindBytes : Math.max(1, behindBytes));
    }

    /** Called before the copier gets the value of a key. The key counts as copied when the target has taken it. */
    void announce(DatabaseKey key) throws IOException {
        copier.whenWritten(key, progress::copied);
    }

    /** Counts the bytes of a value, and sleeps if the rate limit is exceeded. A stop or a switch lifts the limit. */
    void pace(long bytes) throws IOException {
        job.rate().take(bytes, () -> progress.isStopped() || progress.isEnding());
    }

    /**
     * Begins a copy of all keys.
     *
     * @throws FatalException if the source has no keys, perhaps after a restart, while the target has some from it
     */
    void begin(NodeClient source) throws IOException {
        if (wasBegun) {
            String reason = restartReason == null ? "" : " (" + restartReason + ")";
            job.messages().accept(source.address() + " cannot resume" + reason + CopyAgainException.AGAIN);
            restartReason = null;
        }
        isTargetEmpty &= !wasBegun;
        if (job.mayEmpty() && !isTargetEmpty && source.databases().isEmpty()) {
            long[] count = new long[1];
            scanTarget(keys -> count[0] += keys.size());
            if (count[0] > 0) {
                throw new FatalException(source.address() + " has no keys, and the target keeps the " + count[0]
                        + " that came from it. If they should go, empty the target and start again");
            }
        }
        wasBegun = true;
        position = Position.NONE;
        reached.accept(position);
        report(Phase.COPIES, 1);
    }

    /**
     * Ends a copy of all keys, and deletes the target's keys that the source no longer has.
     *
     * @param deleted gets those keys; changes from before their end may still be on their way
     */
    void end(NodeClient source, Consumer<DatabaseKey> deleted) throws IOException {
        copier.finish();
        if (job.mayEmpty() && !isTargetEmpty) {
            scanTarget(keys -> {
                source.use(keys.getFirst().database());
                for (DatabaseKey key : keys) {
                    source.send(NodeClient.words("EXISTS", key.bytes()));
                }
                for (DatabaseKey key : keys) {
                    if (source.answer().integer() == 0) {
                        copier.restore(key, 0, null);
                        deleted.accept(key);
                    }
                }
            });
            copier.finish();
        }
        isTargetEmpty = false;
    }

    private void scanTarget(Filter.Taker taker) throws IOException {
        job.filter().scan(target, keys -> {
            List<DatabaseKey> own =
                    keys.stream().filter(key -> slots.get(key.home(homes))).toList();
            if (!own.isEmpty()) {
                taker.take(own);
            }
        });
    }

    /**
     * Copies the stale keys, and waits until the target has all that was taken, as far as that is possible now.
     *
     * @param fetched gets each value before the copier
     */
    void settle(NodeClient source, KeyFetch fetch, KeyFetch.Taker fetched) throws IOException {
        copier.finish();
        List<DatabaseKey> keys = stale.stream().filter(this::has).toList();
        stale.clear();
        try {
            stale.addAll(fetch.fetch(source, keys, value -> {
                fetched.take(value);
                value.writeTo(copier);
                pace(value.bytes());
            }));
            copier.finish();
        } catch (IOException e) {
            stale.addAll(keys);
            throw e;
        }
    }

    /**
     * Tells the position if the target has everything before it. Call it after {@link #settle}.
     *
     * @param isLast whether the target gets nothing more
     */
    void confirm(boolean isLast) {
        if (stale.isEmpty()) {
            reached.accept(isLast ? position : position.atLeast());
        }
    }

    /**
     * Empties a database, as the source did.
     *
     * @param only number of the database, or -1 for all
     * @param ahead keys whose values at the target may be from after that
     */
    void empty(int only, Collection<DatabaseKey> ahead) throws IOException {
        Filter filter = job.filter();
        int database = only < 0 && filter.database() != null ? filter.database() : only;
        if (database >= 0 && !filter.hasDatabase(database)) {
            return;
        }
        copier.finish();
        if (database >= 0 && !filter.databases(target).containsKey(database)) {
            forgetLosses(database);
            return; // the target may not even have this database
        }
        if (!job.mayEmpty()) {
            job.messages()
                    .accept("the source was emptied. The target had keys before, so it keeps all (torc sync check"
                            + " names what the source has not)");
        } else if (deleteAll(database)) {
            forgetLosses(database);
            stale.addAll(ahead);
        }
    }

    /** Returns false if the target refuses to be emptied. */
    private boolean deleteAll(int database) throws IOException {
        if (slots.cardinality() == Slots.COUNT) {
            return everywhere(Math.max(0, database), true, database < 0 ? "FLUSHALL" : "FLUSHDB", "ASYNC");
        }
        scanTarget(
                keys -> { // the target also has keys of other primaries
                    for (DatabaseKey key : keys) {
                        if (database < 0 || key.database() == database) {
                            copier.restore(key, 0, null);
                        }
                    }
                });
        copier.finish();
        return true;
    }

    private void forgetLosses(int database) {
        progress.losses().forget(key -> slots.get(key.home(homes)) && (database < 0 || key.database() == database));
    }

    /**
     * Exchanges two databases, as the source did.
     *
     * @param isUnsure whether the target may have done that already
     * @param ahead keys whose values at the target may be from after that
     */
    void swap(int one, int other, boolean isUnsure, Collection<DatabaseKey> ahead) throws IOException {
        if (!job.filter().equals(Filter.ALL) || !job.mayEmpty()) {
            throw new FatalException("SWAPDB at the source exchanged databases " + one + " and " + other
                    + " (expected: none, while --db, --match or --into-data is given). Start again");
        }
        if (isUnsure || copier.isCluster()) {
            throw new CopyAgainException("SWAPDB cannot be replayed safely on the target");
        }
        try {
            everywhere(0, false, "SWAPDB", one, other);
        } catch (IOException e) {
            throw new CopyAgainException("the target did not confirm SWAPDB: " + e.getMessage());
        }
        List<DatabaseKey> unsure = new ArrayList<>(stale);
        unsure.addAll(ahead);
        unsure.addAll(progress.losses().keys());
        for (DatabaseKey key : unsure) {
            if (key.database() == one || key.database() == other) {
                stale.add(new DatabaseKey(one, key.name()));
                stale.add(new DatabaseKey(other, key.name()));
            }
        }
    }

    private boolean everywhere(int database, boolean isRepeatable, Object... words) throws IOException {

        return copier.runEverywhere(new Command(database, List.of(NodeClient.words(words)), List.of()), isRepeatable);
    }

    @Override
    public void close() throws IOException {
        target.close();
        copier.close();
    }

    /** Whether the source still gives keys the home slots by which this copy selects them. */
    boolean hasHomes(Homes current) {
        return homes.text().equals(current.text());
    }
}
