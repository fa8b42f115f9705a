package dev.torc.commands.data.json;

import dev.torc.commands.call.CommandException;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.JsonKind;
import java.util.Locale;

/** The errors of the JSON commands. Most are Redis's texts, of which some begin with no code. */
final class JsonErrors {
    static final String WRONG_TYPE = "Existing key has wrong Redis type";
    static final String NO_KEY = "ERR could not perform this operation on a key that doesn't exist";
    static final String NOT_AT_ROOT = "ERR new objects must be created at the root";
    static final String NO_PATH = "ERR Path does not exist";
    static final String NOT_STATIC = "ERR wrong static path";
    static final String NO_ELEMENT = "ERR array index out of range";
    static final String OUT_OF_BOUNDS = "ERR index out of bounds";
    static final String NOT_AN_INTEGER = "Couldn't parse as integer";
    static final String BAD_OPERAND = "bad input number";
    static final String NOT_FINITE = "result is not a number";
    static final String OVERFLOW = "ERR numeric overflow";
    static final String BAD_FPHA = "ERR invalid FPHA type";
    static final String BAD_FORMAT = "ERR wrong format";
    static final String BAD_REPLY_FORMAT = "ERR wrong reply format";
    static final String FORMAT_IN_RESP2 = "ERR FORMAT argument is not supported on RESP2";
    static final String FORMAT_WITH_LEGACY_PATH = "Legacy paths are supported only with FORMAT STRINGS";
    static final String OPTION_FOR_PART =
            "ERR an expiry time, TAGS, FRESH or LEASE for a part of a document (expected: the path $)";

    private JsonErrors() {}

    /** Returns the error for a legacy path that matches no value of a kind. */
    static String noPathOrNot(JsonKind kind) {
        return NO_PATH + " or "
                + switch (kind) {
                    case ARRAY -> "not an array";
                    case OBJECT -> "not an object";
                    case STRING -> "not a string";
                    case BOOLEAN -> "not a bool";
                    case INTEGER, REAL, NULL -> "does not contains a number";
                };
    }

    static String expected(JsonKind kind) {
        return "WRONGTYPE wrong type of path value - expected " + nameOf(kind);
    }

    /** Returns the name that JSON.TYPE and errors give to a kind. */
    static String nameOf(JsonKind kind) {
        return kind == JsonKind.REAL ? "number" : kind.name().toLowerCase(Locale.ROOT);
    }

    /** Redis's texts about syntax have no code. Torc's own name a rule or Torc, and get one. */
    static CommandException of(JsonException problem) {
        String text = String.valueOf(problem.getMessage());
        boolean isOwn = text.contains("(expected: ") || text.endsWith("Torc does not support");
        return new CommandException(isOwn ? "ERR " + text : text);
    }
}
