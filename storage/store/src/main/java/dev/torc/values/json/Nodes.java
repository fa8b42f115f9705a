package dev.torc.values.json;

import dev.torc.values.opaque.OpaqueBuffer;

/**
 * Reads a JSON document without decoding it. A node is a number that has a meaning only for this document, until the
 * document changes. Names and strings are UTF-8.
 */
public interface Nodes {
    /** Stands for no node. */
    long NONE = -1;

    /** Takes the children of a container, in their order. */
    @FunctionalInterface
    interface Visitor {
        /** Returns false to stop. */
        boolean visit(int index, long child);
    }

    long root();

    JsonKind kind(long node);

    boolean bool(long node);

    /** Returns an integer's 64 bits. They are unsigned if {@link #isBeyondLong} says so. */
    long integer(long node);

    /** Returns whether an integer lies between 2^63 and 2^64 - 1. */
    boolean isBeyondLong(long node);

    /** Returns a real, or an integer as the nearest double. */
    double real(long node);

    byte[] string(long node);

    /** Returns the number of a container's children, or of a string's bytes. */
    int size(long node);

    /** Returns an array's element or an object's member's value, for an index below {@link #size}. */
    long child(long container, int index);

    /** Returns the name of an object's member, for an index below {@link #size}. */
    byte[] name(long object, int index);

    /** Returns the index of an object's member, or -1. */
    int indexOf(long object, byte[] name);

    /** Passes the children from an index on to a visitor. It may read the document, and call this method again. */
    void forEach(long container, int from, Visitor visitor);

    /** Returns whether two nodes have the same value. The order of members does not count, and 1 equals 1.0. */
    boolean isEqual(long node, Nodes other, long otherNode);

    /** Adds a node's JSON text to a buffer, without white space. */
    void print(long node, OpaqueBuffer text);
}
