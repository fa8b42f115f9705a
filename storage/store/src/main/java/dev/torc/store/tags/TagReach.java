package dev.torc.store.tags;

import dev.torc.memory.Memory;

/**
 * Says in 32 bits which keys may have a tag. The reach of several keys is the union of their bits.
 *
 * <pre>
 * bits  0 to 15  the key's <em>area</em>: its sixteenth of the hash slots, which is whole partitions on every server
 *      16 to 31  two bits for the key's <em>family</em>: its name up to the first colon
 * </pre>
 */
public final class TagReach {
    /** The reach of all keys. */
    public static final int ALL = -1;

    public static final int AREAS = 16;

    /** Only so many bytes of a name are searched for a colon. */
    private static final int FAMILY_BYTES_MAX = 32;

    private TagReach() {}

    public static int of(long hash, long key, int keyLength) {
        int name = 0;
        for (int i = 0; i < Math.min(keyLength, FAMILY_BYTES_MAX); i++) {
            byte next = Memory.getByte(key + i);
            if (next == ':') {
                return 1 << areaOf(hash) | family(name);
            }
            name = 31 * name + next;
        }
        return 1 << areaOf(hash);
    }

    private static int family(int name) {
        int mixed = name * 0x9E3779B9;
        return (1 << (mixed >>> 28) | 1 << (mixed >>> 24 & 15)) << AREAS;
    }

    /** Returns whether a key within a reach may begin with a prefix. */
    public static boolean mayBeginWith(int reach, byte[] prefix) {
        int name = 0;
        for (int i = 0; i < Math.min(prefix.length, FAMILY_BYTES_MAX); i++) {
            if (prefix[i] == ':') {
                return (reach & family(name)) == family(name);
            }
            name = 31 * name + prefix[i];
        }
        return reach != 0;
    }

    /** Returns the areas of a reach, one bit each. */
    public static int areas(int reach) {
        return reach & (1 << AREAS) - 1;
    }

    /** Returns the area of a key's hash. */
    public static int areaOf(long hash) {
        return (int) (hash >>> 60);
    }
}
