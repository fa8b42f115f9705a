package dev.torc.load;

import dev.torc.load.traffic.CommandMix;
import dev.torc.load.traffic.KeyChooser;
import dev.torc.load.traffic.Routes;
import dev.torc.load.wire.ClusterSlots;
import dev.torc.load.wire.ReplyCounter;
import dev.torc.protocol.client.Redirect;
import dev.torc.protocol.client.RespType;
import dev.torc.text.Plural;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One thread's part of a phase. It drives its connections until its requests or its time are used up and every reply
 * has arrived.
 *
 * <p><b>Closed loop.</b> Each connection sends a batch of requests, reads all replies, and sends the next batch.
 *
 * <p><b>At a rate.</b> Requests become due on a schedule that does not depend on the server, and go to the connections
 * in turn. While every connection is full they wait here, and the wait counts as latency.
 *
 * <p><b>Cost.</b> The generator must be faster than the server. Requests are copied from prepared bytes, a batch is one
 * write, and replies are counted, not decoded. The clock is read once for each read, and requests allocate nothing.
 */
final class LoadLoop {
    /** The part of a phase that one thread does. */
    record Task(
            CommandMix mix,
            KeyChooser keys,
            SplittableRandom random,
            int pipeline,
            long requests,
            long durationNanos,
            @Nullable Schedule schedule) {}

    private static final int IN_BYTES = 256 * 1024;

    /** A request that is redirected more often counts as an error, because the nodes disagree. */
    private static final int REDIRECTS_MAX = 5;

    /** Longest wait in milliseconds between two checks whether the loop must stop. */
    private static final long WAIT_MILLIS = 100;

    /**
     * Shortest time for which the loop sleeps. A selector waits whole milliseconds, so shorter times are spent polling.
     */
    private static final long SLEEP_ABOVE_NANOS = 2_000_000;

    private final Selector selector;
    private final List<LoadClient> clients;
    private final Task task;
    private final long stallNanos;
    private final Tally tally;
    private final AtomicLong answered = new AtomicLong();
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final List<LoadClient> touched = new ArrayList<>();

    /** Handles replies. Created once; fields hold the connection and the time of the read. */
    private final ReplyCounter.Sink sink = this::reply;

    private LoadConnection scanned;
    private long scannedNanos;

    private volatile boolean stopping;
    private long startNanos;
    private long endNanos;
    private long lastReplyNanos;
    private long waitingSinceNanos;
    private long unsent;

    /** Number of requests that may still be started. */
    private long quota;

    /** Number of requests that were started and are not answered. */
    private long outstanding;

    private int turn;

    LoadLoop(Selector selector, List<LoadClient> clients, Task task, long stallNanos) {
        this.selector = selector;
        this.clients = clients;
        this.task = task;
        this.stallNanos = stallNanos;
        scanned = clients.getFirst().first();
        tally = new Tally(task.mix.names());
        quota = task.requests;
    }

    /**
     * Runs until the task is done or {@link #stop} is called.
     *
     * @throws IOException if a connection is lost, or the server stops answering
     */
    void run() throws IOException {
        startNanos = System.nanoTime();
        lastReplyNanos = startNanos;
        waitingSinceNanos = startNanos;
        endNanos = task.durationNanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : startNanos + task.durationNanos;
        if (task.schedule == null) {
            runClosed();
        } else {
            runAtRate(task.schedule);
        }
    }

    private void runClosed() throws IOException {
        for (LoadClient client : clients) {
            startBatch(client, System.nanoTime());
        }
        while (outstanding > 0) {
            selector.select(WAIT_MILLIS);
            serveReady();
            checkStall();
        }
    }

    private void runAtRate(Schedule schedule) throws IOException {
        boolean ended = false;
        while (true) {
            long now = System.nanoTime();
            boolean sending = !stopping && !ended && quota > 0 && schedule.dueNanos() < endNanos;
            if (sending) {
                sendDue(schedule, Math.min(now, endNanos - 1));
                ended = now >= endNanos;
            } else if (outstanding == 0) {
                break;
            }
            await(sending, schedule.dueNanos() - now);
            checkStall();
        }
        unsent = stopping ? 0 : Math.min(quota, schedule.countUntil(endNanos));
    }

    private void sendDue(Schedule schedule, long now) throws IOException {
        while (quota > 0 && schedule.dueNanos() <= now) {
            LoadClient client = nextWithRoom();
            if (client == null) {
                break;
            }
            if (outstanding == 0) {
                waitingSinceNanos = now;
            }
            add(client, schedule.take());
            quota--;
            outstanding++;
            touched.add(client);
        }
        for (LoadClient client : touched) {
            pump(client, now);
        }
        touched.clear();
    }

    private @Nullable LoadClient nextWithRoom() {
        if (outstanding >= (long) clients.size() * task.pipeline) {
            return null;
        }
        for (int i = 0; i < clients.size(); i++) {
            turn = turn + 1 == clients.size() ? 0 : turn + 1;
            LoadClient client = clients.get(turn);
            if (client.inFlight() < task.pipeline && client.hasRoom()) {
                return client;
            }
        }
        return null;
    }

