package dev.torc.peers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** A TCP port in front of a server on this machine. A test can watch, change, delay or cut what passes through it. */
public final class Forwarder implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int BACKLOG = 200;

    /** Sees the bytes of one direction before they are passed on. It delays them by blocking. */
    public interface Filter {
        /**
         * Returns the bytes to pass on.
         *
         * @param bytes empty when a client connects, and when a side closes its connection
         */
        byte[] apply(byte[] bytes) throws InterruptedException;
    }

    private record Link(Socket client, Socket server) {
        void close() {
            closeQuietly(client);
            closeQuietly(server);
        }
    }

    private final ServerSocket listener;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final Set<Link> halfOpen = ConcurrentHashMap.newKeySet();
    private final Set<Link> dropped = ConcurrentHashMap.newKeySet();
    private volatile int serverPort;
    private volatile Filter requests = bytes -> bytes;
    private volatile Filter replies = bytes -> bytes;
    private volatile CountDownLatch resumed = new CountDownLatch(0);
    private volatile boolean cutsAfterReply;
    private volatile boolean hasSmallBuffer;

    /** Listens on a free port. */
    public Forwarder(int serverPort) throws IOException {
        this(serverPort, "127.0.0.1", 0);
    }

    public Forwarder(int serverPort, String host, int port) throws IOException {
        this.serverPort = serverPort;
        listener = new ServerSocket(port, BACKLOG, InetAddress.getByName(host));
        Thread.startVirtualThread(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    public String address() {
        return listener.getInetAddress().getHostAddress() + ":" + port();
    }

    // ---- faults

    public Forwarder filter(Filter ofRequests, Filter ofReplies) {
        requests = ofRequests;
        replies = ofReplies;
        return this;
    }

    /** Rewrites the requests, which the function sees as Latin-1 text. */
    public void changeRequests(UnaryOperator<String> change) {
        requests = bytes -> bytes.length == 0
                ? bytes
                : change.apply(new String(bytes, ISO_8859_1)).getBytes(ISO_8859_1);
    }

    /**
     * Holds the server's bytes back until an observer has seen their total so far. What the observer does therefore
     * happens in the middle of a transfer, however fast the machine is.
     */
    public Forwarder countReplies(LongConsumer observer) {
        AtomicLong total = new AtomicLong();
        hasSmallBuffer = true;
        replies = bytes -> {
            if (bytes.length > 0) {
                observer.accept(total.addAndGet(bytes.length));
            }
            return bytes;
        };
        return this;
    }

    /** Closes each connection after the server's first reply. */
    public Forwarder cutAfterFirstReply() {
        cutsAfterReply = true;
        return this;
    }

    /** Holds all bytes back until {@link #resume}. */
    public void pause() {
        if (resumed.getCount() == 0) {
            resumed = new CountDownLatch(1);
        }
    }

    public void resume() {
        resumed.countDown();
    }

    /** Discards all further bytes of the open connections, like a firewall that has forgotten them. */
    public void drop() {
        dropped.addAll(links);
    }

    /** Closes the open connections. New ones are still accepted. */
    public void cut() {
        List.copyOf(links).forEach(Link::close);
    }

    /** Closes the open connections, and leads new ones to another server. */
    public synchronized void failOver(int port) {
        serverPort = port;
        cut();
    }

    /** Closes the open connections on one side only. The other side is not told. */
    public void halfClose(boolean onClientSide) {
        for (Link link : List.copyOf(links)) {
            halfOpen.add(link);
            links.remove(link);
            closeQuietly(onClientSide ? link.client : link.server);
        }
    }

    // ---- connections

    private void accept() {
        try {
            while (true) {
                Link link = new Link(listener.accept(), new Socket());
                Thread.startVirtualThread(() -> serve(link));
            }
        } catch (IOException _) {
            // The forwarder was closed.
        }
    }

    private void serve(Link link) {
        try {
            requests.apply(new byte[0]);
            connect(link);
        } catch (IOException | InterruptedException _) {
            link.close(); // the server is down
            return;
        }
        Thread.startVirtualThread(() -> pass(link, true));
        pass(link, false);
    }

    private synchronized void connect(Link link) throws IOException {
        if (listener.isClosed()) {
            throw new IOException("the forwarder was closed");
        }
        if (hasSmallBuffer) {
            link.server.setReceiveBufferSize(BUFFER_BYTES);
        }
        link.server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort));
        link.server.setTcpNoDelay(true);
        link.client.setTcpNoDelay(true);
        links.add(link);
    }

    private void pass(Link link, boolean toServer) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            InputStream in = (toServer ? link.client : link.server).getInputStream();
            OutputStream out = (toServer ? link.server : link.client).getOutputStream();
            int count;
            do {
                count = Math.max(0, in.read(buffer));
                if (count > 0) {
                    resumed.await();
                }
                if (!dropped.contains(link)) {
                    out.write((toServer ? requests : replies).apply(Arrays.copyOf(buffer, count)));
                }
            } while (count > 0 && (toServer || !cutsAfterReply));
        } catch (IOException | InterruptedException _) {
            // One side has closed its connection, and the other one follows.
        } finally {
            if (links.remove(link)) {
                link.close();
            }
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // Nobody uses it any more.
        }
    }

    @Override
    public synchronized void close() {
        closeQuietly(listener);
        cut();
        halfOpen.forEach(Link::close);
        resume();
    }
}
