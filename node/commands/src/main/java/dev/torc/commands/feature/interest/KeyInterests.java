package dev.torc.commands.feature.interest;

import dev.torc.store.Change.Cause;
import dev.torc.store.KeyListener;
import dev.torc.store.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one partition that clients watch, wait for or load. Exists only while there are any, so that other
 * changes cost nothing. Guarded by the partition's lock.
 */
public final class KeyInterests implements KeyListener {
    private final Partition partition;

    /** Keys by their hashes. Keys with the same hash are chained. */
    private final Map<Long, KeyInterest> byHash = new HashMap<>();

    private KeyInterests(Partition partition) {
        this.partition = partition;
    }

    private static @Nullable KeyInterests of(Partition partition) {
        return (KeyInterests) partition.listener();
    }

    /** Returns a key, made if no client is interested in it yet. The caller adds an observer or calls {@link #tidy}. */
    static KeyInterest open(Partition partition, int db, long hash, byte[] name) {
        KeyInterests interests = of(partition);
        if (interests == null) {
            interests = new KeyInterests(partition);
            partition.listener(interests);
        }
        KeyInterest first = interests.byHash.get(hash);
        for (KeyInterest at = first; at != null; at = at.next) {
            if (at.is(db, name)) {
                return at;
            }
        }
        KeyInterest added = new KeyInterest(partition, db, hash, name, first);
        interests.byHash.put(hash, added);
        return added;
    }

    /** Returns a key, or null if no client is interested in it. */
    static @Nullable KeyInterest find(Partition partition, int db, long hash, long name, int length) {
        KeyInterests interests = of(partition);
        return interests == null ? null : interests.find(db, hash, name, length);
    }

    private @Nullable KeyInterest find(int db, long hash, long name, int length) {
        KeyInterest at = byHash.get(hash);
        while (at != null && !at.is(db, name, length)) {
            at = at.next;
        }
        return at;
    }

    /** Returns whether a key with this hash has an observer of this owner. */
    static boolean isObserved(Partition partition, int db, long hash, Object owner) {
        KeyInterests interests = of(partition);
        if (interests != null) {
            for (KeyInterest at = interests.byHash.get(hash); at != null; at = at.next) {
                if (at.db == db && at.observer(owner) != null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Forgets a key that has no observers any more. */
    static void tidy(KeyInterest key) {
        KeyInterests interests = of(key.partition);
        if (interests != null && key.isEmpty()) {
            interests.remove(key);
        }
    }

    private void remove(KeyInterest key) {
        KeyInterest first = byHash.get(key.hash);
        if (first == key) {
            if (key.next == null) {
                byHash.remove(key.hash);
            } else {
                byHash.put(key.hash, key.next);
            }
        } else {
            for (KeyInterest at = first; at != null; at = at.next) {
                if (at.next == key) {
                    at.next = key.next;
                    break;
                }
            }
        }
        if (byHash.isEmpty()) {
            partition.listener(null);
        }
    }

    // ---- events

    @Override
    public void changed(int db, long hash, long name, int length, Cause cause) {
        KeyInterest key = find(db, hash, name, length);
        if (key != null) {
            key.changed(cause);
        }
    }

    @Override
    public void detailsChanged(int db, long hash, long name, int length) {
        KeyInterest key = find(db, hash, name, length);
        WaitQueue queue = key == null ? null : WaitQueue.of(key);
        if (queue != null) {
            queue.changed(Cause.COMMAND);
        }
    }

    @Override
    public void outdated(int db, long hash, long name, int length) {
        KeyInterest key = find(db, hash, name, length);
        if (key != null) {
            key.outdated();
        }
    }

    @Override
    public void replacing(int db, int by) {
        keysIn(db, by).forEach(KeyInterest::outdated);
        presentIn(db, by).forEach(KeyInterest::leaving);
    }

    @Override
    public void replaced(int db, int by) {
        presentIn(db, by).forEach(KeyInterest::arrived);
    }

    private List<KeyInterest> presentIn(int db, int by) {
        return keysIn(db, by).stream().filter(KeyInterest::isPresent).toList();
    }

    private List<KeyInterest> keysIn(int db, int by) {
        List<KeyInterest> keys = new ArrayList<>();
        for (KeyInterest first : byHash.values()) {
            for (KeyInterest at = first; at != null; at = at.next) {
                if (at.db == db || at.db == by) {
                    keys.add(at);
                }
            }
        }
        return keys;
    }
}
