package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.memory.NativeBuffer;
import dev.torc.search.document.Value;
import dev.torc.search.document.ValueReader;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.store.IndexedRecords;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.types.JsonType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The deletes of FT.DROPINDEX DD. They walk the keys, not the index, so they need neither a complete index nor a list
 * of its keys. The command does one short slice under all locks, lets other clients run, and comes again. So each slice
 * is checked, journaled and announced like any write. The index is dropped last: after an error, the command can be
 * sent again.
 *
 * <p>In a cluster, the client's node has all primaries do parts: {@code FT.DROPINDEX index DD FROM slot user}. Each
 * answers how many slots it has left, and the next part begins where the slowest has ended. A part is short, because
 * invalidations share its link.
 */
final class DocumentDeletion {

    /** How many buckets a slice visits. Each has about six keys. */
    private static final int BUCKETS_AT_ONCE = 16;

    /** After so many slices, a part ends with its current slot. */
    private static final int SLICES_OF_PART = 100;

    private final Schema schema;
    private final ValueReader reader;

    /** The hash at which this server's walk goes on. */
    private long cursor;

    private int slices;

    /** Where the cluster's next part begins. */
    private int slot;

    private DocumentDeletion(Schema schema, int slot) {
        this.schema = schema;
        this.reader = new ValueReader(schema);
        this.slot = slot;
        this.cursor = SlotSet.firstHash(slot);
    }

    /** Returns the wait that holds the command's deletion. It starts over if the index has been replaced meanwhile. */
    private static Wait<DocumentDeletion> resume(Call call, int slot) {
        Schema schema =
                SearchState.of(call.server()).require(call, call.text(1)).schema();
        Wait<DocumentDeletion> wait = Wait.find(call.client(), DocumentDeletion.class);
        return wait != null && call.mayWait() && wait.state().schema.equals(schema)
                ? wait
                : Wait.begin(call.client(), DocumentDeletion.class, new DocumentDeletion(schema, slot));
    }

    /**
     * Goes on with a client's FT.DROPINDEX DD. Returns true when all is deleted, or false if the client is postponed.
     */
    static boolean goOn(Call call) {
        Wait<DocumentDeletion> wait = resume(call, 0);
        DocumentDeletion deletion = wait.state();
        if (call.server().cluster() != null && call.mayWait()) {
            return deletion.askAllShards(call);
        }
        Predicate<String> writable = writable(call, call.client().user());
        while (deletion.slice(call, writable)) {
            if (call.mayWait()) {
                wait.postpone().wake();
                return false;
            }
        }
        return true;
    }

    private boolean askAllShards(Call call) {
        while (slot < Slots.COUNT) {
            List<byte[]> words = Stream.of(
                            call.text(0),
                            schema.name(),
                            "DD",
                            "FROM",
                            Integer.toString(slot),
                            call.client().user())
                    .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                    .toList();
            switch (call.server().replication().allShards().run(call.client(), StoredIndexes.DB, words)) {
                case AllShards.Counted(long slotsLeft) -> slot = Slots.COUNT - (int) slotsLeft;
                case AllShards.Failed(String error) -> throw new CommandException(error);
                case AllShards.Done _ -> throw new IllegalStateException("no shard has reported its progress");
                case AllShards.Pending _ -> {
                    return false;
                }
            }
        }
        return true;
    }

    static boolean isPartOfAnotherNode(Call call) {
        return call.client().forOneShard() && call.count() == 6 && call.is(3, "from") && call.mayWait();
    }

    /** Goes on with a part, and replies when it has ended. */
    static void doPart(Call call) {
        int first = call.requireInt(4);
        if (first < 0 || first >= Slots.COUNT) {
            throw new CommandException("ERR Invalid or out of range slot");
        }
        Wait<DocumentDeletion> wait = resume(call, first);
        DocumentDeletion part = wait.state();
        Predicate<String> writable = writable(call, call.text(5));
        if (!call.client().member()) {
            writable = writable.and(writable(call, call.client().user()));
        }
        boolean hasMore = part.slice(call, writable);
        long reached = hasMore ? Hasher.slot(part.cursor) : Slots.COUNT;
        if (hasMore && (part.slices < SLICES_OF_PART || reached <= first)) {
            wait.postpone().wake();
        } else {
            call.reply().integer(Slots.COUNT - reached);
        }
    }

    private static Predicate<String> writable(Call call, String user) {
        return SearchState.of(call.server()).requireUser(user).writableKeys(StoredIndexes.DB);
    }

    /** Deletes the documents among the next keys. Returns whether there are more keys. */
    private boolean slice(Call call, Predicate<String> writable) {
        List<String> names = new ArrayList<>();
        int buckets = 0;
        do {
            cursor = IndexedRecords.visitBucket(call.keyspace().partitionOf(cursor), cursor, record -> {
                String name = new String(Record.keyToArray(record), StandardCharsets.ISO_8859_1);
                if (schema.prefixes().stream().anyMatch(name::startsWith) && writable.test(name)) {
                    names.add(name);
                }
            });
        } while (cursor != 0 && ++buckets < BUCKETS_AT_ONCE);
        names.forEach(name -> delete(call, name));
        slices++;
        return cursor != 0;
    }

    private void delete(Call call, String name) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            Key key =
                    new Key().set(copy.address(), name.length(), call.keyspace().hasher());
            Cluster cluster = call.server().cluster();
            Partition partition = call.partition(key);
            if ((cluster == null || cluster.view().has(call.keyspace().homes().of(StoredIndexes.DB, key)))
                    && LocalRegion.of(call.server()).mayWrite(key)
                    && isDocument(call, partition, key)) {
                partition.delete(StoredIndexes.DB, key);
            }
        }
    }

    /** An entry with a wrong value is not in the index, and stays as in Redis. On the SSD only the type counts. */
    private boolean isDocument(Call call, Partition partition, Key key) {
        long record = partition.find(StoredIndexes.DB, key, call.nowMs(), Partition.Access.OBSERVE);
        if (record != 0 && Record.isOffloaded(record)) {
            return schema.source() == Schema.Source.JSON && Record.type(record) == JsonType.TYPE.number();
        }
        Value value = record == 0 ? null : reader.open(partition, record, call.nowMs());
        if (value == null) {
            return false;
        }
        try {
            var _ = value.document();
            return true;
        } catch (SearchException e) {
            return false;
        }
    }
}
