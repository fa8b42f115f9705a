package dev.torc.snapshot.rdb;

/** Reads what modules write into RDB files: numbers and strings, each after a code that names its form. */
final class ModuleData {
    private static final int END = 0;
    private static final int SIGNED = 1;
    private static final int UNSIGNED = 2;
    private static final int FLOAT = 3;
    private static final int DOUBLE = 4;
    private static final int STRING = 5;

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

    /** Skips a module's data up to its end mark. */
    static void pass(RdbReader reader, RdbString string) {
        long code = reader.length();
        while (code != END && !reader.isStarved()) {
            if (code == SIGNED || code == UNSIGNED) {
                reader.number();
            } else if (code == FLOAT) {
                reader.bytes(Float.BYTES);
            } else if (code == DOUBLE) {
                reader.bytes(Double.BYTES);
            } else if (code == STRING) {
                reader.string(string, Integer.MAX_VALUE);
            } else {
                throw RdbFormatException.expected("module data's code", code, "0 to 5", reader.offset());
            }
            code = reader.length();
        }
    }
}
