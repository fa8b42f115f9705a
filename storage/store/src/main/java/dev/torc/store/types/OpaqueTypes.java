package dev.torc.store.types;

import dev.torc.store.Record;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All {@link OpaqueType}s. */
public final class OpaqueTypes {
    /** The types in the order of their numbers, which begin at {@link Record#FIRST_OPAQUE} and are stored in files. */
    public static final List<OpaqueType> ALL = List.of(JsonType.TYPE, BloomType.TYPE);

    private OpaqueTypes() {}

    public static boolean exists(int number) {
        return number >= Record.FIRST_OPAQUE && number <= Record.LAST_OPAQUE;
    }

    /** @throws IllegalArgumentException if no opaque type has this number */
    public static OpaqueType of(int number) {
        if (!exists(number)) {
            throw new IllegalArgumentException("type " + number + " (expected: one that this version knows)");
        }
        return ALL.get(number - Record.FIRST_OPAQUE);
    }

    /** Returns why a value is incomplete or fails its type's check, or an empty string. Reads the whole value. */
    public static String problem(OpaqueBytes value) {
        if (value.isIncomplete()) {
            return "some pieces of a value (expected: all)";
        }
        try {
            of(value.getByte(0)).check(value);
            return "";
        } catch (DamagedValueException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Returns the type that has a name in RDB, or null for a module that Torc lacks. */
    public static @Nullable OpaqueType ofModule(String moduleName) {
        return ALL.stream()
                .filter(type -> type.moduleName().equals(moduleName))
                .findFirst()
                .orElse(null);
    }
}
