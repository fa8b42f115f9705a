package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Count;
import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.Expiry;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Part;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.CollectionEditor;
import dev.torc.store.CollectionView;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stamps of keys in replicate mode. They lie in the hidden database, under the key's name, so that they outlive the
 * value. One thread uses an object, with the key's partition locked.
 *
 * <p>A collection's stamps are a hash: the field "" has the head, and "=" with an element's name has its stamp (8), 1
 * if the element is there, and the expiry time of a field that has one (8). An element that counts has the stamp of its
 * last increment there, always an expiry time, then the stamp of its last setting (8) and its {@link Count}. All others
 * are a string with the head alone. Numbers are big-endian.
 *
 * <pre>
 * 0  1  type of the value, 0 for a deleted key
 * 1  1  bit 0: an expiry time follows, bit 1: parts of a counter follow, bit 2: the value has tags,
 *       bit 3: a {@link Count} follows instead of parts
 * 2  8  base
 *    8  stamp of the expiry time, and 8 of Unix milliseconds or -1; otherwise the base, and never
 *    8  the counter's value without the parts, 1 number of parts; for each: region (1), stamp (8), sum (8)
 * </pre>
 *
 * <p>A string that is an integer is kept like a counter without parts, so that increments go on after its eviction.
 */
final class StampRecords {
    private static final int HAS_EXPIRY = 1;
    private static final int HAS_PARTS = 2;
    private static final int HAS_TAGS = 4;
    private static final int HAS_COUNT = 8;
    private static final int PART_BYTES = 1 + 8 + 8;
    private static final int ELEMENTS_AT_ONCE = 200;
    private static final String HEAD = "";
    private static final String ELEMENT = "=";

    private final int db;
    private final CollectionEditor editor;
    private final CollectionView view = new CollectionView();
    private final Extension extension = new Extension();
    private final NativeText names = new NativeText();
    private final NativeText values = new NativeText();

    StampRecords(Keyspace keyspace) {
        this.db = keyspace.hidden();
        this.editor = new CollectionEditor(keyspace);
    }

    /** Whether values of a type have elements with stamps of their own. */
    static boolean hasElements(int type) {
        return type == Record.SET || type == Record.SORTED_SET || type == Record.HASH;
    }

    // ---- reading

    /**
     * Returns what is known of a key without its value, or null if there are no stamps of it.
     *
     * @param only names of the elements to read; null for all
     */
    @Nullable KeyState read(Partition partition, Key key, long nowMs, @Nullable Set<String> only) {
        long record = partition.find(db, key, nowMs, Access.OBSERVE);
        if (record == 0) {
            return null;
        }
        if (Record.type(record) == Record.STRING) {
            return head(Record.valueToArray(record));
        }
        Collection stamps = editor.open(db, key, Record.HASH, record, nowMs);
        try {
            KeyState head = head(stamps.valueToArray(find(stamps, HEAD)));
            int type = head.type();
            return head.changed(type, only == null ? all(stamps, type, nowMs) : some(stamps, type, only, nowMs));
        } finally {
            editor.close();
        }
    }

    /**
     * Returns what a write builds on: the stamps, or those of a deleted key if its value is over. Null if there are
     * none.
     *
     * @param record the key's record now, or 0
     */
    @Nullable KeyState current(Partition partition, Key key, long record, Set<String> only, long nowMs) {
        KeyState known = read(partition, key, nowMs, only);
        if (known == null) {
            return null;
        }
        return hasLostTaggedValue(partition, key, record, nowMs)
                ? KeyState.deleted(known.base() + 1) // all regions find the same stamp, so new writes grow together
                : known.current(nowMs);
    }

    /**
     * Returns whether a key's value had tags at its last write, and is gone since. An invalidation may have ended it,
     * so nothing may build on it.
     *
     * @param record the key's record now, or 0
     */
    boolean hasLostTaggedValue(Partition partition, Key key, long record, long nowMs) {
        long stamps = hasTags(record) ? 0 : partition.find(db, key, nowMs, Access.OBSERVE);
        if (stamps == 0) {
            return false;
        }
        if (Record.type(stamps) == Record.STRING) {
            return (Record.valueToArray(stamps)[1] & HAS_TAGS) != 0;
        }
        Collection fields = view.open(partition, stamps);
        return (fields.valueToArray(find(fields, HEAD))[1] & HAS_TAGS) != 0;
    }

    private boolean hasTags(long record) {
        return record != 0
                && extension
                                .read(Record.extension(record, Record.layout(record)))
                                .tagCount()
                        > 0;
    }

