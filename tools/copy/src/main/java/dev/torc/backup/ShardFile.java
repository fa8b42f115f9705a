package dev.torc.backup;

import dev.torc.copy.DatabaseKey;
import dev.torc.journal.EntryPieces;
import dev.torc.memory.PageHeap;
import dev.torc.objects.ObjectStore;
import dev.torc.snapshot.EntryFileReader;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.SnapshotSource;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.DivergedValueException;
import dev.torc.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * A shard's file of a backup: a file of entries, or a dump. Each method reads all of it, and throws an IOException if
 * it is missing or damaged. The parameter {@code passed} gets the number of bytes read, piece by piece.
 */
record ShardFile(ObjectStore folder, Manifest.Entry entry) {
    private interface Reading {
        void read(PageHeap pages, SnapshotSource source) throws IOException;
    }

    void readEffects(EntryPieces.Taker<IOException> to, LongConsumer passed) throws IOException {
        read(passed, (pages, source) -> {
            try (EntryFileReader reader = EntryFileReader.open(pages, source)) {
                reader.forEach(to);
            }
        });
    }

    void readDump(RdbWalk.Visitor visitor, LongConsumer passed) throws IOException {
        read(passed, (pages, source) -> new RdbWalk(pages, Integer.MAX_VALUE).run(source, visitor));
    }

    /**
     * Proves that every byte is the one that was written and that every value is well-formed.
     *
     * @param effects gets those of a file of entries
     */
    ShardNotes check(Consumer<Change> effects, LongConsumer passed) throws IOException {
        return check(effects, _ -> true, passed);
    }

    /**
     * Checks the file like {@link #check(Consumer, LongConsumer)}, and counts only those keys of a dump that are its
     * own.
     */
    ShardNotes check(Consumer<Change> effects, Predicate<DatabaseKey> isOwn, LongConsumer passed) throws IOException {
        ShardNotes notes = new ShardNotes(isOwn);
        if (entry.isDump()) {
            readDump(notes, passed);
        } else {
            readEffects(effects.andThen(notes::add)::accept, passed);
        }
        return notes;
    }

    private void read(LongConsumer passed, Reading reading) throws IOException {
        String name = folder.location() + ", " + entry.file();
        MessageDigest digest = Digests.named("SHA-256");
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                InputStream input = open(name)) {
            SnapshotSource source = SnapshotSource.of(new DigestInputStream(input, digest));
            reading.read(pages, (address, room) -> {
                int count = source.read(address, room);
                passed.accept(Math.max(0, count));
                return count;
            });
        } catch (RdbFormatException | DivergedValueException e) {
            throw new IOException(
                    name + (entry.sha256().isEmpty() ? " cannot be restored: " : " is damaged: ") + e.getMessage(), e);
        }
        if (!entry.sha256().isEmpty()
                && !HexFormat.of().formatHex(digest.digest()).equals(entry.sha256())) {
            throw new IOException(name + " is damaged: its checksum is not the manifest's");
        }
    }

    private InputStream open(String name) throws IOException {
        try {
            return folder.read(entry.file());
        } catch (NoSuchFileException e) {
            throw new IOException(name + " is missing", e);
        }
    }
}
