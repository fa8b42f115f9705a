package dev.torc.proxy.hotkeys;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.memory.Memory;
import dev.torc.proxy.resp.CommandWords;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Counts answered writes by the hash of their keys. If the count is the same as before a value was requested, the value
 * is newer than all writes of the proxy's clients. Keys with equal hashes share a count, so some only seem to have been
 * written. All event loops share this object.
 */
public final class WrittenKeys {
    /** Number of hashes. Each hash is below it. */
    static final int HASHES = 1 << 16;

    public static final int[] NONE = {};

    /** Stands for all keys, for commands that may write any key. */
    @SuppressWarnings("MutablePublicArray") // never written; a copy would allocate on the path of a request
    public static final int[] ALL = {HASHES};

    private static final int JOINED_MAX = 256;

    private final AtomicIntegerArray writes = new AtomicIntegerArray(HASHES + 1);

    public static int hash(long key, int length) {
        int hash = 0;
        for (int i = 0; i < length; i++) {
            hash = 31 * hash + Memory.getByte(key + i);
        }
        hash *= 0x9E3779B9;
        return hash >>> 16;
    }

    /** Returns the hashes of the keys that a command may write. */
    public static int[] of(CommandSpec spec, CommandWords words, KeyPositions keys) {
        if (spec.isReadonly()) {
            return NONE;
        }
        if (!KeyFinder.find(spec, words, keys) || keys.count() == 0) {
            return spec.isWrite() || spec.hasMovableKeys() || spec.name().equals("invalidate") ? ALL : NONE;
        }
        int[] hashes = new int[keys.count()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = hash(words.address(keys.position(i)), words.length(keys.position(i)));
        }
        return hashes;
    }

    private static boolean isAll(int[] hashes) {
        return hashes.length == 1 && hashes[0] == HASHES;
    }

    /** Returns the hashes of two commands together. */
    public static int[] join(int[] some, int[] more) {
        if (some.length == 0 || isAll(more)) {
            return more;
        }
        if (more.length == 0 || isAll(some)) {
            return some;
        }
        if (some.length + more.length > JOINED_MAX) {
            return ALL;
        }
        int[] both = Arrays.copyOf(some, some.length + more.length);
        System.arraycopy(more, 0, both, some.length, more.length);
        return both;
    }

    /** Returns how often keys with this hash were written. The number starts anew after four billion writes. */
    int count(int hash) {
        return writes.get(hash) + writes.get(HASHES);
    }

    /** Counts a write that has ended. Must be called before the client gets the reply. */
    public void written(int[] hashes) {
        for (int hash : hashes) {
            writes.incrementAndGet(hash);
        }
    }
}