    /** Returns whether a value has tags here, or came with tags that have ended it at once. */
    private boolean hasTags(Partition partition, Key key, KeyState state, long nowMs) {
        long told = names.of(state.extension());
        return hasTags(partition.find(RegionCommands.DB, key, nowMs, Access.OBSERVE))
                || !state.extension().isEmpty()
                        && Extension.isWellFormed(told, names.length())
                        && extension.read(told).tagCount() > 0;
    }

    private long find(Collection in, String name) {
        return in.find(names.of(name), names.length());
    }

    private static Map<String, Element> all(Collection stamps, int type, long nowMs) {
        Map<String, Element> elements = new HashMap<>();
        for (int i = stamps.next(0); i >= 0; i = stamps.next(i + 1)) {
            long entry = stamps.entry(i);
            String name = NativeText.latin1(stamps.nameToArray(entry));
            if (!name.equals(HEAD)) {
                elements.put(name.substring(1), element(stamps, type, entry, nowMs));
            }
        }
        return elements;
    }

    private Map<String, Element> some(Collection stamps, int type, Set<String> wanted, long nowMs) {
        Map<String, Element> elements = new HashMap<>();
        for (String name : wanted) {
            long entry = find(stamps, ELEMENT + name);
            if (entry != 0) {
                elements.put(name, element(stamps, type, entry, nowMs));
            }
        }
        return elements;
    }

    /**
     * A field that has expired is given as removed, because other regions may never have heard of its time. One that
     * counts is given whole, with that time.
     */
    private static Element element(Collection stamps, int type, long entry, long nowMs) {
        ByteBuffer value = ByteBuffer.wrap(stamps.valueToArray(entry));
        long stamp = value.getLong();
        boolean isThere = value.get() != 0;
        long atMs = value.hasRemaining() ? value.getLong() : Long.MAX_VALUE;
        double expireAtMs = atMs == Long.MAX_VALUE ? Kind.NEVER : (double) atMs;
        if (value.hasRemaining()) {
            long set = value.getLong();
            Count count = Count.read(value);
            return type == Record.HASH ? Element.field(set, expireAtMs, count) : Element.member(set, count);
        }
        return isThere && expireAtMs >= nowMs ? new Element(stamp, true, expireAtMs, "") : Element.removed(stamp);
    }

