package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.CopyAgainException;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.memory.PageHeap;
import dev.torc.nodes.NoFeedException;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.SnapshotSource;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.sync.Progress.Phase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads Redis or Valkey as its replica: a snapshot, and then each command. It outlives a link. */
final class ReplicaSource {
    private static final long LOOK_MS = 50;

    /** If more bytes of commands are waiting, only the names of changed keys are kept. */
    private static final long BEHIND_BYTES = 32 << 20;

    private static final int COMMANDS_BETWEEN_LOOKS = 1_000;

    /** Maximum time between two positions at which a busy target certainly has everything. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Copy copy;
    private final Progress progress;
    private long unsureUntil;
    private long settledNanos = System.nanoTime();
    private int unfinishedSnapshots;

    ReplicaSource(Copy copy) {
        this.copy = copy;
        this.progress = copy.progress();
    }

    /** Returns how many snapshots in a row have failed. */
    int unfinishedSnapshots() {
        return unfinishedSnapshots;
    }

    /** @throws NoFeedException if the server serves no replicas */
    void run(SourceServer server, NodeClient client) throws IOException {
        Job job = copy.job();
        Position since = copy.position();
        try (ReplicaLink link =
                        new ReplicaLink(job.from().access(), server.node(), since, job.spool(), job.spoolMax());
                KeyFetch fetch = new KeyFetch(client, true)) {
            Position start = link.start();
            if (link.isFull()) {
                start = new Position(start.history(), start.offset(), copySnapshot(server, link, client));
            } else if (!since.isExact()) {
                // The target may have writes of a primary that failed later. The new one's commands would not undo
                // them.
                if (!start.history().equals(since.history())) {
                    throw new CopyAgainException("the source has failed over");
                }
                unsureUntil = server.primaryOffset();
            }
            copy.position(start);
            CommandReplayer replayer = new CommandReplayer(client, fetch, copy, unsureUntil);
            try {
                follow(server, link, replayer, client);
            } finally {
                replayer.end();
            }
            copy.confirm(copy.position().offset() >= unsureUntil);
        }
    }

    /** Returns the database of the commands after the snapshot. A replica passes them on without a first SELECT. */
    private int copySnapshot(SourceServer server, ReplicaLink link, NodeClient client) throws IOException {
        copy.begin(client);
        unsureUntil = 0;
        unfinishedSnapshots++;
        Snapshot snapshot = new Snapshot();
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            new RdbWalk(pages, Integer.MAX_VALUE).run(SnapshotSource.of(link.snapshot()), snapshot);
        } catch (RdbFormatException e) {
            throw new IOException("the source's snapshot: " + e.getMessage(), e);
        }
        unfinishedSnapshots = 0;
        copy.end(client, _ -> unsureUntil = Long.MAX_VALUE);
        if (unsureUntil > 0) {
            unsureUntil = server.primaryOffset(); // commands up to there may read keys that are deleted already
        }
        return snapshot.streamDatabase;
    }

    /** Writes the keys of a snapshot. Its functions are left to the {@link Audit}. */
    private final class Snapshot implements RdbWalk.Visitor {
        private int streamDatabase;

        @Override
        public void entry(RdbReader reader) throws IOException {
            DatabaseKey key = DatabaseKey.of(reader.db(), reader.key().toArray());
            progress.checkStopped();
            if (copy.job().filter().has(key)) {
                byte[] payload = DumpPayload.ofEntry(reader);
                long bytes = (long) key.name().length() + payload.length;
                copy.announce(key);
                copy.copier().restore(key, Math.max(0, reader.expireAtMs()), payload);
                progress.read(1, bytes);
                copy.pace(bytes);
            }
        }

        @Override
        public void aux(RdbReader reader) {
            if (new String(reader.key().toArray(), StandardCharsets.US_ASCII).equals("repl-stream-db")) {
                String number = new String(reader.value().toArray(), StandardCharsets.US_ASCII);
                streamDatabase = Math.max(0, Integer.parseInt(number));
            }
        }
    }

    private void follow(SourceServer server, ReplicaLink link, CommandReplayer replayer, NodeClient client)
            throws IOException {
        RespClient commands = new RespClient(link.commands(), OutputStream.nullOutputStream(), link.commands());
        int sinceLook = 0;
        long end = Long.MAX_VALUE;
        while (!progress.isStopped()) {
            if (replayer.read() >= link.received()) {
                settle(replayer);
                report(link, replayer);
                if (progress.isEnding() && end == Long.MAX_VALUE) {
                    end = server.primaryOffset();
                }
                if (replayer.read() >= end && copy.stale().isEmpty()) {
                    return;
                }
                if (!link.commands().awaitBytes(LOOK_MS)) {
                    server.checkLink(client);
                    continue;
                }
            }
            RespValue command = commands.next();
            List<byte[]> words = new ArrayList<>();
            long length = header(command.items().size());
            for (RespValue word : command.items()) {
                byte[] bytes = word.bytes();
                if (bytes == null) {
                    throw new IOException(client.address() + ": a command without a word");
                }
                words.add(bytes);
                length += header(bytes.length) + bytes.length + 2;
            }
            replayer.next(words, replayer.read() + length);
            progress.followed(length);
            if (++sinceLook >= COMMANDS_BETWEEN_LOOKS) {
                sinceLook = 0;
                if (link.received() - replayer.read() > BEHIND_BYTES) {
                    replayer.catchUp();
                }
                boolean isDue = System.nanoTime() - settledNanos > SETTLE_NANOS;
                if (isDue || !replayer.catchesUp() && !copy.stale().isEmpty()) {
                    settle(replayer);
                }
                report(link, replayer);
            }
        }
        replayer.settle();
        replayer.settle(); // for the keys that became stale in the first round
    }

    private void settle(CommandReplayer replayer) throws IOException {
        replayer.settle();
        settledNanos = System.nanoTime();
        copy.confirm(false);
    }

    private void report(ReplicaLink link, CommandReplayer replayer) {
        if (copy.stale().isEmpty()) {
            link.applied(replayer.applied());
        }
        copy.report(
                replayer.catchesUp() ? Phase.CATCHES_UP : Phase.FOLLOWS,
                Math.max(0, link.received() - replayer.read()));
    }

    /** Returns the number of bytes in a line like {@code $12}. */
    private static int header(int number) {
        return 3 + Integer.toString(number).length();
    }
}
