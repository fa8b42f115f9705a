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
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * INVALIDATE MATCH: deletes the keys whose names match patterns, in short slices while commands go on. Patterns take
 * turns. A key that exists when the pattern comes is deleted; one that is written meanwhile may be deleted too.
 *
 * <p>Waiting patterns are {@link Notes}. After a restart or a failover their walks begin anew.
 */
public final class PatternInvalidations {
    private static final StateKey<ServerState, PatternInvalidations> KEY =
            new StateKey<>(server -> new PatternInvalidations(Leases.of(server)));

    /** Prefix of a pattern's note. The note's number is the time of the last call, Unix milliseconds. */
    private static final String WORD = Notes.MATCH;

    /** Most bytes of a pattern. */
    public static final int PATTERN_MAX = 500 - WORD.length();

    /** Most patterns that may wait. */
    private static final int PATTERNS_MAX = 100;

    /** About how many keys a slice visits. */
    private static final int KEYS_AT_ONCE = 200;

    /** Bits of a walk's cursor. */
    private static final int CURSOR_BITS = 52;

    /** How far the walk for a pattern is. */
    public record Progress(int db, byte[] pattern, int percent, long deleted) {}

    private record Ended(byte[] pattern, long atMs) {}

    private static final class Walk {
        final Notes.Note note;
        final byte[] pattern;
        volatile long cursor;
        volatile long deleted;

        /** Whether keys have come that this walk may have passed. */
        volatile boolean isIncomplete;

        Walk(Notes.Note note) {
            this.note = note;
            this.pattern = pattern(note);
        }
    }

    /** Deletes the keys that match. */
    @FunctionalInterface
    public interface Deletion {
        /** Called when a pattern comes. Returns its time: values that were written up to then are out of date. */
        default long begin(long nowMs) {
            return nowMs;
        }

        /** Called when a pattern comes that has a time already. */
        default void resume(long asOfMs) {}

        /** Returns whether a key was deleted. Its partition is locked. */
        boolean delete(Partition partition, int db, Key key, long asOfMs, long nowMs);
    }

    private volatile Deletion deletion = (partition, db, key, _, _) -> partition.delete(db, key);
    private final Leases leases;

    /** The current walk. Only the thread that walks writes it. */
    private volatile @Nullable Walk walk;

    /** The patterns that ended last. Guarded by itself. */
    private final ArrayDeque<Ended> ended = new ArrayDeque<>();

    private PatternInvalidations(Leases leases) {
        this.leases = leases;
    }

    public static PatternInvalidations of(ServerState server) {
        return server.states().get(KEY);
    }

