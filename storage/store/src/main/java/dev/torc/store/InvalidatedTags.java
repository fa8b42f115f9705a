package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.TagReach;

/**
 * The tags of an {@code INVALIDATE} effect.
 *
 * <pre>
 * value            4 n   the lower halves of their {@link TagHash}es; none at all stands for every tag
 * details          4     the {@link TagReach} of the entries that the origin may have had
 *                  4 n   the upper halves
 * </pre>
 *
 * <p>Earlier versions write no details, and pass over them.
 */
public final class InvalidatedTags {
    private InvalidatedTags() {}

    private static boolean hasDetails(Change effect) {
        return effect.detailsLength() == Integer.BYTES + effect.valueLength();
    }

    /** Returns whether an effect ends all tagged entries. Only earlier versions write that. */
    public static boolean isOfAll(Change effect) {
        return effect.valueLength() == 0;
    }

    /** Returns which keys an effect concerns. 0 says that no entry had any of its tags. */
    public static int reach(Change effect) {
        return hasDetails(effect) && !isOfAll(effect) ? Memory.getInt(effect.details()) : TagReach.ALL;
    }

    public static int count(Change effect) {
        return effect.valueLength() / Integer.BYTES;
    }

    /** Returns the {@link TagHash} of one of an effect's tags. */
    public static long tag(Change effect, int i) {
        long upper = hasDetails(effect) ? Memory.getInt(effect.details() + (i + 1L) * Integer.BYTES) : 0;
        return upper << 32 | TagHash.narrow(Memory.getInt(effect.value() + (long) i * Integer.BYTES));
    }

    /** Returns whether one of an effect's hashes is that of a family. */
    public static boolean hasFamily(Change effect) {
        for (int i = 0; i < count(effect); i++) {
            if (TagHash.isFamily(tag(effect, i))) {
                return true;
            }
        }
        return false;
    }

    /** Returns how many bytes {@link #write} needs for so many tags. */
    static int bytesFor(int count) {
        return (2 * count + 1) * Integer.BYTES;
    }

    /** Writes tags to an address, and makes them an effect's value and details. */
    static Change write(long[] tags, int count, int reach, long to, Change effect) {
        int length = count * Integer.BYTES;
        long details = to + length;
        Memory.putInt(details, reach);
        for (int i = 0; i < count; i++) {
            Memory.putInt(to + (long) i * Integer.BYTES, (int) tags[i]);
            Memory.putInt(details + (i + 1L) * Integer.BYTES, (int) (tags[i] >>> 32));
        }
        return effect.value(0, 0, to, length).details(details, Integer.BYTES + length);
    }
}
