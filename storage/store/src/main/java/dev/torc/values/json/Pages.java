package dev.torc.values.json;

import dev.torc.values.opaque.OpaqueBytes;

/**
 * Reads the tree of pages that holds a large string or container. A page is a flat value with room to grow. A leaf has
 * some of the children or bytes, and a branch has entries that lead to other pages.
 *
 * <p>An entry states the <em>weight</em> of its page: the bytes of the page and of all that it leads to. Readers check
 * that the parts weigh no more than the whole. So a walk of a damaged value ends within the value's length, even if
 * entries share a page or form a ring. The root's weight also tells how much of a value is garbage.
 */
final class Pages {
    // An entry: the page's offset, the children or string bytes below it, its weight, and its last member's group.
    static final int PAGE = 0;
    static final int COUNT = 4;
    static final int WEIGHT = 8;
    static final int GROUP = 12;
    static final int ENTRY_BYTES = 16;

    /** The payload of a paged value begins with the number of levels above the leaves, and one entry. */
    static final int ROOT_BYTES = 1 + ENTRY_BYTES;

    /** A page begins with the number of bytes that it may take. Its value follows at this offset. */
    static final int VALUE = Integer.BYTES;

    static final int HEAD_BYTES = VALUE + Format.LONG_HEAD;
    static final int ENTRIES_MAX = 32;

    private static final int HEIGHT_MAX = 8;

    private Pages() {}

    static int height(OpaqueBytes value, int payload) {
        int height = value.getByte(payload);
        if (height > HEIGHT_MAX) {
            throw Format.damaged("height of a tree", height, "at most " + HEIGHT_MAX);
        }
        return height;
    }

    static int rootEntry(int payload) {
        return payload + 1;
    }

    static int rootCount(OpaqueBytes value, int payload) {
        return count(value, rootEntry(payload));
    }

    static int count(OpaqueBytes value, int entry) {
        int count = value.getInt(entry + COUNT);
        if (count <= 0 || count > weight(value, entry)) {
            throw Format.damaged("count of a page", count, "from 1 to its weight");
        }
        return count;
    }

    static int weight(OpaqueBytes value, int entry) {
        int weight = value.getInt(entry + WEIGHT);
        if (weight < HEAD_BYTES || weight > value.length()) {
            throw Format.damaged("weight of a page", weight, "within the value's length");
        }
        return weight;
    }

    /** Returns the bytes that a value has outside its payload. */
    static long weightOf(OpaqueBytes value, int tag, int payload) {
        if (!Format.isPaged(tag)) {
            return 0;
        }
        long table = tag == Format.PAGED_OBJECT ? NameTable.bytes(value, payload) : 0;
        return weight(value, rootEntry(payload)) + table;
    }

    /** Returns the same for the value at an offset of a stage, whose pages lie elsewhere and need no check. */
    static long weightOfNew(OpaqueBytes stage, int at) {
        int tag = stage.getByte(at);
        long slots = tag == Format.PAGED_OBJECT ? stage.getInt(at + 1 + NameTable.SLOTS) : 0;
        return Format.isPaged(tag) ? stage.getInt(rootEntry(at + 1) + WEIGHT) + slots * Integer.BYTES : 0;
    }

    /** Returns the offset of an entry's page, whose head lies within the value. */
    static int page(OpaqueBytes value, int entry) {
        int page = value.getInt(entry + PAGE);
        value.address(page, HEAD_BYTES);
        return page;
    }

    static int end(OpaqueBytes value, int page) {
        return Format.end(value, page + VALUE);
    }

    /** Returns the offset of an entry's page, after checking that it is a branch whose entries add up to this one. */
    static int branch(OpaqueBytes value, int entry) {
        int page = page(value, entry);
        int end = end(value, page);
        int entries = value.getInt(page + HEAD_BYTES - Integer.BYTES);
        if (value.getByte(page + VALUE) != Format.BRANCH
                || entries > ENTRIES_MAX
                || end - page - HEAD_BYTES != (long) entries * ENTRY_BYTES) {
            throw Format.damaged("page", page, "a branch");
        }
        long count = 0;
        long weight = (long) end - page;
        for (int at = page + HEAD_BYTES; at < end; at += ENTRY_BYTES) {
            count += count(value, at);
            weight += value.getInt(at + WEIGHT);
        }
        if (count != count(value, entry)
                || weight != weight(value, entry)
                || value.getInt(end - ENTRY_BYTES + GROUP) != value.getInt(entry + GROUP)) {
            throw Format.damaged("branch", page, "entries that add up to its own");
        }
        return page;
    }
}
