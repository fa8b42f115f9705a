package dev.torc.values.json;

import dev.torc.heap.SharedHeap;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Carries out the changes of one command, in one pass from the root. A flat value is written anew. In a paged one, only
 * the leaves with changes and the branches above them are, and the patch gets the bytes in which they differ. A page
 * that has outgrown its room moves to the value's end and leaves garbage. When the garbage passes half of the rest, the
 * document is written anew. The edits that made the garbage have paid for that.
 */
final class Rewrite {
    private static final int SLOT_ENTRY_BYTES = 80;

    private final Document document;
    private final OpaqueBytes old;
    private final Patch patch;
    private final OpaqueBuffer stage;
    private final Pager pager;
    private long addedBytes;

    Rewrite(Document document, Patch patch, OpaqueBuffer whole) {
        this.document = document;
        this.old = document.value();
        this.patch = patch;
        this.stage = whole;
        this.pager = new Pager(whole).patching(old, patch);
    }

    Edits.Result run(Change change) {
        long root = document.root();
        stage.addByte(Format.VERSION);
        addChanged(root, change);
        if (!Format.isPaged(stage.getByte(Format.ROOT))) {
            new Pager(stage).finishDocument(Format.ROOT);
            checkGrowth(root, stage.length());
            return Edits.Result.WHOLE;
        }
        long live = stage.length() + Pages.weightOfNew(stage, Format.ROOT);
        checkGrowth(root, live);
        pager.overwrite(Format.ROOT, Format.ROOT);
        if (patch.valueLength() - live <= live / 2) {
            return Edits.Result.PATCH;
        }
        compact();
        return Edits.Result.WHOLE;
    }

    /** A document can be beyond the limit after it was loaded or compacted. It may still shrink then. */
    private void checkGrowth(long root, long live) {
        if (live > Document.BYTES_MAX && live > Format.ROOT + document.bytes(root)) {
            throw Document.tooLarge();
        }
    }

    private void compact() {
        int length = patch.valueLength();
        stage.truncate(0);
        stage.add(old, 0, old.length());
        stage.addZeros(length - old.length());
        Patch.apply(patch.address(), patch.length(), stage.address(0, length));
        Flat.addWhole(stage, stage, new Document().open(stage).root());
        new Pager(stage).finishDocument(length);
    }

    /** Adds a node with its changes to the stage. It is flat, however large, unless it was paged and stays. */
    private void addChanged(long node, Change change) {
        JsonKind kind = document.kind(node);
        if (change.replacement != null) {
            addNew(change.replacement, Format.depth(node));
        } else if (!change.reachesInside()) {
            Flat.addStored(stage, old, node);
        } else if (Format.isPaged(Format.tag(node))) {
            new Tree(node, kind, change).add();
        } else if (kind == JsonKind.STRING) {
            byte[] text = document.string(node);
            Flat.addStringHead(stage, text.length + countAppended(change));
            stage.add(text);
            change.appended().forEach(stage::add);
        } else {
            int start = stage.extend(Format.LONG_HEAD);
            Cursor cursor = new Cursor().open(old, node);
            int count = addChildren(node, cursor, cursor.size(), change, false);
            Flat.close(stage, start, kind, count + addMembers(node, change, false));
        }
    }

    private int countAppended(Change change) {
        long before = addedBytes;
        change.appended().forEach(text -> countAdded(text.length));
        return (int) (addedBytes - before);
    }

    /** Stops a command that puts a large value into many places, before it has taken much time or memory. */
    private void countAdded(long bytes) {
        addedBytes += bytes;
        if (addedBytes > Document.BYTES_MAX) {
            throw Document.tooLarge();
        }
    }

