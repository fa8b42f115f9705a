package dev.torc.follow.mysql;

import java.io.IOException;

/** A place in one server's binary log: the number of a file, and an offset in it. */
record LogPlace(long file, long offset) {
    static final LogPlace NONE = new LogPlace(0, 0);

    /** @param name such as {@code binlog.000017} */
    static LogPlace of(String name, long offset) throws IOException {
        try {
            return new LogPlace(Long.parseLong(name.substring(name.lastIndexOf('.') + 1)), offset);
        } catch (NumberFormatException e) {
            throw new IOException("the log's file '" + name + "' (expected: a name that ends in a number)", e);
        }
    }

    /** Returns the next place in this file with these low 32 bits. Events have no more, but a file can be larger. */
    LogPlace advancedTo(long lowBits) {
        return new LogPlace(file, offset + Integer.toUnsignedLong((int) (lowBits - offset)));
    }

    boolean isBefore(LogPlace other) {
        return file != other.file ? file < other.file : offset < other.offset;
    }
}
