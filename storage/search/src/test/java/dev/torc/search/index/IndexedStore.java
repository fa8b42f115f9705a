package dev.torc.search.index;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.search.document.Document;
import dev.torc.search.document.Value;
import dev.torc.search.document.ValueReader;
import dev.torc.search.query.Matcher;
import dev.torc.search.query.Query;
import dev.torc.search.query.QueryOptions;
import dev.torc.search.query.QueryParser;
import dev.torc.search.query.Selection;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.SearchException;
import dev.torc.store.Change;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionEditor;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.json.JsonParser;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** A keyspace with indexes and a clock, and the writes that commands make. Any thread. */
final class IndexedStore implements AutoCloseable {
    static final long START_MS = 1_800_000_000_000L;

    final PageHeap pages;
    final Keyspace keyspace;
    final Indexes indexes;
    final Random random;
    volatile long nowMs = START_MS;

    IndexedStore(long seed, MaintenanceThreads upkeep) {
        this(seed, upkeep, 4L << 30);
    }

    /** @param systemBytes the memory that the system gives */
    IndexedStore(long seed, MaintenanceThreads upkeep, long systemBytes) {
        pages = new PageHeap(systemBytes);
        random = new Random(seed);
        keyspace = new Keyspace(16, 2, pages, random::nextLong, nowMs);
        indexes = new Indexes(keyspace, upkeep, () -> nowMs, random::nextLong);
    }

    /** Makes these the only indexes. Each is given as the arguments of FT.CREATE. */
    void define(String... definitions) {
        indexes.define(Arrays.stream(definitions)
                .map(each -> SchemaParser.parse(List.of(each.split(" "))))
                .toList());
    }

    SearchIndex index(String name) {
        return Objects.requireNonNull(indexes.find(name));
    }

    static String blob(float... vector) {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(vector);
        return new String(bytes.array(), StandardCharsets.ISO_8859_1);
    }

    // ---- searches

    /** Parses a query, in which {@code $v} is the vector. */
    Selection parse(String index, String query, float... vector) {
        QueryOptions options = new QueryOptions(Map.of("v", blob(vector)), 2, false, false, null, -1, false, null);
        return QueryParser.parse(index(index).schema(), query, options);
    }

    <T> T search(String index, Selection selection, Function<Matches, T> reader) {
        return index(index).search(selection, new Scope(null, null, Deadline.never()), reader);
    }

    /** Returns the keys that a query finds, without reading their entries. */
    List<String> keys(String index, String query, float... vector) {
        return search(index, parse(index, query, vector), IndexedStore::keysOf);
    }

    static List<String> keysOf(Matches matches) {
        List<String> keys = new ArrayList<>();
        while (matches.next()) {
            keys.add(matches.key());
        }
        return keys;
    }

    long count(String index, String query) {
        return search(index, parse(index, query), Matches::skipRest);
    }

    /** Returns the live entries that pass a filter, by a scan of all keys. No value may be offloaded. */
    Map<String, Document> scan(Schema schema, Query filter) {
        List<String> names = new ArrayList<>();
        keyspace.walks()
                .forEach(
                        0,
                        nowMs,
                        record -> names.add(new String(Record.keyToArray(record), StandardCharsets.ISO_8859_1)));
        names.removeIf(name -> schema.prefixes().stream().noneMatch(name::startsWith));
        ValueReader values = new ValueReader(schema);
        Matcher matcher = new Matcher(schema, Deadline.never());
        Map<String, Document> found = new TreeMap<>();
        for (String name : names) {
            locked(name, (partition, key) -> {
                long record = partition.find(0, key, nowMs, Access.OBSERVE);
                Value value = record == 0 || keyspace.isOutdated(0, record, nowMs)
                        ? null
                        : values.open(partition, record, nowMs);
                try {
                    if (value != null && matcher.matches(filter, value.document())) {
                        found.put(name, value.document());
                    }
                } catch (SearchException e) {
                    // A wrong value keeps the entry out.
                }
            });
        }
        return found;
    }

    // ---- writes

