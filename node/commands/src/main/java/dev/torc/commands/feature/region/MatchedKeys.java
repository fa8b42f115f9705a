package dev.torc.commands.feature.region;

import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Merge;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the keys of an INVALIDATE MATCH, of this region or of another one. Any thread.
 *
 * <p>For a replicated key the pattern is a DEL at the time of the command, however late the walk reaches the key. All
 * regions give it the same stamp, which has no region's number. So a value that was written afterwards stays.
 */
final class MatchedKeys implements PatternInvalidations.Deletion {
    private static final int DB = RegionCommands.DB;

    private final LocalRegion regions;
    private final PastPatterns past;
    private final Keyspace keyspace;

    /** One for each partition, guarded by its lock. */
    private final @Nullable ReplicateMode[] modes;

    MatchedKeys(LocalRegion regions, Keyspace keyspace) {
        this.regions = regions;
        this.past = new PastPatterns(regions, keyspace);
        this.keyspace = keyspace;
        this.modes = new ReplicateMode[keyspace.partitions()];
    }

    /** Returns the stamp that is higher than all stamps up to a time, and lower than all later ones. */
    static long stampBehind(long asOfMs) {
        return Stamp.of(asOfMs + 1, 0);
    }

    /** Returns whether a pattern has deleted a key. Whichever region has found the key tells the others. */
    static boolean hasDeleted(KeyState state) {
        boolean hasOnlyTraces = !state.elements().isEmpty()
                && state.elements().values().stream().noneMatch(Element::isThere);
        return (state.type() == KeyState.DELETED || hasOnlyTraces)
                && state.base() != Stamp.NONE
                && Stamp.region(state.base()) == 0;
    }

    /** Stamps run ahead of the wall clock if another region's clock does, so the time may be later than now. */
    @Override
    public long timeOfNew(long nowMs) {
        long last = regions.clock.last();
        boolean isAhead = last >= stampBehind(nowMs) && !RegionClock.isTooFarAhead(last, nowMs);
        return isAhead ? Stamp.ms(last - 1) : nowMs;
    }

    @Override
    public boolean isPublished(int db) {
        return db == DB && regions.config().isOn();
    }

    @Override
    public void begin(int db, byte[] pattern, long asOfMs, long nowMs) {
        if (regions.config().isOn()) {
            regions.clock.saw(stampBehind(asOfMs));
            if (db == DB) {
                past.remember(PastPatterns.OWN, pattern, asOfMs, nowMs);
            }
        }
    }

    PastPatterns past() {
        return past;
    }

    /** Deletes a replicated value that has just come, if a pattern has overtaken it. Its partition is locked. */
    void deleteIfOvertaken(Partition partition, Key key, long stamp, long nowMs) {
        long asOfMs = past.lastAfter(key, stamp);
        if (asOfMs != 0) {
            deleteReplicated(partition, key, stampBehind(asOfMs), nowMs);
        }
    }

    @Override
    public boolean isOlder(Partition partition, int db, Key key, long asOfMs, long nowMs) {
        return db != DB
                || !regions.config().isReplicated(key.address(), key.length())
                || isOlder(partition, key, stampBehind(asOfMs), nowMs);
    }

    @Override
    public boolean delete(Partition partition, int db, Key key, long asOfMs, long nowMs) {
        return db == DB && regions.config().isReplicated(key.address(), key.length())
                ? deleteReplicated(partition, key, stampBehind(asOfMs), nowMs)
                : partition.delete(db, key);
    }

    /** Follows another region's pattern. The key may have only stamps here. Its partition is locked. */
    void follow(Partition partition, Key key, long asOfMs, long nowMs) {
        if (regions.config().isReplicated(key.address(), key.length())) {
            deleteReplicated(partition, key, stampBehind(asOfMs), nowMs);
        } else {
            partition.forget(DB, key);
        }
    }

    private boolean deleteReplicated(Partition partition, Key key, long stamp, long nowMs) {
        if (!isOlder(partition, key, stamp, nowMs)) {
            renewDelete(partition, key, stamp, nowMs);
            return false;
        }
        boolean wasThere = partition.find(DB, key, nowMs, Partition.Access.OBSERVE) != 0;
        regions.writes.ofThread().ignoring(() -> {
            if (!partition.delete(DB, key)) { // relays must find the key
                partition.declareChange(DB, key, nowMs);
            }
        });
        StampRecords stamps = mode(partition).stamps();
        KeyState before = Objects.requireNonNullElse(stamps.read(partition, key, nowMs, null), KeyState.UNKNOWN);
        stamps.write(
                partition, key, Merge.withTraces(KeyState.deleted(stamp), before), nowMs + regions.keptMs(), nowMs);
        return wasThere;
    }

    /**
     * Gives an earlier delete the pattern's stamp. A region that has yet to hear of that delete ends its value with
     * this stamp, so the key's next value must begin there.
     */
    private void renewDelete(Partition partition, Key key, long stamp, long nowMs) {
        StampRecords stamps = mode(partition).stamps();
        KeyState head = stamps.read(partition, key, nowMs, Set.of());
        if (head != null && head.type() == KeyState.DELETED && head.base() < stamp) {
            long record = partition.find(keyspace.hidden(), key, nowMs, Partition.Access.OBSERVE);
            long forgetAtMs = Record.expireAtMs(record, Record.layout(record));
            stamps.write(partition, key, KeyState.deleted(stamp), forgetAtMs, nowMs);
        }
    }

    /** Returns whether a key's value, which may be evicted here, was begun before a stamp. */
    private boolean isOlder(Partition partition, Key key, long stamp, long nowMs) {
        long record = partition.find(DB, key, nowMs, Partition.Access.OBSERVE);
        KeyState head = mode(partition).stamps().read(partition, key, nowMs, Set.of());
        if (head == null || head.base() >= stamp || head.type() == KeyState.DELETED) {
            return record != 0 && (head == null || head.base() < stamp);
        }
        KeyState all = StampRecords.hasElements(head.type())
                ? mode(partition).stamps().read(partition, key, nowMs, null)
                : null;
        if (all == null) {
            return true;
        }
        long younger = all.elements().values().stream()
                .filter(element -> element.isThere() && element.stamp() > stamp)
                .count();
        return record == 0 || !StampRecords.hasElements(Record.plainType(record))
                ? younger == 0
                : younger < mode(partition).values().count(partition, record);
    }

    private ReplicateMode mode(Partition partition) {
        ReplicateMode mode = modes[partition.number()];
        if (mode == null) {
            mode = new ReplicateMode(regions, keyspace);
            modes[partition.number()] = mode;
        }
        return mode;
    }
}
