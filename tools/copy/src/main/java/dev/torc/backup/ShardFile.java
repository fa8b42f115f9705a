package dev.torc.backup;

import dev.torc.memory.PageHeap;
import dev.torc.objects.ObjectStore;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.SnapshotSource;
import dev.torc.snapshot.rdb.RdbFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/** A shard's file of a backup. */
record ShardFile(ObjectStore folder, Manifest.Entry entry) {

    /**
     * Reads the whole file. It is good if this returns: every byte is the one that was written, and all keys can be
     * loaded.
     *
     * @param passed gets the number of bytes read, piece by piece
     * @throws IOException if the file is missing or damaged, or the visitor fails
     */
    void walk(PageHeap pages, RdbWalk.Visitor visitor, LongConsumer passed) throws IOException {
        String name = folder.location() + ", " + entry.file();
        MessageDigest digest = sha256();

        try (InputStream input = folder.read(entry.file())) {
            SnapshotSource source = SnapshotSource.of(new DigestInputStream(input, digest));
            new RdbWalk(pages, Integer.MAX_VALUE)
                    .run(
                            (address, room) -> {
                                int count = source.read(address, room);
                                if (count > 0) {

                                    passed.accept(count);
                                }
                                return count;
                            },
                            visitor);
        } catch (NoSuchFileException e) {
            throw new IOException(name + " is missing", e);
        } catch (RdbFormatException e) {
            throw new IOException(name + " is damaged: " + e.getMessage(), e);
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(entry.sha256())) {
            throw new IOException(name + " is damaged: its checksum is not the manifest's");
        }
    }

    /** Reads the whole file and returns its number of keys. */
    long check(LongConsumer passed) throws IOException {
        long[] keys = new long[1];
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            walk(pages, reader -> keys[0]++, passed);
        }
        return keys[0];
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
