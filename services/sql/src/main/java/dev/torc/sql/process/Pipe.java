package dev.torc.sql.process;

import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.Selection;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between parent and child. The parent sends a {@link Query}, and answers each {@link Next} with
 * {@link Entries}, until the child sends a {@link Result} or a {@link Failure}.
 */
final class Pipe {
    record Query(String sql, Limits limits) implements Serializable {}

    /** Asks for a cursor's next batch. The first request with a new number opens the cursor. */
    record Next(int cursor, Selection selection) implements Serializable {}

    /** @param batch null at the cursor's end */
    record Entries(@Nullable List<Entry> batch) implements Serializable {}

    record Failure(String reason) implements Serializable {}

    private static final ObjectInputFilter PLAIN_DATA = ObjectInputFilter.Config.createFilter(
            "maxdepth=20;dev.torc.sql.keys.*;dev.torc.sql.process.*;java.lang.*;java.math.*;java.util.*;!*");

    private final InputStream in;
    private final OutputStream out;

    Pipe(InputStream in, OutputStream out) {
        this.in = in;
        this.out = new BufferedOutputStream(out, 1 << 16);
    }

    void send(Serializable message) throws IOException {
        ObjectOutputStream objects = new ObjectOutputStream(out);
        objects.writeObject(message);
        objects.flush();
    }

    Object receive() throws IOException {
        ObjectInputStream objects = new ObjectInputStream(in);
        objects.setObjectInputFilter(PLAIN_DATA);
        try {
            return objects.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException("the other process runs another version of Torc", e);
        }
    }
}
