package dev.torc.acceptance.failover;

import dev.torc.acceptance.failover.RedirectedConnections.Reads;
import dev.torc.acceptance.history.Operation;
import dev.torc.acceptance.history.Operation.Kind;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that read, write and delete the same few keys all the time, each value once, and what they saw. Half of the
 * keys are cache entries (strings), and half are state (hashes).
 */
final class Histories implements AutoCloseable {
    private static final int CLIENTS = 6;
    private static final int KEYS = 12;
    private static final String STATE = ":state";

    /** Some clients are impatient, so that their writes overtake each other; the others wait for every answer. */
    private static final int[] TIMEOUTS_MS = {700, 8_000};

    private static final long PAUSE_US = 1_000;

    private final TestCluster cluster;
    private final String name;
    private final Reads reads;
    private final long startNs = System.nanoTime();
    private final AtomicLong values = new AtomicLong();
    private final Map<String, List<Operation>> operations = new ConcurrentHashMap<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile long lastSuccessNs = Long.MIN_VALUE;
    private volatile boolean stopped;

    /** Begins. @param name of the keys, which nobody else uses */
    Histories(TestCluster cluster, String name, Random random) {
        this(cluster, name, random, Reads.AT_PRIMARY);
    }

    Histories(TestCluster cluster, String name, Random random, Reads reads) {
        this.reads = reads;
        this.cluster = cluster;
        this.name = name;
        for (int i = 0; i < KEYS; i++) {
            operations.put(key(i), new ArrayList<>());
        }
        for (int i = 0; i < CLIENTS; i++) {
            Random own = new Random(random.nextLong());
            int timeoutMs = TIMEOUTS_MS[i % TIMEOUTS_MS.length];
            threads.add(Thread.ofPlatform().name("client-" + i).start(() -> run(own, timeoutMs)));
        }
        Random own = new Random(random.nextLong());
        threads.add(Thread.ofPlatform().name("flushes").start(() -> flushNowAndThen(own)));
    }

    private String key(int number) {
        return name + ":" + number + (number % 2 == 0 ? "" : STATE);
    }

    static boolean isCacheEntry(String key) {
        return !key.endsWith(STATE);
    }

    private long now() {
        return System.nanoTime() - startNs;
    }

    private void run(Random random, int timeoutMs) {
        try (RedirectedConnections connections = new RedirectedConnections(cluster.clientPorts(), timeoutMs, random)) {
            connections.read(reads);
            while (!stopped) {
                TimeUnit.MICROSECONDS.sleep(random.nextLong(2 * PAUSE_US));
                String key = key(random.nextInt(KEYS));
                int kind = random.nextInt(10);
                if (kind < 5) {
                    String value = "v" + values.incrementAndGet();
                    if (isCacheEntry(key)) {
                        call(connections, key, Kind.WRITE, value, "SET", key, value);
                    } else {
                        call(connections, key, Kind.WRITE, value, "HSET", key, "field", value);
                    }
                } else if (kind < 6) {
                    call(connections, key, Kind.WRITE, null, "DEL", key);
                } else if (isCacheEntry(key)) {
                    call(connections, key, Kind.READ, null, "GET", key);
                } else {
                    call(connections, key, Kind.READ, null, "HGET", key, "field");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void call(RedirectedConnections connections, String key, Kind kind, String value, String... command) {
        long sentNs = now();
        RespReply reply = connections.call(key, command);
        long endNs = now();
        if (reply == null) {
            return; // nobody was there
        }
        boolean isOpen = reply.kind() == RespReply.CLOSED
                || reply.kind() == RespReply.BROKEN
                || reply.text().startsWith("UNCERTAIN");
        if (isOpen && kind == Kind.WRITE) {
            add(key, new Operation(kind, value, sentNs, Operation.UNKNOWN, connections.server()));
        } else if (reply.isError()) {
            synchronized (errors) {
                errors.merge(reply.text().split(" ", 2)[0], 1, Integer::sum);
            }
        } else if (!isOpen) {
            String seen = kind == Kind.WRITE ? value : reply.kind() == RespReply.NULL_BULK ? null : reply.text();
            add(key, new Operation(kind, seen, sentNs, endNs, connections.server()));
            if (kind == Kind.WRITE) {
                lastSuccessNs = sentNs;
            }
        }
    }

    private void add(String key, Operation operation) {
        List<Operation> list = Objects.requireNonNull(operations.get(key));
        synchronized (list) {
            list.add(operation);
        }
    }

    // ---- FLUSHALL

    private void flushNowAndThen(Random random) {
        try {
            while (!stopped) {
                long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(500 + random.nextInt(6_000));
                while (!stopped && System.nanoTime() - untilNs < 0) {
                    TimeUnit.MILLISECONDS.sleep(20);
                }
                if (!stopped) {
                    flush();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** If slots moved, or a shard did not answer, some keys may still be there. */
    private void flush() {
        long sentNs = now();
        boolean isComplete = true;
        try {
            Topology before = cluster.topology();
            for (Shard shard : before.shards()) {
                int port = Objects.requireNonNull(before.node(shard.primary())).port();
                try (RespConnection connection = new RespConnection(TestCluster.HOST, port, 3_000)) {
                    isComplete &= connection.call("FLUSHALL").kind() == '+';
                }
            }
            isComplete &= cluster.topology().epoch() == before.epoch();
        } catch (IOException _) {
            isComplete = false;
        }
        long endNs = isComplete ? now() : Operation.UNKNOWN;
        operations.keySet().forEach(key -> add(key, new Operation(Kind.WRITE, null, sentNs, endNs, "")));
    }

    // ---- what came of it

    /** Waits until writes succeed that are sent from now on. */
    void awaitSuccess() {
        long fromNs = now();
        TestCluster.await("a write succeeds; errors so far: " + errors).until(() -> lastSuccessNs > fromNs);
    }

    Map<String, Integer> errors() {
        return errors;
    }

    /** What each key's clients saw; to be called when they have stopped. */
    Map<String, List<Operation>> operations() {
        return operations;
    }

    @Override
    public void close() {
        stop();
    }

    void stop() {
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
