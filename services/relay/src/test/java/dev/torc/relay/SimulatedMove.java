package dev.torc.relay;

import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.stats.SourceMarks;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.KeySelection;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.notes.SparedNotes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves keys between two simulated primaries by the real feed, while nobody writes.
 *
 * @param slots those that move, or all of the source if placement rules change
 */
record SimulatedMove(
        SimulatedServer source, SimulatedServer target, SlotSet slots, KeySelection keys, boolean isOfRules) {
    /** Copies the keys, their marks and the unfinished patterns. The topology changes afterwards. */
    void copy() {
        SparedNotes patterns = new SparedNotes();
        Set<String> marks = new HashSet<>();
        source.copy(keys, target.keyspace, change -> {
            if (change.effect() != Change.Effect.NOTE) {
                adopt(target, change);
            } else if (MarkNotes.isOne(change)) {
                marks.add(MarkNotes.text(change));
            } else {
                patterns.follow(change.db(), MarkNotes.text(change), change.number());
            }
        });
        target.keyspace.lockAll();
        try {
            if (isOfRules) {
                SourceMarks.of(target.commands.server())
                        .lowerTo(MarkNotes.read(marks).of(slots));
                return;
            }
            SourceMarks.of(target.commands.server())
                    .arrive(slots, MarkNotes.read(marks).of(slots), SlotSet.ALL);
            PatternInvalidations own = PatternInvalidations.of(target.commands.server());
            patterns.byPattern().forEach((note, spared) -> own.takeOver(note, spared, slots, target.commands.nowMs()));
        } finally {
            target.keyspace.unlockAll();
        }
    }

    private static void adopt(SimulatedServer server, Change change) {
        Key key = new Key();
        key.set(change.key(), change.keyLength(), server.keyspace.hasher());
        Partition partition = server.keyspace.partitionOf(key);
        partition.lock();
        try {
            partition.follow(() -> ChangeReplay.adoptLocked(server.keyspace, change, key, server.commands.nowMs()));
        } finally {
            partition.unlock();
        }
    }

    /** Deletes the keys at the source. */
    void end() {
        record Name(int db, byte[] key) {}
        List<Name> names = new ArrayList<>();
        Keyspace keyspace = source.keyspace;
        Leases.of(source.commands.server()).forget(keyspace, isOfRules ? SlotSet.ALL.without(slots) : slots);
        keyspace.lockAll();
        RangeWalk.Visitor collector = (db, _, record) -> names.add(new Name(db, Record.keyToArray(record)));
        keys.hashSlots().forEachRange((first, last) -> {
            long done = SlotSet.firstHash(first) - 1;
            do {
                done = new RangeWalk(keyspace)
                        .slice(done + 1, SlotSet.lastHash(last), 1 << 20, 1 << 20, collector.within(keys));
            } while (done != SlotSet.lastHash(last));
        });
        keyspace.unlockAll();
        for (Name name : names) {
            try (NativeBuffer key = NativeBuffer.copyOf(name.key)) {
                adopt(
                        source,
                        new Change()
                                .begin(Change.Effect.DELETE, Change.Cause.COMMAND, name.db, 0)
                                .key(key.address(), name.key.length));
            }
        }
    }
}
