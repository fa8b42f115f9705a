package dev.torc.warm;

import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.copy.StateFile;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.KeyScan;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.SlotMap;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.DoubleConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Copies the keys of a server or cluster once, one primary after the other, while clients use both sides. */
final class Warming {
    private static final long SAVE_NANOS = 1_000_000_000;
    private static final String DONE = "done";

    /** A key whose type changes so often while it is read is left out. */
    private static final int READS_MAX = 10;

    /**
     * A line of the state file: a primary's address with its database, and its cursor or {@code done}. SCAN's cursors
     * stay valid while the server runs.
     */
    private static final Pattern LINE = Pattern.compile("(.*) ([0-9]{1,20}|" + DONE + ")");

    /**
     * The options of a copy.
     *
     * @param mostUsed how many of the most used keys to copy; 0 for all keys
     * @param skipsUnsupported whether to go on after a key whose value the target cannot store
     */
    record Job(Filter filter, int mostUsed, boolean skipsUnsupported, RateLimit rate) {}

    private final Job job;
    private final Copier copier;
    private final Losses losses;
    private final StateFile state;
    private final DoubleConsumer progress;
    private final Map<String, String> cursors = new LinkedHashMap<>();
    private long savedNanos = System.nanoTime();
    private long all = 1;
    private long seen;
    private long gone;
    private long bytes;

    /** @param progress gets the part that was scanned, from 0 to 1 */
    Warming(Job job, Copier copier, Losses losses, StateFile state, DoubleConsumer progress) {
        this.job = job;
        this.copier = copier;
        this.losses = losses;
        this.state = state;
        this.progress = progress;
        state.lines().forEach(line -> cursors.put(line.group(1), line.group(2)));
    }

    /** @param file null to store nothing */
    static StateFile state(@Nullable Path file, String job) throws IOException {
        return new StateFile(file, job, LINE, "an address and a cursor");
    }

    /** Returns how many keys had disappeared before they were read. */
    long gone() {
        return gone;
    }

    long bytes() {
        return bytes;
    }

    /** @param databases the number of keys in each database to copy */
    void run(Cluster from, SortedMap<Integer, Long> databases) throws IOException {
        all = Math.max(1, databases.values().stream().mapToLong(Long::longValue).sum());
        SlotMap map = from.map();
        for (Node node : map.primaries()) {
            try (NodeClient source = from.access().connect(node);
                    KeyFetch fetch = new KeyFetch(source, false)) {
                MostUsed best = new MostUsed(
                        Math.ceilDiv(job.mostUsed(), map.primaries().size()));
                for (int database : databases.keySet()) {
                    String name = database == 0 ? source.address() : source.address() + "/" + database;
                    String start = cursors.getOrDefault(name, KeyScan.START);
                    if (start.equals(DONE)) {
                        continue;
                    }
                    job.filter().scan(node, source, database, start, (keys, cursor) -> {
                        seen += Filter.PAGE;
                        progress.accept(Math.min(1, (double) seen / all));
                        if (job.mostUsed() > 0) {
                            best.look(source, keys);
                        } else {
                            copy(source, fetch, keys);
                            reached(name, cursor.equals(KeyScan.START) ? DONE : cursor);
                        }
                    });
                }
                copy(source, fetch, best.keys());
            }
        }
        finish();
        state.delete();
        if (!from.now().hasSamePrimaries(map)) {
            throw new IOException("slots of the source have moved or failed over, so keys may be missing. Start again");
        }
    }

    private void copy(NodeClient source, KeyFetch fetch, List<DatabaseKey> keys) throws IOException {
        List<DatabaseKey> left = keys;
        for (int i = 0; i < READS_MAX && !left.isEmpty(); i++) {
            left = fetch.fetch(source, left, value -> {
                if (value.payload() == null && value.unreadableType().isEmpty()) {
                    gone++;
                    return;
                }
                value.writeTo(copier);
                bytes += value.bytes();
                job.rate().take(value.bytes());
            });
        }
        left.forEach(key -> losses.add(Loss.TYPES, key, "it changes whenever it is read"));
        requireTaken();
    }

    private void reached(String name, String cursor) throws IOException {
        if (cursor.equals(DONE) || System.nanoTime() - savedNanos > SAVE_NANOS) {
            finish();
            cursors.put(name, cursor);
            state.save(cursors.entrySet().stream()
                    .map(at -> at.getKey() + " " + at.getValue())
                    .toList());
            savedNanos = System.nanoTime();
        }
    }

    private void finish() throws IOException {
        copier.finish();
        requireTaken();
    }

    private void requireTaken() throws IOException {
        if (losses.count(Loss.REFUSED) > 0) {
            throw new IOException(losses.line(Loss.REFUSED));
        }
        if (losses.count(Loss.TYPES) > 0 && !job.skipsUnsupported()) {
            throw new IOException(losses.line(Loss.TYPES) + " (--skip-unsupported copies all other keys)");
        }
    }
}
