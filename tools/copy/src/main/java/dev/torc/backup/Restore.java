package dev.torc.backup;

import dev.torc.memory.PageHeap;
import dev.torc.nodes.ClusterWriter;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Owners;
import dev.torc.nodes.Work;
import dev.torc.objects.ObjectStore;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.Slots;
import dev.torc.terminal.ProgressLine;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a backup into a server or a cluster, which may have other shards than the original one. */
public final class Restore {
    /** @param expired number of keys that were left out because they had expired since the backup */
    public record Result(long keys, long expired) {}

    private final ObjectStore folder;
    private final Manifest manifest;
    private final ProgressLine progress;
    private final AtomicLong reached = new AtomicLong();

    /** @throws IOException if the folder has no complete backup */
    public Restore(ObjectStore folder, ProgressLine progress) throws IOException {
        this.folder = folder;
        this.manifest = Manifest.read(folder);
        this.progress = progress;
    }

    /** Returns the backup's cluster and date. */
    public String title() {
        return "cluster " + manifest.cluster() + ", " + manifest.taken().truncatedTo(ChronoUnit.SECONDS);
    }

    private Runnable watcher(String doing) {
        long bytes = manifest.files().stream().mapToLong(Manifest.Entry::bytes).sum();
        return () -> Backup.show(progress, doing, reached.get(), bytes);
    }

    /**
     * Reads all files.
     *
     * @throws IOException if one is missing or damaged
     */
    public void check() throws IOException {
        reached.set(0);
        try {
            Work.together(
                    manifest.files(),
                    file -> new ShardFile(folder, file).check(reached::addAndGet),
                    watcher("checking"));
        } finally {
            progress.end();
        }
    }

    /** Writes all keys and functions. Existing ones are replaced. */
    public Result write(NodeAccess access, Owners owners) throws IOException {
        reached.set(0);
        Owners.Table first = owners.now();
        try {
            List<Result> results = Work.together(
                    manifest.files(),
                    file -> write(file, access, first, new ClusterWriter(access, owners, first, true)),
                    watcher("writing"));
            return new Result(
                    results.stream().mapToLong(Result::keys).sum(),
                    results.stream().mapToLong(Result::expired).sum());
        } finally {
            progress.end();
        }
    }

    private Result write(Manifest.Entry file, NodeAccess access, Owners.Table owners, ClusterWriter writer)
            throws IOException {
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                writer) {
            Keys keys = new Keys(file, access, owners, writer);
            new ShardFile(folder, file).walk(pages, keys, reached::addAndGet);
            writer.finish();
            return new Result(keys.written, keys.expired);
        }
    }

    /** Writes what one file has. */
    private static final class Keys implements RdbWalk.Visitor {
        private final Manifest.Entry file;
        private final NodeAccess access;
        private final Owners.Table owners;
        private final ClusterWriter writer;

        private final long nowMs = System.currentTimeMillis();
        private long written;
        private long expired;

        Keys(Manifest.Entry file, NodeAccess access, Owners.Table owners, ClusterWriter writer) {
            this.file = file;
            this.access = access;
            this.owners = owners;
            this.writer = writer;
        }

        @Override
        public void entry(RdbReader reader) throws IOException {
            byte[] name = reader.key().toArray();
            int slot = Slots.of(name);
            if (!file.slots().contains(slot)) {
                return; // another shard's file has the key
            }
            if (reader.expireAtMs() != RdbReader.NONE && reader.expireAtMs() <= nowMs) {
                expired++;
                return;
            }

            writer.select(reader.db());
            writer.add(slot, name, Math.max(0, reader.expireAtMs()), DumpPayload.ofEntry(reader));
            written++;
        }

        @Override
        public void function(RdbReader reader) throws IOException {
            byte[] library = reader.value().toArray();
            Set<Node> primaries = new LinkedHashSet<>();
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                primaries.add(owners.primary(slot));
            }
            for (Node node : primaries) {
                try (NodeClient client = access.connect(node)) {
                    client.send(ascii("FUNCTION"), ascii("LOAD"), ascii("REPLACE"), library);
                    client.answer();
                }
            }
        }

        private static byte[] ascii(String word) {
            return word.getBytes(StandardCharsets.US_ASCII);
        }
    }
}
