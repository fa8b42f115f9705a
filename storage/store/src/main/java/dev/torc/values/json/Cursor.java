package dev.torc.values.json;

import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * Walks the children of a container or the pieces of a string, flat or paged. It checks all that it passes: a child
 * lies within its parent, is not too deep, and weighs no more than its parent has left.
 */
final class Cursor {
    private OpaqueBytes value = new OpaqueBytes();
    private long parent;
    private JsonKind kind = JsonKind.NULL;
    private int childDepth;
    private int size;
    private int index;

    // The leaf, or the flat value: the next child's offset, the end, and the children and weight that are left.
    private int at;
    private int end;
    private int left;
    private long weightLeft;

    /** The tag that all elements of a packed leaf share, or 0. */
    private int packedTag;

    private int textAt;
    private int textLength;

    /** Goes to the beginning of a string or a container. */
    Cursor open(OpaqueBytes of, long node) {
        int tag = Format.tag(node);
        value = of;
        parent = node;
        kind = Format.kind(tag);
        childDepth = Format.depth(node) + 1;
        if (childDepth > Document.DEPTH_MAX && kind != JsonKind.STRING) {
            throw Format.damaged("depth", childDepth, "at most " + Document.DEPTH_MAX);
        }
        size = Format.count(of, tag, Format.payload(node));
        index = 0;
        left = 0;
        if (!Format.isPaged(tag)) {
            enter(tag, Format.payload(node), size);
            weightLeft = 0;
        }
        return this;
    }

    private void enter(int tag, int payload, int count) {
        at = Format.body(tag, payload);
        end = Format.end(value, tag, payload);
        left = count;
        packedTag = tag == Format.FLOATS ? Format.FLOAT : tag == Format.DOUBLES ? Format.DOUBLE : 0;
    }

    /** Goes to the beginning of an entry's leaf, whose first child has an index. */
    void enterLeaf(int entry, int first) {
        int page = Pages.page(value, entry);
        long leaf = Format.nodeAt(value, page + Pages.VALUE);
        int tag = Format.tag(leaf);
        int count = Pages.count(value, entry);
        if (tag < Format.STRING
                || tag > Format.DOUBLES
                || Format.kind(tag) != kind
                || Format.count(value, tag, Format.payload(leaf)) != count) {
            throw Format.damaged("page", page, "a leaf that agrees with its entry");
        }
        enter(tag, Format.payload(leaf), count);
        index = first;
        weightLeft = (long) Pages.weight(value, entry) - (end - page);
        if (weightLeft < 0 || (weightLeft > 0 && kind == JsonKind.STRING)) {
            throw Format.damaged("leaf", page, "the weight that its entry states");
        }
    }

    /** Enters the first leaf that reaches both an index and a group. The last leaf must reach them. */
    private void descend(int target, int group) {
        int entry = Pages.rootEntry(Format.payload(parent));
        int first = 0;
        for (int height = Pages.height(value, Format.payload(parent)); height > 0; height--) {
            entry = Pages.branch(value, entry) + Pages.HEAD_BYTES;
            while (first + value.getInt(entry + Pages.COUNT) <= target || value.getInt(entry + Pages.GROUP) < group) {
                first += value.getInt(entry + Pages.COUNT);
                entry += Pages.ENTRY_BYTES;
            }
        }
        enterLeaf(entry, first);
    }

    /** Skips the children before an index, which is below the size and not behind the cursor. */
    Cursor seek(int target) {
        if (target >= index + left) {
            descend(target, Integer.MIN_VALUE);
        }
        while (index < target) {
            next();
        }
        return this;
    }

    /** Goes to the first member of a paged object's group, or of a later one. Returns false if there is none. */
    boolean seekGroup(int group) {
        if (value.getInt(Pages.rootEntry(Format.payload(parent)) + Pages.GROUP) < group) {
            return false;
        }
        descend(0, group);
        return true;
    }

