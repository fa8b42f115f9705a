package dev.torc.jcache;

import static java.util.Objects.requireNonNull;

import dev.torc.client.Stored;
import dev.torc.jcache.ProcessedEntry.Fate;
import java.util.function.Function;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.event.EventType;
import javax.cache.expiry.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Operations that depend on an entry's state. An operation finds the entry, decides, and writes it if it is still the
 * same; otherwise it begins again. Then the listeners hear of it.
 *
 * @param source whose entries they are, for the listeners
 */
record Changes<K, V>(
        Cache<K, V> source,
        Entries<K, V> entries,
        Expiry expiry,
        Customizations<K, V> customizations,
        Listeners<K, V> listeners,
        Counts counts) {
    /** How often an operation begins again because others have changed its entry. */
    private static final int ATTEMPTS_MAX = 1000;

    /** What an operation has decided about an entry, and what it returns. */
    record Decision<V, R>(Fate fate, @Nullable V value, R result) {
        static <V, R> Decision<V, R> leave(R result) {
            return new Decision<>(Fate.UNTOUCHED, null, result);
        }

        static <V, R> Decision<V, R> read(R result) {
            return new Decision<>(Fate.READ, null, result);
        }

        static <V, R> Decision<V, R> set(V value, R result) {
            return new Decision<>(Fate.SET, value, result);
        }

        static <V, R> Decision<V, R> remove(R result) {
            return new Decision<>(Fate.REMOVED, null, result);
        }
    }

    /** Finds the entry, decides, and writes it; again if somebody has changed it meanwhile. */
    <R> R change(K key, Function<@Nullable V, Decision<V, R>> decide) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Stored<V> found = entries.find(key);
            V old = found == null ? null : found.value();
            Decision<V, R> decision = decide.apply(old);
            if (carryOut(key, found, old, decision)) {
                return decision.result();
            }
        }
        throw new CacheException("The entry changed " + ATTEMPTS_MAX + " times while it was being changed: " + key);
    }

    private boolean carryOut(K key, @Nullable Stored<V> found, @Nullable V old, Decision<V, ?> decision) {
        return switch (decision.fate()) {
            case UNTOUCHED -> true;
            case READ -> {
                accessed(key);
                yield true;
            }
            case REMOVED -> {
                customizations.delete(key);
                yield end(key, found, old, EventType.REMOVED);
            }
            default -> {
                V value = requireNonNull(decision.value());
                if (decision.fate() == Fate.SET) {
                    customizations.write(key, value);
                }
                yield store(key, found, old, value, decision.fate() == Fate.LOADED);
            }
        };
    }

    private boolean store(K key, @Nullable Stored<V> found, @Nullable V old, V value, boolean loaded) {
        Duration time = old == null ? expiry.forCreation() : expiry.forUpdate();
        if (time != null && time.isZero()) {
            // It has expired before it was there: an old value goes, a new one never comes.
            return end(key, found, old, EventType.EXPIRED);
        }
        if (!entries.replace(key, found, value, time)) {
            return false;
        }
        if (!loaded) {
            counts.puts(1);
        }
        listeners.tell(new Event<>(source, old == null ? EventType.CREATED : EventType.UPDATED, key, value, old));
        return true;
    }

    /** Removes an entry and tells the listeners. Returns false if somebody has changed it since it was found. */
    private boolean end(K key, @Nullable Stored<V> found, @Nullable V old, EventType why) {
        if (found != null && !entries.remove(key, found)) {
            return false;
        }
        // An entry has no value here if another version of the program has written it.
        if (old != null) {
            counts.removals(why == EventType.REMOVED ? 1 : 0);
            listeners.tell(new Event<>(source, why, key, old, old));
        }
        return true;
    }

    /** Called after a read of an entry: the expiry policy may give the entry more time, or end it. */
    void accessed(K key) {
        Duration time = expiry.forAccess();
        if (time != null) {
            entries.expire(key, time);
        }
    }

    /** Stores a loaded value, unless the entry has got another one meanwhile. */
    void addLoaded(K key, V value) {
        store(key, null, null, value, true);
    }

    /** Removes an entry of which the writer knows already. */
    void drop(K key) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Stored<V> found = entries.find(key);
            if (found == null || end(key, found, found.value(), EventType.REMOVED)) {
                return;
            }
        }
        throw new CacheException("The entry changed " + ATTEMPTS_MAX + " times while it was being removed: " + key);
    }
}
