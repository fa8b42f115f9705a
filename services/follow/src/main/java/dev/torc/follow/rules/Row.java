package dev.torc.follow.rules;

import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** The values of a row, before or after a change. It has all {@linkplain Rule#columns columns of its rule}. */
@FunctionalInterface
public interface Row {
    /** Returns a column's value as text, or null for SQL's NULL. */
    @Nullable String text(String column);

    /** Returns a second way in which applications write a column's value, or its {@link #text} if there is none. */
    default @Nullable String otherSpelling(String column) {
        return text(column);
    }

    /** @param respell takes a column's name and its text, and returns the other spelling */
    default Row withSpellings(BinaryOperator<String> respell) {
        Row plain = this;
        return new Row() {
            @Override
            public @Nullable String text(String column) {
                return plain.text(column);
            }

            @Override
            public @Nullable String otherSpelling(String column) {
                String text = text(column);
                return text == null ? null : respell.apply(column, text);
            }
        };
    }
}
