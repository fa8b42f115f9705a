package dev.torc.replication.primary;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Replication.Acknowledgement;
import dev.torc.links.FollowRequest;
import dev.torc.links.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * A replica as its primary sees it. Its sender and the event loop with its acknowledgements change this object. Any
 * thread may read it.
 */
public final class ConnectedReplica {
    private final Client client;
    private final FollowRequest request;
    private final String host;
    final Outbox out;
    volatile boolean copying = true;
    volatile long applied = -1;
    volatile long synced = -1;

    /** The position up to which the replica would load its data after a crash, or -1. */
    volatile long durable = -1;

    volatile long heardNs;
    volatile long echoNs;
    volatile long caughtUpNs;

    /** The last time that the replica has told of its own clock. */
    volatile long clockNs = Acknowledgement.NO_TIME;

    volatile long promisedNs = Acknowledgement.NO_TIME;
    volatile @Nullable ReplicaSender sender;

    ConnectedReplica(Client client, FollowRequest request, Outbox out, long nowNs) {
        this.out = out;
        this.client = client;
        this.request = request;
        this.host = hostOf(client, request);
        this.heardNs = nowNs;
        this.echoNs = nowNs;
        this.caughtUpNs = nowNs;
    }

    /** Returns the address at which the sender of a request listens. */
    static String hostOf(Client client, FollowRequest request) {
        return request.ip().isEmpty() ? hostOf(client.connection().remoteAddress()) : request.ip();
    }

    private static String hostOf(String address) {
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    public Client client() {
        return client;
    }

    /** Returns the name of the replica's process. */
    public String process() {
        return request.process();
    }

    FollowRequest request() {
        return request;
    }

    public String host() {
        return host;
    }

    /** Returns whether {@link #host} is the replica's {@code replica-announce-ip}. */
    public boolean isHostAnnounced() {
        return !request.ip().isEmpty();
    }

    public int port() {
        return request.port();
    }

    public int priority() {
        return request.priority();
    }

    /** Returns whether the replica is making a full copy. */
    public boolean isCopying() {
        return copying;
    }

    /** Returns the position before which the replica has applied all changes, or -1 during a copy. */
    public long applied() {
        return applied;
    }

    /** Returns {@link #applied}, or the position before which the replica's journal, if it has one, is on its disk. */
    public long reached(boolean onDisk) {
        return onDisk ? synced : applied;
    }

    /** Returns the monotonic time of the replica's last acknowledgement. */
    public long heardNs() {
        return heardNs;
    }

    /**
     * Returns the monotonic time at which this primary sent the message that the replica answered last. The time of the
     * answer would be useless, because an answer may be delayed.
     */
    public long echoNs() {
        return echoNs;
    }

    /**
     * Returns the monotonic time at which this primary asked for the replica's last promise not to lead, or
     * {@link Acknowledgement#NO_TIME}.
     */
    public long promisedNs() {
        return promisedNs;
    }

    /** Returns the newest monotonic time at which the replica is known to have had everything. */
    public long caughtUpNs() {
        return caughtUpNs;
    }

    @Override
    public String toString() {
        return host + ":" + request.port();
    }
}
