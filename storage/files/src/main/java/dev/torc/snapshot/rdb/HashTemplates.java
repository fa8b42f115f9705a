package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Record;
import dev.torc.values.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The field names of Redis 8.10's compact hashes. Hashes with the same fields share a template. A file has each
 * template once, before its keys, and a payload brings its own. docs/format/rdb.md has the layout.
 *
 * <p>One thread adds the templates of a file, and then any thread may read them.
 */
final class HashTemplates {
    /** Marks names that are a count and so many strings. Otherwise they are a listpack. */
    static final int NAMES_PLAIN = 1;

    private static final int NAMES_PACKED = 0;

    /** The names lie on the Java heap. */
    private static final int BYTES_MAX = 32 << 20;

    private static final int BYTES_A_NAME = 24;
    private static final int BYTES_A_TEMPLATE = 128;

    private final Map<Long, List<byte[]>> byId = new ConcurrentHashMap<>();
    private long bytes;

    /** Reads a template of a file. One that was read before changes nothing. */
    void add(RdbReader from) {
        long start = from.offset();
        long id = from.number();
        List<byte[]> names = plain(from);
        if (from.isStarved()) {
            return;
        }
        List<byte[]> known = byId.putIfAbsent(id, names);
        if (known == null) {
            bytes += BYTES_A_TEMPLATE
                    + names.stream()
                            .mapToLong(name -> BYTES_A_NAME + name.length)
                            .sum();
            requireRoom(bytes, from);
        } else if (!Arrays.deepEquals(known.toArray(), names.toArray())) {
            throw RdbFormatException.expected("hash template", id, "an id that no other one has", start);
        }
    }

    /**
     * Reads what stands before the values of a compact hash, and returns the names of its fields. They are not all
     * there if the reader has starved.
     */
    List<byte[]> names(RdbReader from) {
        long start = from.offset();
        if (from.code() == Rdb.TYPE_HASH_SHARED_LISTPACK) {
            return List.of(); // the id is within the listpack: see withId
        }
        long first = from.number();
        if (from.isStarved()) {
            return List.of();
        }
        if (from.code() == Rdb.TYPE_HASH_SHARED) {
            return withId(first, start);
        }
        if (first != NAMES_PLAIN && first != NAMES_PACKED) {
            throw RdbFormatException.expected("form of a hash's names", first, "0 or 1", start);
        }
        return first == NAMES_PLAIN ? plain(from) : packed(from);
    }

    /** Returns the names of the template whose id is the first string in a listpack of values. */
    List<byte[]> withId(PackedStrings values, long offset) {
        if (!values.next() || !Bytes.isInteger(values.address(), values.length())) {
            throw new RdbFormatException("a compact hash without the id of its template", offset);
        }
        return withId(Bytes.integer(values.address(), values.length()), offset);
    }

    private List<byte[]> withId(long id, long offset) {
        List<byte[]> names = byId.get(id);
        if (names == null) {
            throw RdbFormatException.expected("hash template", id, "one that stands before it in a file", offset);
        }
        return names;
    }

    private static List<byte[]> plain(RdbReader from) {
        List<byte[]> names = new ArrayList<>();
        RdbString name = new RdbString();
        long size = 0;
        for (long left = from.length(); left > 0 && !from.isStarved(); left--) {
            from.string(name, Record.VALUE_MAX);
            if (!from.isStarved()) {
                size += (long) BYTES_A_NAME + name.length();
                requireRoom(size, from);
                names.add(name.toArray());
            }
        }
        return requireSome(names, from);
    }

    private static List<byte[]> packed(RdbReader from) {
        List<byte[]> names = new ArrayList<>();
        RdbString listpack = new RdbString();
        from.string(listpack, BYTES_MAX);
        if (from.isStarved()) {
            return names;
        }
        try (NativeBuffer copy = NativeBuffer.copyOf(listpack.toArray())) {
            PackedStrings all =
                    new PackedStrings().open(PackedStrings.Form.LISTPACK, copy.address(), (int) copy.size());
            while (all.next()) {
                requireRoom(copy.size() + (long) BYTES_A_NAME * names.size(), from);
                names.add(new MemoryRange().set(all.address(), all.length()).toArray(all.address(), all.length()));
            }
        }
        return requireSome(names, from);
    }

    private static List<byte[]> requireSome(List<byte[]> names, RdbReader from) {
        if (names.isEmpty() && !from.isStarved()) {
            throw new RdbFormatException("a hash template without fields, before what starts", from.offset());
        }
        return names;
    }

    private static void requireRoom(long size, RdbReader from) {
        if (size > BYTES_MAX) {
            throw new RdbFormatException(
                    "too many field names of compact hashes (expected: at most " + (BYTES_MAX >> 20) + " MB)",
                    from.offset());
        }
    }
}
