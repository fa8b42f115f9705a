package dev.torc.acceptance.failover;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.transport.thread.Joining;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An application that knows only GET and SET. Its database has a version for each key. Writers raise it, and then end
 * the key by a delete, a tag or a pattern. Readers note each value that is older than an acknowledged one of these.
 */
final class ShieldedApplication implements AutoCloseable {
    /** The rules' time. A load stores only in its first half, so that a SET has time to arrive on a slow machine. */
    static final int WITHIN_MS = 8_000;

    private static final int KEYS = 3_000;
    private static final int LOAD_MS_MAX = 2_000;
    private static final int TIMEOUT_MS = 30_000;
    private static final long PAUSE_NS = 4_000_000;

    /** After this time a replica answers a miss that its primary has not confirmed. The promise ends there. */
    private static final int REPLICAS_PATIENCE_MS = WITHIN_MS / 4;

    /** How a key is ended. A pattern ends all loads of its rule, so each kind has a rule of its own. */
    enum Kind {
        ROW,
        TAGGED,
        PAGE;

        static Kind of(int key) {
            return key % 10 == 0 ? PAGE : key % 10 <= 2 ? TAGGED : ROW;
        }
    }

    /** One way to the cache. Each method returns null or false if the outcome is an error or unknown. */
    private interface Route extends AutoCloseable {
        /** Returns the version in the key's value, or -1 for a miss. */
        @Nullable Integer get(int key);

        boolean set(int key, int version);

        boolean end(int key);

        /** Returns whether reads may lag. Their values prove nothing then. */
        default boolean lags() {
            return false;
        }

        default boolean knowsTags() {
            return true;
        }

        @Override
        void close();
    }

