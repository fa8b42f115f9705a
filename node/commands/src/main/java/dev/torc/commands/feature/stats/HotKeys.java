package dev.torc.commands.feature.stats;

import dev.torc.memory.Memory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys that one event loop uses most: a Space-Saving sketch (Metwally, Agrawal, El Abbadi, 2005) over a sample of
 * its commands. Counts decay with a half-life of about {@value #HALF_LIFE_SECONDS} seconds. A {@link HotKeySession}
 * adds costs instead of uses, and lets nothing decay.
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
     * A key and the sum of its weights.
     *
     * @param id hash of key and database
     * @param key in Latin-1, a character a byte
     * @param count the sum at most
     * @param error by how much that may be too high
     */
    public record Entry(long id, int db, String key, long count, long error) {
        /** Returns the part of the count that is certain. */
        public long certain() {
            return count - error;
        }

        /** Returns the uses a second at most, for the counts of a {@link KeySampler}. */
        public double perSecond() {
            return HotKeys.perSecond(count);
        }

        /** Returns the uses a second that are certain, apart from sampling. */
        public double atLeast() {
            return HotKeys.perSecond(certain());
        }

        private Entry plus(Entry other) {
            return new Entry(id, db, key, count + other.count, error + other.error);
        }
    }

    HotKeys() {
        Arrays.setAll(keys, i -> new byte[32]);
    }

    /** Adds one sampled use of a key. */
    void add(long id, int db, long key, int length) {
        add(id, db, key, length, ONE);
    }

    /** Adds a positive weight to a key, such as the time of a command. */
    synchronized void add(long id, int db, long key, int length, long weight) {
        int first = firstPlace(id);
        int least = first;
        for (int i = first; i < first + WAYS; i++) {
            if (ids[i] == id && counts[i] != 0) {
                counts[i] += weight;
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
        counts[least] += weight;
    }

    /** Adds a weight to a key whose name is no longer at hand, if the table still has it. */
    synchronized void addIfThere(long id, long weight) {
        for (int i = firstPlace(id); i < firstPlace(id) + WAYS; i++) {
            if (ids[i] == id && counts[i] != 0) {
                counts[i] += weight;
            }
        }
    }

    private static int firstPlace(long id) {
        return (int) (id >>> 20 & (SETS - 1)) * WAYS;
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
                        counts[i],
                        errors[i]));
            }
        }
        return entries;
    }

    /** Returns the keys of several tables with the sums of their counts, the highest certain count first. */
    public static Stream<Entry> hottest(Stream<HotKeys> tables) {
        return tables
                .flatMap(table -> table.entries().stream())
                .collect(Collectors.toMap(Entry::id, entry -> entry, Entry::plus))
                .values()
                .stream()
                .filter(entry -> entry.certain() > 0)
                .sorted(Comparator.comparingLong(Entry::certain).reversed());
    }

    /** Returns the uses a second at which a count would stay the same. */
    private static double perSecond(long count) {
        return (double) count / ONE / (1 << DECAY_SHIFT) * KeySampler.PERIOD;
    }
}
