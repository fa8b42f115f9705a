package dev.torc.journal;

import dev.torc.journal.MissingKeys.Name;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.storage.Storage;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.CollectionView;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.stream.StreamCheck;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;

/**
 * Applies a journal's changes to its base, and removes each key that a change does not fit. Such a key is
 * <em>damage</em>, with one exception.
 *
 * <p>Earlier versions wrote <em>inexact</em> bases: they left out keys whose tag was invalidated while the base was
 * written. The journal may change these keys before it invalidates them. So a misfit is <em>excused</em> if the base is
 * inexact, the base did not have the key, and an invalidation follows.
 *
 * <p>Threads: those of a {@link Replay}, and the caller's before and after it.
 */
public final class CheckedReplay implements Replay.Applier {
    private static final int SHOWN_MAX = 20;
    private static final int KEY_SHOWN_MAX = 100;

    /** Number of words in {@link #created}. */
    private static final int WORDS = 1 << 18;

    private final Keyspace keyspace;
    private final Replay.Applier applier;
    private final boolean isExact;
    private final MissingKeys lacking = new MissingKeys();

    /** One bit for each hash of a key that a change found missing. Keys may share a bit. */
    private final AtomicLongArray created;

    /** The reasons of misfits that the next invalidation excuses. */
    private final Map<Name, String> waiting = new ConcurrentHashMap<>();

    private final Map<Name, String> damaged = new ConcurrentHashMap<>();
    private final Set<Name> excused = ConcurrentHashMap.newKeySet();

    /** Whether an earlier version has changed a stream. After DEBUG RELOAD, such changes did not fit the files. */
    private volatile boolean hasUnsureStreams;

    private boolean hasInvalidations;

    /** @param keyspace has the base's keys */
    public CheckedReplay(Keyspace keyspace, Replay.Applier applier, boolean isExact) {
        this.keyspace = keyspace;
        this.applier = applier;
        this.isExact = isExact;
        this.created = new AtomicLongArray(isExact ? 0 : WORDS);
    }

    /** Looks for the keys that an inexact base lacks. Call this before the first change. */
    public void prepare(Storage storage, long base, long voidFrom) throws IOException {
        if (!isExact) {
            Key key = new Key();
            KeysBeforeBase.find(storage, base, voidFrom, change -> exists(change, key))
                    .forEach((name, tags) -> {
                        lacking.add(name, tags);
                        excused.add(name);
                    });
        }
    }

    @Override
    public void apply(Change change, Key key, long nowMs) {
        if (ChangeReplay.concernsAllKeys(change)) {
            applier.apply(change, key, nowMs);
            lacking.follow(change);
            if (change.effect() == Change.Effect.INVALIDATE) {
                hasInvalidations = true;
                excused.addAll(waiting.keySet());
                waiting.clear();
            }
        } else if (!lacking.skips(change)) {
            applyToKey(change, key, nowMs);
        }
    }

    /** Only after an inexact base does it matter which misfits came before an invalidation. */
    @Override
    public boolean needsBarriers() {
        return !isExact;
    }

    private void applyToKey(Change change, Key key, long nowMs) {
        boolean isUnsure = change.sizeBefore() == Change.UNKNOWN
                && (change.effect() == Change.Effect.EDIT || change.effect() == Change.Effect.SET_RANGE);
        if (isUnsure && change.type() == Record.STREAM && !hasUnsureStreams) {
            hasUnsureStreams = true;
        }
        if (isUnsure && !isExact && !exists(change, key)) {
            created.accumulateAndGet(word(key), 1L << key.hash(), (bits, bit) -> bits | bit);
        }
        try {
            applier.apply(change, key, nowMs);
        } catch (DivergedValueException e) {
            Name name = Name.of(change);
            remove(name);
            lacking.add(name, Set.of());
            if (!isUnsure || !excused.contains(name)) {
                (isUnsure && wasCreated(key) ? waiting : damaged).putIfAbsent(name, String.valueOf(e.getMessage()));
            }
        }
    }

    private static int word(Key key) {
        return (int) (key.hash() >>> 6) & WORDS - 1;
    }

    private boolean wasCreated(Key key) {
        return !isExact && (created.get(word(key)) & 1L << key.hash()) != 0;
    }

    private boolean exists(Change change, Key key) {
        Partition partition = keyspace.partitionOf(key.set(change.key(), change.keyLength(), keyspace.hasher()));
        int db = keyspace.inner(change.db());
        return partition.callLocked(() -> db <= keyspace.hidden() && partition.findDeadOrAlive(db, key) != 0);
    }

    /** Deletes a key. Returns whether a change of the journal may have created it. */
    private boolean remove(Name name) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(name.key())) {
            Key key = new Key();
            Change delete = new Change().begin(Change.Effect.DELETE, Change.Cause.COMMAND, name.db(), 0);
            applier.apply(delete.key(bytes.address(), name.key().length()), key, 0);
            return wasCreated(key);
        }
    }

    /** Call this after the last change. */
    public void finish() {
        damaged.putAll(waiting);
        if (hasUnsureStreams) {
            brokenStreams().forEach((name, problem) -> {
                if (remove(name) && hasInvalidations) {
                    excused.add(name);
                } else {
                    damaged.putIfAbsent(name, problem);
                }
            });
        }
    }

    private Map<Name, String> brokenStreams() {
        Map<Name, String> broken = new HashMap<>();
        StreamCheck check = new StreamCheck();
        CollectionView view = new CollectionView();
        keyspace.runAllLocked(() -> {
            for (int i = 0; i < keyspace.databases() * keyspace.partitions(); i++) {
                int db = i / keyspace.partitions();
                Partition partition = keyspace.partition(i % keyspace.partitions());
                keyspace.walks().forEach(partition, db, Long.MIN_VALUE, record -> {
                    String problem =
                            Record.type(record) == Record.STREAM ? check.problem(view.open(partition, record)) : "";
                    if (!problem.isEmpty()) {
                        long layout = Record.layout(record);
                        String key = Memory.toLatin1(Record.keyAddress(record, layout), Record.keyLength(layout));
                        broken.put(new Name(db, key), problem);
                    }
                });
            }
        });
        return broken;
    }

    /** Returns the number of keys that an inexact base lacks, as far as that is known. */
    public int excused() {
        return excused.size();
    }

    /** Describes the damaged keys. Returns an empty string if there are none. */
    public String damage() {
        if (damaged.isEmpty()) {
            return "";
        }
        return damaged.entrySet().stream()
                .map(each -> shown(each.getKey()) + ": " + each.getValue())
                .sorted()
                .limit(SHOWN_MAX)
                .collect(Collectors.joining(
                        "; ",
                        "changes do not fit " + damaged.size() + (damaged.size() == 1 ? " key: " : " keys: "),
                        ""));
    }

    private static String shown(Name name) {
        String start = name.key().substring(0, Math.min(name.key().length(), KEY_SHOWN_MAX));
        return "'" + start.replaceAll("[^ -~]", "?") + "' of database " + name.db();
    }
}
