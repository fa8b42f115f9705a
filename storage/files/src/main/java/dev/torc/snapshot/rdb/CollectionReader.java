package dev.torc.snapshot.rdb;

import static dev.torc.snapshot.rdb.RdbFormatException.damaged;
import static dev.torc.snapshot.rdb.RdbFormatException.require;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.CollectionBuilder;
import dev.torc.values.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds collections from the values that an {@link RdbReader} has found, in all forms that Redis 2.6 to 8.10 and
 * Valkey 9 write. One thread at a time uses it.
 */
public final class CollectionReader implements AutoCloseable {
    private final CollectionBuffer buffer;
    private final CollectionBuilder builder;
    private final PackedStrings packed = new PackedStrings();
    private final RdbString string = new RdbString();
    private final RdbString second = new RdbString();
    private final Scratch names;
    private final Scratch values;
    private final Scratch shared;
    private final PageHeap pages;

    /** Null until the first stream, because it takes longer to create than a small value takes to read. */
    private @Nullable StreamReader streams;

    /** @param buffer the caller's buffer, in which collections are built */
    public CollectionReader(PageHeap pages, CollectionBuffer buffer) {
        this.buffer = buffer;
        this.builder = buffer.builder();
        this.names = new Scratch(pages);
        this.values = new Scratch(pages);
        this.shared = new Scratch(pages);
        this.pages = pages;
    }

    /**
     * Builds the collection that is the value of the reader's current entry.
     *
     * @return the buffer's collection; it is empty only if the file has an empty one, which counts as no key
     * @throws RdbFormatException if the value is damaged, or {@linkplain RdbFormatException#isUnsupported unsupported}:
     *     a module's value or an array
     */
    public Collection read(RdbReader from) {
        if (from.type() == 0) {
            throw RdbFormatException.unsupportedValue(from.unsupportedKind());
        }
        Collection to = buffer.begin(from.type());
        long start = from.beginCollection();
        try {
            read(from, to);
            builder.end();
            require(builder.duplicates() == 0);
        } catch (RdbFormatException e) {
            if (e.isUnsupported()) {
                throw e;
            }
            throw new RdbFormatException("damaged " + Rdb.name(from.code()), start);
        } finally {
            from.endCollection();
        }
        return to;
    }

    private void read(RdbReader from, Collection to) {
        switch (from.code()) {
            case Rdb.TYPE_SORTED_SET, Rdb.TYPE_STREAM_ROWS -> elements(from, to);
            case Rdb.TYPE_LIST_QUICKLIST -> {
                for (long left = from.length(); left > 0; left--) {
                    fill(to, open(PackedStrings.Form.ZIPLIST, from));
                }
            }
            case Rdb.TYPE_LIST_QUICKLIST_2 -> {
                for (long left = from.length(); left > 0; left--) {
                    long container = from.length();
                    if (container == Rdb.NODE_PACKED) {
                        fill(to, open(PackedStrings.Form.LISTPACK, from));
                    } else if (container == Rdb.NODE_PLAIN) {
                        from.string(string, Record.VALUE_MAX);
                        builder.add(string.decoded(names), string.length(), 0, 0, 0);
                    } else {
                        throw damaged();
                    }
                }
            }
            case Rdb.TYPE_STREAM, Rdb.TYPE_STREAM_2, Rdb.TYPE_STREAM_3, Rdb.TYPE_STREAM_4, Rdb.TYPE_STREAM_5 ->
                streams().read(from, to);
            case Rdb.TYPE_HASH_ZIPMAP -> fill(to, open(PackedStrings.Form.ZIPMAP, from));
            case Rdb.TYPE_SET_INTSET -> fill(to, open(PackedStrings.Form.INTSET, from));
            case Rdb.TYPE_LIST_ZIPLIST, Rdb.TYPE_HASH_ZIPLIST, Rdb.TYPE_SORTED_SET_ZIPLIST ->
                fill(to, open(PackedStrings.Form.ZIPLIST, from));
            case Rdb.TYPE_HASH_EXPIRING, Rdb.TYPE_HASH_EXPIRING_FIRST, Rdb.TYPE_HASH_EXPIRING_VALKEY ->
                expiringHash(from, to);
            case Rdb.TYPE_HASH_EXPIRING_LISTPACK, Rdb.TYPE_HASH_EXPIRING_LISTPACK_FIRST -> {
                from.bytes(from.code() == Rdb.TYPE_HASH_EXPIRING_LISTPACK ? Long.BYTES : 0); // the earliest time
                expiringHash(to, open(PackedStrings.Form.LISTPACK, from));
            }
            case Rdb.TYPE_HASH_NAMED_LISTPACK, Rdb.TYPE_HASH_SHARED_LISTPACK -> packedValues(from);
            case Rdb.TYPE_HASH_NAMED, Rdb.TYPE_HASH_SHARED -> {
                for (byte[] name : from.templates().names(from)) {
                    from.string(second, Record.VALUE_MAX);
                    builder.add(shared.copyOf(name), name.length, 0, second.decoded(values), second.length());
                }
            }
            case Rdb.TYPE_HASH_LISTPACK, Rdb.TYPE_SET_LISTPACK, Rdb.TYPE_SORTED_SET_LISTPACK ->
                fill(to, open(PackedStrings.Form.LISTPACK, from));
            default -> elements(from, to);
        }
    }

