package dev.torc.topology;

import dev.torc.topology.Topology.SlotRange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Controls the role of a node in its shard's replication. The decisions about the node call it on their thread, and no
 * method blocks. The simulator implements it with a model.
 */
public interface ShardControl {
    /**
     * A connected replica that follows this primary in its epoch. Times are those of the monotonic clock.
     *
     * @param lastCaughtUpNanos time up to which the replica has everything in this journal; the current time if nothing
     *     is missing
     * @param lastHeardNanos time at which this primary sent the message that the replica answered last, so that it
     *     certainly followed then; the time of the answer itself proves nothing, because the answer may have waited in
     *     a stopped process
     */
    record ReplicaProgress(String process, long acknowledgedOffset, long lastCaughtUpNanos, long lastHeardNanos) {}

    /**
     * A primary's word that this replica has every write that was acknowledged before a time.
     *
     * @param asOfNanos that time, on the replica's monotonic clock
     * @param topologyEpoch the topology by which the primary served then; it says which slots the watermark is for
     * @param leaseNanos for how long after that time the primary waits for this replica, by the primary's clock
     */
    record Watermark(long asOfNanos, long topologyEpoch, long leaseNanos) {}

    /**
     * The read leases that a primary must honor. It shows a write to no client until every holder has applied it.
     *
     * @param areInUse whether replicas must answer reads only under a lease
     * @param areInherited whether unknown replicas may still hold a predecessor's leases, so that nothing is shown
     * @param untilNanos the holders' processes, each with the latest expiry that a watermark may give it
     */
    record ReadGrants(boolean areInUse, boolean areInherited, Map<String, Long> untilNanos) {
        public static final ReadGrants NONE = new ReadGrants(false, false, Map.of());
    }

    /** How a replica sees its primary. */
    enum Upstream {
        /** The primary was heard of within a second, or this node follows nobody. */
        HEARD,
        SILENT,
        /** The primary has closed the connection, and its address has refused a new one since. */
        GONE
    }

    /**
     * Starts to act as primary in an epoch that no other node has. Acknowledges nothing until
     * {@link #acknowledgeUntil}. Called again with a higher epoch if the node stays primary.
     *
     * @param empty whether to delete all data first
     */
    void lead(long epoch, boolean empty);

    /** Follows a primary in an epoch. Frames of older epochs are refused from now on. */
    void follow(Node primary, long epoch);

    /**
     * Takes no role, because the node is in no shard or does not know its primary. Data stays as it is, and nobody is
     * served.
     */
    void standBy();

    /**
     * Lets replies to writes leave until a deadline; both clocks are checked when a reply leaves. After it they wait
     * for a later deadline, or for {@link #follow} and {@link #standBy}, which answer them with an unknown outcome.
     *
     * @param deadlineNanos of the monotonic clock; 0: no reply may leave
     * @param wallMillis of the wall clock, which goes on while the machine is suspended
     */
    void acknowledgeUntil(long deadlineNanos, long wallMillis);

    /** Lets replies to writes wait until each of these processes has the write. */
    void requireAcknowledgements(List<String> processes);

    /** Returns whether all writes but fills wait for the replicas of {@link SlotTransfers#confirmWith}. */
    boolean confirmsWrites();

    /**
     * Lets reads be served until a deadline, which is checked on both clocks. Until then a primary also gives its
     * replicas {@link Watermark}s, except while slots are frozen for a move.
     */
    void serveReadsUntil(long deadlineNanos, long wallMillis);

    /** Limits a replica's reads to these slots. Its data of slots that have just come to the shard may be older. */
    void serveReadsOf(List<SlotRange> slots);

    /** Returns the newest watermark of the primary that this node follows now, or null if it has none. */
    @Nullable Watermark watermark();

    /** Returns whether {@code local-reads} is on, and all nodes are new enough for it. */
    boolean wantsReadLeases();

    /** Returns whether {@code local-reads} is on here, or this replica's last primary had read leases in use. */
    boolean expectsReadLeases();

    /** Replaces this primary's grants. It may be called just before {@link #lead}. */
    void grantReadLeases(ReadGrants grants);

    /**
     * Lets this replica answer reads of committed data until a deadline, which is checked on both clocks. The lease
     * ends early with the link that brought its watermark, and counts only in that watermark's topology.
     */
    void holdReadLease(Watermark watermark, long deadlineNanos, long wallMillis);

    /** Lets this primary ask its replicas, with each heartbeat, for the promise not to lead for a while. */
    void askForPromises(boolean ask);

    /**
     * Returns when this primary asked for the last promise of each connected replica, by process. The time is 0 for a
     * replica that has promised nothing.
     */
    Map<String, Long> promises();

    /** Gives no more promises until the next {@link #follow}. Returns the time of the last one, or 0. */
    long endPromises();

    /**
     * Postpones new watches until writes are {@linkplain #holdWrites released}. Returns whether no client is on its way
     * from WATCH to EXEC, where a change of primaries would look like a change of its keys.
     */
    boolean finishWatches();

    /**
     * While held, no command that writes begins; those that come wait, and are redirected if another node becomes
     * primary. Reads wait too while this node may not answer them. Nobody waits for more than some seconds.
     */
    void holdWrites(boolean hold);

    /**
     * Returns whether a command that began before {@link #holdWrites} may still run, or wait with its reply. Without
     * the lease its client would hear that the outcome is unknown.
     */
    boolean owesReplies();

    /** Returns whether this node has loaded its files and can write. It gets no role before it has loaded. */
    Health health();

    /**
     * Returns for how long a script has stalled an event loop, or 0. Managers and replicas may hear nothing meanwhile.
     */
    long scriptNanos();

    /** Sets the run time after which a script is stopped, unless it has written. */
    void limitScripts(long limitNanos);

    /**
     * Probes the event loops, and returns for how long the slowest has not responded. The time counts from the first of
     * a series of calls, so that nothing is probed while replicas keep up.
     */
    long stalledNanos();

    /** Returns the epoch of the last frame in this node's journal, or 0 if it has no data or only part of a copy. */
    long epoch();

    /**
     * Returns the offset up to which this node has its shard's journal, or 0 if it has no data or only part of a copy.
     * While the node loads, this is the maximum that its files can have.
     */
    long offset();

    List<ReplicaProgress> connectedReplicas();

    /** Asks the replicas to report their offsets at once. Without this they do so about ten times a second. */
    void askReplicas();

    /**
     * Returns whether this node has had everything of the primary's journal up to some position since it follows that
     * primary.
     */
    boolean hasFollowed();

    /** Returns whether this node has deleted its data for a full sync that is still running, or was abandoned. */
    boolean isSyncUnfinished();

    Upstream upstream();
}
