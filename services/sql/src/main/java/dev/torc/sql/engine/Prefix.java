package dev.torc.sql.engine;

import static java.util.Objects.requireNonNull;

import org.apache.calcite.schema.SchemaPlus;
import org.apache.calcite.schema.impl.ScalarFunctionImpl;
import org.jspecify.annotations.Nullable;

/** The SQL function PREFIX. It is public because Calcite's generated code calls it. */
public final class Prefix {
    private Prefix() {}

    static void addTo(SchemaPlus schema) {
        schema.add("prefix", requireNonNull(ScalarFunctionImpl.create(Prefix.class, "first")));
        schema.add("prefix", requireNonNull(ScalarFunctionImpl.create(Prefix.class, "upTo")));
    }

    /** Returns a key up to its first colon, or "" if it has none. */
    public static @Nullable String first(@Nullable String key) {
        return upTo(key, 1);
    }

    /** Returns the longest start of a key that ends in a colon and has at most so many colons. */
    public static @Nullable String upTo(@Nullable String key, int colons) {
        if (key == null) {
            return null;
        }
        int end = 0;
        for (int i = 0; i < colons && key.indexOf(':', end) >= 0; i++) {
            end = key.indexOf(':', end) + 1;
        }
        return key.substring(0, end);
    }
}
