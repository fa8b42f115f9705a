package dev.torc.values.json;

import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Cuts flat values into {@link Pages}. The values stand in a buffer, the <em>stage</em>, where each large one is
 * replaced by the root of its tree. The pages of a new document gather at the stage's end, and those of an edited one
 * go into its patch. The entries of finished pages wait on a stack until their branch is written.
 */
final class Pager {
    /** Stands for the old page of a value that is new. Its pages get no room to grow. */
    static final int NEW_VALUE = 0;

    /** Stands for the old page where a tree gets a further one. */
    static final int NEW_PAGE = -1;

    /** A leaf is filled up to this many bytes, and is split when edits have made it twice as large. */
    private static final int LEAF_BYTES = 2048;

    private static final int LEAF_CHILDREN = 256;
    private static final int SEEDS_MAX = 8;
    private static final int FIELDS = Pages.ENTRY_BYTES / Integer.BYTES;

    private final OpaqueBuffer stage;
    private OpaqueBytes old;
    private @Nullable Patch patch;

    /** The distance by which the pages of a new document move when it is finished. */
    private int shift;

    private int[] entries = new int[FIELDS * Pages.ENTRIES_MAX];
    private int top;

    /** The page that the next one replaces, {@link #NEW_VALUE} or {@link #NEW_PAGE}. */
    private int replaced;

    private int lastPageBytes;

    Pager(OpaqueBuffer stage) {
        this.stage = stage;
        this.old = stage;
    }

    boolean uses(OpaqueBuffer buffer) {
        return stage == buffer;
    }

    /** Sends all further pages into the patch of a value. */
    Pager patching(OpaqueBytes value, Patch into) {
        old = value;
        patch = into;
        return this;
    }

    /** Turns the stage into the document whose root is the flat value that ends it. */
    void finishDocument(int root) {
        int end = stage.length();
        if (end - root <= Format.FLAT_MAX) {
            stage.move(root, Format.ROOT, end - root);
            stage.truncate(Format.ROOT + end - root);
            return;
        }
        int pages = Format.end(stage, pagedTag(Format.kind(stage.getByte(root))), Format.ROOT + 1);
        top = 0;
        shift = end - pages;
        spread(root, Format.ROOT);
        stage.move(end, pages, stage.length() - end);
        stage.truncate(stage.length() - shift);
    }

    /** Cuts the value that ends the stage into pages, if it is large. */
    void settle(int at) {
        stage.truncate(spread(at, at));
    }

    /** Writes the stored form of a value at its own offset or before it, and returns the offset after that. */
    private int spread(int at, int to) {
        int end = Format.end(stage, at);
        if (end - at <= Format.FLAT_MAX) {
            return move(at, end, to);
        }
        int tag = stage.getByte(at);
        JsonKind kind = Format.kind(tag);
        int body = Format.body(tag, at + 1);
        int filled = kind == JsonKind.STRING ? end : body;
        int count = 0;
        for (int child = filled; child < end; count++) {
            int value = kind == JsonKind.OBJECT ? Format.end(stage, child) : child;
            int next = Format.end(stage, value);
            filled = next - value <= Format.FLAT_MAX
                    ? move(child, next, filled)
                    : spread(value, move(child, value, filled));
            child = next;
        }
        return tree(kind, body, filled, count, to);
    }

    private int move(int from, int end, int to) {
        if (from != to) {
            stage.move(from, to, end - from);
        }
        return to + end - from;
    }

    /** Makes a tree of children in their stored form, writes its root at an offset, and returns the root's end. */
    int tree(JsonKind kind, int from, int end, int count, int to) {
        int mark = top;
        leaves(kind, from, end, 0, NEW_VALUE, true);
        if (kind != JsonKind.OBJECT || count == 0) {
            return root(kind, mark, 0, NEW_VALUE, to);
        }
        // An object that edits have outgrown is likely to grow further.
        int slots = count <= NameTable.GROUP_MEMBERS ? 0 : patch == null ? count + count / 3 : 2 * count;
        int start = stage.length();
        int seed = slots == 0 ? 0 : addTable(from, end, slots * Integer.BYTES);
        int table = slots == 0 ? 0 : place(start, slots * Integer.BYTES);
        int rootEnd = root(kind, mark, 0, NEW_VALUE, to);
        stage.putInt(to + 1 + NameTable.TABLE, table);
        stage.putInt(to + 1 + NameTable.SLOTS, slots);
        stage.putInt(to + 1 + NameTable.ADDED, count);
        stage.putInt(to + 1 + NameTable.SEED, seed);
        return rootEnd;
    }

