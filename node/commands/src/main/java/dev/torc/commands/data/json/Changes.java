package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.TextTooLongException;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/** The commands that change booleans, strings and arrays. A value that a path finds twice is changed once. */
final class Changes {
    private Changes() {}

    /** Adds the edits for a match. */
    @FunctionalInterface
    private interface Edit {
        void add(Place match, Edits edits);
    }

    /**
     * Edits each match of a kind, and replies. A legacy path gets the answer for the last of them.
     *
     * @param answer replies for a node, as it was before
     */
    private static void change(
            Call call,
            Documents documents,
            Document document,
            JsonPath path,
            JsonKind kind,
            Edit edit,
            LongConsumer answer) {
        List<Place> matches = path.find(document, documents.work);
        Matches nodes = new Matches(matches);
        Edits edits = document.edit();
        long last = Nodes.NONE;
        for (Place match : matches) {
            if (document.kind(match.node()) == kind) {
                last = match.node();
                if (nodes.isFirstVisit(match)) {
                    edit.add(match, edits);
                }
            }
        }
        if (!path.isLegacy()) {
            Queries.answerEach(call, document, matches, kind, answer);
        } else if (last != Nodes.NONE) {
            answer.accept(last);
        } else {
            throw new CommandException(JsonErrors.noPathOrNot(kind));
        }
        documents.commit(edits);
    }

    static void toggle(Call call, Documents documents) {
        JsonPath path = documents.path(2);
        Document document = documents.change();
        Edit edit = (match, edits) -> edits.replace(match, !document.bool(match.node()));
        change(call, documents, document, path, JsonKind.BOOLEAN, edit, node -> {
            if (path.isLegacy()) {
                call.reply().bulk(Boolean.toString(!document.bool(node)));
            } else {
                call.reply().integer(document.bool(node) ? 0 : 1);
            }
        });
    }

    static void appendText(Call call, Documents documents) {
        if (call.count() > 4) {
            throw call.wrongArity();
        }
        JsonPath path = call.count() == 3 ? PathCache.LEGACY_ROOT : documents.path(2);
        Document document = documents.change();
        Document value = documents.given.parse(call.count() - 1);
        if (value.kind(value.root()) != JsonKind.STRING) {
            throw new CommandException(JsonErrors.expected(JsonKind.STRING));
        }
        if (value.size(value.root()) > TextTooLongException.TEXT_BYTES_MAX) {
            throw new CommandException(Errors.ARGUMENTS_TOO_LONG);
        }
        byte[] text = value.string(value.root());
        Edit edit = (match, edits) -> edits.append(match, text);
        LongConsumer newSize = node -> call.reply().integer((long) document.size(node) + text.length);
        change(call, documents, document, path, JsonKind.STRING, edit, newSize);
    }

    static void append(Call call, Documents documents) {
        insert(call, documents, 3, size -> size);
    }

    static void insert(Call call, Documents documents) {
        long index = integer(call, 3);
        insert(call, documents, 4, size -> index < 0 ? size + index : index);
    }

    /** @param position gives the index for an array's size */
    private static void insert(Call call, Documents documents, int firstValue, LongUnaryOperator position) {
        JsonPath path = documents.path(2);
        Document values = documents.given.parseAll(firstValue);
        Document document = documents.change();
        Edit edit = (match, edits) -> {
            int size = document.size(match.node());
            long index = position.applyAsLong(size);
            if (index < 0 || index > size) {
                throw new CommandException(JsonErrors.OUT_OF_BOUNDS);
            }
            values.forEach(values.root(), 0, (_, value) -> {
                edits.insert(match, (int) index, values, value);
                return true;
            });
        };
        LongConsumer newSize = node -> call.reply().integer((long) document.size(node) + call.count() - firstValue);
        change(call, documents, document, path, JsonKind.ARRAY, edit, newSize);
    }

    static void pop(Call call, Documents documents) {
        boolean hasFormat = call.count() > 3 && call.is(2, "format");
        ReplyFormat format = hasFormat ? ReplyFormat.parse(call, 3, "strings") : ReplyFormat.TEXT;
        int pathAt = hasFormat ? 4 : 2;
        JsonPath path = documents.path(pathAt);
        long index = pathAt + 1 < call.count() ? integer(call, pathAt + 1) : -1;
        if (path.isLegacy() && format != ReplyFormat.TEXT) {
            throw new CommandException(JsonErrors.FORMAT_WITH_LEGACY_PATH);
        }
        Document document = documents.change();
        Edit edit = (match, edits) -> {
            int size = document.size(match.node());
            if (size > 0) {
                edits.removeRange(match, nearest(index, size), nearest(index, size) + 1);
            }
        };
        change(call, documents, document, path, JsonKind.ARRAY, edit, node -> {
            if (document.size(node) == 0) {
                call.reply().nullValue();
            } else {
                format.reply(call, document, document.child(node, nearest(index, document.size(node))));
            }
        });
    }

    static void trim(Call call, Documents documents) {
        JsonPath path = documents.path(2);
        long start = integer(call, 3);
        long stop = integer(call, 4);
        Document document = documents.change();
        Edit edit = (match, edits) -> {
            int size = document.size(match.node());
            int kept = kept(start, stop, size);
            int first = kept == 0 ? size : nearest(start, size);
            if (first > 0) {
                edits.removeRange(match, 0, first);
            }
            if (first + kept < size) {
                edits.removeRange(match, first + kept, size);
            }
        };
        LongConsumer newSize = node -> call.reply().integer(kept(start, stop, document.size(node)));
        change(call, documents, document, path, JsonKind.ARRAY, edit, newSize);
    }

    private static int kept(long start, long stop, int size) {
        return size == 0 || start >= size ? 0 : Math.max(nearest(stop, size) - nearest(start, size) + 1, 0);
    }

    /** Returns the element that is nearest to an index, in an array that has some. Negative ones count from the end. */
    static int nearest(long index, int size) {
        return Math.clamp(index < 0 ? size + index : index, 0, size - 1);
    }

    static long integer(Call call, int i) {
        return Options.integer(call, i, JsonErrors.NOT_AN_INTEGER);
    }
}