    private void addNew(Change.Value value, int depth) {
        if (value instanceof Change.Copy(Document from, long node)) {
            countAdded(from.bytes(node));
            if (depth + from.nesting(node) > Document.DEPTH_MAX) {
                throw new JsonException(
                        "recursion limit exceeded (expected: at most " + Document.DEPTH_MAX + " levels)");
            }
            Flat.addWhole(stage, from.value(), node);
            return;
        }
        int start = stage.extend(Flat.SCALAR_MAX);
        long at = stage.address(start, Flat.SCALAR_MAX);
        long end = switch (value) {
            case Change.Bool(boolean bool) -> Flat.put(at, bool ? Format.TRUE : Format.FALSE, 0, 0);
            case Change.Whole(long integer) -> Flat.putInteger(at, integer);
            case Change.Unsigned(long bits) -> Flat.put(at, Format.UNSIGNED, bits, Long.BYTES);
            case Change.Real(double real) -> Flat.putReal(at, real);
            case Change.Copy _ -> throw new AssertionError();
        };
        stage.truncate(start + (int) (end - at));
    }

    /**
     * Adds what becomes of the children from a cursor up to an index, and returns their number.
     *
     * @param inLeaf whether the children go into a leaf, and so need their stored form
     */
    private int addChildren(long container, Cursor cursor, int end, Change change, boolean inLeaf) {
        boolean isObject = document.kind(container) == JsonKind.OBJECT;
        int count = 0;
        for (int index = cursor.index(); index < end; index = cursor.index()) {
            int copied = cursor.copyNext(change.untouched(index, end), stage);
            if (copied > 0) {
                count += copied;
                continue;
            }
            long child = cursor.next();
            Change own = change.childIfAny(index);
            count += own == null ? 0 : addInserted(container, own, inLeaf);
            if ((own != null && own.isRemoved) || change.removesAny(index, index + 1)) {
                continue;
            }
            if (isObject) {
                Flat.addName(stage, old, cursor);
            }
            int start = stage.length();
            if (own == null) {
                Flat.addStored(stage, old, child);
            } else {
                addChanged(child, own);
                settle(start, inLeaf);
            }
            count++;
        }
        Change behind = end == cursor.size() ? change.childIfAny(end) : null;
        return count + (behind == null ? 0 : addInserted(container, behind, inLeaf));
    }

    private int addInserted(long array, Change before, boolean inLeaf) {
        for (Change.Value value : before.inserted()) {
            int start = stage.length();
            addNew(value, Format.depth(array) + 1);
            settle(start, inLeaf);
        }
        return before.inserted().size();
    }

    private int addMembers(long object, Change change, boolean inLeaf) {
        for (Map.Entry<Change.Name, Change.Value> member : change.members().entrySet()) {
            byte[] name = member.getKey().bytes();
            countAdded(name.length);
            Flat.addStringHead(stage, name.length);
            stage.add(name);
            int start = stage.length();
            addNew(member.getValue(), Format.depth(object) + 1);
            settle(start, inLeaf);
        }
        return change.members().size();
    }

    private void settle(int start, boolean inLeaf) {
        if (inLeaf) {
            pager.settle(start);
        }
    }

    /** The rewrite of one paged value. */
    private final class Tree {
        private final long node;
        private final int payload;
        private final JsonKind kind;
        private final Change change;
        private final Cursor cursor;

        /** The members that an object was ever given, before this command. */
        private final int added;

        Tree(long node, JsonKind kind, Change change) {
            this.node = node;
            this.payload = Format.payload(node);
            this.kind = kind;
            this.change = change;
            this.cursor = new Cursor().open(old, node);
            this.added = kind == JsonKind.OBJECT ? old.getInt(payload + NameTable.ADDED) : 0;
        }

        /** Writes the changed pages, and adds the value's new root to the stage. */
        void add() {
            int start = stage.length();
            if (kind == JsonKind.OBJECT && !enterNames()) {
                int count = addChildren(node, cursor, cursor.size(), change, true) + addMembers(node, change, true);
                stage.truncate(pager.tree(kind, start, stage.length(), count, start));
                return;
            }
            int mark = pager.mark();
            int height = Pages.height(old, payload);
            rewrite(Pages.rootEntry(payload), height, 0);
            stage.truncate(pager.root(kind, mark, height, Pager.NEW_PAGE, start));
            if (stage.getByte(start) == Format.PAGED_OBJECT) {
                stage.truncate(start + 1 + NameTable.TABLE);
                stage.add(old, payload + NameTable.TABLE, NameTable.HEAD_BYTES);
                stage.putInt(
                        start + 1 + NameTable.ADDED, added + change.members().size());
            }
        }