    private record Load(int key, int version, long beganMs, long dueMs) implements Delayed {
        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueMs - nowMs(), TimeUnit.MILLISECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(dueMs, ((Load) other).dueMs);
        }
    }

    private final AtomicIntegerArray database = new AtomicIntegerArray(KEYS);
    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(KEYS);
    private final AtomicIntegerArray lastMissed = new AtomicIntegerArray(256);
    private final List<Thread> threads = new ArrayList<>();
    private final Random seeds;
    private volatile boolean isOver;

    final Queue<String> faults = new ConcurrentLinkedQueue<>();
    final AtomicInteger hits = new AtomicInteger();
    final AtomicInteger missesAtReplicas = new AtomicInteger();

    /** SETs of a version whose end had been acknowledged. */
    final AtomicInteger lateSets = new AtomicInteger();

    ShieldedApplication(List<Integer> nodes, int proxy, int memcached, long seed) {
        seeds = new Random(seed);
        Supplier<Route> direct = () -> new Resp(nodes);
        Supplier<Route> proxied = () -> new Resp(List.of(proxy));
        DelayQueue<Load> ofPool = new DelayQueue<>();
        for (Supplier<Route> pooled : List.of(direct, proxied)) {
            start("pooled", pooled, (route, random) -> read(route, ofPool, random));
        }
        multiplex("direct", direct);
        multiplex("proxied", proxied);
        multiplex("memcached", () -> new Memcached(memcached));
        multiplex("at replicas", () -> new AtReplicas(nodes));
        for (Supplier<Route> writing : List.<Supplier<Route>>of(direct, proxied, () -> new Memcached(memcached))) {
            start("writer", writing, this::write);
        }
    }

    static String name(int key) {
        return Kind.of(key) + ":" + key;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private interface Step {
        void run(Route route, Random random);
    }

    /** Starts a client that sends all its loads on the same connections. */
    private void multiplex(String name, Supplier<Route> routes) {
        DelayQueue<Load> own = new DelayQueue<>();
        start(name, routes, (route, random) -> read(route, own, random));
    }

    private void start(String name, Supplier<Route> routes, Step step) {
        Random random = new Random(seeds.nextLong());
        threads.add(Thread.ofPlatform().name(name).start(() -> {
            try (Route route = routes.get()) {
                while (!isOver) {
                    step.run(route, random);
                    LockSupport.parkNanos(PAUSE_NS);
                }
            } catch (RuntimeException e) {
                faults.add(name + ": " + e);
            }
        }));
    }

    private void read(Route route, DelayQueue<Load> loads, Random random) {
        for (Load load = loads.poll(); load != null; load = loads.poll()) {
            store(route, load, loads);
        }
        int key = random.nextInt(KEYS);
        long beganMs = nowMs();
        if ((route.knowsTags() || Kind.of(key) != Kind.TAGGED) && misses(route, key)) {
            loads.add(new Load(key, database.get(key), beganMs, nowMs() + random.nextInt(LOAD_MS_MAX)));
            lastMissed.set(random.nextInt(lastMissed.length()), key);
        }
    }

    private boolean misses(Route route, int key) {
        int least = acknowledged.get(key);
        Integer version = route.get(key);
        if (version != null && version >= 0 && !route.lags()) {
            hits.incrementAndGet();
            checkAge(key, version, least);
        }
        return version != null && version < 0;
    }

    private void checkAge(int key, int version, int least) {
        if (version < least) {
            faults.add(Thread.currentThread().getName() + " read version " + version + " of " + name(key)
                    + " (expected: at least " + least + ")");
        }
    }

    /** Sends a load's SET, and again later if it fails. A late one is read back before the key can expire. */
    private void store(Route route, Load load, DelayQueue<Load> loads) {
        if (nowMs() - load.beganMs > WITHIN_MS / 2) {
            return;
        }
        int least = acknowledged.get(load.key);
        if (!route.set(load.key, load.version)) {
            loads.add(new Load(load.key, load.version, load.beganMs, nowMs() + 100));
        } else if (load.version < least) {
            lateSets.incrementAndGet();
            Integer version =
                    route instanceof AtReplicas replicas ? replicas.getAtPrimary(load.key) : route.get(load.key);
            if (version != null && version >= 0) {
                checkAge(load.key, version, least);
            }
        }
    }

    private void write(Route route, Random random) {
        int key = lastMissed.get(random.nextInt(lastMissed.length()));
        if (route.knowsTags() || Kind.of(key) == Kind.ROW) {
            int version = database.incrementAndGet(key);
            if (route.end(key)) {
                acknowledged.accumulateAndGet(key, version, Math::max);
            }
        }
        LockSupport.parkNanos(10 * PAUSE_NS);
    }

    @Override
    public void close() {
        isOver = true;
        threads.forEach(Joining::await);
    }

    // ---- routes

    private static class Resp implements Route {
        private final RedirectedConnections nodes;

        Resp(List<Integer> ports) {
            nodes = new RedirectedConnections(ports, TIMEOUT_MS, new Random(1));
        }

        static boolean isDone(@Nullable RespReply reply) {
            return reply != null
                    && !reply.isError()
                    && reply.kind() != RespReply.CLOSED
                    && reply.kind() != RespReply.BROKEN;
        }

        static @Nullable Integer versionIn(@Nullable RespReply reply) {
            if (reply == null || !isDone(reply)) {
                return null;
            }
            return reply.kind() == RespReply.NULL_BULK ? -1 : Integer.parseInt(reply.text());
        }

        @Override
        public @Nullable Integer get(int key) {
            return versionIn(nodes.call(name(key), "GET", name(key)));
        }

        @Override
        public boolean set(int key, int version) {
            List<String> words = new ArrayList<>(List.of("SET", name(key), Integer.toString(version), "EX", "4"));
            if (Kind.of(key) == Kind.TAGGED) {
                words.addAll(List.of("TAGS", "1", "t" + key));
            }
            return isDone(nodes.call(name(key), words.toArray(String[]::new)));
        }

        @Override
        public boolean end(int key) {
            String name = name(key);
            return isDone(
                    switch (Kind.of(key)) {
                        case ROW -> nodes.call(name, "DEL", name);
                        case TAGGED -> nodes.call(name, "INVALIDATE", "TAG", "t" + key);
                        case PAGE -> nodes.call(name, "INVALIDATE", "MATCH", "PA?E:" + key);
                    });
        }

        @Override
        public void close() {
            nodes.close();
        }
    }

    /** Reads with READONLY at each node in turn. Half of those that have the key are replicas. */
    private final class AtReplicas extends Resp {
        private final List<Integer> ports;
        private final @Nullable RespConnection[] connections;
        private int next;
        private long doubtedUntilMs = nowMs();

        AtReplicas(List<Integer> ports) {
            super(ports);
            this.ports = ports;
            this.connections = new RespConnection[ports.size()];
        }

        @Nullable Integer getAtPrimary(int key) {
            return super.get(key);
        }

        @Override
        public @Nullable Integer get(int key) {
            next = (next + 1) % ports.size();
            long beganMs = nowMs();
            Integer version = getAt(next, key);
            if (nowMs() - beganMs >= REPLICAS_PATIENCE_MS) {
                doubtedUntilMs = nowMs() + REPLICAS_PATIENCE_MS;
            }
            if (version == null || nowMs() < doubtedUntilMs) {
                return null;
            }
            missesAtReplicas.addAndGet(version < 0 ? 1 : 0);
            return version;
        }

        private @Nullable Integer getAt(int node, int key) {
            RespConnection open = connections[node];
            try {
                if (open == null) {
                    open = new RespConnection(TestCluster.HOST, ports.get(node), TIMEOUT_MS);
                    open.call("READONLY");
                }
            } catch (IOException _) {
                return null;
            }
            RespReply reply = open.call("GET", name(key));
            connections[node] = open;
            if (!isDone(reply) && !reply.isError()) {
                open.close();
                connections[node] = null;
            }
            return versionIn(reply);
        }

        @Override
        public boolean lags() {
            return true;
        }

        @Override
        public void close() {
            super.close();
            for (RespConnection open : connections) {
                if (open != null) {
                    open.close();
                }
            }
        }
    }

    private static final class Memcached implements Route {
        private final Socket socket;
        private final BufferedReader in;

        Memcached(int port) {
            try {
                socket = new Socket(TestCluster.HOST, port);
                in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        private String ask(String request) {
            try {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
                return String.valueOf(in.readLine());
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public @Nullable Integer get(int key) {
            String line = ask("get " + name(key) + "\r\n");
            if (!line.startsWith("VALUE")) {
                return line.equals("END") ? Integer.valueOf(-1) : null;
            }
            int version = Integer.parseInt(ask(""));
            ask("");
            return version;
        }

        @Override
        public boolean set(int key, int version) {
            String value = Integer.toString(version);
            return ask("set " + name(key) + " 0 4 " + value.length() + "\r\n" + value + "\r\n")
                    .equals("STORED");
        }

        @Override
        public boolean end(int key) {
            return List.of("DELETED", "NOT_FOUND").contains(ask("delete " + name(key) + "\r\n"));
        }

        @Override
        public boolean knowsTags() {
            return false;
        }

        @Override
        public void close() {
            try {
                socket.close();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
