package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import java.util.List;

/** JSON.MERGE, which applies a merge patch (RFC 7396) to each match of a path. */
final class MergePatch {
    /** Most members that one command merges, over all matches. */
    private static final int MEMBERS_MAX = 1_000_000;

    private final Document document;
    private final Document patch;

    /** The patch without its null members, as a value that has nothing to merge with gets it. */
    private final Document plain;

    private final Edits edits;

    private int members;

    private MergePatch(Document document, Document patch, Document plain) {
        this.document = document;
        this.patch = patch;
        this.plain = plain;
        this.edits = document.edit();
    }

    static void merge(Call call, Documents documents) {
        if (call.count() == 6 && call.is(4, "format")) {
            SetCommands.requireTextFormat(call, 5);
        } else if (call.count() != 4) {
            throw new CommandException(Errors.SYNTAX);
        }
        JsonPath path = documents.path(2);
        Document patch = documents.given.parse(3);
        if (path.isRoot() && !Documents.exists(call.findView(call.key(), Access.PEEK))) {
            SetCommands.reply(call, SetCommands.store(call, call.key(), 0, documents.given.bytes()));
            return;
        }
        if (path.isRoot() && !ShieldedStores.keepsMerge(call, call.key(), call.address(3), call.length(3))) {
            SetCommands.reply(call, true);
            return;
        }
        Document plain = withoutNulls(documents);
        Document document = documents.findToChange();
        if (document == null) {
            throw new CommandException(JsonErrors.NOT_AT_ROOT);
        }
        List<Place> matches = path.find(document, documents.work);
        Edits edits = matches.isEmpty()
                ? SetCommands.add(document, path, false, patch)
                : new MergePatch(document, patch, plain).into(matches);
        if (edits != null) {
            documents.commit(edits);
        }
        SetCommands.reply(call, edits != null);
    }

    private static Document withoutNulls(Documents documents) {
        Document copy = documents.spare.copy(documents.given.bytes());
        Edits edits = copy.edit();
        removeNulls(copy, Place.root(copy), edits);
        return documents.spare.rewrite(edits);
    }

    private static void removeNulls(Document of, Place place, Edits edits) {
        if (of.kind(place.node()) == JsonKind.OBJECT) {
            of.forEach(place.node(), 0, (index, child) -> {
                if (of.kind(child) == JsonKind.NULL) {
                    edits.remove(place.child(index, child));
                } else {
                    removeNulls(of, place.child(index, child), edits);
                }
                return true;
            });
        }
    }

    private Edits into(List<Place> matches) {
        matches.forEach(match -> merge(match, patch.root(), plain.root()));
        return edits;
    }

    private void merge(Place target, long change, long plainChange) {
        if (patch.kind(change) != JsonKind.OBJECT || document.kind(target.node()) != JsonKind.OBJECT) {
            edits.replace(target, plain, plainChange);
            return;
        }
        int kept = 0;
        for (int i = 0; i < patch.size(change); i++) {
            if (++members > MEMBERS_MAX) {
                throw new CommandException("ERR too many members to merge (expected: at most " + MEMBERS_MAX + ")");
            }
            byte[] name = patch.name(change, i);
            long value = patch.child(change, i);
            int index = document.indexOf(target.node(), name);
            Place member = index < 0 ? null : target.child(index, document.child(target.node(), index));
            if (patch.kind(value) == JsonKind.NULL) {
                if (member != null) {
                    edits.remove(member);
                }
                continue;
            }
            long plainValue = plain.child(plainChange, kept++);
            if (member != null) {
                merge(member, value, plainValue);
            } else {
                edits.add(target, name, plain, plainValue);
            }
        }
    }
}
