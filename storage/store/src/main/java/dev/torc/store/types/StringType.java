package dev.torc.store.types;

import dev.torc.memory.MemoryRange;
import dev.torc.store.Record;
import java.io.IOException;

/** Strings of bytes. Counters, bitmaps and HyperLogLogs are strings too. */
public final class StringType extends ValueType {
    public static final StringType TYPE = new StringType();

    private StringType() {
        super(Record.STRING, "string", "a string", 0);
    }

    /** Writes the commands that build a string under a key that does not exist. */
    public void build(long value, int length, BuildCommands to) throws IOException {
        MemoryRange bytes = new MemoryRange().set(value, length);
        int done = 0;
        do {
            int piece = Math.min(length - done, BuildCommands.STRING_PIECE_BYTES);
            to.command(done == 0 ? "SET" : "APPEND", bytes.toArray(value + done, piece));
            done += piece;
        } while (done < length);
    }
}