    void locked(String name, BiConsumer<Partition, Key> action) {
        try (KeyBuffer buffer = new KeyBuffer(keyspace.hasher())) {
            Key key = buffer.set(name);
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                action.accept(partition, key);
            } finally {
                partition.unlock();
            }
        }
    }

    void withAllLocked(Runnable action) {
        keyspace.lockAll();
        try {
            action.run();
        } finally {
            keyspace.unlockAll();
        }
    }

    /** Replaces a key's value by a hash. */
    void hash(String name, String... fieldsAndValues) {
        hash(0, name, Record.HASH, fieldsAndValues);
    }

    void hash(int db, String name, int type, String... fieldsAndValues) {
        try (CollectionBuffer buffer = new CollectionBuffer(keyspace)) {
            Collection hash = buffer.begin(type);
            for (int i = 0; i < fieldsAndValues.length; i += 2) {
                put(hash, fieldsAndValues[i], fieldsAndValues[i + 1], Kind.NEVER);
            }
            locked(name, (partition, key) -> buffer.store(db, key, partition, Record.NEVER, nowMs));
        }
    }

    /** Sets a field. It expires only in a hash of the type that has such fields. */
    static void put(Collection hash, String field, String value, double expireAtMs) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(field + value)) {
            double score = hash.kind() == Kind.EXPIRING_HASH ? expireAtMs : 0;
            hash.put(bytes.address(), field.length(), score, bytes.address() + field.length(), value.length());
        }
    }

    /** Changes a hash in place, if the key has one. */
    void edit(String name, Consumer<Collection> change) {
        locked(name, (partition, key) -> {
            long record = partition.find(0, key, nowMs, Access.WRITE);
            if (record != 0 && Record.plainType(record) == Record.HASH) {
                CollectionEditor editor = new CollectionEditor(keyspace);
                try (editor) {
                    change.accept(editor.open(0, key, Record.type(record), record, nowMs));
                }
                editor.free();
            }
        });
    }

    void json(String name, String text) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(text);
                OpaqueBuffer value = new OpaqueBuffer(pages)) {
            new JsonParser()
                    .parse(new OpaqueBytes().of(bytes.address(), text.length()), value.begin(Record.FIRST_OPAQUE));
            set(name, Record.FIRST_OPAQUE, value.address(0, value.length()), value.length());
        }
    }

    void string(String name, String value) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(value)) {
            set(name, Record.STRING, bytes.address(), value.length());
        }
    }

    private void set(String name, int type, long value, int length) {
        locked(name, (partition, key) -> partition.set(0, key, type, 0, value, length, Record.NEVER, nowMs));
    }

    void delete(String name) {
        locked(name, (partition, key) -> partition.delete(0, key));
    }

    void expire(String name, long atMs) {
        locked(name, (partition, key) -> {
            long record = partition.find(0, key, nowMs, Access.WRITE);
            if (record != 0) {
                partition.setExpiry(0, key, record, atMs);
            }
        });
    }

    /** Gives an entry this one tag. */
    void tag(String name, String tag) {
        locked(name, (partition, key) -> {
            long record = partition.find(0, key, nowMs, Access.WRITE);
            if (record != 0) {
                Extension extension =
                        new Extension().beginTags(keyspace.invalidations().last());
                extension.addTagHash(tagHash(tag));
                try (NativeBuffer bytes = NativeBuffer.copyOf(extension.toArray())) {
                    partition.extensions().set(0, key, record, bytes.address());
                }
            }
        });
    }

    void invalidate(String tag) {
        keyspace.invalidations().invalidate(_ -> tagHash(tag), 1, Change.Cause.COMMAND, nowMs);
    }

    private static long tagHash(String tag) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(tag)) {
            return TagHash.of(bytes.address(), tag.length());
        }
    }

    // ---- memory

    void limit(long bytes, EvictionPolicy policy) {
        keyspace.memory().evictionPolicy(policy, 10, 10, 1, nowMs);
        keyspace.memory().maxmemory(bytes);
    }

    /** Evicts as a command does that brings so many bytes. */
    void makeRoom(int bytes) {
        keyspace.memory().makeRoom(bytes, nowMs, random::nextLong);
    }

    long usedBytes() {
        return keyspace.memory().usedBytesNow();
    }

    @Override
    public void close() {
        indexes.close();
        keyspace.check();
        if (keyspace.ssd() != null) {
            keyspace.ssd().close();
        }
        pages.close();
    }
}
