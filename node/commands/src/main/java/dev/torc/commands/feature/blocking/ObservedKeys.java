package dev.torc.commands.feature.blocking;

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
public final class ObservedKeys implements KeyListener {
    private final Partition partition;

    /** Keys by their hashes. Keys with the same hash are chained. */
    private final Map<Long, ObservedKey> byHash = new HashMap<>();

    private ObservedKeys(Partition partition) {
        this.partition = partition;
    }

    private static @Nullable ObservedKeys of(Partition partition) {
        return (ObservedKeys) partition.listener();
    }

    /** Returns a key, made if no client is interested in it yet. The caller adds an observer or calls {@link #tidy}. */
    static ObservedKey open(Partition partition, int db, long hash, byte[] name) {
        ObservedKeys interests = of(partition);
        if (interests == null) {
            interests = new ObservedKeys(partition);
            partition.listener(interests);
        }
        ObservedKey first = interests.byHash.get(hash);
        for (ObservedKey at = first; at != null; at = at.next) {
            if (at.is(db, name)) {
                return at;
            }
        }
        ObservedKey added = new ObservedKey(partition, db, hash, name, first);
        interests.byHash.put(hash, added);
        return added;
    }

    /** Returns a key, or null if no client is interested in it. */
    static @Nullable ObservedKey find(Partition partition, int db, long hash, long name, int length) {
        ObservedKeys interests = of(partition);
        return interests == null ? null : interests.find(db, hash, name, length);
    }

    private @Nullable ObservedKey find(int db, long hash, long name, int length) {
        ObservedKey at = byHash.get(hash);
        while (at != null && !at.is(db, name, length)) {
            at = at.next;
        }
        return at;
    }

    /** Returns whether a key with this hash has an observer of this owner. */
    static boolean isObserved(Partition partition, int db, long hash, Object owner) {
        ObservedKeys interests = of(partition);
        if (interests != null) {
            for (ObservedKey at = interests.byHash.get(hash); at != null; at = at.next) {
                if (at.db == db && at.observer(owner) != null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Forgets a key that has no observers any more. */
    static void tidy(ObservedKey key) {
        ObservedKeys interests = of(key.partition);
        if (interests != null && key.isEmpty()) {
            interests.remove(key);
        }
    }

    private void remove(ObservedKey key) {
        ObservedKey first = byHash.get(key.hash);
        if (first == key) {
            if (key.next == null) {
                byHash.remove(key.hash);
            } else {
                byHash.put(key.hash, key.next);
            }
        } else {
            for (ObservedKey at = first; at != null; at = at.next) {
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
        ObservedKey key = find(db, hash, name, length);
        if (key != null) {
            key.changed(cause);
        }
    }

    @Override
    public void detailsChanged(int db, long hash, long name, int length) {
        ObservedKey key = find(db, hash, name, length);
        WaitQueue queue = key == null ? null : WaitQueue.of(key);
        if (queue != null) {
            queue.changed(Cause.COMMAND);
        }
    }

    @Override
    public void outdated(int db, long hash, long name, int length) {
        ObservedKey key = find(db, hash, name, length);
        if (key != null) {
            key.outdated();
        }
    }

    @Override
    public void replacing(int db, int by) {
        keysIn(db, by).forEach(ObservedKey::outdated);
        presentIn(db, by).forEach(ObservedKey::leaving);
    }

    @Override
    public void replaced(int db, int by) {
        presentIn(db, by).forEach(ObservedKey::arrived);
    }

    private List<ObservedKey> presentIn(int db, int by) {
        return keysIn(db, by).stream().filter(ObservedKey::isPresent).toList();
    }

    private List<ObservedKey> keysIn(int db, int by) {
        List<ObservedKey> keys = new ArrayList<>();
        for (ObservedKey first : byHash.values()) {
            for (ObservedKey at = first; at != null; at = at.next) {
                if (at.db == db || at.db == by) {
                    keys.add(at);
                }
            }
        }
        return keys;
    }
}
