package dev.torc.values.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What one command does to a node and below it. The changes of a document form a tree like the document's own. */
final class Change {
    /** A value that an edit brings. */
    sealed interface Value {}

    record Copy(Document from, long node) implements Value {}

    record Bool(boolean value) implements Value {}

    record Whole(long value) implements Value {}

    record Unsigned(long bits) implements Value {}

    record Real(double value) implements Value {}

    /** A member's name as a map key. It is comparable, so that colliding names cannot make a map slow. */
    record Name(byte[] bytes) implements Comparable<Name> {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Name name && Arrays.equals(bytes, name.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public int compareTo(Name other) {
            return Arrays.compare(bytes, other.bytes);
        }
    }

    @Nullable Value replacement;

    boolean isRemoved;

    // Most changes use one of these at most, so each is made on demand.
    private @Nullable NavigableMap<Integer, Change> children;
    private @Nullable NavigableMap<Integer, Integer> removedRanges;
    private @Nullable List<Value> inserted;
    private @Nullable Map<Name, Value> members;
    private @Nullable List<byte[]> appended;

    /** Returns the change of a child. The index after an array's last element has one too, for what is inserted. */
    Change child(int index) {
        if (children == null) {
            children = new TreeMap<>();
        }
        return children.computeIfAbsent(index, _ -> new Change());
    }

    @Nullable Change childIfAny(int index) {
        return children == null ? null : children.get(index);
    }

    /** Returns whether a child from one index up to another has a change of its own. */
    boolean hasChildIn(int from, int to) {
        Integer next = children == null ? null : children.ceilingKey(from);
        return next != null && next < to;
    }

    /** Returns how many children from an index on stay as they are, up to another index. */
    int untouched(int from, int to) {
        Integer changed = children == null ? null : children.ceilingKey(from);
        int end = changed == null ? to : Math.min(changed, to);
        return end == from || removesAny(from, end) ? 0 : end - from;
    }

    void removeRange(int from, int to) {
        if (removedRanges == null) {
            removedRanges = new TreeMap<>();
        }
        int start = from;
        int end = to;
        for (var other = removedRanges.floorEntry(end);
                other != null && other.getValue() >= start;
                other = removedRanges.floorEntry(end)) {
            start = Math.min(start, other.getKey());
            end = Math.max(end, other.getValue());
            removedRanges.remove(other.getKey());
        }
        removedRanges.put(start, end);
    }

    /** Returns whether the removed ranges hold all children from one index up to another. */
    boolean removesAll(int from, int to) {
        return endOfRangeFrom(from) >= to;
    }

    boolean removesAny(int from, int to) {
        return endOfRangeFrom(to - 1) > from;
    }

    /** Returns the end of the last removed range that begins at an index or before it, or -1. */
    private int endOfRangeFrom(int index) {
        var range = removedRanges == null ? null : removedRanges.floorEntry(index);
        return range == null ? -1 : range.getValue();
    }

    /** Adds an element before this node. */
    void insert(Value value) {
        if (inserted == null) {
            inserted = new ArrayList<>();
        }
        inserted.add(value);
    }

    List<Value> inserted() {
        return inserted == null ? List.of() : inserted;
    }

    void add(byte[] name, Value value) {
        if (members == null) {
            members = new LinkedHashMap<>();
        }
        members.putIfAbsent(new Name(name), value);
    }

    /** Returns the new members of an object. */
    Map<Name, Value> members() {
        return members == null ? Map.of() : members;
    }

    void append(byte[] text) {
        if (appended == null) {
            appended = new ArrayList<>();
        }
        appended.add(text);
    }

    List<byte[]> appended() {
        return appended == null ? List.of() : appended;
    }

    /** Returns whether something within the node changes. */
    boolean reachesInside() {
        return children != null || removedRanges != null || members != null || appended != null;
    }
}
