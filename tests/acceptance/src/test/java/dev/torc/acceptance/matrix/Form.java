package dev.torc.acceptance.matrix;

/** Where and how the servers of a play keep their strings. */
enum Form {
    PLAIN,
    ON_SSD,
    COMPRESSED
}
