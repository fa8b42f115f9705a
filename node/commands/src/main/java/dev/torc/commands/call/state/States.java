package dev.torc.commands.call.state;

import java.util.Arrays;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The features' states for one owner. Any thread. A look-up searches a short list, so code that runs for each command
 * looks up once and keeps the result in a final field.
 *
 * @param <O> the owner
 */
public final class States<O> {
    private static final Object[] NONE = {};

    private final O owner;

    /** Keys, each followed by its state. The array is replaced and never changed. */
    private volatile Object[] entries = NONE;

    public States(O owner) {
        this.owner = owner;
    }

    /** Returns the feature's state, created now if there is none. */
    public <T> T get(StateKey<O, T> key) {
        T found = find(key);
        return found != null ? found : make(key);
    }

    private synchronized <T> T make(StateKey<O, T> key) {
        T found = find(key);
        if (found == null) {
            found = key.make(owner);
            set(key, found);
        }
        return found;
    }

    /** Returns the feature's state, or null. */
    @SuppressWarnings("unchecked") // only set() writes, a state behind its key
    public <T> @Nullable T find(StateKey<O, T> key) {
        Object[] now = entries;
        for (int i = 0; i < now.length; i += 2) {
            if (now[i] == key) {
                return (T) now[i + 1];
            }
        }
        return null;
    }

    /** Replaces the feature's state, or removes it if null. */
    public synchronized <T> void set(StateKey<O, T> key, @Nullable T state) {
        Object[] now = entries;
        int at = 0;
        while (at < now.length && now[at] != key) {
            at += 2;
        }
        boolean known = at < now.length;
        if (state != null) {
            Object[] next = Arrays.copyOf(now, known ? now.length : now.length + 2);
            next[at] = key;
            next[at + 1] = state;
            entries = next;
        } else if (known) {
            Object[] next = Arrays.copyOf(now, now.length - 2);
            System.arraycopy(now, at + 2, next, at, next.length - at);
            entries = next;
        }
    }

    /** Returns the sum of a value over all states of one type. */
    public <T> long sum(Class<T> type, ToLongFunction<T> value) {
        long sum = 0;
        Object[] now = entries;
        for (int i = 1; i < now.length; i += 2) {
            if (type.isInstance(now[i])) {
                sum += value.applyAsLong(type.cast(now[i]));
            }
        }
        return sum;
    }
}
