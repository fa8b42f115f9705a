package dev.torc.acceptance.failover;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.topology.Timing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads one key at a primary again and again, and notes each wrong answer.
 *
 * <p>A primary without a lease must refuse reads once its replicas' promises have run out. That happens if a node
 * stands still for most of a second. So each round also pings all nodes, and a refusal is right only just after a slow
 * round.
 */
final class SteadyReads implements AutoCloseable {
    /** A promise passes several threads. It is late only if one of them is held up for longer than this. */
    private static final long SLOW_NS = Timing.PROMISE_NANOS / 10;

    private static final long PAUSE_NS = 2_000_000;

    private final List<RespConnection> nodes = new ArrayList<>();
    private final AtomicLong answered = new AtomicLong();
    private final FutureTask<List<String>> reading;
    private volatile boolean isOver;

    /** Begins to read. */
    SteadyReads(TestCluster cluster, int primary, String key, String value) throws IOException {
        for (int node = 0; node < cluster.clientPorts().size(); node++) {
            nodes.add(cluster.connect(node));
        }
        reading = new FutureTask<>(() -> read(nodes.get(primary), key, value));
        Thread.ofPlatform().name("reads").daemon().start(reading);
    }

    private List<String> read(RespConnection primary, String key, String value) {
        List<String> wrong = new ArrayList<>();
        long beganNs = System.nanoTime();
        long mayRefuseUntilNs = beganNs + Timing.PROMISE_NANOS; // nobody has watched the nodes so far
        while (!isOver) {
            LockSupport.parkNanos(PAUSE_NS);
            RespReply reply = primary.call("GET", key);
            nodes.forEach(node -> node.call("PING"));
            long nowNs = System.nanoTime();
            if (nowNs - beganNs > SLOW_NS) {
                mayRefuseUntilNs = nowNs + Timing.PROMISE_NANOS;
            }
            beganNs = nowNs;
            if (reply.text().equals(value)) {
                answered.incrementAndGet();
            } else if (!reply.text().startsWith("CLUSTERDOWN") || nowNs - mayRefuseUntilNs > 0) {
                wrong.add(reply.text());
            }
        }
        return wrong;
    }

    /** Returns how many reads have got the value. */
    long answered() {
        return answered.get();
    }

    /** Returns the answers that were neither the value nor a rightful refusal. */
    List<String> stopAndFindWrong() throws InterruptedException, ExecutionException {
        isOver = true;
        return reading.get();
    }

    @Override
    public void close() {
        isOver = true;
        nodes.forEach(RespConnection::close);
    }
}
