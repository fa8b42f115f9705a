package dev.torc.values.json;

import dev.torc.values.opaque.OpaqueBytes;

/**
 * The hash table of a paged object, which tells where to look for a name. Members are numbered as they are added, and
 * each 64 numbers form a <em>group</em>. A leaf has members of one group, and a member never changes its group. So the
 * table stays right when pages move or split. A slot holds a group and 12 bits of the name's hash.
 *
 * <p>The slot of a removed member stays until the object is built anew. An object of one group has no table.
 */
final class NameTable {
    // Offsets in a paged object's payload: the table's offset, its slots, the members ever added, and the hash's seed.
    static final int TABLE = Pages.ROOT_BYTES;
    static final int SLOTS = TABLE + 4;
    static final int ADDED = TABLE + 8;
    static final int SEED = TABLE + 12;
    static final int HEAD_BYTES = 16;

    static final int GROUP_MEMBERS = 64;

    /** A name that finds no free slot in so many probes gets the table a new seed. */
    static final int PROBES_MAX = 256;

    private static final int GROUP_BITS = 20;

    private NameTable() {}

    static int bytes(OpaqueBytes value, int payload) {
        int slots = value.getInt(payload + SLOTS);
        if (slots < 0 || slots > value.length() / Integer.BYTES) {
            throw Format.damaged("slots of a table", slots, "within the value's length");
        }
        value.address(value.getInt(payload + TABLE), slots * Integer.BYTES);
        return slots * Integer.BYTES;
    }

    /** Returns the number of members that can be added to an object, from its first one on. */
    static int capacity(int tableBytes) {
        return Math.max(GROUP_MEMBERS, tableBytes / Integer.BYTES / 10 * 9);
    }

    /** Returns the offset within a table of the slot that a probe looks at. */
    static int slot(long hash, int probe, int tableBytes) {
        return (int) Math.unsignedMultiplyHigh(Words.mix(hash, probe), tableBytes / Integer.BYTES) * Integer.BYTES;
    }

    /** Returns what the slot of a member holds. A free slot holds 0. */
    static int content(long hash, int number) {
        return (int) hash << GROUP_BITS | (number / GROUP_MEMBERS + 1);
    }

    /** Returns the index of a member, or -1. */
    static int find(OpaqueBytes value, long object, byte[] name, Cursor cursor) {
        int payload = Format.payload(object);
        int bytes = Format.isPaged(Format.tag(object)) ? bytes(value, payload) : 0;
        cursor.open(value, object);
        if (bytes == 0) {
            return cursor.find(name, Format.FLAT_MAX);
        }
        int table = value.getInt(payload + TABLE);
        long hash = Words.hash(value.getInt(payload + SEED), name);
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            int content = value.getInt(table + slot(hash, probe, bytes));
            if (content == 0) {
                break;
            }
            int group = content - content(hash, 0);
            if (group >>> GROUP_BITS == 0 && cursor.seekGroup(group)) {
                int index = cursor.find(name, GROUP_MEMBERS);
                if (index >= 0) {
                    return index;
                }
            }
        }
        return -1;
    }
}
