package dev.torc.commands.data.json;

import static dev.torc.commands.data.json.JsonErrors.NO_KEY;
import static dev.torc.commands.data.json.JsonErrors.NO_PATH;
import static dev.torc.commands.data.json.JsonErrors.expected;
import static dev.torc.commands.data.json.JsonErrors.nameOf;
import static dev.torc.commands.data.json.JsonErrors.noPathOrNot;
import static dev.torc.values.json.JsonKind.ARRAY;
import static dev.torc.values.json.JsonKind.OBJECT;
import static dev.torc.values.json.JsonKind.STRING;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.values.json.Document;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The commands that tell about a path's matches. A legacy path gets the answer for the first one. */
final class Queries {
    /** From this number of elements on, JSON.ARRINDEX searches an array only once. */
    private static final int LONG_ARRAY = 256;

    private Queries() {}

    /** Gives the answer for a node of a document. */
    @FunctionalInterface
    private interface Answer {
        void reply(Document document, long node);
    }

    /**
     * What a command replies where it has no answer. Each text is an error; null stands for the reply null.
     *
     * @param kind the kind of value that the command is about, or null for any
     * @param noKey for a missing key and a path with {@code $}; a legacy path gets null
     * @param noMatch for a legacy path
     * @param otherKind for a legacy path; a path with {@code $} gets null for such a match
     */
    private record Refusals(
            @Nullable JsonKind kind,
            @Nullable String noKey,
            @Nullable String noMatch,
            @Nullable String otherKind) {}

    private static final Refusals OF_STRLEN = new Refusals(STRING, NO_KEY, NO_PATH, expected(STRING));
    private static final Refusals OF_ARRLEN = new Refusals(ARRAY, NO_KEY, NO_PATH, noPathOrNot(ARRAY));
    private static final Refusals OF_ARRINDEX = new Refusals(ARRAY, NO_PATH, NO_PATH, expected(ARRAY));
    private static final Refusals OF_OBJLEN = new Refusals(OBJECT, noPathOrNot(OBJECT), null, expected(OBJECT));
    private static final Refusals OF_OBJKEYS = new Refusals(OBJECT, NO_KEY, null, noPathOrNot(OBJECT));
    private static final Refusals OF_TYPE = new Refusals(null, null, null, null);
    private static final Refusals OF_ANY_VALUE = new Refusals(null, null, NO_PATH, null);

    private static void ask(Call call, Documents documents, Refusals refusals, Answer answer) {
        ask(call, documents.path(2), documents.read(), refusals, answer);
    }

    private static void ask(Call call, JsonPath path, @Nullable Document document, Refusals refusals, Answer answer) {
        if (document == null) {
            refuse(call, path.isLegacy() ? null : refusals.noKey);
            return;
        }
        List<Place> matches = path.find(document, Documents.of(call).work);
        if (!path.isLegacy()) {
            answerEach(call, document, matches, refusals.kind, node -> answer.reply(document, node));
        } else if (matches.isEmpty()) {
            refuse(call, refusals.noMatch);
        } else if (refusals.kind != null && document.kind(matches.getFirst().node()) != refusals.kind) {
            refuse(call, refusals.otherKind);
        } else {
            answer.reply(document, matches.getFirst().node());
        }
    }

    private static void refuse(Call call, @Nullable String error) {
        if (error != null) {
            throw new CommandException(error);
        }
        call.reply().nullValue();
    }

    /**
     * Replies with an array that has the answer for each match of a kind, and null for each other one.
     *
     * @param kind null for any
     */
    static void answerEach(
            Call call, Document document, List<Place> matches, @Nullable JsonKind kind, LongConsumer answer) {
        call.reply().array(matches.size());
        for (int i = 0; i < matches.size() && !call.reply().output().discarding(); i++) {
            long node = matches.get(i).node();
            if (kind == null || document.kind(node) == kind) {
                answer.accept(node);
            } else {
                call.reply().nullValue();
            }
        }
    }

    static void stringLength(Call call, Documents documents) {
        ask(call, documents, OF_STRLEN, size(call));
    }

    static void arrayLength(Call call, Documents documents) {
        ask(call, documents, OF_ARRLEN, size(call));
    }

    static void objectLength(Call call, Documents documents) {
        ask(call, documents, OF_OBJLEN, size(call));
    }

    private static Answer size(Call call) {
        return (document, node) -> call.reply().integer(document.size(node));
    }

    static void names(Call call, Documents documents) {
        ask(call, documents, OF_OBJKEYS, (document, node) -> {
            int size = document.size(node);
            call.reply().array(size);
            for (int i = 0; i < size; i++) {
                call.reply().bulk(document.name(node, i));
            }
        });
    }

    static void type(Call call, Documents documents) {
        if (call.reply().isResp3()) {
            call.reply().array(1);
        }
        ask(call, documents, OF_TYPE, (document, node) -> call.reply().bulk(nameOf(document.kind(node))));
    }

    static void resp(Call call, Documents documents) {
        ask(call, documents, OF_ANY_VALUE, (document, node) -> ReplyFormat.BRACKETS.reply(call, document, node));
    }

    static void memory(Call call, Documents documents) {
        JsonPath path = documents.path(3);
        Document document = documents.read();
        if (document != null) {
            ask(call, path, document, OF_ANY_VALUE, (_, node) -> call.reply().integer(document.bytes(node)));
        } else if (path.isLegacy()) {
            call.reply().integer(0);
        } else {
            call.reply().array(0);
        }
    }

    static void index(Call call, Documents documents) {
        if (call.count() > 6) {
            throw call.wrongArity();
        }
        JsonPath path = documents.path(2);
        long start = call.count() > 4 ? Changes.integer(call, 4) : 0;
        long stop = call.count() > 5 ? Changes.integer(call, 5) : 0;
        Document value = documents.given.parse(3);
        Document document = documents.read();
        if (document == null) {
            throw new CommandException(NO_PATH);
        }
        Map<Long, Integer> known = new HashMap<>(); // a path may name one long array many times
        ask(call, path, document, OF_ARRINDEX, (_, array) -> {
            int index = document.size(array) < LONG_ARRAY
                    ? indexOf(document, array, value, start, stop)
                    : known.computeIfAbsent(array, _ -> indexOf(document, array, value, start, stop));
            call.reply().integer(index);
        });
    }

    /**
     * Returns the first element that has a value, or -1. An integer equals no real.
     *
     * @param stop the first index that is not searched; 0 for the end
     */
    private static int indexOf(Document document, long array, Document value, long start, long stop) {
        int size = document.size(array);
        if (size == 0) {
            return -1;
        }
        long end = stop <= 0 ? size + stop : stop;
        JsonKind kind = value.kind(value.root());
        int[] found = {-1};
        document.forEach(array, Changes.nearest(start, size), (index, element) -> {
            if (index < end && document.kind(element) == kind && document.isEqual(element, value, value.root())) {
                found[0] = index;
            }
            return index < end && found[0] < 0;
        });
        return found[0];
    }
}