    /** Adds the table of some members to the stage, and returns its seed. */
    private int addTable(int from, int end, int bytes) {
        // The seed depends on all names, so nobody can choose names that collide.
        long seed = 0;
        for (int at = from; at < end; at = next(JsonKind.OBJECT, at)) {
            seed = hashName(seed, at);
        }
        int table = stage.extend(bytes);
        for (int attempt = 0; attempt < SEEDS_MAX; attempt++) {
            if (fillTable(from, end, (int) seed + attempt, stage.address(table, bytes), bytes)) {
                return (int) seed + attempt;
            }
        }
        throw Format.damaged("object with colliding names", from, "each name once");
    }

    private boolean fillTable(int from, int end, int seed, long table, int bytes) {
        Memory.fill(table, bytes, 0);
        for (int at = from, number = 0; at < end; at = next(JsonKind.OBJECT, at), number++) {
            long hash = hashName(seed, at);
            int probe = 0;
            while (Memory.getInt(table + NameTable.slot(hash, probe, bytes)) != 0) {
                if (++probe == NameTable.PROBES_MAX) {
                    return false;
                }
            }
            Memory.putInt(table + NameTable.slot(hash, probe, bytes), NameTable.content(hash, number));
        }
        return true;
    }

    private long hashName(long seed, int at) {
        int body = Format.body(stage.getByte(at), at + 1);
        int length = Format.end(stage, at) - body;
        return Words.hash(seed, stage.address(body, length), length);
    }

    private int next(JsonKind kind, int child) {
        return Format.end(stage, kind == JsonKind.OBJECT ? Format.end(stage, child) : child);
    }

    /** Returns the present height of the stack of entries. */
    int mark() {
        return top;
    }

    /** Pushes an entry of the old value, whose page stays as it is. */
    void keep(int entry) {
        push(
                old.getInt(entry + Pages.PAGE),
                old.getInt(entry + Pages.COUNT),
                old.getInt(entry + Pages.WEIGHT),
                old.getInt(entry + Pages.GROUP));
    }

    private void push(int page, int count, int weight, int group) {
        if (top == entries.length) {
            entries = Arrays.copyOf(entries, 2 * top);
        }
        entries[top++] = page;
        entries[top++] = count;
        entries[top++] = weight;
        entries[top++] = group;
    }

    /**
     * Writes children in their stored form, or a string's bytes, as leaves, and pushes their entries.
     *
     * @param number the number of the first member, see {@link NameTable}
     * @param oldPage the page that the first leaf may overwrite
     * @param isLast whether these leaves end their tree. Then they are filled one by one, which suits appends.
     */
    void leaves(JsonKind kind, int from, int end, int number, int oldPage, boolean isLast) {
        replaced = oldPage;
        int bytesMax = LEAF_BYTES;
        int countMax = LEAF_CHILDREN;
        if (!isLast && from < end) {
            int count = 0;
            for (int at = from; at < end; at = next(kind, at)) {
                count++;
            }
            int pages = Math.max(Math.ceilDiv(end - from, 2 * LEAF_BYTES), Math.ceilDiv(count, LEAF_CHILDREN));
            bytesMax = pages == 1 ? end - from : Math.ceilDiv(end - from, pages);
            countMax = Math.ceilDiv(count, pages);
        }
        for (int at = from, first = number; at < end; ) {
            int group = kind == JsonKind.OBJECT ? first / NameTable.GROUP_MEMBERS : 0;
            int most = kind == JsonKind.OBJECT ? (group + 1) * NameTable.GROUP_MEMBERS - first : countMax;
            int count = kind == JsonKind.STRING ? Math.min(bytesMax, end - at) : 0;
            int stop = at + count;
            long below = 0;
            for (; stop < end && stop - at < bytesMax && count < most; count++) {
                int value = kind == JsonKind.OBJECT ? Format.end(stage, stop) : stop;
                below += Pages.weightOfNew(stage, value);
                stop = Format.end(stage, value);
            }
            int start = stage.extend(Pages.HEAD_BYTES);
            stage.add(stage, at, stop - at);
            finishPage(start, Flat.longTag(kind), count, count, (int) below, group, stop == end);
            at = stop;
            first += count;
        }
    }

