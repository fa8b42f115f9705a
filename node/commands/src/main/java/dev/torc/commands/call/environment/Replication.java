package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.spec.CommandSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The server's role, its replicas and its link to a primary, as commands see them. Any thread. */
public interface Replication {
    /** States of the link to the primary, as ROLE names them. */
    enum Link {
        /** The link waits before the next attempt. */
        CONNECT,
        CONNECTING,
        /** A full copy is under way. */
        SYNC,
        CONNECTED
    }

    /**
     * The primary of this replica.
     *
     * @param heardSeconds since its last byte, -1 without a link
     * @param downSeconds since the link broke, -1 while it is up or before the first one
     * @param lagBytes how far this server was behind when the primary last told its position
     * @param lagMs age of the newest state that is known to be complete here; -1 if unknown
     * @param problem why the last attempt failed; empty if none did
     */
    record Primary(
            String host,
            int port,
            Link link,
            long heardSeconds,
            long downSeconds,
            long lagBytes,
            long lagMs,
            Copy copy,
            String problem) {}

    /**
     * How far a replica's full copy is.
     *
     * @param totalBytes an estimate; -1 until the first key has come
     * @param percent share of the primary's keys that have come, 0 to 100
     */
    record Copy(long keys, long readBytes, long totalBytes, double percent, long secondsLeft) {
        public static final Copy NONE = new Copy(0, 0, -1, 0, 1);
    }

    /**
     * A replica of this server.
     *
     * @param state {@code wait_bgsave} during a full copy, as in Redis, then {@code online}
     * @param offset the position up to which it has applied the journal
     * @param lagSeconds since it last reported that
     * @param lagMs for how long it has been behind; 0 if it is not
     */
    record Replica(
            String host,
            int port,
            String state,
            long offset,
            long lagSeconds,
            long lagBytes,
            long lagMs,
            int priority) {}

    /**
     * Positions in the journal, counted from 1.
     *
     * @param id the epoch's id, 40 hexadecimal digits as in Redis
     * @param previousId the id of the epoch before, 40 zeros if there is none
     * @param previousEnd where that epoch ended, -1 if there is none
     * @param offset where the journal ends, 0 without a journal
     * @param oldest the first position from which a replica may continue, -1 without a backlog
     */
    record History(String id, String previousId, long previousEnd, long offset, long oldest, long backlogBytes) {}

    /**
     * Counters since the start.
     *
     * @param divergedWrites changes that only this server had when it became a replica; they were saved to files
     * @param unreplicatedReplies how often replies that should wait for a replica have left without one
     */
    record Counts(
            long fullCopies,
            long continued,
            long refused,
            long divergedWrites,
            long unreplicatedReplies,
            long bytesIn,
            long bytesOut) {}

    /**
     * What a replica reports about its journal. Each position is -1 during a full copy.
     *
     * @param synced up to where its journal is synced, or applied if it has no files
     * @param durable up to where it would load its data after a crash; -1 if it has no journal on disk or does not tell
     * @param echoNs the primary's monotonic time in the last heartbeat that it got
     * @param clockNs the replica's own monotonic time, or {@link #NO_TIME}
     * @param promisedNs the primary's time in the last heartbeat upon which it promised not to lead, or
     *     {@link #NO_TIME}
     */
    record Acknowledgement(long applied, long synced, long durable, long echoNs, long clockNs, long promisedNs) {
        public static final long NO_TIME = Long.MIN_VALUE;
    }

    /** Returns this replica's primary; null on a primary. */
    @Nullable Primary primary();

    /** Returns the connected replicas. */
    List<Replica> replicas();

    /** Returns how many replicas lag at most {@code min-replicas-max-lag} seconds. */
    int goodReplicas();

    History history();

    Counts counts();

    /** Returns INFO's {@code no-failover}, {@code waiting-for-sync} or {@code failover-in-progress}. */
    String failoverState();

    /** Returns why the server's role forbids a command now, in Redis's words, or null. Cheap. */
    @Nullable String refusal(CommandSpec command, long nowMs);

