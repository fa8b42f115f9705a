package dev.torc.protocol.client;

import org.jspecify.annotations.Nullable;

/** The types of RESP2 and RESP3, each with the byte that begins its values. */
public enum RespType {
    STATUS('+'),
    ERROR('-'),
    /** RESP3's error with a length. Its text may have several lines. */
    BULK_ERROR('!'),
    INTEGER(':'),
    DOUBLE(','),
    BIG_NUMBER('('),
    BOOLEAN('#'),
    /** RESP3's null, and RESP2's strings and arrays of length -1. */
    NULL('_'),
    STRING('$'),
    /** Text for people: a format of three letters, a colon and the text. */
    VERBATIM('='),
    ARRAY('*'),
    SET('~'),
    /** Keys and values in turn. */
    MAP('%'),
    /** A message that answers no command, such as an invalidation. */
    PUSH('>'),
    /** Keys and values in turn. They describe the value that follows. */
    ATTRIBUTE('|');

    private static final RespType[] BY_BYTE = new RespType[128];

    static {
        for (RespType type : values()) {
            BY_BYTE[type.first] = type;
        }
    }

    private final char first;

    RespType(char first) {
        this.first = first;
    }

    /** Returns the byte that begins a value of this type. */
    public char first() {
        return first;
    }

    /** Returns the type whose values begin with {@code first}, or null if there is none. */
    public static @Nullable RespType of(int first) {
        return first >= 0 && first < BY_BYTE.length ? BY_BYTE[first] : null;
    }

    public boolean isError() {
        return this == ERROR || this == BULK_ERROR;
    }

    /** Whether the number in a value's first line counts bytes that follow. */
    public boolean hasBody() {
        return this == STRING || this == VERBATIM || this == BULK_ERROR;
    }

    /** Whether the number in a value's first line counts values that follow. Maps and attributes have two for each. */
    public boolean hasItems() {
        return this == ARRAY || this == SET || this == MAP || this == PUSH || this == ATTRIBUTE;
    }

    /** Returns how many values follow for each one that the first line counts: 2 for maps and attributes. */
    public int itemsPerCount() {
        return this == MAP || this == ATTRIBUTE ? 2 : 1;
    }
}
