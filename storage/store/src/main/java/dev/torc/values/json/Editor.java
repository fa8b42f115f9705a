package dev.torc.values.json;

import dev.torc.heap.SharedHeap;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.Patch;

/** Gathers edits as a tree of {@link Change}s, and lets a {@link Rewrite} carry them out. */
final class Editor implements Edits {
    /** Maximum number of edits in a command, where each container on the way to one counts too. They take heap. */
    static final int EDITS_MAX = 1_000_000;

    private static final int EDIT_BYTES = 150;

    private final Document document;
    private final Change root = new Change();
    private int edits;
    private long nameBytes;

    Editor(Document document) {
        this.document = document;
    }

    /** Counts an edit, and returns the change of its place. */
    private Change changeOf(Place place) {
        count();
        Place parent = place.parent();
        return parent == null ? root : wayTo(parent).child(place.index());
    }

    private Change wayTo(Place container) {
        Place parent = container.parent();
        Change change = parent == null ? root : wayTo(parent).child(container.index());
        if (!change.reachesInside()) {
            count();
        }
        return change;
    }

    private void count() {
        if (++edits > EDITS_MAX) {
            throw new JsonException(
                    "too many changes of a document (expected: at most " + EDITS_MAX + " in a command)");
        }
        SharedHeap.PROCESS.countItem(edits, EDIT_BYTES);
    }

    private static Change.Value copyOf(Nodes from, long value) {
        return new Change.Copy((Document) from, value);
    }

    private void replace(Place place, Change.Value value) {
        Change change = changeOf(place);
        change.replacement = value;
        change.isRemoved = false;
    }

    @Override
    public void replace(Place place, Nodes from, long value) {
        replace(place, copyOf(from, value));
    }

    @Override
    public void replace(Place place, boolean value) {
        replace(place, new Change.Bool(value));
    }

    @Override
    public void replace(Place place, long value) {
        replace(place, new Change.Whole(value));
    }

    @Override
    public void replaceUnsigned(Place place, long bits) {
        replace(place, new Change.Unsigned(bits));
    }

    @Override
    public void replace(Place place, double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("number, " + value + " (expected: a finite one)");
        }
        replace(place, new Change.Real(value));
    }

    @Override
    public void remove(Place place) {
        changeOf(place).isRemoved = true;
    }

    @Override
    public void clear(Place container) {
        removeRange(container, 0, document.size(container.node()));
    }

    @Override
    public void removeRange(Place array, int from, int to) {
        if (from < to) {
            changeOf(array).removeRange(from, to);
        }
    }

    @Override
    public void insert(Place array, int index, Nodes from, long value) {
        changeOf(array).child(index).insert(copyOf(from, value));
    }

    @Override
    public void add(Place object, byte[] name, Nodes from, long value) {
        SharedHeap.PROCESS.require(name.length, nameBytes);
        nameBytes += name.length;
        changeOf(object).add(utf8(name), copyOf(from, value));
    }

    @Override
    public void append(Place string, byte[] text) {
        changeOf(string).append(utf8(text));
    }

    private static byte[] utf8(byte[] text) {
        if (!Words.isUtf8(text)) {
            throw new JsonException("invalid unicode code point (expected: UTF-8)");
        }
        return text;
    }

    @Override
    public Result finish(Patch patch, OpaqueBuffer whole) {
        if (root.isRemoved) {
            return Result.GONE;
        } else if (root.replacement == null && !root.reachesInside()) {
            return Result.UNCHANGED;
        }
        return new Rewrite(document, patch, whole).run(root);
    }
}
