package dev.torc.coordination;

import dev.torc.topology.Coordination;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordination service on ZooKeeper. One thread of its own keeps a {@link ZooKeeperSession}: it waits until the
 * connection is lost, and then takes the next server that answers, and sets all watches again. Requests and notices
 * never touch that thread.
 *
 * <p>Safe to call from any thread. Answers and notices are handed to the owner's executor in order, which must run them
 * one at a time.
 */
public final class ZooKeeperCoordination implements Coordination, AutoCloseable {
    /** The beginning of the {@link #problem} with a password that is not accepted. */
    public static final String WRONG_PASSWORD = "ZooKeeper refuses the password";

    /** Maximum size of all values in a commit in bytes. ZooKeeper refuses requests of 1 MB, paths included. */
    public static final int MAX_COMMIT_BYTES = 800 * 1024;

    /** The commit that forms a cluster has a lease for each of up to 1,000 shards. */
    public static final int MAX_CHANGES = 1_100;

    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperCoordination.class);
    private static final int MAX_KILOBYTES_IN_FLIGHT = 16 * 1024;
    private static final int FIRST_PAUSE_MILLIS = 20;
    private static final int MAX_PAUSE_MILLIS = 500;
    private static final double GROWTH = 1.3;

    /**
     * How long a server may take to answer before the next one is tried. The time grows only with timeouts, because the
     * immediate refusals during an election say nothing about how slow the servers are.
     */
    private static final int FIRST_PATIENCE_MILLIS = 500;

    private static final int MAX_PATIENCE_MILLIS = 5_000;

    /**
     * No problem is reported for this long, because all managers refuse connections while they start or elect a leader.
     */
    private static final long START_NANOS = 5_000_000_000L;

    /** ZooKeeper's client does not say why a handshake has failed, so some failures are followed by a probe. */
    private static final int FAILURES_PER_CHECK = 7;

    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final CoordinationSettings settings;
    private final String root;
    private volatile ServerList servers;
    private final Executor owner;
    private final Semaphore kilobytesInFlight = new Semaphore(MAX_KILOBYTES_IN_FLIGHT);
    private final Map<String, List<Notice>> notices = new HashMap<>();
    private final Map<String, EphemeralValue> published = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong connections = new AtomicLong();
    private final Thread keeper;
    private volatile @Nullable ZooKeeperSession session;
    private volatile @Nullable ZooKeeperSession attempt;
    private volatile @Nullable String problem;
    private volatile @Nullable String advice;
    private volatile List<String> others = List.of();

    /**
     * Connects in the background. Until then, requests are {@link Outcome#UNAVAILABLE}. The first notice of a
     * {@link #watch} comes after the connection.
     *
     * @throws IllegalArgumentException if the settings name no server
     */
    public ZooKeeperCoordination(CoordinationSettings settings, Executor owner) {
        this.settings = settings;
        this.owner = owner;
        root = settings.root();
        PathUtils.validatePath(root);
        servers = new ServerList(settings.addresses());
        // A virtual thread would hold its carrier while it loads the classes of ZooKeeper, which can deadlock.
        keeper = Thread.ofPlatform().daemon().name("coordination").start(this::keepConnected);
    }

    /** Returns why there is no connection, as text for logs, or null if there is no problem. */
    public @Nullable String problem() {
        return problem;
    }

    /**
     * Uses other addresses of the same ensemble from the next connection on. Any thread may call this.
     *
     * @throws IllegalArgumentException if the list is invalid, or ends in another path
     */
    public void readdress(String list) {
        CoordinationSettings next = CoordinationSettings.open(list, settings.cluster());
        if (!next.root().equals(root)) {
            throw new IllegalArgumentException("changing the path in ZooKeeper requires a restart");
        }
        servers = new ServerList(next.addresses());
    }

    /** Returns what should be changed in the configuration of ZooKeeper's servers, or null. */
    public @Nullable String advice() {
        return advice;
    }

    /** Returns the names of other clusters if this one did not exist when the connection was made. */
    public List<String> others() {
        return others;
    }

    /** Keeps a value in the tree for as long as this process is connected. Null withdraws it. Does not block. */
    public void publish(String path, byte @Nullable [] value) {
        if (value == null && !published.containsKey(path)) {
            return;
        }
        EphemeralValue znode = published.computeIfAbsent(path, _ -> new EphemeralValue(root, at(path)));
        if (znode.set(value) && session instanceof ZooKeeperSession current) {
            znode.writeTo(current.client());
        }
    }

    @Override
    public long connection() {
        return connections.get();
    }

    @Override
    public void read(String path, ReadReply reply) {
        String node = at(path);
        request(
                1,
                outcome -> reply.read(outcome, null),
                current -> current.client()
                        .getData(
                                node,
                                false,
                                (code, ignored, context, data, stat) -> {
                                    Outcome outcome = readOutcome(current, code);
                                    Versioned found = outcome != Outcome.DONE || stat == null
                                            ? null
                                            : new Versioned(data == null ? new byte[0] : data, stat.getVersion());
                                    answer(1, () -> reply.read(outcome, found));
                                },
                                null));
    }

    /** Makes later reads see every change that was committed before this call, if the leader can be reached. */
    public void catchUp(Runnable then) {
        request(1, _ -> then.run(), current -> current.client().sync(root, (_, _, _) -> answer(1, then), null));
    }

    @Override
    public void version(String path, VersionReply reply) {
        String node = at(path);
        request(
                1,
                outcome -> reply.version(outcome, -1),
                current -> current.client()
                        .exists(
                                node,
                                false,
                                (code, ignored, context, stat) -> {
                                    Outcome outcome = readOutcome(current, code);
                                    int version = outcome != Outcome.DONE || stat == null ? -1 : stat.getVersion();
                                    answer(1, () -> reply.version(outcome, version));
                                },
                                null));
    }

    @Override
    public void children(String path, ChildrenReply reply) {
        String node = at(path);
        request(
                1,
                outcome -> reply.children(outcome, List.of()),
                current -> current.client()
                        .getChildren(
                                node,
                                false,
                                (int code, String ignored, Object context, List<String> names) -> {
                                    Outcome outcome = readOutcome(current, code);
                                    List<String> found = outcome != Outcome.DONE || names == null
                                            ? List.of()
                                            : names.stream().sorted().toList();
                                    answer(1, () -> reply.children(outcome, found));
                                },
                                null));
    }

    private static Outcome readOutcome(ZooKeeperSession session, int code) {
        Outcome outcome = session.outcome(code);
        return outcome == Outcome.CONFLICT && code == Code.NONODE.intValue() ? Outcome.DONE : outcome;
    }

    /**
     * @throws IllegalArgumentException if the commit exceeds {@link #MAX_COMMIT_BYTES} or {@link #MAX_CHANGES}, or a
     *     path is invalid
     */
    @Override
    public void commit(List<Change> changes, CommitReply reply) {
        int bytes = checkedSize(changes);
        int kilobytes = 1 + bytes / 1024;
        request(kilobytes, reply::committed, current -> {
            List<Op> operations =
                    changes.stream().map(change -> operation(change, current)).toList();
            current.client()
                    .multi(
                            operations,
                            (code, path, context, results) -> {
                                Outcome outcome = current.outcome(code);
                                answer(kilobytes, () -> reply.committed(outcome));
                            },
                            null);
        });
    }

    private int checkedSize(List<Change> changes) {
        if (changes.isEmpty() || changes.size() > MAX_CHANGES) {
            throw new IllegalArgumentException(changes.size() + " changes (expected: 1 to " + MAX_CHANGES + ")");
        }
        long bytes = 0;
        for (Change change : changes) {
            at(change.path());
            bytes += switch (change) {
                case Change.Create create -> create.value().length;
                case Change.Put put -> put.value().length;
                case Change.Delete delete -> 0;
                case Change.Check check -> 0;
            };
        }
        if (bytes > MAX_COMMIT_BYTES) {
            throw new IllegalArgumentException("values of " + bytes + " bytes for "
                    + changes.getFirst().path() + " (expected: at most " + MAX_COMMIT_BYTES + " in one commit)");
        }
        return (int) bytes;
    }

    private Op operation(Change change, ZooKeeperSession session) {
        String node = at(change.path());
        return switch (change) {
            case Change.Create create ->
                Op.create(node, create.value().clone(), session.access(), CreateMode.PERSISTENT);
            case Change.Put put -> Op.setData(node, put.value().clone(), version(put.expectedVersion()));
            case Change.Delete delete -> Op.delete(node, version(delete.expectedVersion()));
            case Change.Check check -> Op.check(node, version(check.expectedVersion()));
        };
    }

    /** Converts a version. -1 means "any version" in ZooKeeper and "does not exist" here. */
    private static int version(int expected) {
        return expected == -1 ? -2 : expected;
    }

    /** Sends a request, or refuses it if there is no connection or too many requests are in flight. */
    private void request(int kilobytes, Consumer<Outcome> refusal, Consumer<ZooKeeperSession> sending) {
        ZooKeeperSession current = session;
        if (current == null || !kilobytesInFlight.tryAcquire(kilobytes)) {
            owner.execute(() -> refusal.accept(Outcome.UNAVAILABLE));
        } else {
            sending.accept(current);
        }
    }

    private void answer(int kilobytes, Runnable reply) {
        owner.execute(() -> {
            kilobytesInFlight.release(kilobytes);
            reply.run();
        });
    }

    @Override
    public Watch watch(String path, Runnable notice) {
        String node = at(path);
        Notice added = new Notice(node, notice);
        synchronized (notices) {
            notices.computeIfAbsent(node, ignored -> new CopyOnWriteArrayList<>())
                    .add(added);
            ZooKeeperSession current = session;
            if (current != null) {
                setWatch(current, node);
            }
        }
        return added;
    }

    /** Sets a watch. The first notice comes when it is set, so a read after that notice misses nothing. */
    private void setWatch(ZooKeeperSession current, String node) {
        current.client()
                .addWatch(
                        node,
                        current,
                        AddWatchMode.PERSISTENT,
                        (code, path, context) -> {
                            if (current.outcome(code) == Outcome.DONE) {
                                tell(node);
                            } else {
                                current.end(); // the next session tries again
                            }
                        },
                        null);
    }

    private void tell(String node) {
        List<Notice> concerned;
        synchronized (notices) {
            concerned = notices.getOrDefault(node, List.of());
        }
        concerned.forEach(Notice::tell);
    }

    private final class Notice implements Watch {
        private final String node;
        private final Runnable notice;
        private final AtomicBoolean waiting = new AtomicBoolean();
        private volatile boolean open = true;

        Notice(String node, Runnable notice) {
            this.node = node;
            this.notice = notice;
        }

        /** Runs the notice on the owner's executor. Several changes before that cause only one notice. */
        void tell() {
            if (waiting.compareAndSet(false, true)) {
                owner.execute(this::run);
            }
        }

        private void run() {
            waiting.set(false);
            if (open) {
                notice.run();
            }
        }

        @Override
        public void close() {
            open = false;
            synchronized (notices) {
                List<Notice> others = notices.get(node);
                if (others != null && others.remove(this) && others.isEmpty()) {
                    notices.remove(node);
                    ZooKeeperSession current = session;
                    if (current != null) {
                        current.client()
                                .removeAllWatches(node, WatcherType.Any, false, (code, path, context) -> {}, null);
                    }
                }
            }
        }
    }

    private String at(String path) {
        PathUtils.validatePath(path);
        return path.equals("/") ? root : root + path;
    }

    /** Opens one session after the other. The pauses grow while no attempt succeeds. Runs on the keeper's thread. */
    private void keepConnected() {
        int failures = 0;
        long patienceMillis = FIRST_PATIENCE_MILLIS;
        long lostNanos = System.nanoTime();
        while (closed.getCount() > 0) {
            long triedNanos = System.nanoTime();
            ServerList list = servers;
            InetSocketAddress server = list.next(triedNanos);
            if (keepSession(server, patienceMillis)) {
                patienceMillis = FIRST_PATIENCE_MILLIS;
                failures = 0;
                lostNanos = System.nanoTime();
                continue;
            }
            if (System.nanoTime() - triedNanos >= TimeUnit.MILLISECONDS.toNanos(patienceMillis)) {
                list.avoidLast(System.nanoTime());
                patienceMillis = Math.min(MAX_PATIENCE_MILLIS, patienceMillis + FIRST_PATIENCE_MILLIS);
            } else if (failures % FAILURES_PER_CHECK == FAILURES_PER_CHECK - 1
                    && settings.isPasswordRefusedBy(server)) {
                reportPassword();
            }
            if (problem == null && System.nanoTime() - lostNanos > START_NANOS) {
                report("ZooKeeper does not answer at " + servers);
            }
            long pauseMillis = Math.min(MAX_PAUSE_MILLIS, (long) (FIRST_PAUSE_MILLIS * Math.pow(GROWTH, failures)));
            // An attempt that has waited for a silent server counts as the pause.
            pause(pauseMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - triedNanos));
            failures++;
        }
    }

    /** Runs one session until it ends. Returns whether it was connected. */
    private boolean keepSession(InetSocketAddress server, long patienceMillis) {
        try {
            ZooKeeperSession next = new ZooKeeperSession(settings, server, this::tell);
            attempt = next;
            try {
                if (closed.getCount() == 0 || !next.awaitOpen(patienceMillis)) {
                    return false;
                }
                next.prepare(root);
                others = next.othersThan(root);
                if (!others.isEmpty()) {
                    LOG.warn(
                            "There is no cluster '{}' at {} yet, only: {}. Check the cluster name",
                            settings.cluster(),
                            settings.addresses(),
                            String.join(", ", others));
                }
                serve(next, server.getHostString() + ":" + server.getPort());
                return true;
            } finally {
                next.end();
                Thread closing = Thread.ofVirtual().start(next::close);
                if (closed.getCount() == 0) {
                    closing.join(CLOSING);
                }
            }
        } catch (KeeperException.NoAuthException e) {
            reportPassword();
        } catch (KeeperException | IOException e) {
            report("ZooKeeper at " + settings.addresses() + " is of no use: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void reportPassword() {
        report(WRONG_PASSWORD + " for " + root + " (expected: the cluster's current one)");
    }

    private void serve(ZooKeeperSession next, String server) {
        problem = null;
        LOG.info("Connected to ZooKeeper at {}", server);
        adviseOnTicks(next.client().getSessionTimeout());
        synchronized (notices) {
            connections.incrementAndGet();
            session = next;
            notices.keySet().forEach(node -> setWatch(next, node));
        }
        published.values().forEach(znode -> znode.writeTo(next.client()));
        next.awaitEnd();
        session = null;
        if (closed.getCount() > 0) {
            LOG.warn("Lost the connection to ZooKeeper at {}", server);
        }
    }

    /** Warns if the servers' ticks are long, because ZooKeeper allows no session timeout below two ticks. */
    private void adviseOnTicks(int grantedMillis) {
        if (grantedMillis > settings.timeoutMillis() && advice == null) {
            String text = "ZooKeeper's tickTime is " + grantedMillis / 2
                    + " ms (expected: 500, with syncLimit=3). When the machine of its leader fails, all shards may refuse"
                    + " writes for several seconds";
            advice = text;
            LOG.warn(text);
        }
    }

    /** Logs a problem once, even if it occurs at each attempt. */
    private void report(String text) {
        if (closed.getCount() > 0 && !text.equals(problem)) {
            problem = text;
            LOG.warn("{}; trying on", text);
        }
    }

    private void pause(long millis) {
        try {
            boolean ignored = closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes the connection. Requests in flight end with {@link Outcome#UNKNOWN}, and this method waits a moment for
     * that.
     */
    @Override
    public void close() {
        closed.countDown();
        ZooKeeperSession last = attempt;
        if (last != null) {
            last.end();
        }
        try {
            boolean ignored = keeper.join(CLOSING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
