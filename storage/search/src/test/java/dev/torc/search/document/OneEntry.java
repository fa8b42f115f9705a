package dev.torc.search.document;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.store.CollectionEditor;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import dev.torc.values.Collection;
import dev.torc.values.json.JsonParser;
import dev.torc.values.opaque.OpaqueBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A real keyspace with one key, whose partition stays locked. Each write replaces the key's value. */
public final class OneEntry implements AutoCloseable {
    public static final long NOW_MS = 1_700_000_000_000L;

    private final PageHeap pages = new PageHeap(1L << 30);
    private final Keyspace keyspace = new Keyspace(16, 1, pages, new Random(1)::nextLong, NOW_MS);
    private final CollectionEditor editor = new CollectionEditor(keyspace);
    private final NativeBuffer name = NativeBuffer.copyOf("key");
    private final Key key = new Key().set(name.address(), 3, keyspace.hasher());
    private final Partition partition = keyspace.partitionOf(key);

    public OneEntry() {
        partition.lock();
    }

    /** Parses FT.CREATE's arguments behind the name, with a space between each two. */
    public static Schema schema(String definition) {
        return SchemaParser.parse(List.of(("index " + Latin1.encode(definition)).split(" ")));
    }

    /** Stores a hash with names and values in turn. */
    public OneEntry hash(String... pairs) {
        return edit(Record.HASH, hash -> {
            for (int i = 0; i < pairs.length; i += 2) {
                put(hash, pairs[i], pairs[i + 1], 0);
            }
        });
    }

    /** Stores a hash whose fields expire a second after each other. */
    OneEntry expiringHash(String... pairs) {
        return edit(Record.EXPIRING_HASH, hash -> {
            for (int i = 0; i < pairs.length; i += 2) {
                put(hash, pairs[i], pairs[i + 1], NOW_MS + 1_000 + 500L * i);
            }
        });
    }

    private OneEntry edit(int type, Consumer<Collection> changes) {
        partition.delete(0, key);
        try (editor) {
            changes.accept(editor.open(0, key, type, 0, NOW_MS));
        }
        return this;
    }

    private static void put(Collection hash, String field, String value, long expireAtMs) {
        try (NativeBuffer both = NativeBuffer.copyOf(field + value)) {
            long address = both.address();
            if (expireAtMs == 0) {
                hash.put(address, field.length(), address + field.length(), value.length());
            } else {
                hash.put(address, field.length(), (double) expireAtMs, address + field.length(), value.length());
            }
        }
    }

    public OneEntry json(String text) {
        return json(text, _ -> {});
    }

    OneEntry json(String text, Consumer<OpaqueBuffer> damage) {
        try (OpaqueBuffer source = new OpaqueBuffer(pages);
                OpaqueBuffer value = new OpaqueBuffer(pages)) {
            int type = JsonType.TYPE.number();
            source.add(Latin1.bytes(text));
            new JsonParser().parse(source, value.begin(type));
            damage.accept(value);
            partition.set(0, key, type, 0, value.address(0, value.length()), value.length(), Record.NEVER, NOW_MS);
        }
        return this;
    }

    @Nullable Value open(Schema schema, long nowMs) {
        return new ValueReader(schema).open(partition, partition.findDeadOrAlive(0, key), nowMs);
    }

    public Value value(Schema schema) {
        return Objects.requireNonNull(open(schema, NOW_MS));
    }

    @Override
    public void close() {
        editor.free();
        partition.unlock();
        name.close();
        pages.close();
    }
}
