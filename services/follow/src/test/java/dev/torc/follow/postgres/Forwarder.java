package dev.torc.follow.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** The network between a follower and a PostgreSQL on this machine. It can hold bytes back, or break connections. */
final class Forwarder implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final String url;
    private final int target;
    private volatile CountDownLatch gate = new CountDownLatch(0);

    Forwarder(LocalPostgres postgres) throws IOException {
        url = postgres.url();
        target = URI.create(url).getPort();
        Thread.ofVirtual().start(this::accept);
    }

    Database database() {
        return Database.at(url.replace(":" + target, ":" + listener.getLocalPort()), null);
    }

    void pause() {
        gate = new CountDownLatch(1);
    }

    void resume() {
        gate.countDown();
    }

    void cut() throws IOException {
        for (Socket socket : Set.copyOf(sockets)) {
            socket.close();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket from = listener.accept();
                sockets.add(from);
                Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
                Thread.ofVirtual().start(() -> carry(from, to));
                Thread.ofVirtual().start(() -> carry(to, from));
            } catch (IOException _) {
                // The forwarder was closed, or the server is down.
            }
        }
    }

    private void carry(Socket from, Socket to) {
        byte[] bytes = new byte[64 << 10];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            int count;
            while ((count = from.getInputStream().read(bytes)) > 0) {
                gate.await();
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException | InterruptedException _) {
            // Both sockets are closed, which is all that the ends would notice of a real network.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
        resume();
    }
}
