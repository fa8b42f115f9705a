package dev.torc.commands.feature.caching;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.interest.Leases;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Notes;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * INVALIDATE MATCH: deletes the keys whose names match patterns, in short slices while commands go on. Patterns take
 * turns. {@link OutdatedKeys} deletes the keys that commands name before the walk is there, and spares new values.
 *
 * <p>Waiting patterns are {@link Notes}. After a restart or a failover their walks begin anew.
 */
public final class PatternInvalidations {
    private static final StateKey<ServerState, PatternInvalidations> KEY = new StateKey<>(PatternInvalidations::new);

    /** Prefix of a pattern's note. The note's number is the time of the last call, Unix milliseconds. */
    private static final String WORD = Notes.MATCH;

    /** Most bytes of a pattern. */
    public static final int PATTERN_MAX = 500 - WORD.length();

    /** Most patterns that may wait. */
    private static final int PATTERNS_MAX = 100;

    /** Most keys that all walks together remember as written. They take about 30 MB of the Java heap. */
    private static final int SPARED_MAX = 500_000;

    private static final Waiting NONE = new Waiting(List.of(), List.of());

    /** About how many keys a slice visits. */
    private static final int KEYS_AT_ONCE = 200;

    /** Bits of a walk's cursor. */
    private static final int CURSOR_BITS = 52;

    /** How far the walk for a pattern is. */
    public record Progress(int db, byte[] pattern, int percent, long deleted) {}

    public record Pattern(int db, byte[] text) {}

    private record Ended(Pattern pattern, long atMs) {}

    /** The walks for one list of notes. */
    private record Waiting(List<Notes.Note> notes, List<PatternWalk> walks) {}

    /** Deletes the keys that match. */
    @FunctionalInterface
    public interface Deletion {
        /** Returns the time of a new pattern: values that were written up to then are out of date. */
        default long timeOfNew(long nowMs) {
            return nowMs;
        }

        /** Called when a pattern begins to wait. All partitions are locked. */
        default void begin(int db, byte[] pattern, long asOfMs, long nowMs) {}

        /** Returns whether a key was deleted. Its partition is locked. */
        boolean delete(Partition partition, int db, Key key, long asOfMs, long nowMs);
    }

    private volatile Deletion deletion = (partition, db, key, _, _) -> partition.delete(db, key);
    private final Keyspace keyspace;
    private final Leases leases;
    private final Logger log;
    private volatile Waiting known = NONE;

    /** The patterns that ended last. Guarded by itself. */
    private final ArrayDeque<Ended> ended = new ArrayDeque<>();

    private PatternInvalidations(ServerState server) {
        this.keyspace = server.keyspace();
        this.leases = Leases.of(server);
        this.log = server.log();
    }

    public static PatternInvalidations of(ServerState server) {
        return server.states().get(KEY);
    }

    /**
     * Adds a pattern of at most {@link #PATTERN_MAX} bytes. Returns false if too many wait. All partitions are locked.
     */
    public boolean add(int db, byte[] pattern, long nowMs) {
        // The current walk may have passed new keys, so a waiting note gets another number.
        long waitingMs = keyspace.notes().numberOf(db, text(pattern));
        return takeOver(db, pattern, deletion.timeOfNew(Math.max(nowMs, waitingMs + 1)), nowMs);
    }

    /**
     * Like {@link #add}, for a pattern that has its time already, as it comes with the keys of another shard.
     * Replicated values that were written afterwards stay.
     */
    public boolean takeOver(int db, byte[] pattern, long asOfMs, long nowMs) {
        String text = text(pattern);
        long waitingMs = keyspace.notes().numberOf(db, text);
        if (waitingMs >= asOfMs) {
            waiting().stream()
                    .filter(walk -> walk.note.db() == db && walk.note.text().equals(text))
                    .forEach(walk -> walk.isIncomplete = true);
            return true;
        }
        boolean hasRoom = waitingMs != 0 || keyspace.notes().of(WORD).size() < PATTERNS_MAX;
        if (!hasRoom || !keyspace.note(db, text, asOfMs)) {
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
            known = NONE; // a full copy may replace the data, and the rest of a journal may end the pattern
            return List.of();
        }
        Waiting last = known;
        return isCurrent(last) ? last.walks : findWalks();
    }

    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    private boolean isCurrent(Waiting waiting) {
        return waiting.notes == keyspace.notes().all();
    }

    private synchronized List<PatternWalk> findWalks() {
        Map<Notes.Note, PatternWalk> begun = new HashMap<>();
        known.walks.forEach(walk -> begun.put(walk.note, walk));
        List<Notes.Note> notes = keyspace.notes().all();
        List<PatternWalk> walks = notes.stream()
                .filter(note -> note.text().startsWith(WORD))
                .map(note -> begun.computeIfAbsent(note, PatternWalk::new))
                .toList();
        known = new Waiting(notes, walks);
        return walks;
    }

