package dev.torc.acceptance.partitions;

import static dev.torc.acceptance.partitions.SplitCluster.APPLICATION;
import static dev.torc.acceptance.partitions.SplitCluster.PROXY;
import static dev.torc.acceptance.partitions.SplitCluster.SHARDS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.acceptance.history.Operation;
import dev.torc.acceptance.partitions.History.Change;
import dev.torc.acceptance.partitions.History.Ending;
import dev.torc.acceptance.partitions.History.Hold;
import dev.torc.acceptance.partitions.History.Key;
import dev.torc.acceptance.partitions.History.Read;
import dev.torc.acceptance.partitions.History.Way;
import dev.torc.acceptance.partitions.History.Witness;
import dev.torc.client.Cache;
import dev.torc.client.Torc;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import dev.torc.peers.RespReply;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one round. They use a few keys of each shard, and record what they see.
 *
 * <p>Each node has clients of its own that ask for its shard's keys, whatever its role is. So a former primary is asked
 * for as long as it answers. Other clients use the proxy and the Java client, which have to find the nodes themselves.
 */
final class Clients {
    private static final String CACHE = "c";
    private static final int TIMEOUT_MS = 4_000;
    private static final long PAUSE_MS_MAX = 100;

    /** A lock lasts longer than a failover takes. */
    private static final Duration LOCK = Duration.ofSeconds(6);

    /** Locks expire by the wall clock, which has a coarser step and may be adjusted. */
    private static final Duration LOCK_MARGIN = Duration.ofMillis(200);

    private static final AtomicLong NUMBERS = new AtomicLong();

    final History history = new History();

    private final SplitCluster cluster;
    private final Random seeds;
    private final List<Key> keys = new ArrayList<>();

    /** The beginning of all names in each shard. It has a hash tag. */
    private final List<String> prefixes = new ArrayList<>();

    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean stopped;

    /** The Java client's caches. They last for all rounds, as an application's do. */
    record Caches(Cache<String, String> fromReplicas, Cache<String, String> near) {
        Caches(Torc torc) {
            this(
                    torc.cache(CACHE, String.class).readFromReplicas().build(),
                    torc.cache(CACHE, String.class).nearCache(100).build());
        }
    }

    private interface Step {
        void take(Random random) throws InterruptedException;
    }

    /** Starts the clients. */
    Clients(SplitCluster cluster, Caches caches, int round, Random seeds) {
        this.cluster = cluster;
        this.seeds = seeds;
        for (int shard = 0; shard < SHARDS; shard++) {
            prefixes.add(prefix(round, shard));
            for (Ending ending : Ending.values()) {
                keys.add(new Key(prefixes.get(shard) + ending, shard, ending));
            }
        }
        for (int shard = 0; shard < SHARDS; shard++) {
            for (String node : cluster.members(shard)) {
                startAt(node, shard);
            }
            startAtProxy(shard);
            startInApplication(caches, shard);
        }
    }

