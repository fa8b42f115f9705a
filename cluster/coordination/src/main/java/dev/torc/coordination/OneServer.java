package dev.torc.coordination;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.client.HostProvider;

/**
 * Gives only one server to ZooKeeper's client, and blocks the client when it asks for a second one. By then the
 * connection has failed, and the client would sleep for up to a second before its next attempt.
 * {@link ZooKeeperCoordination} opens the next session faster.
 */
final class OneServer implements HostProvider {
    private static final int PAUSE_MILLIS = 5;

    private final InetSocketAddress server;
    private final Runnable failed;
    private final CountDownLatch closing = new CountDownLatch(1);
    private boolean asked;

    /** @param failed run on a thread of ZooKeeper when the server does not answer or the connection is lost */
    OneServer(InetSocketAddress server, Runnable failed) {
        this.server = server;
        this.failed = failed;
    }

    /** Releases the client's thread. It then notices that its session must end. */
    @Override
    public void close() {
        closing.countDown();
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        if (!asked) {
            asked = true;
            return new InetSocketAddress(server.getHostString(), server.getPort()); // this looks the name up
        }
        failed.run();
        try {
            closing.await();
            Thread.sleep(PAUSE_MILLIS); // the client may ask again before it notices the end
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IllegalStateException("this session is over");
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public void onConnected() {
        // The answer to the next question is another server in any case.
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        throw new UnsupportedOperationException("there is one server");
    }
}