    private static KeyState head(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int type = in.get();
        int has = in.get();
        long base = in.getLong();
        Expiry expiry =
                (has & HAS_EXPIRY) == 0 ? new Expiry(base, Expiry.NEVER) : new Expiry(in.getLong(), in.getLong());
        String value = null;
        Map<Integer, Part> parts = Map.of();
        if ((has & HAS_PARTS) != 0) {
            value = Long.toString(in.getLong());
            parts = new HashMap<>();
            for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
                parts.put(Byte.toUnsignedInt(in.get()), new Part(in.getLong(), BigDecimal.valueOf(in.getLong())));
            }
        } else if ((has & HAS_COUNT) != 0) {
            Count count = Count.read(in);
            value = Count.text(count.start());
            parts = count.parts();
        }
        return new KeyState(base, type, value, "", expiry, Collections.unmodifiableMap(parts), Map.of());
    }

    // ---- writing

    /**
     * Replaces a key's stamps.
     *
     * @param state of its elements, only the stamps are kept, and those without one are left out
     * @param forgetAtMs when the stamps may be forgotten, or {@link Record#NEVER}
     */
    void write(Partition partition, Key key, KeyState state, long forgetAtMs, long nowMs) {
        if (!hasElements(state.type())) {
            byte[] head = head(state, hasTags(partition, key, state, nowMs));
            partition.set(db, key, Record.STRING, 0, values.of(head), head.length, forgetAtMs, nowMs);
            return;
        }
        partition.delete(db, key);
        change(partition, key, state, forgetAtMs, nowMs);
    }

    /** Changes the head, and the stamps of those elements that the state has. The type must be the same. */
    void change(Partition partition, Key key, KeyState state, long forgetAtMs, long nowMs) {
        byte[] head = head(state, hasTags(partition, key, state, nowMs));
        long record = partition.find(db, key, nowMs, Access.OBSERVE);
        Collection stamps = editor.open(db, key, Record.HASH, record, nowMs);
        try {
            put(stamps, HEAD, head);
            state.elements().forEach((name, element) -> {
                if (element.newest() != Stamp.NONE) {
                    put(stamps, ELEMENT + name, stamp(element, state.type() == Record.HASH));
                }
            });
        } finally {
            editor.close();
        }
        record = partition.find(db, key, nowMs, Access.OBSERVE);
        if (record != 0 && Record.expireAtMs(record, Record.layout(record)) != forgetAtMs) {
            partition.setExpiry(db, key, record, forgetAtMs);
        }
    }

    /**
     * Forgets some of the elements' stamps that are lower than a stamp. An element that counts keeps them for as long
     * as it lives.
     *
     * @param cursor 0, or the result of the last call for this key
     * @return cursor for the next call; 0 if all were visited
     */
    long forget(Partition partition, Key key, long before, long cursor, long nowMs) {
        long record = partition.find(db, key, nowMs, Access.OBSERVE);
        if (record == 0 || Record.type(record) != Record.HASH) {
            return 0;
        }
        Collection stamps = editor.open(db, key, Record.HASH, record, nowMs);
        try {
            int type = stamps.valueToArray(find(stamps, HEAD))[0];
            List<String> old = new ArrayList<>();
            long next = stamps.cursorAfter(cursor, ELEMENTS_AT_ONCE);
            stamps.scan(cursor, next, entry -> {
                String name = NativeText.latin1(stamps.nameToArray(entry));
                if (!name.equals(HEAD)
                        && isOld(element(stamps, type, entry, nowMs).current(nowMs), before)) {
                    old.add(name);
                }
            });
            old.forEach(name -> stamps.remove(names.of(name), names.length()));
            return next;
        } finally {
            editor.close();
        }
    }

    private static boolean isOld(Element element, long before) {
        return element.count() == null && element.stamp() < before;
    }

    private void put(Collection stamps, String name, byte[] value) {
        stamps.put(names.of(name), names.length(), values.of(value), value.length);
    }

    private static byte[] stamp(Element element, boolean isField) {
        if (element.count() instanceof Count count) {
            byte[] bytes = count.toBytes();
            return ByteBuffer.allocate(3 * Long.BYTES + 1 + bytes.length)
                    .putLong(element.newest())
                    .put((byte) 1)
                    .putLong(isField ? (long) element.score() : Long.MAX_VALUE)
                    .putLong(element.stamp())
                    .put(bytes)
                    .array();
        }
        boolean expires = isField && element.isThere() && element.score() != Kind.NEVER;
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + 1 + (expires ? Long.BYTES : 0))
                .putLong(element.stamp())
                .put((byte) (element.isThere() ? 1 : 0));
        return (expires ? out.putLong((long) element.score()) : out).array();
    }

    private static byte[] head(KeyState state, boolean hasTags) {
        boolean hasExpiry =
                state.expiry().stamp() != state.base() || state.expiry().atMs() != Expiry.NEVER;
        Count count = countToKeep(state);
        boolean isLong = count != null && count.hasOnlyLongs();
        byte[] tail = count == null ? new byte[0] : isLong ? parts(count) : count.toBytes();
        int follows = count == null ? 0 : isLong ? HAS_PARTS : HAS_COUNT;
        ByteBuffer out = ByteBuffer.allocate(10 + (hasExpiry ? 16 : 0) + tail.length)
                .put((byte) state.type())
                .put((byte) ((hasExpiry ? HAS_EXPIRY : 0) | (hasTags ? HAS_TAGS : 0) | follows))
                .putLong(state.base());
        if (hasExpiry) {
            out.putLong(state.expiry().stamp()).putLong(state.expiry().atMs());
        }
        return out.put(tail).array();
    }

    /** Returns a counter's count, one without parts for a string that INCR would take, or null. */
    private static @Nullable Count countToKeep(KeyState state) {
        String value = state.value();
        if (!state.parts().isEmpty() || value == null || state.type() != Record.STRING) {
            return state.count();
        }
        Count count = Count.number(value) instanceof BigDecimal number ? Count.from(number) : null;
        return count != null
                        && count.hasOnlyLongs()
                        && Count.text(count.start()).equals(value)
                ? count
                : null;
    }

    private static byte[] parts(Count count) {
        ByteBuffer out = ByteBuffer.allocate(9 + PART_BYTES * count.parts().size())
                .putLong(count.start().longValue())
                .put((byte) count.parts().size());
        count.parts()
                .forEach((region, part) -> out.put(region.byteValue())
                        .putLong(part.stamp())
                        .putLong(part.sum().longValue()));
        return out.array();
    }
}
