package dev.torc.proxy.topology;

import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.reply.ErrorKind;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the proxy has reached no working primary of its cluster for longer than a failover takes.
 *
 * <p>A primary works while it serves reads. It keeps doing so without the managers as long as it reaches its replicas,
 * and stops once another node may have been promoted. One working primary is enough, because no other proxy could serve
 * a shard that is down either.
 */
public final class IsolationWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IsolationWatch.class);
    private static final long HEALTHY_PAUSE_MS = 2_000;
    private static final long FAILING_PAUSE_MS = 250;

    /** A node answers SCAN for a second after its role changes, even if its shard then has no primary. */
    private static final long RECOVERY_NS = TimeUnit.MILLISECONDS.toNanos(1_200);

    private record Link(NodeAddress node, RespClient client) {}

    private final Supplier<NodeLogin> login;
    private final Supplier<Placement> placement;
    private final LongSupplier timeoutMs;
    private final Consumer<Boolean> listener;
    private final Thread thread = Thread.ofVirtual().name("isolation").unstarted(this::run);

    /** The connection to the primary that worked last. */
    private @Nullable Link link;

    /** The placement that was probed last, if none of its primaries worked. */
    private volatile @Nullable Placement failed;

    private boolean isFailing;
    private long failingSinceNs;
    private boolean isWorking;
    private long workingSinceNs;
    private boolean isIsolated;

    /**
     * @param timeoutMs 0 while the check is off
     * @param listener is told when an isolation begins and when it ends
     */
    public IsolationWatch(
            Supplier<NodeLogin> login,
            Supplier<Placement> placement,
            LongSupplier timeoutMs,
            Consumer<Boolean> listener) {
        this.login = login;
        this.placement = placement;
        this.timeoutMs = timeoutMs;
        this.listener = listener;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!Thread.interrupted()) {
                check(System.nanoTime());
                Thread.sleep(isFailing ? FAILING_PAUSE_MS : HEALTHY_PAUSE_MS);
            }
        } catch (InterruptedException _) {
            // The proxy is closing.
        } finally {
            disconnect();
        }
    }

    /** Probes the primaries once. Blocks. */
    public void check(long nowNs) throws InterruptedException {
        long limitMs = timeoutMs.getAsLong();
        if (!isFailing) {
            failingSinceNs = nowNs;
        }
        Placement probed = placement.get();
        boolean hasFailed = limitMs > 0
                && probed instanceof ClusterPlacement cluster
                && !anyWorks(cluster.shards().stream().map(Shard::primary).toList());
        failed = hasFailed ? probed : null;
        if (!isWorking) {
            workingSinceNs = nowNs;
        }
        isWorking = !hasFailed;
        if (isIsolated && isWorking && limitMs > 0 && nowNs - workingSinceNs < RECOVERY_NS) {
            return;
        }
        isFailing = hasFailed;
        if (isIsolated != (isFailing && TimeUnit.NANOSECONDS.toMillis(nowNs - failingSinceNs) >= limitMs)) {
            isIsolated = !isIsolated;
            LOG.warn(
                    isIsolated
                            ? "No working primary is reachable, so this proxy disconnects its clients and fails its health check"
                            : "This proxy serves clients again");
            listener.accept(isIsolated);
        }
    }

    /** Whether the last probe found no working primary in this placement, however briefly. Any thread may call this. */
    public boolean hasFailed(Placement current) {
        return current.equals(failed);
    }

    private boolean anyWorks(List<NodeAddress> primaries) throws InterruptedException {
        if (link != null && primaries.contains(link.node) && works(link.client)) {
            return true;
        }
        disconnect();
        Queue<Link> working = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads
                    .invokeAll(primaries.stream()
                            .<Callable<Boolean>>map(node -> () -> probe(node, working))
                            .toList())
                    .stream()
                    .anyMatch(probe -> probe.state() == Future.State.SUCCESS && probe.resultNow());
        } finally {
            link = working.poll();
            working.forEach(spare -> spare.client.close());
        }
    }

    private boolean probe(NodeAddress node, Queue<Link> working) {
        try {
            RespClient client = login.get().connect(node);
            if (works(client)) {
                return working.add(new Link(node, client));
            }
            client.close();
            return false;
        } catch (IOException e) {
            return isHarmless(e);
        }
    }

    /** SCAN names no key, so it does not depend on the other shards as {@code cluster-require-full-coverage} does. */
    private boolean works(RespClient client) {
        try {
            client.call("SCAN", "0", "MATCH", "torc:health", "COUNT", "1");
            return true;
        } catch (IOException e) {
            return isHarmless(e);
        }
    }

    /**
     * An error such as BUSY or NOPERM comes from a node that is reachable, and would be the same at another proxy. An
     * outdated cluster secret is this proxy's own fault.
     */
    private boolean isHarmless(IOException e) {
        return e instanceof ErrorReplyException error
                && error.kind() != ErrorKind.UNAVAILABLE
                && (login.get().secret() == null || error.kind() != ErrorKind.WRONG_LOGIN);
    }

    private void disconnect() {
        if (link != null) {
            link.client.close();
            link = null;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
