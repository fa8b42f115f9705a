package dev.torc.acceptance.failover;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A client that writes all the time, each time to a new key, and remembers what was acknowledged. What one node refuses
 * it tries at the next one with the next key, so that no write is ever repeated. The writes are conditional, so none is
 * a fill.
 */
final class UniqueWrites implements AutoCloseable {
    /**
     * For tests that stop a node for good. Longer than a stop that replaces nobody, so that such a one is a slow reply.
     */
    static final int SHORT_TIMEOUT_MS = 3_500;

    private static final int TIMEOUT_MS = 60_000;
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int CONNECTIONS = 4;
    private static final long PAUSE_NS = 2_000_000;
    private static final int BATCH = 500;

    private static final AtomicInteger RUNS = new AtomicInteger();

    /** One that was acknowledged. Its reply left the server after {@code sentNs} and before {@code acknowledgedNs}. */
    record Write(String key, long sentNs, long acknowledgedNs) {}

    private final String prefix = "w" + RUNS.incrementAndGet() + ":";
    private final List<Integer> ports;
    private final int timeoutMs;
    private final List<Write> acknowledged = new ArrayList<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private final List<Thread> threads;
    private int unknown;
    private volatile boolean stopped;

    /** Begins to write. */
    UniqueWrites(TestCluster cluster) {
        this(cluster, TIMEOUT_MS);
    }

    /** @param timeoutMs a node that is silent for so long is left for the next one */
    UniqueWrites(TestCluster cluster, int timeoutMs) {
        this.timeoutMs = timeoutMs;
        ports = cluster.clientPorts();
        threads = IntStream.range(0, CONNECTIONS)
                .mapToObj(i -> Thread.ofPlatform().name("writes-" + i).start(() -> write(prefix + i + ":")))
                .toList();
    }

    // ---- writing

    private void write(String keys) {
        long[] silentSince = new long[ports.size()];
        boolean[] silent = new boolean[ports.size()];
        long number = 0;
        for (int node = 0; !stopped; node = (node + 1) % ports.size()) {
            if (silent[node] && System.nanoTime() - silentSince[node] < SILENT_NS) {
                LockSupport.parkNanos(PAUSE_NS);
                continue;
            }
            silent[node] = false;
            try (RespConnection connection = new RespConnection(TestCluster.HOST, ports.get(node), timeoutMs)) {
                RespReply reply;
                do {
                    LockSupport.parkNanos(PAUSE_NS);
                    String key = keys + number++;
                    long sentNs = System.nanoTime();
                    reply = connection.call("SET", key, key, "NX");
                    note(key, sentNs, reply);
                } while (!stopped && reply.kind() == '+');
                silent[node] = reply.kind() == RespReply.BROKEN;
                silentSince[node] = System.nanoTime();
            } catch (IOException _) {
                // It does not run: nothing was written.
            }
        }
    }

    private synchronized void note(String key, long sentNs, RespReply reply) {
        if (reply.kind() == '+') {
            acknowledged.add(new Write(key, sentNs, System.nanoTime()));
            notifyAll();
        } else if (!reply.isError() || reply.text().startsWith("UNCERTAIN")) {
            unknown++;
        } else {
            String code = reply.text().split(" ", 2)[0];
            if (!code.equals("MOVED")) {
                errors.merge(code.equals("ERR") ? reply.text() : code, 1, Integer::sum);
            }
        }
    }

    // ---- what came of it

    /** Waits until a write has succeeded that was sent after this moment. */
    void awaitSuccessAfter(long ns) {
        TestCluster.await("a write succeeds; errors so far: " + errors()).until(() -> hasSuccessAfter(ns));
    }

    private synchronized boolean hasSuccessAfter(long ns) {
        return !acknowledged.isEmpty()
                && IntStream.range(Math.max(0, acknowledged.size() - 2 * CONNECTIONS), acknowledged.size())
                        .anyMatch(i -> acknowledged.get(i).sentNs - ns > 0);
    }

    /** The longest time without an acknowledged write since this moment. */
    synchronized long longestPauseMs(long sinceNs) {
        long longest = 0;
        long last = sinceNs;
        for (Write write : acknowledged) {
            if (write.acknowledgedNs - last > 0) {
                longest = Math.max(longest, write.acknowledgedNs - last);
                last = write.acknowledgedNs;
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }

    synchronized int acknowledged() {
        return acknowledged.size();
    }

    /** Writes that may have been made or not: the connection ended, or the server said so. */
    synchronized int unknown() {
        return unknown;
    }

    /** Refusals by their code, without those that name another node. */
    synchronized Map<String, Integer> errors() {
        return new TreeMap<>(errors);
    }

    /** Ends the writing, and returns what was acknowledged and is not there. */
    List<Write> stopAndFindLost(TestCluster cluster) throws Exception {
        close();
        List<Write> lost = new ArrayList<>();
        try (RespConnection connection = cluster.connect(cluster.primary())) {
            for (int from = 0; from < acknowledged.size(); from += BATCH) {
                List<Write> part = acknowledged.subList(from, Math.min(from + BATCH, acknowledged.size()));
                List<RespReply> found = connection.callAll(
                        part.stream().map(write -> List.of("GET", write.key)).toList());
                for (int i = 0; i < part.size(); i++) {
                    RespReply reply = found.get(i);
                    if (reply.kind() == RespReply.NULL_BULK) {
                        lost.add(part.get(i));
                    } else if (!reply.text().equals(part.get(i).key)) {
                        throw new AssertionError("GET " + part.get(i).key + ": " + reply);
                    }
                }
            }
        }
        return lost;
    }

    @Override
    public void close() {
        stopped = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