    private StreamReader streams() {
        if (streams == null) {
            streams = new StreamReader(pages);
        }
        return streams;
    }

    private PackedStrings open(PackedStrings.Form form, RdbReader from) {
        from.string(string, Record.VALUE_MAX);
        return packed.open(form, string.decoded(names), string.length());
    }

    private void elements(RdbReader from, Collection to) {
        for (long left = from.length(); left > 0; left--) {
            from.string(string, Record.VALUE_MAX);
            long name = string.decoded(names);
            boolean hasValue = to.kind().hasValue();
            if (hasValue) {
                from.string(second, Record.VALUE_MAX);
            }
            double score = to.kind().isScored() ? requireNumber(from.score()) : 0;
            long value = hasValue ? second.decoded(values) : 0;
            builder.add(name, string.length(), score, value, second.length());
        }
    }

    /** Reads a compact hash whose values are a listpack. Its first string is the id of a template. */
    private void packedValues(RdbReader from) {
        List<byte[]> fields = from.templates().names(from);
        PackedStrings all = open(PackedStrings.Form.LISTPACK, from);
        if (from.code() == Rdb.TYPE_HASH_SHARED_LISTPACK) {
            fields = from.templates().withId(all, 0);
        } else {
            require(all.next());
        }
        for (byte[] name : fields) {
            require(all.next());
            builder.add(shared.copyOf(name), name.length, 0, all.address(), all.length());
        }
        require(!all.next());
    }

    private void expiringHash(RdbReader from, Collection to) {
        boolean isValkeys = from.code() == Rdb.TYPE_HASH_EXPIRING_VALKEY;
        boolean isRelative = from.code() == Rdb.TYPE_HASH_EXPIRING;
        long before = isRelative ? Memory.getLong(from.bytes(Long.BYTES)) - 1 : 0;
        for (long left = from.length(); left > 0; left--) {
            long time = isValkeys ? 0 : from.number();
            from.string(string, Record.VALUE_MAX);
            from.string(second, Record.VALUE_MAX);
            if (isValkeys) {
                time = Math.max(0, Memory.getLong(from.bytes(Long.BYTES))); // -1 for none
            }
            double expireAtMs = time == 0 ? Kind.NEVER : before + time;
            long name = string.decoded(names);
            require(to.put(name, string.length(), expireAtMs, second.decoded(values), second.length()));
        }
    }

    private static void expiringHash(Collection to, PackedStrings from) {
        while (from.next()) {
            long name = from.address();
            int length = from.length();
            require(from.next());
            long value = from.address();
            int valueLength = from.length();
            require(from.next());
            double time = requireNumber(ScoreText.parse(from.address(), from.length()));
            require(to.put(name, length, time == 0 ? Kind.NEVER : time, value, valueLength));
        }
    }

    private void fill(Collection to, PackedStrings from) {
        while (from.next()) {
            long name = from.address();
            int length = from.length();
            if (to.kind().hasValue() || to.kind().isScored()) {
                require(from.next());
            }
            double score = to.kind().isScored() ? requireNumber(ScoreText.parse(from.address(), from.length())) : 0;
            builder.add(name, length, score, from.address(), from.length());
        }
    }

    private static double requireNumber(double score) {
        require(!Double.isNaN(score));
        return score;
    }

    @Override
    public void close() {
        names.close();
        values.close();
        shared.close();
        if (streams != null) {
            streams.close();
        }
    }
}
