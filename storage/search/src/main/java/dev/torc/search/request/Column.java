package dev.torc.search.request;

import dev.torc.search.document.Value;
import dev.torc.search.index.Matches;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a cell of an entry's row comes from.
 *
 * @param name the alias of a distance, a hash's field, or a JSONPath
 */
record Column(Kind kind, String name) {
    static final Column KEY = new Column(Kind.KEY, "__key");

    /** From this dialect on, a JSONPath gives an array of all that it finds. */
    static final int ARRAYS_DIALECT = 3;

    private static final Pattern FIRST_NUMBER = Pattern.compile("\\[++(?:null,)*+(-?\\d[^,\\]]*+)");

    enum Kind {
        KEY,
        DISTANCE,
        TEXT,
        /** A text in lower case, as Redis keeps it for a field with SORTABLE and without UNF. */
        FOLDED,
        /** A number, or the text if it is none. */
        NUMBER,
        /** The first value that a JSONPath finds, which is a number if the document has one there. */
        FIRST_VALUE,
        /** The JSON array of all that a path finds. */
        ARRAY
    }

    /** Returns whether the cell comes from the entry's value, which needs its partition's lock. */
    boolean needsValue() {
        return kind != Kind.KEY && kind != Kind.DISTANCE;
    }

    /** Returns the cell of a column that needs no value. */
    @Nullable Object read(Matches matches, String key) {
        if (kind == Kind.KEY) {
            return key;
        }
        float distance = matches.distance(name);
        return Float.isNaN(distance) ? null : Cells.of(distance);
    }

    @Nullable Object read(Value value) {
        if (kind == Kind.FIRST_VALUE && firstNumber(value.load(name, ARRAYS_DIALECT)) instanceof Double first) {
            return first;
        }
        String text = value.load(name, kind == Kind.ARRAY ? ARRAYS_DIALECT : ARRAYS_DIALECT - 1);
        if (text != null && kind == Kind.NUMBER) {
            double number = Numbers.parse(text);
            return Double.isNaN(number) ? text : Cells.of(number);
        }
        return text != null && kind == Kind.FOLDED ? Latin1.lowerCase(text) : text;
    }

    /** Returns the number with which a JSON array begins, or null if the cell is no such text. */
    static @Nullable Double firstNumber(@Nullable Object cell) {
        if (!(cell instanceof String text)) {
            return null;
        }
        Matcher first = FIRST_NUMBER.matcher(text);
        return first.lookingAt() ? Cells.of(Numbers.parse(first.group(1))) : null;
    }
}
