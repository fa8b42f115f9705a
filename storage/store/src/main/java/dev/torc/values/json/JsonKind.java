package dev.torc.values.json;

/** What a node of a document is. */
public enum JsonKind {
    NULL,
    BOOLEAN,
    /** A number that was written without fraction and exponent, and fits into 64 bits. */
    INTEGER,
    /** Any other number: a finite double. */
    REAL,
    STRING,
    ARRAY,
    OBJECT
}
