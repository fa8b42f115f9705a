package dev.torc.values.json;

import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.Patch;

/**
 * Gathers the changes that one command makes to one document. The document stays as it is meanwhile, so all places and
 * indexes are those of the old document, and a command that fails has changed nothing.
 *
 * <p>Edits may come in any order. One that lies within a replaced or removed node is dropped. Of two edits that replace
 * or remove the same node, the later one holds. A new value is a node of another document, which must stay as it is
 * until {@link #finish}. An edit throws a {@link JsonException} if there are too many, or if its text is no UTF-8.
 */
public interface Edits {
    /** What {@link #finish} has made. */
    enum Result {
        UNCHANGED,
        /** The patch turns the old value into the new one. */
        PATCH,
        /** The buffer has the new value. */
        WHOLE,
        /** The root was removed. */
        GONE
    }

    void replace(Place place, Nodes from, long value);

    void replace(Place place, boolean value);

    void replace(Place place, long value);

    /** @param bits an integer from 2^63 to 2^64 - 1 */
    void replaceUnsigned(Place place, long bits);

    /** @param value a finite number */
    void replace(Place place, double value);

    void remove(Place place);

    /** Removes all children of a container. Like {@link #removeRange}, it holds over any other edit of them. */
    void clear(Place container);

    /** Removes an array's elements from one index up to another, which stays. */
    void removeRange(Place array, int from, int to);

    /** Adds an element before the one at an index, or at the end. Several at one index keep their order. */
    void insert(Place array, int index, Nodes from, long value);

    /** Adds a member at the end of an object that has none of this name. Of several with one name, the first counts. */
    void add(Place object, byte[] name, Nodes from, long value);

    /** Adds UTF-8 to the end of a string. */
    void append(Place string, byte[] text);

    /**
     * Turns the edits into a change of the value.
     *
     * @param patch has just begun for the old value
     * @param whole has just begun a value
     * @throws JsonException if the new document would be too deep or too large
     */
    Result finish(Patch patch, OpaqueBuffer whole);
}
