package dev.torc.acceptance.matrix;

/** Where and how the servers of a play keep their values. */
enum Form {
    PLAIN,
    ON_SSD,
    COMPRESSED
}
