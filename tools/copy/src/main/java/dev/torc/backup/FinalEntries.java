package dev.torc.backup;

import dev.torc.journal.EntryPieces;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.EntryFileReader;
import dev.torc.snapshot.EntryFileWriter;
import dev.torc.snapshot.SnapshotSink;
import dev.torc.snapshot.SnapshotSource;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Turns a shard's file into the entries that the shard had at the file's end, each once and whole.
 *
 * <p>The file has a copy, and between its entries the changes that went on meanwhile. A target must not get these
 * changes: an INVALIDATE, a FLUSH or a DELETE would end its own keys. So the changes are made here, in a keyspace, as a
 * replica makes them. Entries that no change concerns pass by the keyspace ({@link LaterChanges}).
 *
 * <p>The keyspace holds one part of the keys at a time. The effects of the other parts wait in temporary files.
 */
final class FinalEntries implements AutoCloseable {
    /** There is one part for so many bytes of a file's effects. */
    static final long PART_BYTES = 128 << 20;

    private static final int PARTS_MAX = 512;
    private static final int PARTITIONS = 16;

    private record Waiting(FileChannel file, EntryFileWriter writer) {}

    private final PageHeap pages = new PageHeap(PageHeap.RANGE);
    private final Map<Integer, Waiting> waiting = new HashMap<>();
    private final Key key = new Key();
    private final Keyspace keyspace;
    private final int parts;

    private FinalEntries(int databases, int parts) {
        this.keyspace = new Keyspace(PARTITIONS, databases, pages, new SecureRandom()::nextLong, 0);
        this.parts = parts;
        keyspace.hold(Keyspace.Hold.REPLICA, true);
    }

    /**
     * Reads a file, and hands out its entries, also expired ones. The pieces of an entry follow its SET directly.
     *
     * @param later has seen all effects of the file
     * @param passed gets the number of bytes read, piece by piece
     */
    static void read(
            ShardFile file, LaterChanges later, long partBytes, LongConsumer passed, EntryPieces.Taker<IOException> to)
            throws IOException {

        int parts = (int) Math.min(later.bytes() / partBytes + 1, PARTS_MAX);
        try (FinalEntries changed = new FinalEntries(later.databases(), parts)) {
            file.readEffects(
                    effect -> {
                        if (later.isFinal(effect)) {
                            to.take(effect);
                        } else if (effect.effect() != Change.Effect.NOTE) {
                            changed.add(effect);
                        }
                    },
                    passed);
            changed.handOutAll(to);
        }
    }

    private void add(Change effect) throws IOException {
        if (!ChangeReplay.concernsAllKeys(effect)) {
            add(effect, Math.floorMod(Xxh3.hash(effect.key(), effect.keyLength()), parts));
            return;
        }
        for (int part = 0; part < parts; part++) {
            add(effect, part);
        }
    }

    private void add(Change effect, int part) throws IOException {
        if (part == 0) {
            replay(effect);
            return;
        }
        Waiting rest = waiting.get(part);
        if (rest == null) {
            FileChannel file = FileChannel.open(
                    Files.createTempFile("torc-restore", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            SnapshotSink sink = SnapshotSink.of(Channels.newOutputStream(file));
            rest = new Waiting(file, new EntryFileWriter(pages, sink, Map.of(), false));
            waiting.put(part, rest);
        }
        rest.writer.add(effect);
    }

    private void replay(Change effect) {
        ChangeReplay.apply(keyspace, effect, key, 0);
    }

    private void handOutAll(EntryPieces.Taker<IOException> to) throws IOException {
        handOut(to);
        for (Waiting part : waiting.values()) {
            part.writer.end();
            SnapshotSource source = SnapshotSource.of(Channels.newInputStream(part.file.position(0)));
            try (EntryFileReader reader = EntryFileReader.open(pages, source)) {
                reader.forEach(this::replay);
            }
            handOut(to);
        }
    }

    /** Hands out the entries that no invalidation has ended, and empties the keyspace. */
    private void handOut(EntryPieces.Taker<IOException> to) throws IOException {
        keyspace.lockAll();
        try (EntryPieces pieces = new EntryPieces(pages)) {
            for (int db = 0; db < keyspace.databases(); db++) {
                for (int number = 0; number < PARTITIONS; number++) {
                    Partition partition = keyspace.partition(number);
                    List<Long> records = new ArrayList<>();
                    keyspace.walks().forEach(partition, db, Long.MIN_VALUE, records::add);
                    for (long record : records) {
                        pieces.open(partition, db, record);
                        pieces.all(to);
                    }
                }
            }
            keyspace.clear();
            keyspace.freeDiscarded();
        } finally {
            keyspace.unlockAll();
        }
    }

    @Override
    public void close() throws IOException {
        try (pages) {
            for (Waiting part : waiting.values()) {
                part.file.close();
            }
        }
    }
}