    private void await(boolean sending, long untilDueNanos) throws IOException {
        if (!sending || untilDueNanos <= 0) {
            // Nothing is to be sent, or every connection is full. Only a reply changes that.
            selector.select(WAIT_MILLIS);
        } else if (untilDueNanos > SLEEP_ABOVE_NANOS) {
            selector.select(Math.min(WAIT_MILLIS, untilDueNanos / 1_000_000 - 1));
        } else {
            selector.selectNow();
        }
        serveReady();
    }

    private void serveReady() throws IOException {
        for (SelectionKey key : selector.selectedKeys()) {
            LoadConnection connection = (LoadConnection) key.attachment();
            if (key.isWritable()) {
                pump(connection.client, System.nanoTime());
            }
            if (key.isReadable()) {
                read(connection);
            }
        }
        selector.selectedKeys().clear();
    }

    private void read(LoadConnection connection) throws IOException {
        boolean open;
        try {
            open = connection.read(in);
        } catch (IOException e) {
            throw lost(connection, e.getMessage());
        }
        if (!open) {
            throw lost(connection, "closed by the server");
        }
        long now = System.nanoTime();
        long before = outstanding;
        scanned = connection;
        scannedNanos = now;
        connection.scan(in, sink);
        if (outstanding < before) {
            lastReplyNanos = now;
            waitingSinceNanos = now;
            answered.setOpaque(answered.getPlain() + before - outstanding);
        }
        if (!connection.client.redirected.isEmpty()) {
            pump(connection.client, now);
        } else if (task.schedule == null && connection.client.idle()) {
            startBatch(connection.client, now);
        }
    }

    private void reply(RespType kind) throws IOException {
        if (scanned.inFlight() == 0) {
            throw new IOException("a reply that no request asked for");
        }
        if (kind.isError() && followsRedirect()) {
            return;
        }
        int request = scanned.firstRequest();
        tally.reply(request, kind, scannedNanos - scanned.takeFirstTime());
        outstanding--;
        if (kind.isError()) {
            tally.errorTexts().add(scanned.lastError());
        }
    }

    /** Queues the request again if its error is MOVED. Returns false if the error is its answer. */
    private boolean followsRedirect() {
        if (scanned.client.slots() instanceof ClusterSlots slots
                && Redirect.parse(scanned.lastError()) instanceof Redirect moved
                && !moved.isAsk()
                && slots.follow(moved, scanned.server())
                && scanned.firstRedirects() < REDIRECTS_MAX) {
            scanned.client.redirected.add(scanned.takeFirstFor(moved.slot()));
            tally.redirects++;
            return true;
        }
        return false;
    }

    private void startBatch(LoadClient client, long now) throws IOException {
        if (stopping || now >= endNanos) {
            return;
        }
        int n = (int) Math.min(task.pipeline, quota);
        quota -= n;
        outstanding += n;
        client.unwritten = n;
        pump(client, now);
    }

    /** Writes the client's redirected requests and the rest of its batch, as far as the sockets take them. */
    private void pump(LoadClient client, long now) throws IOException {
        do {
            while (!client.redirected.isEmpty() && client.hasRoom()) {
                repeat(client, client.redirected.remove());
            }
            while (client.unwritten > 0 && client.hasRoom()) {
                add(client, now);
                client.unwritten--;
            }
        } while (client.flush() && (client.unwritten > 0 || !client.redirected.isEmpty()));
    }

    private void add(LoadClient client, long timeNanos) throws IOException {
        int request = task.mix.choose(task.random);
        LoadConnection connection = client.first();
        if (task.keys instanceof Routes routes) {
            connection = client.to(routes.nextSlot());
            connection.route(routes.chosen(), 0);
        }
        connection.add(request, task.mix.template(request), task.keys, task.random, timeNanos);
    }

    /** The request keeps its command and its first key. Other keys and the value's size are drawn again. */
    private void repeat(LoadClient client, LoadClient.Redirected moved) throws IOException {
        ((Routes) task.keys).repeat(moved.firstKey());
        LoadConnection connection = client.to(moved.slot());
        connection.route(moved.firstKey(), moved.redirects());
        connection.add(moved.request(), task.mix.template(moved.request()), task.keys, task.random, moved.timeNanos());
    }

    private void checkStall() throws IOException {
        if (outstanding > 0 && System.nanoTime() - waitingSinceNanos > stallNanos) {
            throw new SocketTimeoutException("no reply for " + stallNanos / 1_000_000_000 + " s, "
                    + Plural.of(outstanding, "request") + " unanswered");
        }
    }

    private IOException lost(LoadConnection connection, @Nullable String why) {
        String error = connection.lastError();
        return new IOException("connection lost: " + why + (error.isEmpty() ? "" : " after its error '" + error + "'"));
    }

    /** Starts no more requests. Any thread may call it. */
    void stop() {
        stopping = true;
    }

    /** Returns the number of requests answered so far. Any thread may call it. */
    long answered() {
        return answered.getOpaque();
    }

    Tally tally() {
        return tally;
    }

    /** Returns the time from the start to the last reply. */
    long elapsedNanos() {
        return lastReplyNanos - startNanos;
    }

    /** Returns how many requests became due but could not be sent before the end. */
    long unsent() {
        return unsent;
    }
}