    private static byte[] pattern(Notes.Note note) {
        return note.text().substring(WORD.length()).getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Adds a pattern of at most {@link #PATTERN_MAX} bytes. Returns false if too many wait. All partitions are locked.
     */
    public boolean add(Keyspace keyspace, int db, byte[] pattern, long nowMs) {
        String text = WORD + new String(pattern, StandardCharsets.ISO_8859_1);
        long waitingMs = timeOf(keyspace, db, text);
        // The current walk may have passed new keys, so a waiting note gets another number.
        return (waitingMs != 0 || hasRoom(keyspace))
                && keyspace.note(db, text, deletion.begin(Math.max(nowMs, waitingMs + 1)));
    }

    /**
     * Like {@link #add}, for a pattern that comes with the keys of another shard. It keeps its time, so replicated
     * values that were written afterwards stay.
     */
    public boolean takeOver(Keyspace keyspace, int db, byte[] pattern, long asOfMs) {
        String text = WORD + new String(pattern, StandardCharsets.ISO_8859_1);
        long waitingMs = timeOf(keyspace, db, text);
        deletion.resume(asOfMs);
        if (waitingMs < asOfMs) {
            return (waitingMs != 0 || hasRoom(keyspace)) && keyspace.note(db, text, asOfMs);
        }
        Walk at = walk;
        if (at != null && at.note.db() == db && at.note.text().equals(text)) {
            at.isIncomplete = true;
        }
        return true;
    }

    /** Returns the time of a waiting pattern, or 0. */
    private static long timeOf(Keyspace keyspace, int db, String text) {
        return keyspace.notes().of(WORD).stream()
                .filter(note -> note.db() == db && note.text().equals(text))
                .mapToLong(Notes.Note::number)
                .findAny()
                .orElse(0);
    }

    private static boolean hasRoom(Keyspace keyspace) {
        return keyspace.notes().of(WORD).size() < PATTERNS_MAX;
    }

    /** Sets how keys are deleted. Only the thread of {@link #run} calls {@link Deletion#delete}. */
    public void deletion(Deletion to) {
        deletion = to;
    }

    /** Returns the patterns that wait, and those that ended after a time. */
    public List<byte[]> since(Keyspace keyspace, long ms) {
        List<byte[]> patterns = new ArrayList<>();
        synchronized (ended) {
            ended.stream().filter(each -> each.atMs >= ms).forEach(each -> patterns.add(each.pattern));
        }
        keyspace.notes().of(WORD).forEach(note -> patterns.add(pattern(note)));
        return patterns;
    }

    public List<Progress> progress(Keyspace keyspace) {
        Walk at = walk;
        return keyspace.notes().of(WORD).stream()
                .map(note -> at != null && at.note.equals(note)
                        ? new Progress(
                                note.db(),
                                at.pattern,
                                (int) (100 * (at.cursor >>> CURSOR_BITS - 20) >>> 20),
                                at.deleted)
                        : new Progress(note.db(), pattern(note), 0, 0))
                .toList();
    }

    /**
     * Visits a slice of keys. Called by one thread, which holds no lock.
     *
     * @return whether there is more to do now
     */
    public boolean run(Keyspace keyspace, long nowMs) {
        if (keyspace.isHeld(Keyspace.Hold.REPLICA) || keyspace.isHeld(Keyspace.Hold.LOADING)) {
            walk = null; // a full copy may replace the data, and the rest of a journal may end the pattern
            return false;
        }
        Walk at = walk;
        if (at == null) {
            List<Notes.Note> waiting = keyspace.notes().of(WORD);
            if (waiting.isEmpty()) {
                return false;
            }
            at = new Walk(waiting.getFirst());
            walk = at;
            outdate(keyspace, at);
        }
        if (!keyspace.mayDelete()) {
            return false;
        }
        slice(keyspace, at, nowMs);
        if (at.cursor == 0) {
            end(keyspace, at, nowMs);
            walk = null;
        }
        return true;
    }

    private void slice(Keyspace keyspace, Walk walk, long nowMs) {
        int db = walk.note.db();
        List<byte[]> found = new ArrayList<>();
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
            deleted += delete(keyspace, walk.note, key, name, nowMs) ? 1 : 0;
        }
        walk.deleted = deleted;
        walk.cursor = cursor;
    }

    private void end(Keyspace keyspace, Walk walk, long nowMs) {
        keyspace.lockAll();
        try {
            if (walk.isIncomplete || !keyspace.notes().all().contains(walk.note)) {
                return; // the pattern came again, so it needs another walk
            }
            keyspace.note(walk.note.db(), walk.note.text(), 0);
        } finally {
            keyspace.unlockAll();
        }
        synchronized (ended) {
            ended.add(new Ended(walk.pattern, nowMs));
            if (ended.size() > PATTERNS_MAX) {
                ended.remove();
            }
        }
    }

    /** Ends the leases of matching keys before the walk, because the values that clients are loading are old too. */
    private void outdate(Keyspace keyspace, Walk walk) {
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            partition.lock();
            try {
                leases.outdate(partition, walk.note.db(), walk.pattern);
            } finally {
                partition.unlock();
            }
        }
    }

    private boolean delete(Keyspace keyspace, Notes.Note note, Key key, byte[] name, long nowMs) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            key.set(copy.address(), name.length, keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                return deletion.delete(partition, note.db(), key, note.number(), nowMs);
            } finally {
                partition.unlock();
            }
        }
    }
}