    /** Returns whether this replica of a cluster sends READONLY clients to its primary, as a slot may be too old. */
    default boolean isTooOldForReads(int slot, long nowMs) {
        return false;
    }

    /** Returns whether clients get LOADING because the data comes from another server. */
    default boolean isLoading() {
        return false;
    }

    /**
     * REPLICAOF: follows a primary.
     *
     * @return the error to reply, or null
     */
    @Nullable String follow(String host, int port);

    /**
     * REPLICAOF NO ONE: makes this server a primary.
     *
     * @return false if the client is postponed; its command comes again when the server is primary. Inside EXEC it
     *     returns true at once, and the server becomes primary a moment later
     */
    boolean lead(Client client);

    /**
     * FAILOVER: changes places with a replica, in the background.
     *
     * @param host empty for the first replica that has everything
     * @param timeoutMs 0 for no timeout
     * @param force whether to go on after the timeout with a replica that lacks changes
     * @return the error to reply, or null
     */
    @Nullable String failOver(String host, int port, long timeoutMs, boolean force);

    /**
     * Says whether the primary sends its clients here, because this replica is about to lead. Returns false if this
     * server is no replica, or a cluster's.
     */
    boolean expectClients(boolean expects);

    /** FAILOVER ABORT. Returns false if there is no failover. */
    boolean abortFailover();

    /**
     * Turns a client's connection into a replica's link.
     *
     * @param request pairs of names and values that describe the replica
     * @return the error to reply, or null; then nothing may be replied, because the link's messages follow
     */
    @Nullable String serve(Client client, List<String> request);

    /** Turns a client's connection into a tool's feed. Returns the error to reply, or null, like {@link #serve}. */
    @Nullable String serveFeed(Client client, List<String> arguments);

    /** REPLCONF ACK: notes what a replica has applied and synced. */
    void acknowledged(Client client, Acknowledgement positions);

    /** REPLCONF USED: counts the keys that a replica has read for eviction. Locks as it goes. */
    default void used(Client client, long address, int length) {}

    /** Returns the copies of all writes so far, for a client's WAIT or WAITAOF. */
    WriteCopies copies(Client client);

    /**
     * Returns the position behind the client's last write, for {@link #awaitPosition} on another server; {@code 0-0} if
     * it has written nothing.
     */
    String position(Client client);

    /** Whether a failover has lost the write that ended at a position of an epoch. */
    default boolean isLost(long epoch, long position) {
        return false;
    }

    /** The result of waiting for a position. */
    enum Reached {
        YES,
        NOT_IN_TIME,
        /** The write was lost with a primary, so no server will have it. */
        NEVER,
        /** The client is postponed, and its command comes again. */
        POSTPONED,
        /** The text is no position. */
        MALFORMED
    }

    /** Waits until this server has all changes up to a position. */
    Reached awaitPosition(Client client, String position, long timeoutMs);

    /** Has the primary count this replica's misses. The result is complete when their replies may go. */
    default CompletableFuture<?> tellPrimary(List<ReplicaMiss> misses) {
        return CompletableFuture.completedFuture(false);
    }

    /** Has this replica's primary answer a read, with a reply in RESP. Cancelling the result abandons the read. */
    default CompletableFuture<byte[]> askPrimary(PrimaryRead read) {
        return CompletableFuture.failedFuture(new IllegalStateException("this server has no primary"));
    }

    AllShards allShards();

    /** Returns which keys have changed since a position, for clients with near caches. */
    ChangesSince changesSince();

    /**
     * Waits for a condition that depends on the progress of replicas, disks or regions.
     *
     * @return true if the condition holds or the wait was interrupted; false if the command is postponed
     */
    boolean await(Wait<?> wait, BooleanSupplier done);

    /** Checks now what the clients in {@link #await} wait for. The caller may hold the locks of partitions. */
    void checkWaits();

    /** Forgets a client that has disconnected. */
    void forget(Client client);

    /** Returns what replies to writes wait for, besides the disk. */
    ReplyGate gate();

    Successors successors();

    /** Returns the replication of a server that has none. */
    static Replication none() {
        return NoReplication.INSTANCE;
    }
}
