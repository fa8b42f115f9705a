package dev.torc.sync;

import java.nio.charset.StandardCharsets;

/** A key in a database. Each character of the name is one byte. */
record DatabaseKey(int database, String name) {
    static DatabaseKey of(int database, byte[] name) {
        return new DatabaseKey(database, new String(name, StandardCharsets.ISO_8859_1));
    }

    byte[] bytes() {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }
}
