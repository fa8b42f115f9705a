package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.memory.NativeBuffer;
import dev.torc.search.document.Value;
import dev.torc.search.document.ValueReader;
import dev.torc.search.index.SearchIndex;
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
    private static final StateKey<Client, DocumentDeletion> KEY = new StateKey<>();

    /** How many buckets a slice visits. Each has about six keys. */
    private static final int BUCKETS_AT_ONCE = 16;

    /** After so many slices, a part ends with its current slot. */
    private static final int SLICES_OF_PART = 100;

    private final Schema schema;
    private final ValueReader reader;

    /** The client's count of commands. It stays the same while one command comes again. */
    private final long command;

    /** The hash at which this server's walk goes on. */
    private long cursor;

    private int slices;

    /** Where the cluster's next part begins. */
    private int slot;

    private DocumentDeletion(Schema schema, long command, int slot) {
        this.schema = schema;
        this.reader = new ValueReader(schema);
        this.command = command;
        this.slot = slot;
        this.cursor = SlotSet.firstHash(slot);
    }

    /** Returns the client's deletion that is under way, or else a new one. It is forgotten unless it is kept again. */
    private static DocumentDeletion take(Call call, SearchIndex index, int slot) {
        Client client = call.client();
        DocumentDeletion known = client.states().find(KEY);
        client.states().set(KEY, null);
        long command = client.traffic().commands();
        return known != null && known.command == command && known.schema.equals(index.schema())
                ? known
                : new DocumentDeletion(index.schema(), command, slot);
    }

    /**
     * Goes on with a client's FT.DROPINDEX DD. Returns true when all is deleted, or false if the client is postponed.
     */
    static boolean goOn(Call call) {
        SearchState search = SearchState.of(call.server());
        DocumentDeletion deletion = take(call, search.require(call, call.text(1)), 0);
        if (call.server().cluster() != null && call.mayWait()) {
            return deletion.askAllShards(call);
        }
        Predicate<String> writable = writable(call, call.client().user());
        while (deletion.slice(call, writable)) {
            if (call.mayWait()) {
                deletion.comeAgain(call.client());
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
            String answer = call.server().replication().allShards().run(call.client(), StoredIndexes.DB, words);
            if (answer == null) {
                call.client().states().set(KEY, this);
                return false;
            }
            if (!answer.startsWith(":")) {
                throw new CommandException(answer);
            }
            slot = Slots.COUNT - Integer.parseInt(answer.substring(1));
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
        SearchState search = SearchState.of(call.server());
        DocumentDeletion part = take(call, search.require(call, call.text(1)), first);
        Predicate<String> writable = writable(call, call.text(5));
        if (!call.client().member()) {
            writable = writable.and(writable(call, call.client().user()));
        }
        boolean hasMore = part.slice(call, writable);
        long reached = hasMore ? Hasher.slot(part.cursor) : Slots.COUNT;
        if (hasMore && (part.slices < SLICES_OF_PART || reached <= first)) {
            part.comeAgain(call.client());
        } else {
            call.reply().integer(Slots.COUNT - reached);
        }
    }

    private static Predicate<String> writable(Call call, String user) {
        return SearchState.of(call.server()).requireUser(user).writableKeys(StoredIndexes.DB);
    }

    private void comeAgain(Client client) {
        client.states().set(KEY, this);
        client.postponed(true);
        client.connection().resume();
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
            if ((cluster == null || cluster.view().has(key.slot()))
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
