package dev.torc.snapshot;

import dev.torc.memory.Memory;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Collections as text, and random changes to them. */
public final class Collections {
    private static final List<Integer> TYPES =
            List.of(Record.LIST, Record.SET, Record.SORTED_SET, Record.HASH, Record.STREAM, Record.EXPIRING_HASH);
    private static final int NAMES = 800;

    /** Fields expire after the tests. */
    private static final long EXPIRY_MS = 4_102_444_800_000L;

    private Collections() {}

    /** All elements, those of sets and hashes sorted. */
    public static String text(Collection collection) {
        if (collection.kind() == Kind.STREAM) {
            return Streams.text(collection);
        }
        List<String> elements = new ArrayList<>();
        for (int i = collection.next(0); i >= 0; i = collection.next(i + 1)) {
            long entry = collection.entry(i);
            String name = Memory.toLatin1(collection.name(entry), collection.nameLength(entry));
            elements.add(
                    switch (collection.kind()) {
                        case LIST, SET -> name;
                        case SORTED_SET -> name + "=" + collection.score(entry);
                        case HASH ->
                            name + "=" + Memory.toLatin1(collection.value(entry), collection.valueLength(entry));
                        case EXPIRING_HASH ->
                            name + "=" + Memory.toLatin1(collection.value(entry), collection.valueLength(entry))
                                    + (collection.score(entry) == Kind.NEVER
                                            ? ""
                                            : "@" + (long) collection.score(entry));
                        case STREAM -> throw new IllegalArgumentException();
                    });
        }
        Kind kind = collection.kind() == Kind.EXPIRING_HASH ? Kind.HASH : collection.kind();
        if (kind == Kind.SET || kind == Kind.HASH) {
            elements.sort(null);
        }
        return kind + " " + elements;
    }

    /** A change to one collection: of few elements, or of so many that it becomes a large one or is emptied. */
    static void change(Data data, SplittableRandom random, int db, String name, long now) {
        int type = TYPES.get(random.nextInt(TYPES.size()));
        data.edit(db, name, type, now, collection -> {
            boolean grows = random.nextInt(3) > 0;
            for (int i = random.nextInt(50) == 0 ? 1_000 : random.nextInt(1, 5); i > 0; i--) {
                if (type == Record.STREAM) {
                    Streams.change(data, random, collection, grows);
                } else if (grows) {
                    add(data, random, collection);
                } else if (!collection.isEmpty()) {
                    remove(data, random, collection);
                }
            }
        });
    }

    private static void add(Data data, SplittableRandom random, Collection to) {
        String name = "e".repeat(random.nextInt(30)) + random.nextInt(NAMES);
        long address = data.value(name);
        switch (to.kind()) {
            case LIST -> to.insert(random.nextInt(to.count() + 1), address, name.length());
            case SET -> to.add(address, name.length());
            case SORTED_SET -> to.put(address, name.length(), random.nextInt(50) / 2.0);
            case HASH -> to.put(address, name.length(), address, random.nextInt(name.length() + 1));
            case EXPIRING_HASH ->
                to.put(
                        address,
                        name.length(),
                        random.nextBoolean() ? Kind.NEVER : EXPIRY_MS + random.nextInt(1000),
                        address,
                        random.nextInt(name.length() + 1));
            case STREAM -> throw new IllegalArgumentException();
        }
    }

    private static void remove(Data data, SplittableRandom random, Collection from) {
        if (from.kind() == Kind.LIST || from.kind() == Kind.SORTED_SET) {
            int first = random.nextInt(from.count());
            from.cut(first, random.nextInt(from.count() - first) + 1);
        } else {
            long entry = from.random(random::nextLong);
            String name = Memory.toLatin1(from.name(entry), from.nameLength(entry));
            from.remove(data.value(name), name.length());
        }
    }
}
