package dev.torc.values.json;

import org.jspecify.annotations.Nullable;

/**
 * A node of a document, with the way to it. Paths find places, and edits name them.
 *
 * @param parent null for the root
 * @param index the node's position among its parent's children; 0 for the root
 */
public record Place(@Nullable Place parent, int index, long node) {
    public static Place root(Nodes document) {
        return new Place(null, 0, document.root());
    }

    public Place child(int at, long child) {
        return new Place(this, at, child);
    }
}
