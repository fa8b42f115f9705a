package dev.torc.replication.replica;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.PrimaryRead;
import dev.torc.commands.call.environment.Replication.Primary;
import dev.torc.heap.HeapExhaustedException;
import dev.torc.heap.SharedHeap;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.protocol.client.RespClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replica's connections for {@link PrimaryRead}s. Each carries one read at a time. Thread-safe. */
public final class ReadLinks implements AutoCloseable {
    private static final int LINKS_MAX = 64;
    private static final int BLOCKING_LINKS_MAX = 1_024;
    private static final int REPLY_MS = 5_000;

    /** A firewall may forget an unused connection, and tell nobody. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(30);

    /** Longer replies are received one at a time, because they pass through the Java heap. */
    private static final int SMALL_REPLY_BYTES = 256 << 10;

    /** Long replies, including those that wait for their turn, leave the other links to short ones. */
    private static final int LARGE_REPLIES_MAX = LINKS_MAX / 2;

    /** A long reply does not get its turn. Unlike an I/O error, this says nothing about the other links. */
    private static final class BusyException extends IOException {
        BusyException() {
            super("too many long replies are being fetched");
        }
    }

    private record Target(String host, int port, PrimaryRead.Session session) {}

    private final ServerState server;
    private final Connector connector;
    private final Supplier<@Nullable Primary> primary;
    private final Semaphore room = new Semaphore(LINKS_MAX, true);
    private final Semaphore blockingRoom = new Semaphore(BLOCKING_LINKS_MAX);

    private final Semaphore largeRoom = new Semaphore(LARGE_REPLIES_MAX);
    private final ReentrantLock largeReply = new ReentrantLock(true);

    /** The most recently used one is last. */
    private final List<Link> idle = new ArrayList<>();

    /** @param primary returns the primary that this server follows, or null if it leads */
    public ReadLinks(ServerState server, Connector connector, Supplier<@Nullable Primary> primary) {
        this.server = server;
        this.connector = connector;
        this.primary = primary;
    }

    public CompletableFuture<byte[]> ask(PrimaryRead read) {
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name("torc-primary-read").start(() -> {
            try {
                reply.complete(askWhenFree(read));
            } catch (IOException | InterruptedException | RuntimeException e) {
                reply.completeExceptionally(e);
            }
        });
        var _ = reply.whenComplete((_, _) -> {
            if (reply.isCancelled()) {
                thread.interrupt(); // closes a virtual thread's socket
            }
        });
        return reply;
    }

    private byte[] askWhenFree(PrimaryRead read) throws IOException, InterruptedException {
        Semaphore links = read.mayBlock() ? blockingRoom : room;
        if (!links.tryAcquire(REPLY_MS, TimeUnit.MILLISECONDS)) {
            throw new IOException("all connections to the primary are busy");
        }
        try {
            if (!(primary.get() instanceof Primary followed) || followed.host().isEmpty()) {
                throw new IOException("this server has no primary now");
            }
            return askAt(new Target(followed.host(), followed.port(), read.session()), read);
        } finally {
            links.release();
        }
    }

    private byte[] askAt(Target target, PrimaryRead read) throws IOException {
        Link link = takeIdle(target) instanceof Link used ? used : new Link(target);
        try {
            byte[] reply = link.exchange(read);
            keep(link);
            return reply;
        } catch (IOException | RuntimeException e) {
            Connector.close(link.socket);
            if (link.usedNs != 0 && !(e instanceof BusyException || e instanceof HeapExhaustedException)) {
                close(); // the other used ones have probably broken too
            }
            throw e;
        }
    }

    private synchronized @Nullable Link takeIdle(Target target) {
        while (!idle.isEmpty() && server.nanoTime() - idle.getFirst().usedNs > IDLE_NS) {
            Connector.close(idle.removeFirst().socket);
        }
        for (int i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).target.equals(target)) {
                return idle.remove(i);
            }
        }
        return null;
    }

    private synchronized void keep(Link link) {
        link.usedNs = server.nanoTime();
        idle.add(link);
        if (idle.size() > LINKS_MAX) {
            Connector.close(idle.removeFirst().socket);
        }
    }

    /** Closes the idle connections. */
    @Override
    public synchronized void close() {
        idle.forEach(link -> Connector.close(link.socket));
        idle.clear();
    }

    private final class Link {
        final Target target;
        final Socket socket;
        long usedNs;
        private @Nullable RespClient client;

        Link(Target target) throws IOException {
            this.target = target;
            this.socket = connector.connect(target.host, target.port);
        }

        byte[] exchange(PrimaryRead read) throws IOException {
            socket.setSoTimeout(REPLY_MS);
            RespClient open = client != null ? client : logIn();
            client = open;
            for (byte[] command : read.commands()) {
                open.sendEncoded(command);
            }
            for (int i = 1; i < read.commands().size(); i++) {
                String line = open.line();
                if (!line.startsWith("+")) {
                    throw new IOException(line);
                }
            }
            socket.setSoTimeout(read.mayBlock() ? 0 : REPLY_MS);
            try {
                return open.receiveEncoded(this::makeRoom);
            } finally {
                if (largeReply.isHeldByCurrentThread()) {
                    largeReply.unlock();
                    largeRoom.release();
                }
            }
        }

        private void makeRoom(long bytes, long heldBytes) throws IOException {
            if (heldBytes > SMALL_REPLY_BYTES && !largeReply.isHeldByCurrentThread()) {
                awaitTurn();
            }
            SharedHeap.PROCESS.require(bytes, heldBytes);
        }

        /** Takes the lock and a permit, which the exchange returns. */
        private void awaitTurn() throws IOException {
            if (!largeRoom.tryAcquire()) {
                throw new BusyException();
            }
            try {
                if (!largeReply.tryLock(REPLY_MS, TimeUnit.MILLISECONDS)) {
                    throw new BusyException();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            } finally {
                if (!largeReply.isHeldByCurrentThread()) {
                    largeRoom.release();
                }
            }
        }

        private RespClient logIn() throws IOException {
            socket.setTcpNoDelay(true);
            RespClient open = Login.client(socket, server, RespClient.REPLY_MAX);
            open.call("HELLO", Integer.toString(target.session.protocol()));
            open.call("SELECT", Integer.toString(target.session.database()));
            open.call("TORC", "AS", target.session.user(), "FETCH");
            return open;
        }
    }
}
