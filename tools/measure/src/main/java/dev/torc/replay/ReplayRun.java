package dev.torc.replay;

import dev.torc.protocol.client.RespType;
import dev.torc.replay.workload.Operation;
import dev.torc.replay.workload.TraceRequest;
import dev.torc.replay.workload.Workload;
import dev.torc.terminal.ProgressLine;
import dev.torc.text.Plural;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Plays a workload as a cache-aside client. It sends a GET, and after a miss a SET with the size and the time to live
 * from the workload. Recorded traces may also have SETs and DELs of their own.
 *
 * <p><b>Order.</b> Whether a request hits depends on the requests before it. Waiting for every reply would be exact but
 * slow. So requests for different keys are sent together as one round. The SETs after its misses follow on the same
 * connections, ahead of the next round. A repeated key ends the round before it, so each request sees what the key's
 * last one left. A round can only shift an eviction, by fewer requests than the round has. With a batch of 1 the order
 * is exactly that of the workload.
 *
 * <p><b>Pace.</b> If a month of traffic is played at full speed, policies that count in seconds or minutes see it pass
 * in moments. At a rate, a round has only the requests that are due, and latency counts from when a request was due.
 */
final class ReplayRun implements AutoCloseable {
    private static final int IN_BYTES = 256 * 1024;
    private static final long WAIT_MILLIS = 100;

    private final ReplayPlan plan;
    private final Workload workload;
    private final ProgressLine progress;
    private final Selector selector;
    private final List<ReplayConnection> connections = new ArrayList<>();
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final ReplayResult result = new ReplayResult();
    private final Set<String> keysOfRound = new HashSet<>();
    private final List<TraceRequest> missed = new ArrayList<>();
    private volatile boolean stopping;
    private long startNanos;
    private long sentNanos;
    private long lastReplyNanos;
    private long begun;
    private int unanswered;

    /** @throws IOException if a connection cannot be opened */
    ReplayRun(ReplayPlan plan, Workload workload, ProgressLine progress) throws IOException {
        this.plan = plan;
        this.workload = workload;
        this.progress = progress;
        selector = Selector.open();
        for (int i = 0; i < plan.connections(); i++) {
            connections.add(new ReplayConnection(
                    plan.endpoint().connect(), selector, plan.endpoint().protocol()));
        }
    }

    /**
     * Plays until the end of the workload, its limit, or {@link #stop()}.
     *
     * @throws IOException if the workload is malformed, a connection is lost, or the server stops answering
     */
    ReplayResult run() throws IOException {
        startNanos = System.nanoTime();
        lastReplyNanos = startNanos;
        try {
            TraceRequest next = read();
            while (next != null && !stopping) {
                next = beginRound(next);
                exchange();
                if (plan.paced()) {
                    // The SETs must not wait until another request is due.
                    exchange();
                }
                showProgress();
            }
            exchange();
        } finally {
            progress.end();
        }
        result.elapsed(lastReplyNanos - startNanos);
        return result;
    }

    /** Ends the replay soon, with what it has counted so far. Any thread may call it. */
    void stop() {
        stopping = true;
    }

    private @Nullable TraceRequest read() throws IOException {
        TraceRequest request = begun < plan.limit() ? workload.next() : null;
        return request == null ? null : plan.adapted(request);
    }

    /**
     * Writes a round's requests to their connections. Returns the first request of the next round, or null at the end.
     */
    private @Nullable TraceRequest beginRound(TraceRequest first) throws IOException {
        keysOfRound.clear();
        long awakeNanos = plan.paced() ? awaitDue(dueNanos()) : 0;
        TraceRequest next = first;
        while (next != null) {
            long fromNanos = 0;
            if (plan.paced()) {
                fromNanos = Math.max(dueNanos(), awakeNanos);
                if (!keysOfRound.isEmpty() && fromNanos > System.nanoTime()) {
                    break;
                }
            }
            ReplayConnection connection = connectionOf(next);
            if (connection.begun() == plan.batch() || !keysOfRound.add(next.key())) {
                break;
            }
            connection.begin(next, fromNanos);
            begun++;
            next = read();
        }
        return next;
    }

