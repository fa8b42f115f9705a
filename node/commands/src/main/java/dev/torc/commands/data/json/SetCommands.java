package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.data.string.Options;
import dev.torc.commands.data.string.SetCommand;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** JSON.SET. At the root it stores a value as SET does, with SET's options. */
final class SetCommands {
    private SetCommands() {}

    static void set(Call call, Documents documents) {
        if (call.count() == 5 && (call.is(4, "fpha") || call.is(4, "format"))) {
            throw call.wrongArity();
        }
        long options = Options.parse(call, 4, Options.OF_JSON_SET);
        if (options == Options.INVALID) {
            return;
        }
        if (Options.has(options, Options.FORMAT)) {
            requireTextFormat(call, Options.argumentOf(call, Options.FORMAT));
        }
        JsonPath path = documents.path(2);
        if (!path.isRoot() && Options.has(options, Options.OF_JSON_ROOT)) {
            throw new CommandException(JsonErrors.OPTION_FOR_PART);
        }
        Document value = documents.given.parse(3);
        if (Options.has(options, Options.FPHA)) {
            value = FloatType.parse(call, Options.argumentOf(call, Options.FPHA))
                    .convert(documents.given, value);
        }
        boolean isSet;
        if (path.isRoot()) {
            Documents.exists(call.findMetadata(call.key(), Access.PEEK));
            isSet = store(call, call.key(), options, documents.given.bytes());
        } else {
            isSet = setPart(call, documents, path, options, value);
        }
        reply(call, isSet);
    }

    /** Checks the value of the option FORMAT. Torc reads no BSON. */
    static void requireTextFormat(Call call, int i) {
        if (!call.is(i, "json") && !call.is(i, "string")) {
            throw new CommandException(JsonErrors.BAD_FORMAT);
        }
    }

    /** Stores a whole document, unless a condition fails. The key keeps the attributes that no option replaces. */
    static boolean store(Call call, Key key, long options, OpaqueBytes value) {
        long address = value.address(0, value.length());
        return SetCommand.set(
                call, key, Options.keepingAttributes(options), JsonType.TYPE.number(), address, value.length());
    }

    private static boolean setPart(Call call, Documents documents, JsonPath path, long options, Document value) {
        if (!Options.has(options, Options.NX)) {
            Declaration.of(call).keyChanged();
        }
        Document document = documents.findToChange();
        if (document == null && !Options.has(options, Options.XX)) {
            throw new CommandException(JsonErrors.NOT_AT_ROOT);
        }
        Edits edits = document == null ? null : edit(documents, document, path, options, value);
        if (edits != null) {
            documents.commit(edits);
        }
        return edits != null;
    }

    /** Returns the edits that replace a path's matches or add its last member, or null if there are none. */
    static @Nullable Edits edit(Documents documents, Document document, JsonPath path, long options, Document value) {
        List<Place> matches = path.find(document, documents.work);
        if (matches.isEmpty() || Options.has(options, Options.NX)) {
            return Options.has(options, Options.XX) ? null : add(document, path, !matches.isEmpty(), value);
        }
        Edits edits = document.edit();
        for (int i = 0; i < matches.size(); i++) {
            edits.replace(matches.get(i), value, value.root());
        }
        return edits;
    }

    /** Returns the edit that adds the member which a path names, or null if it is there or has no object. */
    static @Nullable Edits add(Document document, JsonPath path, boolean isThere, Document value) {
        if (!path.isSingular()) {
            throw new CommandException(JsonErrors.NOT_STATIC);
        }
        if (isThere) {
            return null;
        }
        byte[] name = path.lastName();
        if (name == null) {
            throw new CommandException(JsonErrors.NO_ELEMENT);
        }
        List<Place> parents = path.parent().find(document);
        if (parents.isEmpty() || document.kind(parents.getFirst().node()) != JsonKind.OBJECT) {
            return null;
        }
        Edits edits = document.edit();
        edits.add(parents.getFirst(), name, value, value.root());
        return edits;
    }

    static void reply(Call call, boolean isSet) {
        if (isSet) {
            call.reply().ok();
        } else {
            call.reply().nullValue();
        }
    }
}
