package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.heap.SharedHeap;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * JSON.MSET. It first works out the changes of all keys, and makes them only if none has failed. The triples of one key
 * apply in their order, to a copy if there are several.
 */
final class SeveralDocuments {
    private static final int TRIPLE = 3;
    private static final int TRIPLE_BYTES = 200;

    private enum Kind {
        PATCH,
        /** A part has changed, and the document was written anew. */
        REWRITTEN,
        /** The client has brought a whole document. */
        STORED
    }

    /** A change of the key in an argument. Its bytes lie in {@link #staged}. */
    private record Step(int key, Kind kind, int offset, int length) {}

    private final Call call;
    private final Documents documents;
    private final OpaqueBuffer staged;
    private final List<Step> steps = new ArrayList<>();
    private boolean areAllSet = true;

    private SeveralDocuments(Call call, Documents documents) {
        this.call = call;
        this.documents = documents;
        this.staged = documents.values.scratch();
    }

    static void mSet(Call call, Documents documents) {
        if (call.count() % TRIPLE != 1) {
            throw call.wrongArity();
        }
        Map<String, List<Integer>> triplesByKey = new LinkedHashMap<>();
        for (int i = 1; i < call.count(); i += TRIPLE) {
            triplesByKey.computeIfAbsent(call.text(i), _ -> new ArrayList<>(1)).add(i);
            SharedHeap.PROCESS.countItem(i / TRIPLE, TRIPLE_BYTES);
        }
        SeveralDocuments command = new SeveralDocuments(call, documents);
        triplesByKey.values().forEach(command::prepare);
        command.steps.forEach(command::take);
        SetCommands.reply(call, command.areAllSet);
    }

    /** @param triples the arguments with which the triples of one key begin */
    private void prepare(List<Integer> triples) {
        int keyAt = triples.getFirst();
        long record = call.findToModify(call.key(keyAt), JsonType.TYPE.number());
        OpaqueBytes value = Documents.exists(record) ? documents.values.select(record) : null;
        documents.work.select(keyAt);
        Draft copy = documents.spare;
        int stepsBefore = steps.size();
        Kind kind = Kind.PATCH;
        for (int at : triples) {
            JsonPath path = documents.path(at + 1);
            Document given = documents.given.parse(at + 2);
            if (path.isRoot()) {
                copy.copy(documents.given.bytes());
                value = copy.bytes();
                kind = Kind.STORED;
                continue;
            }
            if (value == null) {
                call.partition(call.key(at)).outdate(call.db(), call.key(at));
                throw new CommandException(JsonErrors.NOT_AT_ROOT);
            }
            Edits edits = SetCommands.edit(documents, documents.open(value), path, 0, given);
            areAllSet &= edits != null;
            Patch patch = documents.values.newPatch(value);
            OpaqueBuffer whole = documents.values.newValue(JsonType.TYPE);
            Edits.Result result = edits == null ? Edits.Result.UNCHANGED : edits.finish(patch, whole);
            if (result == Edits.Result.WHOLE) {
                copy.copy(whole);
                value = copy.bytes();
                kind = kind == Kind.PATCH ? Kind.REWRITTEN : kind;
            } else if (result == Edits.Result.PATCH) {
                stage(keyAt, Kind.PATCH, patch.address(), patch.length());
                if (triples.size() > 1) {
                    value = copy.patched(value, patch);
                }
            }
        }
        if (value != null && kind != Kind.PATCH) {
            steps.subList(stepsBefore, steps.size()).clear();
            stage(keyAt, kind, value.address(0, value.length()), value.length());
        }
    }

    private void stage(int key, Kind kind, long address, int length) {
        steps.add(new Step(key, kind, staged.length(), length));
        staged.add(address, length);
    }

    private void take(Step step) {
        Key key = call.key(step.key);
        long address = staged.address(step.offset, step.length);
        OpaqueBytes bytes = new OpaqueBytes().of(address, step.length);
        if (step.kind == Kind.STORED) {
            SetCommands.store(call, key, 0, bytes);
        } else if (documents.values.find(key, JsonType.TYPE, Access.PEEK) == null) {
            areAllSet = false; // the SSD has lost the value meanwhile
        } else {
            if (step.kind == Kind.PATCH) {
                documents.values.apply(key, address, step.length);
            } else {
                documents.values.store(key, bytes);
            }
            documents.changedInPart(key);
        }
    }
}