    /** Looks for a name among the next members, and returns its index or -1. */
    int find(byte[] name, int members) {
        for (int i = 0; i < members && hasNext(); i++) {
            next();
            if (textLength == name.length && hasName(name)) {
                return index - 1;
            }
        }
        return -1;
    }

    private boolean hasName(byte[] name) {
        long address = textAddress();
        for (int i = name.length - 1; i >= 0; i--) {
            if (Memory.getByte(address + i) != name[i]) {
                return false;
            }
        }
        return true;
    }

    int size() {
        return size;
    }

    /** Returns the index of the next child. */
    int index() {
        return index;
    }

    boolean hasNext() {
        return index < size;
    }

    /** Returns a container's next child. A member's name becomes the cursor's text. */
    long next() {
        if (left == 0) {
            descend(index, Integer.MIN_VALUE);
        }
        int payload = kind == JsonKind.OBJECT ? passName() : at;
        int tag = packedTag != 0 ? packedTag : value.getByte(payload++);
        at = Format.end(value, tag, payload);
        index++;
        if (--left == 0 || at > end || tag >= Format.SHORT_STRING) {
            checkChild(tag, payload);
        }
        return Format.node(childDepth, tag, payload);
    }

    /**
     * Passes up to so many children, and adds their stored bytes with their names to a buffer. It stops at the end of a
     * leaf, and does not enter a packed one.
     *
     * @return the number of children passed
     */
    int copyNext(int most, OpaqueBuffer to) {
        int count = packedTag == 0 ? Math.min(most, left) : 0;
        if (count > 0) {
            int start = at;
            seek(index + count - 1).next();
            to.add(value, start, at - start);
        }
        return count;
    }

    /** Copies the rest of an array's leaf to its indexes in {@code into}. Returns false unless the leaf is packed. */
    boolean copyPacked(float[] into) {
        if (left == 0) {
            descend(index, Integer.MIN_VALUE);
        }
        if (packedTag == 0) {
            return false;
        }
        int width = packedTag == Format.FLOAT ? Float.BYTES : Double.BYTES;
        if ((long) left * width != end - at || left > size - index) {
            throw Format.damaged("count of a packed leaf", left, "one that agrees with its length and its array");
        }
        long address = value.address(at, end - at);
        if (packedTag == Format.FLOAT) {
            Memory.getFloats(address, into, index, left);
        } else {
            for (int i = 0; i < left; i++) {
                into[index + i] = (float) Double.longBitsToDouble(Memory.getLong(address + (long) i * Double.BYTES));
            }
        }
        index += left;
        at = end;
        left = 0;
        return true;
    }

    private int passName() {
        int tag = value.getByte(at);
        if (tag > Format.TINY_STRING_MAX && tag != Format.SHORT_STRING && tag != Format.STRING) {
            throw Format.damaged("tag", tag, "one of a name");
        }
        int after = Format.end(value, tag, at + 1);
        textAt = Format.body(tag, at + 1);
        textLength = after - textAt;
        return after;
    }

    private void checkChild(int tag, int payload) {
        weightLeft -= Pages.weightOf(value, tag, payload);
        boolean fits = left == 0 ? at == end && weightLeft == 0 : at <= end && weightLeft >= 0;
        if (!fits || at - payload >= Format.FLAT_MAX) {
            throw Format.damaged("child", payload, "the length and the weight that its parent has left");
        }
    }

    /** Makes a string's next piece the cursor's text. A piece may end within a character. */
    void nextPiece() {
        if (left == 0) {
            descend(index, Integer.MIN_VALUE);
        }
        textAt = at;
        textLength = left;
        index += left;
        left = 0;
    }

    int textLength() {
        return textLength;
    }

    long textAddress() {
        return value.address(textAt, textLength);
    }

    int textOffset() {
        return textAt;
    }

    byte[] text() {
        return value.toArray(textAt, textLength);
    }
}
