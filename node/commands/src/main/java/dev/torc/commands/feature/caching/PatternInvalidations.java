package dev.torc.commands.feature.caching;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Change.Cause;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.WaitingPatterns;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.SparedKeys;
import dev.torc.store.notes.SparedNotes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * INVALIDATE MATCH: deletes the keys whose names match patterns, in short slices while commands go on. The pattern that
 * came longest ago is walked first, so one that comes again and again holds up no other. {@link OutdatedKeys} deletes
 * the keys that commands name before the walk is there, and spares new values.
 *
 * <p>Where nothing may be deleted, as on a replica, the store hides these keys from reads. Waiting patterns are
 * {@link Notes}, and their {@link SparedKeys} travel with the journal and with copies. After a restart or a failover
 * the walks begin anew.
 *
 * <p>In a cluster a pattern concerns the slots that the shard had when it came. The source of a slot answers for the
 * keys that arrive later, and hands over the patterns that it has not finished.
 */
public final class PatternInvalidations implements WaitingPatterns {
    private static final StateKey<ServerState, PatternInvalidations> KEY = new StateKey<>(PatternInvalidations::new);

    /** Prefix of a pattern's note. The note's number is the time of the last call, Unix milliseconds. */
    private static final String WORD = Notes.MATCH;

    /** Most bytes of a pattern. */
    public static final int PATTERN_MAX = 500 - WORD.length();

    private static final Waiting NONE = new Waiting(List.of(), List.of());

    /** About how many keys a slice visits. */
    private static final int KEYS_AT_ONCE = 200;

    /** Bits of a walk's cursor. */
    private static final int CURSOR_BITS = 52;

    /** How far the walk for a pattern is. */
    public record Progress(int db, byte[] pattern, int percent, long deleted) {}

    /** The walks for one list of notes. */
    private record Waiting(List<Notes.Note> notes, List<PatternWalk> walks) {}

    /** Deletes the keys that match. */
    @FunctionalInterface
    public interface Deletion {
        /** Returns the time of a new pattern: values that were written up to then are out of date. */
        default long timeOfNew(long nowMs) {
            return nowMs;
        }

        /** Returns whether relays tell other regions of a database's patterns. */
        default boolean isPublished(int db) {
            return false;
        }

        /** Called when a pattern begins to wait. All partitions are locked. */
        default void begin(int db, byte[] pattern, long asOfMs, long nowMs) {}

        /** Returns whether {@link #delete} would delete a key that is there. Its partition is locked. */
        default boolean isOlder(Partition partition, int db, Key key, long asOfMs, long nowMs) {
            return true;
        }

        /** Returns whether a key was deleted. Its partition is locked. */
        boolean delete(Partition partition, int db, Key key, long asOfMs, long nowMs);
    }

    private volatile Deletion deletion = (partition, db, key, _, _) -> partition.delete(db, key);
    private final ServerState server;
    private final Keyspace keyspace;
    private final Leases leases;
    private final Logger log;
    private final PatternSenders senders = new PatternSenders();
    private volatile Waiting known = NONE;

