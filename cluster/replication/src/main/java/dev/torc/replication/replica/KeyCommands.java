package dev.torc.replication.replica;

import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes commands in RESP that give another server's keys the values that they have here. */
final class KeyCommands {
    /** A value passes the Java heap in pieces of this many bytes, because it may be larger than the heap. */
    private static final int PIECE = 64 << 10;

    /** @param isDump whether the bytes are a payload for RESTORE, and not a string's own */
    private record Value(NativeBuffer bytes, boolean isDump, long expireAtMs) {}

    private final Keyspace keyspace;
    private final OutputStream out;
    private int selected = -1;

    KeyCommands(Keyspace keyspace, OutputStream out) {
        this.keyspace = keyspace;
        this.out = out;
    }

    void flush(int db) throws IOException {
        begin(db, 1);
        words("FLUSHDB");
    }

    void swap(int db, int other) throws IOException {
        begin(db, 3);
        words("SWAPDB", Integer.toString(db), Integer.toString(other));
    }

    /**
     * Writes the command that stores a key's value, or that deletes the key if it has none.
     *
     * @param name each character is one byte
     */
    void key(int db, String name) throws IOException {
        Value value = read(db, name);
        if (value == null) {
            begin(db, 2);
            words("DEL", name);
            return;
        }
        boolean expires = value.expireAtMs != Record.NEVER;
        String time = Long.toString(expires ? value.expireAtMs : 0);
        try (NativeBuffer bytes = value.bytes) {
            if (value.isDump) {
                begin(db, 6);
                words("RESTORE", name, time);
                word(bytes);
                words("REPLACE", "ABSTTL");
            } else {
                begin(db, expires ? 5 : 3);
                words("SET", name);
                word(bytes);
                if (expires) {
                    words("PXAT", time);
                }
            }
        }
    }

    private @Nullable Value read(int db, String name) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            Key key = new Key().set(copy.address(), name.length(), keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                long record = partition.findDeadOrAlive(db, key);
                return record == 0 ? null : read(partition, record);
            } finally {
                partition.unlock();
            }
        }
    }

    private @Nullable Value read(Partition partition, long record) {
        try (PackedValue value = new PackedValue(keyspace.pages())) {
            if (value.of(partition, record).isLost()) {
                return null;
            }
            long layout = Record.layout(record);
            long extension = Record.extension(record, layout);
            int type = Record.type(record);
            boolean isDump = type != Record.STRING || extension != 0; // SET would drop tags and flags
            NativeBuffer bytes =
                    isDump ? DumpPayload.of(type, Record.encoding(record), value, extension) : value.copy();
            return new Value(bytes, isDump, Record.expireAtMs(record, layout));
        }
    }

    /** Begins a command of so many words in a database. */
    private void begin(int db, int words) throws IOException {
        if (db != selected) {
            selected = db;
            line("*2");
            words("SELECT", Integer.toString(db));
        }
        line("*" + words);
    }

    private void words(String... words) throws IOException {
        for (String word : words) {
            line("$" + word.length());
            line(word);
        }
    }

    private void word(NativeBuffer bytes) throws IOException {
        line("$" + bytes.size());
        for (long done = 0; done < bytes.size(); done += PIECE) {
            out.write(bytes.toArray(done, (int) Math.min(PIECE, bytes.size() - done)));
        }
        line("");
    }

    private void line(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        out.write('\r');
        out.write('\n');
    }
}
