package dev.torc.replication.replica;

import dev.torc.journal.Effects;
import dev.torc.journal.EntryPieces;
import dev.torc.links.Buffer;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.SnapshotSink;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes commands in RESP that give another server the entries of this one: an ENTRY APPLY for each piece. */
final class EntryCommands implements AutoCloseable {
    private final Keyspace keyspace;
    private final OutputStream out;
    private final EntryPieces pieces;

    /** The effects of one piece. They are written to the file after the partition is unlocked. */
    private final Buffer effects;

    private int selected = -1;

    EntryCommands(Keyspace keyspace, OutputStream out) {
        this.keyspace = keyspace;
        this.out = out;
        this.pieces = new EntryPieces(keyspace.pages());
        this.effects = new Buffer(keyspace.pages());
    }

    /** Writes a command in a database. Each character is one byte. */
    void command(int db, String... words) throws IOException {
        begin(db, words.length, words);
    }

    /** Writes the commands that store a key's entry, or the one that deletes the key if it has none. */
    void key(int db, String name) throws IOException {
        try (NativeBuffer copy = NativeBuffer.copyOf(name);
                pieces) {
            Key key = new Key().set(copy.address(), name.length(), keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            boolean isFrozen = false;
            boolean hasMore = true;
            for (int offset = 0; hasMore; offset = pieces.offset()) {
                if (!isFrozen) {
                    partition.lock();
                    try {
                        long record = partition.findDeadOrAlive(db, key);
                        if (record != 0 && keyspace.isOutdated(db, record, 0)) {
                            break; // a pattern has yet to delete it
                        }
                        isFrozen = record != 0 && EntryPieces.isLargeCollection(record);
                        if (isFrozen) {
                            pieces.freeze(partition, db, record);
                        } else if (record != 0
                                && pieces.open(partition, db, record)
                                && (offset == 0 || pieces.resume(offset))) {
                            hasMore = pieces.next(this::add);
                        } else {
                            break;
                        }
                    } finally {
                        partition.unlock();
                    }
                }
                hasMore = isFrozen ? pieces.next(this::add) : hasMore;
                apply(db, name);
            }
            if (hasMore) {
                command(db, "DEL", name);
            }
        }
    }

    private void add(Change effect) {
        effect.key(0, 0); // the command names the key
        Effects.write(effect, effects.extend(Effects.size(effect)));
    }

    private void apply(int db, String name) throws IOException {
        if (effects.length() > 0) {
            begin(db, 4, "ENTRY", "APPLY", name);
            line("$" + effects.length());
            SnapshotSink.of(out).write(effects.address(), effects.length());
            line("");
            effects.clear();
        }
    }

    /** Begins a command of {@code count} words in a database. */
    private void begin(int db, int count, String... words) throws IOException {
        if (db != selected) {
            selected = db;
            command(db, "SELECT", Integer.toString(db));
        }
        line("*" + count);
        for (String word : words) {
            line("$" + word.length());
            line(word);
        }
    }

    private void line(String text) throws IOException {
        out.write((text + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() {
        effects.close();
    }
}
