package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.Document;
import dev.torc.values.json.Layout;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.opaque.OpaqueBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** JSON.GET and JSON.MGET. The shield takes their clients for readers who load a missing document. */
final class GetCommands {
    /** Most paths of one JSON.GET. Each may search the whole document while its partition is locked. */
    private static final int PATHS_MAX = 1_000;

    private GetCommands() {}

    static void get(Call call, Documents documents) {
        if (call.count() == 2 || call.count() == 3 && !call.is(2, "noescape") && !takesValue(call, 2)) {
            JsonPath path = documents.path(2);
            expectRead(call, path);
            Document document = read(call, documents);
            if (document != null) {
                replyText(call, documents, document, path, Layout.COMPACT);
            }
        } else {
            getWithOptions(call, documents);
        }
    }

    private static void expectRead(Call call, JsonPath path) {
        if (!path.isRoot()) {
            call.values().expectPartialRead();
        }
    }

    private static boolean takesValue(Call call, int i) {
        return call.is(i, "indent") || call.is(i, "newline") || call.is(i, "space") || call.is(i, "format");
    }

    private static void getWithOptions(Call call, Documents documents) {
        Layout layout = Layout.COMPACT;
        ReplyFormat format = ReplyFormat.TEXT;
        List<Integer> paths = new ArrayList<>();
        boolean isLegacy = true;
        for (int i = 2; i < call.count(); i++) {
            if (takesValue(call, i) && i + 1 == call.count()) {
                throw call.wrongArity();
            } else if (call.is(i, "indent")) {
                layout = new Layout(call.bytes(++i), layout.newline(), layout.space());
            } else if (call.is(i, "newline")) {
                layout = new Layout(layout.indent(), call.bytes(++i), layout.space());
            } else if (call.is(i, "space")) {
                layout = new Layout(layout.indent(), layout.newline(), call.bytes(++i));
            } else if (call.is(i, "format")) {
                format = ReplyFormat.parse(call, ++i, "string");
            } else if (!call.is(i, "noescape")) {
                isLegacy &= documents.path(i).isLegacy();
                expectRead(call, documents.path(i));
                paths.add(i);
            }
        }
        if (paths.size() > PATHS_MAX) {
            throw new CommandException("ERR " + paths.size() + " paths (expected: at most " + PATHS_MAX + ")");
        }
        if (paths.isEmpty()) {
            paths.add(call.count());
        }
        Document document = read(call, documents);
        if (document == null) {
            return;
        }
        if (format != ReplyFormat.TEXT) {
            replyExpanded(call, documents, document, paths, format);
        } else if (paths.size() == 1) {
            replyText(call, documents, document, documents.path(paths.getFirst()), layout);
        } else {
            replyByPath(call, documents, document, paths, layout, isLegacy);
        }
    }

    /** Returns the key's document, or replies null. */
    private static @Nullable Document read(Call call, Documents documents) {
        long record = call.findView(call.key());
        Documents.exists(record);
        Document document =
                documents.open(ShieldedReads.filter(call, call.key(), record, JsonType.TYPE.number(), true));
        if (document == null) {
            call.reply().nullValue();
        }
        return document;
    }

    private static void replyText(Call call, Documents documents, Document document, JsonPath path, Layout layout) {
        OpaqueBuffer text = documents.values.scratch();
        if (!print(documents, document, path, path.isLegacy(), layout, 0, text)) {
            throw new CommandException(JsonErrors.NO_PATH);
        }
        reply(call, text);
    }

    /** Replies with the text of an object that has a member for each path. */
    private static void replyByPath(
            Call call, Documents documents, Document document, List<Integer> paths, Layout layout, boolean isLegacy) {
        OpaqueBuffer text = documents.values.scratch();
        Set<String> seen = new HashSet<>();
        for (int i : paths) {
            String name = call.text(i);
            if (seen.add(name)) {
                separate(seen.size() == 1 ? '{' : ',', layout, 1, text);
                quote(name, text);
                text.addByte(':');
                text.add(layout.space());
                if (!print(documents, document, documents.path(i), isLegacy, layout, 1, text)) {
                    throw new CommandException(JsonErrors.NO_PATH);
                }
            }
        }
        newLine(layout, 0, text);
        text.addByte('}');
        reply(call, text);
    }

    private static void replyExpanded(
            Call call, Documents documents, Document document, List<Integer> paths, ReplyFormat format) {
        call.reply().array(paths.size());
        for (int i : paths) {
            List<Place> matches = documents.path(i).find(document, documents.work);
            call.reply().array(matches.size());
            matches.forEach(match -> format.reply(call, document, match.node()));
        }
    }

    /** Runs JSON.MGET. Replies null for a missing key, another type, and a legacy path without a match. */
    static void mGet(Call call, Documents documents) {
        int keys = call.count() - 2;
        JsonPath path = documents.path(keys + 1);
        expectRead(call, path);
        call.reply().array(keys);
        for (int i = 1; i <= keys; i++) {
            Key key = call.key(i);
            long record = ShieldedReads.filter(call, key, call.findView(key), JsonType.TYPE.number(), keys == 1);
            boolean isWanted = record != 0
                    && OpaqueValues.isDocument(Record.type(record))
                    && !call.reply().output().discarding();
            Document document = isWanted ? documents.open(record) : null;
            OpaqueBuffer text = documents.values.scratch();
            if (document != null && print(documents, document, path, path.isLegacy(), Layout.COMPACT, 0, text)) {
                reply(call, text);
            } else {
                call.reply().nullValue();
            }
        }
    }

    /** Adds the text of a path's first match, or of an array of all. Returns false if there is no first match. */
    private static boolean print(
            Documents documents,
            Document document,
            JsonPath path,
            boolean onlyFirst,
            Layout layout,
            int depth,
            OpaqueBuffer text) {
        List<Place> matches = path.find(document, documents.work);
        if (onlyFirst) {
            if (!matches.isEmpty()) {
                document.print(matches.getFirst().node(), layout, depth, text);
            }
            return !matches.isEmpty();
        }
        for (int i = 0; i < matches.size(); i++) {
            separate(i == 0 ? '[' : ',', layout, depth + 1, text);
            document.print(matches.get(i).node(), layout, depth + 1, text);
        }
        if (matches.isEmpty()) {
            text.addByte('[');
        } else {
            newLine(layout, depth, text);
        }
        text.addByte(']');
        return true;
    }

    private static void separate(char separator, Layout layout, int depth, OpaqueBuffer text) {
        if (text.length() > Document.TEXT_MAX) {
            throw new CommandException("ERR the reply is too long (expected: at most " + Document.TEXT_MAX + " bytes)");
        }
        text.addByte(separator);
        newLine(layout, depth, text);
    }

    private static void newLine(Layout layout, int depth, OpaqueBuffer text) {
        if (layout.newline().length + layout.indent().length > 0) {
            text.add(layout.newline());
            for (int i = 0; i < depth; i++) {
                text.add(layout.indent());
            }
        }
    }

    /** Adds a JSON string, for a text with a character for each byte. */
    private static void quote(String bytes, OpaqueBuffer text) {
        text.addByte('"');
        for (int i = 0; i < bytes.length(); i++) {
            char c = bytes.charAt(i);
            if (c < ' ') {
                text.add("\\u%04x".formatted((int) c).getBytes(StandardCharsets.US_ASCII));
                continue;
            }
            if (c == '"' || c == '\\') {
                text.addByte('\\');
            }
            text.addByte(c);
        }
        text.addByte('"');
    }

    private static void reply(Call call, OpaqueBuffer text) {
        call.reply().bulk(text.address(0, text.length()), text.length());
    }
}
