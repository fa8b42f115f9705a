package dev.torc.commands.feature.stats;

import dev.torc.memory.Memory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The keys that one event loop uses most: a Space-Saving sketch (Metwally, Agrawal, El Abbadi, 2005) over a sample of
 * its commands. Counts decay with a half-life of about {@value #HALF_LIFE_SECONDS} seconds.
 *
 * <p>The table is set-associative. A key's hash selects a set with {@value #WAYS} places, and a new key replaces the
 * one with the least count there, whose count becomes its error. So an update searches one set only. A key with more
 * than 1/{@value #SETS} of all commands is always kept, and in practice one with a tenth of that.
 *
 * <p>The loop adds and decays; other threads read copies. All use the object's monitor, which is hardly ever contended,
 * because only one command in {@link KeySampler#PERIOD} comes here.
 */
public final class HotKeys {
    private static final int SETS = 64;
    private static final int WAYS = 8;

    /** The count of one sample. Counts are fixed-point numbers, so that small ones decay too. */
    private static final long ONE = 1 << 16;

    /** Each second takes away 1/16 of a count. */
    private static final int DECAY_SHIFT = 4;

    static final int HALF_LIFE_SECONDS = 11;

    private final long[] ids = new long[SETS * WAYS];
    private final long[] counts = new long[SETS * WAYS];
    private final long[] errors = new long[SETS * WAYS];
    private final int[] databases = new int[SETS * WAYS];
    private final byte[][] keys = new byte[SETS * WAYS][];
    private final int[] keyLengths = new int[SETS * WAYS];

    /**
     * A key and how often it is used.
     *
     * @param id hash of key and database
     * @param key in Latin-1, a character a byte
     * @param perSecond uses a second at most, averaged over the half-life
     * @param errorPerSecond by how much that may be too high, apart from sampling
     */
    public record Entry(long id, int db, String key, double perSecond, double errorPerSecond) {
        /** Returns the uses a second that are certain. */
        public double atLeast() {
            return perSecond - errorPerSecond;
        }
    }

    HotKeys() {
        Arrays.setAll(keys, i -> new byte[32]);
    }

    /** Adds one sampled use of a key. */
    synchronized void add(long id, int db, long key, int length) {
        int first = (int) (id >>> 20 & (SETS - 1)) * WAYS;
        int least = first;
        for (int i = first; i < first + WAYS; i++) {
            if (ids[i] == id && counts[i] != 0) {
                counts[i] += ONE;
                return;
            }
            if (counts[i] < counts[least]) {
                least = i;
            }
        }
        if (keys[least].length < length) {
            keys[least] = new byte[length];
        }
        Memory.copy(key, keys[least], 0, length);
        keyLengths[least] = length;
        ids[least] = id;
        databases[least] = db;
        errors[least] = counts[least];
        counts[least] += ONE;
    }

    /** Lets all counts decay; called once a second. */
    synchronized void decay() {
        for (int i = 0; i < counts.length; i++) {
            counts[i] = decayed(counts[i]);
            errors[i] = decayed(errors[i]);
        }
    }

    /** Returns a count after a second's decay, rounded down, so that unused keys vanish. */
    private static long decayed(long count) {
        return count - ((count + (1 << DECAY_SHIFT) - 1) >> DECAY_SHIFT);
    }

    /** Returns all keys of the table in no order. */
    public synchronized List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                entries.add(new Entry(
                        ids[i],
                        databases[i],
                        new String(keys[i], 0, keyLengths[i], StandardCharsets.ISO_8859_1),
                        perSecond(counts[i]),
                        perSecond(errors[i])));
            }
        }
        return entries;
    }

    /** Returns the uses a second at which a count would stay the same. */
    private static double perSecond(long count) {
        return (double) count / ONE / (1 << DECAY_SHIFT) * KeySampler.PERIOD;
    }
}