    private PatternInvalidations(ServerState server) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.leases = Leases.of(server);
        this.log = server.log();
        keyspace.patterns(this);
    }

    public static PatternInvalidations of(ServerState server) {
        return server.states().get(KEY);
    }

    /**
     * Adds a pattern of at most {@link #PATTERN_MAX} bytes. Returns false if too many wait. All partitions are locked.
     */
    boolean add(QuotaOwner sender, int db, byte[] pattern, long nowMs) {
        boolean isAdded =
                senders.admit(sender, db, text(pattern), keyspace.notes().of(WORD)) && add(db, pattern, nowMs);
        if (!isAdded) {
            server.clients().shortages().count(Shortage.REJECTED_PATTERNS, sender);
        }
        return isAdded;
    }

    private boolean add(int db, byte[] pattern, long nowMs) {
        // The current walk may have passed new keys, so a waiting note gets another number.
        long waitingMs = keyspace.notes().numberOf(db, text(pattern));
        SparedKeys before = keyspace.notes().spared().of(db, text(pattern));
        SparedKeysWriter writer = new SparedKeysWriter(keyspace, db);
        SlotSet elsewhere = null;
        if (server.cluster() instanceof Cluster cluster) {
            // A waiting pattern may have come with slots that the view does not show yet.
            elsewhere = (before == null ? SlotSet.ALL : before.slots()).without(writer.hashSlots(cluster.view()::has));
            if (deletion.isPublished(db)) {
                keyspace.note(
                        db,
                        Notes.SCOPE + SlotSet.ALL.without(elsewhere) + " "
                                + keyspace.homes().text(),
                        0);
            }
        }
        if (!begin(db, pattern, deletion.timeOfNew(Math.max(nowMs, waitingMs + 1)), Cause.COMMAND, nowMs)) {
            return false;
        }
        if (elsewhere != null) {
            writer.spareSlots(text(pattern), elsewhere);
        }
        return true;
    }

    /**
     * Takes over a pattern that the source of some slots has not finished. Returns false if too many wait. All
     * partitions are locked.
     *
     * @param theirs the source's note
     * @param homes the slots that come from there
     */
    public boolean takeOver(Notes.Note theirs, SparedKeys sparedThere, SlotSet homes, long nowMs) {
        int db = theirs.db();
        byte[] pattern = PatternWalk.patternOf(theirs);
        SparedKeysWriter writer = new SparedKeysWriter(keyspace, db);
        SlotSet coming = writer.hashSlots(homes::contains);
        SlotSet outdated = coming.without(sparedThere.slots());
        if (outdated.isEmpty()) {
            return true;
        }
        SparedKeys own = keyspace.notes().spared().of(db, theirs.text());
        if (keyspace.notes().numberOf(db, theirs.text()) < theirs.number()) {
            if (!begin(db, pattern, theirs.number(), Cause.REGION, nowMs)) { // the source has told other regions
                return false;
            }
            writer.write(own == null ? List.of() : own.textsOfKeys(SlotSet.ALL));
        }
        SlotSet elsewhere = own == null ? SlotSet.ALL : own.slots().with(coming);
        writer.spareSlots(theirs.text(), elsewhere); // this forgets the keys of an earlier attempt to move
        writer.spareSlots(theirs.text(), elsewhere.without(outdated));
        writer.write(sparedThere.textsOfKeys(outdated));
        for (PatternWalk walk : walks()) {
            if (walk.note.db() == db && walk.note.text().equals(theirs.text())) {
                walk.isIncomplete = true;
                warnIfFull(walk);
            }
        }
        return true;
    }

    /** Notes a pattern with a later time. Replicated values that were written afterwards stay. */
    private boolean begin(int db, byte[] pattern, long asOfMs, Cause cause, long nowMs) {
        String text = text(pattern);
        boolean hasRoom = keyspace.notes().numberOf(db, text) != 0
                || keyspace.notes().of(WORD).size() < PatternSenders.PATTERNS_MAX;
        if (!hasRoom || !keyspace.note(db, text, asOfMs, cause)) {
            return false;
        }
        deletion.begin(db, pattern, asOfMs, nowMs);
        leases.outdate(keyspace, db, pattern); // the values that clients are loading are old too
        return true;
    }

    private static String text(byte[] pattern) {
        return WORD + new String(pattern, StandardCharsets.ISO_8859_1);
    }

    /** Returns the walks in their order. There are none while another server, or the journal, decides on the data. */
    List<PatternWalk> waiting() {
        if (keyspace.isHeld(Keyspace.Hold.REPLICA) || keyspace.isHeld(Keyspace.Hold.LOADING)) {
            known.walks.forEach(walk -> walk.isIncomplete = true); // keys may come meanwhile
            return List.of();
        }
        return walks();
    }

    /** Returns the walks in their order, also on a replica and while data is loaded. */
    private List<PatternWalk> walks() {
        Waiting last = known;
        return isCurrent(last) ? last.walks : findWalks();
    }

    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    private boolean isCurrent(Waiting waiting) {
        return waiting.notes == keyspace.notes().all();
    }

    private synchronized List<PatternWalk> findWalks() {
        Map<SparedKeys, PatternWalk> begun = new HashMap<>();
        known.walks.forEach(walk -> begun.put(walk.spared, walk));
        List<Notes.Note> notes = keyspace.notes().all();
        List<PatternWalk> walks = new ArrayList<>();
        for (Notes.Note note : notes) {
            SparedKeys spared = keyspace.notes().spared().byPattern().get(note);
            if (spared != null) {
                walks.add(begun.computeIfAbsent(spared, _ -> new PatternWalk(note, spared)));
            }
        }
        known = new Waiting(notes, walks);
        return walks;
    }

    @Override
    public boolean outdates(Partition partition, int db, Key key, long nowMs) {
        for (PatternWalk walk : walks()) {
            if (walk.note.db() == db
                    && walk.outdates(key, keyspace.homes())
                    && deletion.isOlder(partition, db, key, walk.note.number(), nowMs)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void wasMissing(int db, Key key) {
        for (PatternWalk walk : walks()) {
            if (walk.note.db() == db && walk.outdates(key, keyspace.homes())) {
                spare(walk, key);
            }
        }
    }

    /** Lets the patterns of two databases follow their keys through SWAPDB. All partitions are locked. */
    public void swap(int db, int other) {
        List<PatternWalk> moved = walks().stream()
                .filter(walk -> walk.note.db() == db || walk.note.db() == other)
                .toList();
        moved.forEach(walk -> keyspace.note(walk.note.db(), walk.note.text(), 0));
        for (PatternWalk walk : moved) {
            int to = walk.note.db() == db ? other : db;
            keyspace.note(to, walk.note.text(), walk.note.number());
            new SparedKeysWriter(keyspace, to).write(walk.spared.texts());
        }
    }

    /** Lets a key's later values stay. Returns false if there is no room to remember it. Its partition is locked. */
    boolean spare(PatternWalk walk, Key key) {
        if (keyspace.notes().spared().room() > 0) {
            walk.spared.add(key, walk.slotOf(key, keyspace.homes()), keyspace.hasher());
            return true;
        }
        warnIfFull(walk);
        return false;
    }

    private void warnIfFull(PatternWalk walk) {
        if (!walk.isOverfull && keyspace.notes().spared().room() <= 0) {
            walk.isOverfull = true;
            log.warn(
                    "More than {} keys were written during an INVALIDATE MATCH scan. Further matching keys"
                            + " miss until it finishes",
                    SparedNotes.KEYS_MAX);
        }
    }

    /** Deletes a key that a pattern outdates, and returns whether it was there. Its partition is locked. */
    boolean delete(PatternWalk walk, Partition partition, Key key, long nowMs) {
        return deletion.delete(partition, walk.note.db(), key, walk.note.number(), nowMs);
    }

    /** Sets how keys are deleted. */
    public void deletion(Deletion to) {
        deletion = to;
    }

    public List<Progress> progress() {
        return walks().stream()
                .map(walk -> new Progress(
                        walk.note.db(),
                        walk.pattern,
                        walk.isInStamps ? 99 : (int) (100 * (walk.cursor >>> CURSOR_BITS - 20) >>> 20),
                        walk.deleted))
                .toList();
    }

    /**
     * Visits a slice of keys. Called by one thread, which holds no lock.
     *
     * @return whether there is more to do now
     */
    public boolean run(long nowMs) {
        if (!keyspace.notes().hasPatterns() && !known.walks.isEmpty()) {
            findWalks(); // a replica frees the spared keys of patterns that have ended
        }
        List<PatternWalk> walks = waiting();
        if (walks.isEmpty() || !keyspace.mayDelete()) {
            return false;
        }
        PatternWalk walk = Collections.min(walks, Comparator.comparingLong(each -> each.note.number()));
        if (walk.cursor == 0 && !walk.isInStamps) {
            walk.isIncomplete = false;
        }
        if (!slice(walk, nowMs)) {
            return false;
        }
        if (walk.cursor == 0) {
            walk.isInStamps = !walk.isInStamps && walk.note.db() == 0 && keyspace.size(keyspace.hidden()) > 0;
            if (!walk.isInStamps) {
                end(walk);
            }
        }
        return true;
    }

    /** Returns false if a hold has stopped the slice. The cursor then stays. */
    private boolean slice(PatternWalk walk, long nowMs) {
        List<byte[]> found = new ArrayList<>();
        int db = walk.isInStamps ? keyspace.hidden() : walk.note.db();
        long cursor = keyspace.walks().scan(db, walk.cursor, KEYS_AT_ONCE, nowMs, record -> {
            long layout = Record.layout(record);
            long key = Record.keyAddress(record, layout);
            if (Glob.matches(walk.pattern, key, Record.keyLength(layout), false)) {
                found.add(Memory.toArray(key, Record.keyLength(layout)));
            }
        });
        Key key = new Key();
        for (byte[] name : found) {
            if (!deleteIfOutdated(walk, key, name, nowMs)) {
                return false;
            }
        }
        walk.cursor = cursor;
        return true;
    }

    /** Returns false if a hold forbids to delete. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread walks
    private boolean deleteIfOutdated(PatternWalk walk, Key key, byte[] name, long nowMs) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            key.set(copy.address(), name.length, keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                // A hold may have begun during the wait for the lock.
                if (!keyspace.mayDelete()) {
                    return false;
                }
                // If the pattern has come again, its next walk knows which keys were written since.
                if (isWaiting(walk) && walk.outdates(key, keyspace.homes()) && delete(walk, partition, key, nowMs)) {
                    walk.deleted++;
                }
                return true;
            } finally {
                partition.unlock();
            }
        }
    }

    private boolean isWaiting(PatternWalk walk) {
        return walk.spared.equals(keyspace.notes().spared().byPattern().get(walk.note));
    }

    private void end(PatternWalk walk) {
        keyspace.lockAll();
        try {
            if (walk.isIncomplete || !isWaiting(walk)) {
                return; // it needs another walk
            }
            keyspace.note(walk.note.db(), walk.note.text(), 0);
        } finally {
            keyspace.unlockAll();
        }
    }
}
