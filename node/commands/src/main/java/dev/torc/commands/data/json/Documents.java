package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.commands.feature.survey.EditSampler;
import dev.torc.heap.HeapExhaustedException;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.StringEditor;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.JsonParser;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.json.path.PathWork;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import org.jspecify.annotations.Nullable;

/** What the JSON commands of one event loop share: the key's document, the arguments' values, and parsed paths. */
final class Documents {
    private static final StateKey<Call, Documents> KEY = new StateKey<>(Documents::new);

    final OpaqueValues values;
    final PathWork work = new PathWork();

    /** The value that the command has brought. */
    final Draft given;

    /** A second value for commands that need one. */
    final Draft spare;

    private final Call call;
    private final Document stored = new Document();
    private final PathCache paths = new PathCache();

    private Documents(Call call) {
        JsonParser parser = new JsonParser();
        this.call = call;
        this.values = OpaqueValues.of(call);
        this.given = new Draft(call, parser);
        this.spare = new Draft(call, parser);
    }

    static Documents of(Call call) {
        return call.states().get(KEY);
    }

    /** Returns the path in argument {@code i}, or the legacy root if there are fewer arguments. */
    JsonPath path(int i) {
        return i < call.count() ? paths.get(call, i) : PathCache.LEGACY_ROOT;
    }

    /** Returns whether a record is there. Throws Redis's error if it has another type. */
    static boolean exists(long record) {
        if (record != 0 && !OpaqueValues.isDocument(Record.type(record))) {
            throw new CommandException(JsonErrors.WRONG_TYPE);
        }
        return record != 0;
    }

    /** Returns a record's document, or null for 0. Each call returns the same object. */
    @Nullable Document open(long record) {
        work.select(record);
        return exists(record) ? open(values.select(record)) : null;
    }

    Document open(OpaqueBytes value) {
        return stored.open(value);
    }

    /** Finds the command's key to read a part. */
    @Nullable Document read() {
        call.values().expectPartialRead();
        return open(call.findView(call.key()));
    }

    /**
     * Finds the command's key to change a part. If the key is missing, values that clients are loading for it are out
     * of date: they may lack the change.
     */
    @Nullable Document findToChange() {
        Document document = open(call.findToModify(call.key(), Record.JSON));
        if (document == null) {
            call.partition(call.key()).outdate(call.db(), call.key());
        }
        return document;
    }

    /** Finds the command's key like {@link #findToChange}, and throws Redis's error if it is missing. */
    Document change() {
        Document document = findToChange();
        if (document == null) {
            throw new CommandException(JsonErrors.NO_KEY);
        }
        return document;
    }

    /** Applies edits of the document that was found last. They must not remove its root. */
    void commit(Edits edits) {
        Key key = call.key();
        Patch patch = values.newPatch();
        OpaqueBuffer whole = values.newValue(JsonType.TYPE);
        switch (edits.finish(patch, whole)) {
            case PATCH -> values.apply(key, patch);
            case WHOLE -> values.store(key, whole);
            case UNCHANGED -> {}
            case GONE -> throw new IllegalStateException("edits have removed the root");
        }
        changedInPart(key);
    }

    /** Tells the shield and the survey that a client has changed a part of a key's document. */
    void changedInPart(Key key) {
        ShieldedStores.changedInPart(call, key);
        EditSampler.of(call).edited(key);
    }

    /** Returns the {@link MemoryNeed} of a command whose keys are each followed by a path and by values. */
    long need() {
        KeyPositions keys = call.keys();
        long bytes = 0;
        try {
            for (int i = 0; i < keys.count(); i++) {
                bytes += need(keys.position(i), i + 1 < keys.count() ? keys.position(i + 1) : call.count());
            }
            return bytes;
        } catch (JsonException | DamagedValueException | CommandException | HeapExhaustedException _) {
            return 0; // the command will fail for the same reason
        } finally {
            work.reset();
        }
    }

    /** Each further match takes the values once more, and a document that grows gets spare room. */
    private long need(int keyAt, int end) {
        JsonPath path = path(end - keyAt > 2 ? keyAt + 1 : call.count());
        long valueBytes = 0;
        for (int i = keyAt + 1; i < end; i++) {
            valueBytes += call.length(i);
        }
        if (path.isSingular() && !call.keyspace().memory().isShortOf(StringEditor.APPEND_ROOM_MAX + valueBytes)) {
            return 0;
        }
        Key key = call.key(keyAt);
        Partition partition = call.partition(key);
        partition.lock();
        try {
            long record = partition.find(call.db(), key, call.nowMs(), Access.OBSERVE);
            if (!exists(record)) {
                return 0;
            }
            boolean searches = !path.isSingular() && !Record.isOffloaded(record);
            work.select(record);
            long matches =
                    searches ? path.find(open(values.select(record)), work).size() : 1;
            return Math.max(matches - 1, 0) * valueBytes + StringEditor.appendRoom(Record.stringLength(record));
        } finally {
            partition.unlock();
        }
    }

    void clear() {
        work.reset();
        given.clear();
        spare.clear();
    }
}