    /** Returns when the next request of the workload is due. */
    private long dueNanos() {
        return startNanos + (long) (begun * 1e9 / plan.ratePerSecond());
    }

    /**
     * Sleeps until a request is due, and returns the time from which its latency counts. After a sleep that is the time
     * of waking up, since waking late is not the server's fault. Without a sleep the server is behind, and latency
     * counts from when the request was due.
     */
    private long awaitDue(long dueNanos) {
        long now = System.nanoTime();
        if (now >= dueNanos) {
            return dueNanos;
        }
        while (now < dueNanos && !stopping) {
            LockSupport.parkNanos(Math.min(dueNanos - now, WAIT_MILLIS * 1_000_000));
            showProgress();
            now = System.nanoTime();
        }
        return now;
    }

    private ReplayConnection connectionOf(TraceRequest request) {
        return connections.get(Math.floorMod(request.key().hashCode(), connections.size()));
    }

    /** Sends the queued GETs and SETs and waits for all replies. Each miss queues a new SET. */
    private void exchange() throws IOException {
        try {
            sendAndAwait();
        } catch (IOException e) {
            throw new IOException(plan.endpoint().name() + ": " + e.getMessage(), e);
        }
        for (TraceRequest request : missed) {
            connectionOf(request).store(request);
        }
        missed.clear();
    }

    private void sendAndAwait() throws IOException {
        sentNanos = System.nanoTime();
        unanswered = 0;
        for (ReplayConnection connection : connections) {
            if (connection.unanswered() > 0) {
                unanswered += connection.unanswered();
                connection.flush();
            }
        }
        while (unanswered > 0) {
            if (selector.select(WAIT_MILLIS) == 0) {
                checkStall();
            }
            for (SelectionKey key : selector.selectedKeys()) {
                ReplayConnection connection = (ReplayConnection) key.attachment();
                if (key.isWritable()) {
                    connection.flush();
                }
                if (key.isReadable()) {
                    connection.read(in, this::answered);
                }
            }
            selector.selectedKeys().clear();
        }
    }

    private void checkStall() throws IOException {
        long timeoutNanos = plan.endpoint().timeout().toNanos();
        if (System.nanoTime() - Math.max(sentNanos, lastReplyNanos) > timeoutNanos) {
            throw new SocketTimeoutException(
                    "no reply for " + plan.endpoint().timeout().toSeconds() + " s, " + unanswered + " unanswered");
        }
    }

    private void answered(ReplayConnection connection, ReplayConnection.Pending pending, RespType kind) {
        lastReplyNanos = System.nanoTime();
        unanswered--;
        if (kind.isError()) {
            result.error(connection.lastError());
        }
        TraceRequest request = pending.request();
        if (pending.store()) {
            result.store(lastReplyNanos - sentNanos);
            return;
        }
        long fromNanos = pending.fromNanos() == 0 ? sentNanos : pending.fromNanos();
        result.answer(request, kind != RespType.NULL && !kind.isError(), lastReplyNanos - fromNanos);
        if (request.operation() == Operation.FETCH && kind == RespType.NULL) {
            missed.add(request);
        }
    }

    private void showProgress() {
        if (!progress.due()) {
            return;
        }
        double fraction = Math.max(workload.fraction(), (double) begun / plan.limit());
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        progress.show(String.format(
                Locale.ROOT,
                "replay %s  %s  %,.0f/s  hit ratio %.2f %%",
                ProgressLine.bar(fraction),
                Plural.grouped(begun, "request"),
                begun / seconds,
                100 * result.hitRatio()));
    }

    @Override
    public void close() throws IOException {
        for (ReplayConnection connection : connections) {
            connection.close();
        }
        selector.close();
    }
}