    /** Writes the entries above a mark as branches, and pushes the entries of these instead. */
    void branches(int mark, int oldPage, boolean isLast) {
        replaced = oldPage;
        int end = top;
        int all = (end - mark) / FIELDS;
        int each = isLast || all == 0 ? Pages.ENTRIES_MAX : Math.ceilDiv(all, Math.ceilDiv(all, Pages.ENTRIES_MAX));
        top = mark;
        for (int at = mark; at < end; at += each * FIELDS) {
            int stop = Math.min(end, at + each * FIELDS);
            int start = stage.extend(Pages.HEAD_BYTES);
            int count = 0;
            int below = 0;
            for (int entry = at; entry < stop; entry += FIELDS) {
                putEntry(entry, stage.extend(Pages.ENTRY_BYTES));
                count += entries[entry + Pages.COUNT / Integer.BYTES];
                below += entries[entry + Pages.WEIGHT / Integer.BYTES];
            }
            int group = entries[stop - FIELDS + Pages.GROUP / Integer.BYTES];
            finishPage(start, Format.BRANCH, (stop - at) / FIELDS, count, below, group, stop == end);
        }
    }

    private void putEntry(int entry, int to) {
        for (int field = 0; field < FIELDS; field++) {
            stage.putInt(to + field * Integer.BYTES, entries[entry + field]);
        }
    }

    /**
     * Joins the entries above a mark into one tree, writes its root at an offset, and returns the root's end. Without
     * entries, it writes an empty flat value.
     */
    int root(JsonKind kind, int mark, int height, int oldPage, int to) {
        if (top == mark) {
            stage.truncate(to);
            Flat.close(stage, stage.extend(Format.LONG_HEAD), kind, 0);
            return stage.length();
        }
        int levels = height;
        for (; top - mark > FIELDS; levels++) {
            branches(mark, oldPage, true);
        }
        int end = Format.end(stage, pagedTag(kind), to + 1);
        stage.extend(Math.max(0, end - stage.length()));
        stage.putByte(to, pagedTag(kind));
        stage.putByte(to + 1, levels);
        putEntry(mark, Pages.rootEntry(to + 1));
        top = mark;
        return end;
    }

    private static int pagedTag(JsonKind kind) {
        return Format.PAGED_STRING + Flat.longTag(kind) - Format.STRING;
    }

    /** Gives the page that ends the stage its head and its place, and pushes its entry. */
    private void finishPage(int start, int tag, int children, int count, int below, int group, boolean mayGrow) {
        int length = stage.length() - start - Pages.HEAD_BYTES;
        Flat.putLongHead(stage.address(start + Pages.VALUE, Format.LONG_HEAD), tag, length, children);
        if (tag == Format.ARRAY) {
            stage.truncate(Flat.pack(stage, start + Pages.VALUE, stage.length(), children));
        }
        int bytes = stage.length() - start;
        int page = replaced;
        if (page > 0 && bytes <= old.getInt(page)) {
            stage.putInt(start, old.getInt(page));
            overwrite(start, page);
            stage.truncate(start);
        } else {
            int room = mayGrow && page != NEW_VALUE ? roomFor(bytes) : bytes;
            stage.putInt(start, room);
            page = place(start, room);
        }
        replaced = replaced == NEW_VALUE ? NEW_VALUE : NEW_PAGE;
        lastPageBytes = bytes;
        push(page, count, bytes + below, group);
    }

    /** A page that has grown may double, and one that follows another may get as large as that, up to a full leaf. */
    private int roomFor(int bytes) {
        int expected = Math.max(2 * bytes, replaced == NEW_PAGE ? lastPageBytes + lastPageBytes / 8 : 0);
        return Math.min(expected, Math.max(bytes, LEAF_BYTES) + LEAF_BYTES / 8);
    }

    /** Adds the bytes from an offset to the stage's end to the document, and returns their offset there. */
    private int place(int start, int room) {
        if (patch == null) {
            return start - shift;
        }
        int offset = patch.grow(room);
        patch.put(offset, stage, start, stage.length() - start);
        stage.truncate(start);
        return offset;
    }

    /** Patches the old value at an offset with the bytes from another offset to the stage's end, where they differ. */
    void overwrite(int start, int offset) {
        int length = stage.length() - start;
        long before = old.address(offset, length);
        long after = stage.address(start, length);
        for (int at = 0; at < length && patch != null; at += Long.BYTES) {
            int first = at;
            while (at < length && Words.get(before + at, length - at) != Words.get(after + at, length - at)) {
                at += Long.BYTES;
            }
            if (at > first) {
                patch.put(offset + first, stage, start + first, Math.min(at, length) - first);
            }
        }
    }
}