    /** Returns whether a key waits to be deleted. Its partition is locked. */
    public boolean outdates(int db, Key key) {
        return waiting().stream().anyMatch(walk -> walk.note.db() == db && walk.outdates(key));
    }

    /** Lets the patterns of two databases follow their keys through SWAPDB. All partitions are locked. */
    public void swap(int db, int other) {
        List<Notes.Note> moved = keyspace.notes().of(WORD).stream()
                .filter(note -> note.db() == db || note.db() == other)
                .toList();
        moved.forEach(note -> keyspace.note(note.db(), note.text(), 0));
        moved.forEach(note -> keyspace.note(note.db() == db ? other : db, note.text(), note.number()));
    }

    /** Lets a key's later values stay, if there is room to remember the key. Its partition is locked. */
    void spare(PatternWalk walk, Key key) {
        if (known.walks.stream().mapToInt(PatternWalk::spared).sum() < SPARED_MAX) {
            walk.spare(key);
        } else if (!walk.isOverfull) {
            walk.isOverfull = true;
            log.warn(
                    "More than {} keys were written while INVALIDATE MATCH walks. Further matching keys miss until it"
                            + " is done",
                    SPARED_MAX);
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

    /** Returns the patterns that wait, and those that ended after a time. */
    public List<Pattern> since(long ms) {
        List<Pattern> patterns = new ArrayList<>();
        synchronized (ended) {
            ended.stream().filter(each -> each.atMs >= ms).forEach(each -> patterns.add(each.pattern));
        }
        keyspace.notes().of(WORD).forEach(note -> patterns.add(new Pattern(note.db(), PatternWalk.patternOf(note))));
        return patterns;
    }

    public List<Progress> progress() {
        List<PatternWalk> walks = waiting();
        return (walks.isEmpty() ? keyspace.notes().of(WORD).stream().map(PatternWalk::new) : walks.stream())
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
        List<PatternWalk> walks = waiting();
        if (walks.isEmpty() || !keyspace.mayDelete()) {
            return false;
        }
        PatternWalk walk = walks.getFirst();
        if (walk.cursor == 0 && !walk.isInStamps) {
            walk.isIncomplete = false;
        }
        slice(walk, nowMs);
        if (walk.cursor == 0) {
            walk.isInStamps = !walk.isInStamps && walk.note.db() == 0 && keyspace.size(keyspace.hidden()) > 0;
            if (!walk.isInStamps) {
                end(walk, nowMs);
            }
        }
        return true;
    }

    private void slice(PatternWalk walk, long nowMs) {
        List<byte[]> found = new ArrayList<>();
        int db = walk.isInStamps ? keyspace.hidden() : walk.note.db();
        long cursor = keyspace.walks().scan(db, walk.cursor, KEYS_AT_ONCE, nowMs, record -> {
            long layout = Record.layout(record);
            long key = Record.keyAddress(record, layout);
            if (Glob.matches(walk.pattern, key, Record.keyLength(layout), false)) {
                found.add(Memory.toArray(key, Record.keyLength(layout)));
            }
        });
        long deleted = walk.deleted;
        Key key = new Key();
        for (byte[] name : found) {
            deleted += deleteIfOutdated(walk, key, name, nowMs) ? 1 : 0;
        }
        walk.deleted = deleted;
        walk.cursor = cursor;
    }

    private boolean deleteIfOutdated(PatternWalk walk, Key key, byte[] name, long nowMs) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            key.set(copy.address(), name.length, keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                // If the pattern has come again, its next walk knows which keys were written since.
                return isWaiting(walk) && walk.outdates(key) && delete(walk, partition, key, nowMs);
            } finally {
                partition.unlock();
            }
        }
    }

    private boolean isWaiting(PatternWalk walk) {
        return keyspace.notes().numberOf(walk.note.db(), walk.note.text()) == walk.note.number();
    }

    private void end(PatternWalk walk, long nowMs) {
        keyspace.lockAll();
        try {
            if (walk.isIncomplete || !isWaiting(walk)) {
                return; // it needs another walk
            }
            keyspace.note(walk.note.db(), walk.note.text(), 0);
        } finally {
            keyspace.unlockAll();
        }
        synchronized (ended) {
            ended.add(new Ended(new Pattern(walk.note.db(), walk.pattern), nowMs));
            if (ended.size() > PATTERNS_MAX) {
                ended.remove();
            }
        }
    }
}
