package dev.torc.snapshot.rdb;

import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import java.util.function.LongConsumer;

/** Reads what modules write into RDB files: numbers and strings, each after a code that names its form. */
final class ModuleData {
    static final int END = 0;
    private static final int SIGNED = 1;
    static final int UNSIGNED = 2;
    private static final int FLOAT = 3;
    static final int DOUBLE = 4;
    static final int STRING = 5;

    private static final String SEARCH = "ft_index0";
    private static final int BEFORE_KEYS = 1;

    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int NAME_LETTERS = 9;

    /**
     * Number of low bits of a module's id that hold the version of its encoding. The name's letters stand above them.
     */
    private static final int VERSION_BITS = 10;

    private ModuleData() {}

    /** Decodes a module's type id to its name: nine letters of six bits each. */
    static String name(long id) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < NAME_LETTERS; i++) {
            int shift = VERSION_BITS + 6 * (NAME_LETTERS - 1 - i);
            name.append(LETTERS.charAt((int) (id >>> shift) & 63));
        }
        return name.toString();
    }

    static int version(long id) {
        return (int) id & (1 << VERSION_BITS) - 1;
    }

    /** Encodes a module's name and the version of its encoding. */
    static long id(String name, int version) {
        long id = 0;
        for (int i = 0; i < NAME_LETTERS; i++) {
            id = id << 6 | LETTERS.indexOf(name.charAt(i));
        }
        return id << VERSION_BITS | version;
    }

    /** Returns the type of the records that hold a module's values, or 0 if Torc lacks the module. */
    static int recordType(long id) {
        OpaqueType type = OpaqueTypes.ofModule(name(id));
        return type == null ? 0 : type.number();
    }

    /** Skips a module's id and its data that belongs to no key. Returns how many search indexes that defines. */
    static long passAux(RdbReader reader, RdbString string) {
        boolean isSearch = name(reader.number()).equals(SEARCH);
        long[] first = new long[2]; // whether the data stands before or behind the keys, then the number of indexes
        int[] count = {0};
        pass(reader, string, number -> {
            if (count[0] < first.length) {
                first[count[0]++] = number;
            }
        });
        return isSearch && first[0] == BEFORE_KEYS ? first[1] : 0;
    }

    /** Skips a module's data up to its end mark. Returns the length of all its strings, once decompressed. */
    static long pass(RdbReader reader, RdbString string) {
        return pass(reader, string, _ -> {});
    }

    private static long pass(RdbReader reader, RdbString string, LongConsumer numbers) {
        long bytes = 0;
        long code = reader.length();
        while (code != END && !reader.isStarved()) {
            if (code == SIGNED || code == UNSIGNED) {
                numbers.accept(reader.number());
            } else if (code == FLOAT) {
                reader.bytes(Float.BYTES);
            } else if (code == DOUBLE) {
                reader.bytes(Double.BYTES);
            } else if (code == STRING) {
                reader.string(string, Integer.MAX_VALUE);
                bytes += string.length();
            } else {
                throw RdbFormatException.expected("module data's code", code, "0 to 5", reader.offset());
            }
            code = reader.length();
        }
        return bytes;
    }
}
