package dev.torc.search.query;

import dev.torc.search.query.Token.Kind;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
import dev.torc.search.schema.SearchException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The options of one clause: {@code =>{$name: value; ...}}, and the pairs in a KNN clause. */
final class Attributes {
    private static final int COUNT_MAX = 16;

    private final Map<String, String> values = new HashMap<>();

    /** Reads the attributes behind a clause, if there are any. */
    Attributes read(Lexer lexer) {
        while (lexer.isAt("=>", '{')) {
            lexer.next();
            lexer.expect("{");
            while (!lexer.accept("}")) {
                String name = lexer.expect(Kind.PARAMETER).text();
                lexer.expect(":");
                put(name, lexer.value(lexer.argument()));
                if (!lexer.peek().is("}")) {
                    lexer.expect(";");
                }
            }
        }
        return this;
    }

    void put(String name, String value) {
        if (values.put(Latin1.lowerCase(name), value) != null) {
            throw new SearchException("Duplicate attribute " + Latin1.quoted(name));
        } else if (values.size() > COUNT_MAX) {
            throw unknown(name);
        }
    }

    /** Returns an attribute's value or null, and counts it as known. */
    @Nullable String take(String name) {
        return values.remove(name);
    }

    int takeInteger(String name, int min, int max, int otherwise) {
        String value = take(name);
        if (value == null) {
            return otherwise;
        }
        Long number = Numbers.parseInteger(value);
        if (number == null || number < min || number > max) {
            throw invalid(name, value);
        }
        return number.intValue();
    }

    /** Takes a finite number that is not negative. */
    double takeNumber(String name, double otherwise) {
        String value = take(name);
        if (value == null) {
            return otherwise;
        }
        double number = Numbers.parse(value);
        if (!Double.isFinite(number) || number < 0) {
            throw invalid(name, value);
        }
        return number;
    }

    boolean takeBoolean(String name, boolean otherwise) {
        String value = take(name);
        if (value == null) {
            return otherwise;
        }
        return switch (Latin1.lowerCase(value)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw invalid(name, value);
        };
    }

    /** Refuses the attributes that nobody has taken. A weight has no effect, because nothing is ranked. */
    void finish() {
        takeNumber("weight", 1);
        if (takeBoolean("phonetic", false)) {
            throw SearchException.unsupported("$phonetic");
        } else if (!values.isEmpty()) {
            throw unknown(Collections.min(values.keySet()));
        }
    }

    private static SearchException unknown(String name) {
        return new SearchException("Invalid attribute " + Latin1.quoted(name));
    }

    private static SearchException invalid(String name, String value) {
        return new SearchException("Invalid value (" + Latin1.quoted(value) + ") for `" + name + "`");
    }
}
