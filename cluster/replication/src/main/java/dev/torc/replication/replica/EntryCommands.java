package dev.torc.replication.replica;

import dev.torc.journal.Effects;
import dev.torc.journal.EntryPieces;
import dev.torc.links.Buffer;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.QuotedWords;
import dev.torc.snapshot.SnapshotSink;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes commands in RESP that give another server copies of this one's entries: an ENTRY APPLY for each piece. They
 * cannot harm that server's own data, because each copy has a new name, and all other changes are only echoed.
 */
final class EntryCommands implements AutoCloseable {
    private static final Pattern PLAIN = Pattern.compile("[\\w.:*{}-]+");

    private final Keyspace keyspace;
    private final OutputStream out;
    private final String prefix;
    private final EntryPieces pieces;

    /** The effects of one piece. They are written to the file after the partition is unlocked. */
    private final Buffer effects;

    private int selected = -1;

    /** @param prefix begins the name of each copy; without braces */
    EntryCommands(Keyspace keyspace, OutputStream out, String prefix) {
        this.prefix = prefix;
        this.keyspace = keyspace;
        this.out = out;
        this.pieces = new EntryPieces(keyspace.pages());
        this.effects = new Buffer(keyspace.pages());
    }

    /** Writes an ECHO of a command in a database, as it would be typed in redis-cli. Each character is one byte. */
    void echo(int db, String... words) throws IOException {
        String typed = Stream.of(words)
                .map(word -> PLAIN.matcher(word).matches() ? word : QuotedWords.quote(word))
                .collect(Collectors.joining(" "));
        begin(db, 2, "ECHO", typed);
    }

    /** Writes the commands that store a copy of a key's entry, or echoes DEL if it has none. */
    void key(int db, String name) throws IOException {
        // The hash tag keeps the slot, so that the copy goes to the same shard and can be renamed to the key.
        String copyName = prefix + "{" + Slots.tagFor(keyspace.homes().ofLatin1(db, name)) + "}:" + name;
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
                apply(db, copyName);
            }
            if (hasMore) {
                begin(db, 2, "DEL", copyName); // it may have got some pieces
                echo(db, "DEL", name);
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
            begin(db, 2, "SELECT", Integer.toString(db));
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
