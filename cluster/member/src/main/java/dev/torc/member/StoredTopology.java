package dev.torc.member;

import dev.torc.storage.WholeFile;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The newest known topology in a file beside a node's data. After a start, commands such as CLUSTER SLOTS use it until
 * a manager answers.
 *
 * <p>A separate thread writes the file, so that a slow disk does not delay the cluster's decisions.
 */
final class StoredTopology implements AutoCloseable {
    static final String FILE = "cluster-topology";

    private static final long CLOSING_MS = 1_000;

    private final Path file;
    private final Logger log;
    private final ThreadPoolExecutor writer;
    private final AtomicReference<@Nullable Topology> unwritten = new AtomicReference<>();
    private boolean failed;

    StoredTopology(Path directory, Logger log) {
        this.file = directory.resolve(FILE);
        this.log = log;
        writer = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().name("torc-topology").daemon().factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    /** Returns the topology in the file, or {@link Topology#EMPTY} if there is no readable one. */
    Topology read() {
        try {
            return Files.exists(file) ? TopologyFormat.decode(Files.readAllBytes(file)) : Topology.EMPTY;
        } catch (IOException | MalformedException e) {
            log.warn("{} is ignored: {}", file, e.toString());
            return Topology.EMPTY;
        }
    }

    /** Sets the topology for the next {@link #write} or {@link #close}. */
    void note(Topology topology) {
        unwritten.set(topology);
    }

    /** Replaces the file soon. If several topologies come quickly, some are skipped, but never the last one. */
    void write() {
        if (unwritten.get() != null) {
            writer.execute(this::writeNow);
        }
    }

    private void writeNow() {
        Topology topology = unwritten.getAndSet(null);
        if (topology == null) {
            return;
        }
        try {
            WholeFile.write(file, TopologyFormat.encode(topology));
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                log.warn("{} cannot be written: {}", file, e.toString());
            }
            failed = true;
        }
    }

    @Override
    public void close() {
        write();
        writer.shutdown();
        try {
            boolean ignored = writer.awaitTermination(CLOSING_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