    private String prefix(int round, int shard) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "%s:{%d.%d}".formatted(CACHE, round, i))
                .filter(prefix -> cluster.shardOfSlot(Slots.of(prefix.getBytes(UTF_8))) == shard)
                .findFirst()
                .orElseThrow();
    }

    private void startAt(String node, int shard) {
        start(node, List.of(), (at, random) -> set(at, any(shard, random)));
        start(node, List.of(), (at, random) -> invalidate(at, shard, random));
        start(node, List.of(), (at, random) -> lock(at, shard, random));
        start(node, List.of(), (at, random) -> get(at, Way.PRIMARY, any(shard, random)));
        start(node, List.of(List.of("READONLY")), (at, random) -> get(at, Way.REPLICA, any(shard, random)));
        startTracking(node, Way.TRACKING, shard);
    }

    private void startAtProxy(int shard) {
        start(PROXY, List.of(), (at, random) -> set(at, any(shard, random)));
        start(PROXY, List.of(), (at, random) -> get(at, Way.PROXY, any(shard, random)));
        start(PROXY, List.of(), (at, _) -> get(at, Way.PROXY, plain(shard))); // becomes a hot key
        startTracking(PROXY, Way.PROXY_TRACKING, shard);
    }

    private void startInApplication(Caches caches, int shard) {
        start(_ -> put(caches.fromReplicas, plain(shard)), () -> {});
        start(random -> get(caches.fromReplicas, Way.JAVA_REPLICA, any(shard, random)), () -> {});
        start(random -> get(caches.near, Way.JAVA_NEAR, any(shard, random)), () -> {});
    }

    private void startTracking(String host, Way way, int shard) {
        start(
                host,
                List.of(List.of("HELLO", "3"), List.of("CLIENT", "TRACKING", "ON")),
                (at, random) -> keep(at, way, any(shard, random)));
    }

    private interface StepAt {
        void take(Observer at, Random random) throws InterruptedException;
    }

    private void start(String host, List<List<String>> greeting, StepAt step) {
        Observer at = new Observer(cluster.hosts, host, TIMEOUT_MS, greeting);
        start(random -> step.take(at, random), at::close);
    }

    private void start(Step step, Runnable end) {
        Random random = new Random(seeds.nextLong());
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!stopped) {
                    step.take(random);
                    Thread.sleep(random.nextLong(PAUSE_MS_MAX));
                }
            } catch (InterruptedException | RuntimeException e) {
                failures.add(e);
            } finally {
                end.run();
            }
        }));
    }

    private Key any(int shard, Random random) {
        return key(shard, Ending.values()[random.nextInt(Ending.values().length)]);
    }

    private Key plain(int shard) {
        return key(shard, Ending.NOTHING);
    }

    private Key key(int shard, Ending ending) {
        return keys.get(shard * Ending.values().length + ending.ordinal());
    }

    private static String unique() {
        return Long.toString(NUMBERS.incrementAndGet());
    }

    // ---- writes

    /** A write's reply, the times around it, and its witness. */
    private record Written(
            RespReply reply,
            long sentNs,
            long endNs,
            @Nullable Witness witness) {}

    private Written write(Observer at, int shard, String... command) {
        long sentNs = Time.nowNs();
        // The proxy may change the node between commands. Other writes must be confirmed without a witness's help.
        if (at.host.equals(PROXY) || !List.of(command).contains("TAGS")) {
            return new Written(at.call(command), sentNs, Time.nowNs(), null);
        }
        String id = unique();
        List<RespReply> replies = at.callAll(
                List.of(List.of(command), List.of("SADD", witnesses(shard), id), List.of("TORC", "POSITION")));
        long endNs = Time.nowNs();
        Witness witness = replies.stream().allMatch(Observer::isDone)
                ? new Witness(id, Long.parseLong(replies.getLast().text().split("-")[0]), endNs)
                : null;
        return new Written(replies.getFirst(), sentNs, endNs, witness);
    }

    private String witnesses(int shard) {
        return prefixes.get(shard) + "witnesses";
    }

    private void change(Observer at, Key key, @Nullable String value, String... command) {
        Written written = write(at, key.shard(), command);
        if (Observer.isDone(written.reply) || Observer.isUnknown(written.reply)) {
            long endNs = Observer.isDone(written.reply) ? written.endNs : Operation.UNKNOWN;
            history.changes().add(new Change(key, value, written.sentNs, endNs, at.host, written.witness));
        }
    }

    private void set(Observer at, Key key) {
        String value = unique();
        change(at, key, value, "SET", key.name(), value, "TAGS", "1", "of:" + key.name());
    }

    /** Invalidates a key of the node's shard. Tags and patterns may also be those of another shard's key. */
    private void invalidate(Observer at, int shard, Random random) throws InterruptedException {
        Thread.sleep(random.nextLong(5 * PAUSE_MS_MAX)); // so that most reads find a value
        Key key = any(random.nextInt(4) == 0 ? random.nextInt(SHARDS) : shard, random);
        switch (key.ending()) {
            case NOTHING -> {}
            case DEL -> change(at, key, null, "DEL", key.name());
            case TAG -> change(at, key, null, "INVALIDATE", "TAG", "of:" + key.name());
            case MATCH -> change(at, key, null, "INVALIDATE", "MATCH", key.name() + "*");
        }
    }

    private void put(Cache<String, String> cache, Key key) {
        String value = unique();
        long sentNs = Time.nowNs();
        long endNs;
        try {
            cache.put(inCache(key), value);
            endNs = Time.nowNs();
        } catch (UnknownOutcomeException _) {
            endNs = Operation.UNKNOWN;
        } catch (UnavailableException _) {
            return;
        }
        history.changes().add(new Change(key, value, sentNs, endNs, APPLICATION, null));
    }

    /** Tries to take a lock. Mostly the holder gives it back soon, and sometimes it lets the lock expire. */
    private void lock(Observer at, int shard, Random random) throws InterruptedException {
        String lock = prefixes.get(shard) + "lock" + random.nextInt(3);
        String holder = unique();
        Written taken = write(at, shard, "SET", lock, holder, "NX", "PX", Long.toString(LOCK.toMillis()));
        if (taken.reply.kind() != '+') {
            return;
        }
        long untilNs = taken.sentNs + LOCK.minus(LOCK_MARGIN).toNanos();
        if (random.nextInt(10) > 0) {
            Thread.sleep(random.nextLong(PAUSE_MS_MAX));
            untilNs = Math.min(untilNs, Time.nowNs());
            at.call("DELEX", lock, "IFEQ", holder);
        }
        if (taken.endNs < untilNs) {
            history.holds().add(new Hold(lock, taken.endNs, untilNs, at.host));
        }
    }

    // ---- reads

    private void get(Observer at, Way way, Key key) {
        long sentNs = Time.nowNs();
        RespReply reply = at.call("GET", key.name());
        if (Observer.isDone(reply)) {
            history.reads()
                    .add(new Read(way, key, reply.isText() ? reply.text() : null, sentNs, Time.nowNs(), at.host));
        }
    }

    /** The Java client also finds nothing if no server answers, so only values count. */
    private void get(Cache<String, String> cache, Way way, Key key) {
        long sentNs = Time.nowNs();
        String value = cache.getIfPresent(inCache(key));
        if (value != null) {
            history.reads().add(new Read(way, key, value, sentNs, Time.nowNs(), APPLICATION));
        }
    }

    private static String inCache(Key key) {
        return key.name().substring(CACHE.length() + 1);
    }

    /** Reads a value, and uses it until a message ends it. Each PING shows that no message is on its way. */
    private void keep(Observer at, Way way, Key key) throws InterruptedException {
        AtomicBoolean isValid = new AtomicBoolean(true);
        at.listen(message -> {
            RespReply names = message.items().getLast();
            if (!names.isAggregate()
                    || names.items().stream().anyMatch(name -> name.text().equals(key.name()))) {
                isValid.set(false);
            }
        });
        RespReply value = at.call("GET", key.name());
        while (value.isText() && !stopped) {
            long sentNs = Time.nowNs();
            if (!Observer.isDone(at.call("PING")) || !isValid.get()) {
                return;
            }
            history.reads().add(new Read(way, key, value.text(), sentNs, Time.nowNs(), at.host));
            Thread.sleep(PAUSE_MS_MAX);
        }
    }

    // ---- what came of it

    /** Throws if a client has failed in a way that no fault explains. */
    void check() {
        if (!failures.isEmpty()) {
            throw new AssertionError("a client has failed", failures.peek());
        }
    }

    void stop() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
        check();
    }

    /** Returns the witnesses that the primaries have. The cluster must be whole. */
    Set<String> survivors() throws InterruptedException {
        Set<String> ids = new HashSet<>();
        for (int shard = 0; shard < SHARDS; shard++) {
            String key = witnesses(shard);
            List<String> members = cluster.members(shard);
            cluster.hosts.await(
                    "a primary answers", () -> members.stream().anyMatch(node -> addMembers(node, key, ids)));
        }
        return ids;
    }

    private boolean addMembers(String node, String key, Set<String> to) {
        try {
            Observer.expect(cluster.hosts, node, "SMEMBERS", key).items().forEach(id -> to.add(id.text()));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
