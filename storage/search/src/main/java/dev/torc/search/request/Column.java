package dev.torc.search.request;

import dev.torc.search.document.Value;
import dev.torc.search.index.Matches;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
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

    enum Kind {
        KEY,
        DISTANCE,
        TEXT,
        /** A text in lower case, as Redis keeps it for a field with SORTABLE and without UNF. */
        FOLDED,
        /** A number, or the text if it is none. */
        NUMBER,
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
        String text = value.load(name, kind == Kind.ARRAY ? ARRAYS_DIALECT : ARRAYS_DIALECT - 1);
        if (text != null && kind == Kind.NUMBER) {
            double number = Numbers.parse(text);
            return Double.isNaN(number) ? text : Cells.of(number);
        }
        return text != null && kind == Kind.FOLDED ? Latin1.lowerCase(text) : text;
    }
}