        /** Enters the new members into the object's table. Returns false if the object needs a new table instead. */
        private boolean enterNames() {
            int bytes = NameTable.bytes(old, payload);
            int capacity = NameTable.capacity(bytes);
            if (added < cursor.size() || added > capacity) {
                throw Format.damaged("members ever added", added, "from the object's size to " + capacity);
            } else if (change.members().size() > capacity - added || (bytes > 0 && cursor.size() < added / 4)) {
                return false;
            } else if (bytes == 0) {
                return true;
            }
            int table = old.getInt(payload + NameTable.TABLE);
            Map<Integer, Integer> filled = new LinkedHashMap<>();
            for (Change.Name name : change.members().keySet()) {
                long hash = Words.hash(old.getInt(payload + NameTable.SEED), name.bytes());
                SharedHeap.PROCESS.countItem(filled.size(), SLOT_ENTRY_BYTES);
                int content = NameTable.content(hash, added + filled.size());
                for (int probe = 0; ; probe++) {
                    int slot = table + NameTable.slot(hash, probe, bytes);
                    if (probe == NameTable.PROBES_MAX) {
                        return false;
                    } else if (old.getInt(slot) == 0 && filled.putIfAbsent(slot, content) == null) {
                        break;
                    }
                }
            }
            filled.forEach(patch::putInt);
            return true;
        }

        /** Pushes the entries of the pages that replace an entry's page, whose first child has an index. */
        private void rewrite(int entry, int height, int first) {
            int end = first + Pages.count(old, entry);
            boolean isLast = end == cursor.size();
            boolean grows =
                    isLast && !(change.members().isEmpty() && change.appended().isEmpty());
            if (!grows && !change.hasChildIn(first, isLast ? end + 1 : end)) {
                if (change.removesAll(first, end)) {
                    return;
                } else if (!change.removesAny(first, end)) {
                    pager.keep(entry);
                    return;
                }
            }
            if (height == 0) {
                rewriteLeaf(entry, first, end, isLast);
                return;
            }
            int page = Pages.branch(old, entry);
            int mark = pager.mark();
            for (int at = page + Pages.HEAD_BYTES, index = first; index < end; at += Pages.ENTRY_BYTES) {
                rewrite(at, height - 1, index);
                index += Pages.count(old, at);
            }
            pager.branches(mark, page, isLast);
        }

        private void rewriteLeaf(int entry, int first, int end, boolean isLast) {
            int start = stage.length();
            int page = Pages.page(old, entry);
            int number = 0;
            cursor.enterLeaf(entry, first);
            if (kind == JsonKind.STRING) {
                cursor.nextPiece();
                stage.add(old, cursor.textOffset(), cursor.textLength());
                countAppended(change);
                change.appended().forEach(stage::add);
            } else if (kind == JsonKind.ARRAY) {
                addChildren(node, cursor, end, change, true);
            } else {
                int group = old.getInt(entry + Pages.GROUP);
                if (group < 0 || group > added / NameTable.GROUP_MEMBERS) {
                    throw Format.damaged("group", group, "one of the members ever added");
                }
                int kept = addChildren(node, cursor, end, change, true);
                number = group * NameTable.GROUP_MEMBERS;
                if (isLast && group == added / NameTable.GROUP_MEMBERS) {
                    number = Math.max(number, added - kept);
                    addMembers(node, change, true);
                } else if (isLast) {
                    pager.leaves(kind, start, stage.length(), number, page, true);
                    stage.truncate(start);
                    number = added;
                    page = Pager.NEW_PAGE;
                    addMembers(node, change, true);
                }
            }
            pager.leaves(kind, start, stage.length(), number, page, isLast);
            stage.truncate(start);
        }
    }
}
