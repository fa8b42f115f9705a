package dev.torc.load.wire;

/** The kinds of replies that a measurement tells apart. */
public enum ReplyKind {
    /** Any reply but a null or an error: a status, a number, a value, an array. */
    VALUE,
    /** A null, because the key is missing. For memcached also NOT_FOUND, NOT_STORED and EXISTS. */
    NULL,
    /** An error, whose text is in {@link ReplyCounter#lastError()}. */
    ERROR
}
