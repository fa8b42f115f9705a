package dev.torc.backup;

import dev.torc.backup.Sources.Source;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Work;
import dev.torc.objects.ObjectStore;
import dev.torc.store.SlotSet;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Takes a snapshot of each shard, all at the same time, into one folder. Each file has its shard's data of one moment.
 */
public final class Backup {
    /** What a whole backup has. */
    public record Result(int shards, long keys, long bytes) {}

    private final NodeAccess access;
    private final ObjectStore folder;
    private final AtomicLong announced = new AtomicLong();
    private final AtomicLong reached = new AtomicLong();

    /** @throws IOException if the folder is not empty */
    public Backup(NodeAccess access, ObjectStore folder) throws IOException {
        this.access = access;
        this.folder = folder;
        if (!folder.list().isEmpty()) {
            throw new IOException(folder.location() + " is not empty (expected: a new folder for each backup)");
        }
    }

    /**
     * Writes a whole backup, or leaves nothing behind. The manifest comes last: after each file was read again and
     * proved good, and if no slot has moved meanwhile.
     *
     * @param cluster its name, for people
     */
    public Result take(String cluster, Sources sources, ProgressLine progress) throws IOException {
        boolean done = false;
        try {
            List<Source> first = sources.now();
            List<Manifest.Entry> files = Work.together(first, this::save, watcher(progress, "saving"));
            if (!slots(sources.now()).equals(slots(first))) {
                throw new IOException("slots have moved to other shards meanwhile: try again");
            }
            reached.set(0);
            List<Long> keys = Work.together(
                    files,
                    file -> new ShardFile(folder, file).check(reached::addAndGet),
                    watcher(progress, "checking"));
            new Manifest(cluster, Instant.now(), files).write(folder);
            done = true;
            return new Result(
                    files.size(), keys.stream().mapToLong(Long::longValue).sum(), announced.get());
        } finally {
            progress.end();
            if (!done) {
                abandon();
            }
        }
    }

    private static List<SlotSet> slots(List<Source> sources) {
        return sources.stream().map(Source::slots).toList();
    }

    private Runnable watcher(ProgressLine progress, String doing) {
        return () -> show(progress, doing, reached.get(), announced.get());
    }

    /** Shows how many bytes are done. */
    static void show(ProgressLine progress, String doing, long bytes, long ofBytes) {
        if (progress.due()) {
            progress.show(
                    ofBytes == 0
                            ? "the nodes take their snapshots"
                            : doing + " " + ProgressLine.bar((double) bytes / ofBytes) + "  " + Quantity.written(bytes)
                                    + " of " + Quantity.written(ofBytes));
        }
    }

    private Manifest.Entry save(Source source) throws IOException {
        String name = source.shard() + ".rdb";
        MessageDigest digest = ShardFile.sha256();
        try (NodeClient client = access.connect(source.node())) {
            long length = client.snapshot();
            announced.addAndGet(length);
            folder.write(name, new DigestInputStream(new Counted(client.input()), digest), length);
            return new Manifest.Entry(name, length, HexFormat.of().formatHex(digest.digest()), source.slots());
        }
    }

    /** Counts the bytes that are read. */
    private final class Counted extends FilterInputStream {
        Counted(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            reached.addAndGet(Math.max(0, count));
            return count;
        }
    }

    private void abandon() throws IOException {
        for (ObjectStore.Item file : folder.list()) {
            folder.delete(file.name());
        }
    }
}
