package dev.torc.follow.postgres;

/** How a type's values stand in keys. Some have two spellings, and a query finds the row by either. */
enum Spelling {
    PLAIN,
    /** {@code true} and {@code false}, where the log has one letter. */
    BOOLEAN,
    /** {@code char(n)}: with and without the blanks at its end. */
    PADDED,
    /** {@code numeric}: with and without the zeros at the end of its fraction. */
    SCALED;

    private static final int BOOL_OID = 16;
    private static final int BPCHAR_OID = 1042;
    private static final int NUMERIC_OID = 1700;

    static Spelling ofType(int oid) {
        return switch (oid) {
            case BOOL_OID -> BOOLEAN;
            case BPCHAR_OID -> PADDED;
            case NUMERIC_OID -> SCALED;
            default -> PLAIN;
        };
    }

    /** @param name of a built-in type */
    static Spelling ofType(String name) {
        return switch (name) {
            case "bool" -> BOOLEAN;
            case "bpchar" -> PADDED;
            case "numeric" -> SCALED;
            default -> PLAIN;
        };
    }

    /** Returns the usual spelling of a value in the log. */
    String usual(String logged) {
        return this == BOOLEAN ? String.valueOf(logged.equals("t")) : logged;
    }

    /** Returns the shortest spelling. For most values that is the usual one. */
    String shortest(String usual) {
        return switch (this) {
            case PLAIN, BOOLEAN -> usual;
            case PADDED -> without(' ', usual);
            case SCALED -> usual.contains(".") ? without('.', without('0', usual)) : usual;
        };
    }

    private static String without(char ending, String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ending) {
            end--;
        }
        return text.substring(0, end);
    }
}
