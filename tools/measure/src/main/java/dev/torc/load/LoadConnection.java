package dev.torc.load;

import dev.torc.load.traffic.KeyChooser;
import dev.torc.load.traffic.RequestTemplate;
import dev.torc.load.wire.Endpoint;
import dev.torc.load.wire.ReplyCounter;
import dev.torc.load.wire.ServerChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.SplittableRandom;

/** One connection: its unsent bytes, and the requests that are still to be answered. */
final class LoadConnection implements AutoCloseable {
    /** Largest write in bytes for a batch of small requests. */
    private static final int OUT_BYTES = 64 * 1024;

    private final Endpoint server;
    private final ServerChannel channel;
    private final SelectionKey key;
    private final ReplyCounter scanner;
    private final ByteBuffer out;
    private final int maxRequestBytes;

    /** Ring of the unanswered requests' indexes. {@link #times} has when each was sent or due. */
    private final byte[] requests;

    private final long[] times;

    /** In a cluster, the first key of each request in the ring, and how often the request was redirected. */
    private final long[] firstKeys;

    private final byte[] redirects;
    private int head;
    private int tail;

    /** The client that uses this connection. */
    @SuppressWarnings("NullAway.Init") // LoadClient sets it after connecting
    LoadClient client;

    /** Connects and logs in. */
    LoadConnection(Endpoint server, Selector selector, boolean isCluster, int inFlight, int maxRequestBytes)
            throws IOException {
        this.server = server;
        this.channel = server.connect();
        this.maxRequestBytes = maxRequestBytes;
        key = channel.register(selector, this);
        scanner = server.protocol().newCounter();
        long wanted = (long) inFlight * maxRequestBytes;
        out = ByteBuffer.allocateDirect((int) Math.max(maxRequestBytes, Math.min(wanted, OUT_BYTES)));
        int ring = Integer.highestOneBit(Math.max(1, inFlight * 2 - 1));
        requests = new byte[ring];
        times = new long[ring];
        firstKeys = new long[isCluster ? ring : 0];
        redirects = new byte[firstKeys.length];
    }

    Endpoint server() {
        return server;
    }

    int inFlight() {
        return tail - head;
    }

    /** Whether {@link #add} may be called, since there is room for another request. */
    boolean hasRoom() {
        return out.remaining() >= maxRequestBytes && inFlight() < requests.length;
    }

    void add(int request, RequestTemplate template, KeyChooser keys, SplittableRandom random, long timeNanos) {
        template.write(out, keys, random);
        int at = tail++ & requests.length - 1;
        requests[at] = (byte) request;
        times[at] = timeNanos;
    }

    /** Remembers how to repeat the request that {@link #add} gets next. Only for a cluster. */
    void route(long firstKey, int redirectsSoFar) {
        int at = tail & requests.length - 1;
        firstKeys[at] = firstKey;
        redirects[at] = (byte) redirectsSoFar;
    }

    /** Returns how often the request that the next reply answers was redirected before. */
    int firstRedirects() {
        return redirects[head & requests.length - 1];
    }

    /** Removes the first unanswered request from the ring, to be sent again to the primary of a slot. */
    LoadClient.Redirected takeFirstFor(int slot) {
        int at = head++ & requests.length - 1;
        return new LoadClient.Redirected(requests[at], firstKeys[at], times[at], slot, redirects[at] + 1);
    }

    /** Returns the request that the next reply answers. */
    int firstRequest() {
        return requests[head & requests.length - 1];
    }

    /** Returns when the first unanswered request was sent or due, and removes the request from the ring. */
    long takeFirstTime() {
        return times[head++ & requests.length - 1];
    }

    /** Writes what the socket takes. Returns false if some bytes are left; the selector then tells when to go on. */
    boolean flush() throws IOException {
        if (out.position() > 0 || channel.hasUnsent()) {
            out.flip();
            channel.write(out);
            out.compact();
        }
        boolean done = out.position() == 0 && !channel.hasUnsent();
        int wanted = done ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE;
        if (key.interestOps() != wanted) {
            key.interestOps(wanted);
        }
        return done;
    }

    /** Reads once into {@code in} and prepares it for scanning. Returns false at the end of the stream. */
    boolean read(ByteBuffer in) throws IOException {
        in.clear();
        int n = channel.read(in);
        in.flip();
        return n >= 0;
    }

    void scan(ByteBuffer in, ReplyCounter.Sink sink) throws IOException {
        scanner.scan(in, sink);
    }

    String lastError() {
        return scanner.lastError();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
