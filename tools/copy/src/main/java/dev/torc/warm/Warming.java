package dev.torc.warm;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.ClusterWriter;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.UnsupportedKeys;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/** Copies the keys of a server or cluster to another one, while clients use both. */
final class Warming {
    private static final int PAGE = 1_000;
    private static final long SAVE_NANOS = 1_000_000_000;

    /**
     * The options of a copy.
     *
     * @param database null for all
     * @param pattern for the keys' names, as for SCAN; empty for all
     * @param mostUsed how many of the most used keys to copy; 0 for all keys
     * @param replaces whether keys that the target has get the source's value
     * @param skipsUnsupported whether to leave out keys whose values the target cannot store
     * @param maxRate in bytes a second; 0 for no limit
     */
    record Job(
            @Nullable Integer database,
            String pattern,
            int mostUsed,
            boolean replaces,
            boolean skipsUnsupported,
            long maxRate) {}

    /**
     * The numbers of a finished copy.
     *
     * @param kept keys that the target had already
     * @param gone keys that disappeared during the copy
     * @param unsupported keys that were left out
     */
    record Result(long copied, long kept, long gone, long bytes, UnsupportedKeys unsupported) {}

    private final Job job;
    private final AskedOwners sources;
    private final NodeAccess from;
    private final Cursors cursors;
    private final DoubleConsumer progress;
    private long all = 1;
    private long seen;

    /** @param progress gets the part that was scanned, from 0 to 1 */
    Warming(Job job, NodeAccess from, AskedOwners sources, Cursors cursors, DoubleConsumer progress) {
        this.job = job;
        this.from = from;
        this.sources = sources;
        this.cursors = cursors;
        this.progress = progress;
    }

    Result into(NodeAccess to, AskedOwners targets) throws IOException {
        sources.now();
        List<Node> nodes = sources.primaries();
        Databases databases = Databases.of(from, nodes, job.database());
        all = Math.max(1, databases.keys());
        try (ClusterWriter writer = new ClusterWriter(to, targets, targets.now(), job.replaces())) {
            if (targets.isCluster() && databases.numbers().stream().anyMatch(number -> number != 0)) {
                throw new IOException("keys are in the databases " + databases.numbers()
                        + ", and the target is a cluster, which has only 0 (expected: --db 0)");
            }
            UnsupportedKeys unsupported = new UnsupportedKeys();
            if (job.skipsUnsupported()) {
                writer.skipUnsupported(unsupported);
            }
            KeyCopy copy = new KeyCopy(writer, job.maxRate());
            for (Node node : nodes) {
                try (NodeClient client = from.connect(node)) {
                    if (job.mostUsed() > 0) {
                        copyMostUsed(client, databases.numbers(), copy, writer, nodes.size());
                    } else {
                        for (int database : databases.numbers()) {
                            client.select(database);
                            writer.select(database);
                            copyAll(client, database, copy, writer);
                        }
                    }
                }
            }
            writer.finish();
            cursors.end();
            long copied = copy.keys() - writer.kept() - unsupported.count();
            return new Result(copied, writer.kept(), copy.gone(), copy.bytes(), unsupported);
        }
    }

    private void copyAll(NodeClient source, int database, KeyCopy copy, ClusterWriter writer) throws IOException {
        String name = database == 0 ? source.address() : source.address() + "/" + database;
        String cursor = cursors.of(name);
        long savedNanos = System.nanoTime();
        while (!cursor.equals(Cursors.DONE)) {
            List<byte[]> names = new ArrayList<>();
            cursor = page(source, cursor, names);
            copy.copy(source, names);
            if (cursor.equals(Cursors.DONE) || System.nanoTime() - savedNanos > SAVE_NANOS) {
                writer.finish();
                cursors.reached(name, cursor);
                savedNanos = System.nanoTime();
            }
        }
    }

    private void copyMostUsed(NodeClient source, List<Integer> databases, KeyCopy copy, ClusterWriter writer, int nodes)
            throws IOException {
        MostUsed best = new MostUsed(Math.ceilDiv(job.mostUsed(), nodes));
        for (int database : databases) {
            source.select(database);
            String cursor = Cursors.START;
            while (!cursor.equals(Cursors.DONE)) {
                List<byte[]> names = new ArrayList<>();
                cursor = page(source, cursor, names);
                best.look(source, database, names);
            }
        }
        for (int database : databases) {
            source.select(database);
            writer.select(database);
            copy.copy(source, best.names(database));
        }
    }

    /** Adds the next names to {@code names}. Returns the cursor after them. */
    private String page(NodeClient source, String cursor, List<byte[]> names) throws IOException {
        RespValue answer = job.pattern().isEmpty()
                ? source.call("SCAN", cursor, "COUNT", Integer.toString(PAGE))
                : source.call("SCAN", cursor, "MATCH", job.pattern(), "COUNT", Integer.toString(PAGE));
        for (RespValue name : answer.item(1).items()) {
            byte[] bytes = name.bytes();
            if (bytes != null) {
                names.add(bytes);
            }
        }
        seen += PAGE;
        progress.accept(Math.min(1, (double) seen / all));
        String after = answer.item(0).text();
        return after.equals(Cursors.START) ? Cursors.DONE : after;
    }
}
