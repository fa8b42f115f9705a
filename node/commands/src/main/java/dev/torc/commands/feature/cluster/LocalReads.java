package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ReplyGate;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.BooleanSetting;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A node's state and counters for {@code local-reads}. A replica's reads are linearizable by three rules:
 *
 * <ol>
 *   <li>A replica answers only under a <i>read lease</i> from its primary.
 *   <li>A write is <i>committed</i> when every replica that may hold a lease has applied it.
 *   <li>No node shows an uncommitted write, in a reply or by a later message.
 * </ol>
 *
 * <p>This is CRAQ (Terrace and Freedman, 2009) with the leases of Moraru et al. (2014). Thread-safe.
 */
public final class LocalReads {
    private static final StateKey<ServerState, LocalReads> KEY = new StateKey<>(LocalReads::new);

    private static final StateKey<Client, Boolean> ACCEPTS_STALE = new StateKey<>(_ -> true);

    /** HKEYS and HVALS must agree on the order of fields, and TOUCH is meant for the node that evicts. */
    private static final Set<String> PRIMARY_ONLY = Set.of("hkeys", "hvals", "touch");

    /** What became of a read at a replica's machine. */
    public enum Outcome {
        SERVED("Reads that this replica answered immediately"),
        WAITED("Reads that this node answered after waiting for a commit"),
        NO_LEASE("Reads sent to the primary because this replica had no read lease"),
        UNCOMMITTED("Reads sent to the primary because their key was being written"),
        EXPIRING("Reads sent to the primary because their key was about to expire"),
        SHIELDED("Reads sent to the primary because they may start a shielded load"),
        ORDERED("Reads sent to the primary behind their client's unanswered requests"),
        UNSUPPORTED("Reads sent to the primary because of their command, reply or client state");

        private final String description;

        Outcome(String description) {
            this.description = description;
        }

        /** Returns the counter's name in INFO. */
        public String field() {
            return "local_reads_" + name().toLowerCase(Locale.ROOT);
        }

        public String description() {
            return description;
        }
    }

    private final ServerState server;
    private final BooleanSetting setting;
    private final Map<Outcome, LongAdder> counts = new EnumMap<>(Outcome.class);
    private final List<Runnable> commitListeners = new CopyOnWriteArrayList<>();
    private final WaitList waiting = new WaitList();
    private volatile @Nullable LeasedCopy copy;

    /** Like {@link #copy}, but kept after its link has ended. */
    private volatile @Nullable LeasedCopy announced;

    private volatile long linkEndedNs;
    private volatile long watermarkNs;

    /**
     * False until the first lease since this node started or led. What it has counted before would distort the shares.
     */
    private volatile boolean countsAsReplica;

    /** The proxies' clients that have sent MONITOR. */
    private final Set<Client> monitors = ConcurrentHashMap.newKeySet();

    private LocalReads(ServerState server) {
        this.server = server;
        this.setting = server.settings().cluster.localReads;
        this.watermarkNs = server.nanoTime();
        server.whenForgotten(this::forget);
        for (Outcome outcome : Outcome.values()) {
            counts.put(outcome, new LongAdder());
        }
    }

    public static LocalReads of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Whether a replica can ever answer a command. Cursors and eviction state differ from node to node. */
    public static boolean supports(CommandSpec spec) {
        return spec.isReadonly()
                && spec.concernsKeys()
                && !spec.isBlocking()
                && !spec.mayTouchUnnamedKeys()
                && !spec.has(Trait.CHECKS_KEYS)
                && !spec.group().equals("scripting")
                && !spec.name().endsWith("scan")
                && !PRIMARY_ONLY.contains(spec.name())
                && !spec.fullName().startsWith("object|");
    }

    /** Whether this node, as a replica, needs a lease for reads. Its own setting or its primary's is enough. */
    public boolean isOn() {
        return announced != null || setting.isOn();
    }

    /** Lets a client read at this replica as if the setting were off, so that its scans never load the primary. */
    public static void acceptStale(Client client) {
        client.states().set(ACCEPTS_STALE, true);
    }

    public boolean isOnFor(Client client) {
        return isOn() && client.states().find(ACCEPTS_STALE) == null;
    }

    private void forget(Client client) {
        monitors.remove(client);
        client.states().set(ACCEPTS_STALE, null);
    }

    /** Whether this node, as a primary, should grant leases. */
    public boolean isWanted() {
        return setting.isOn();
    }

    /** Begins to track a link on which the primary announces leases; null if it does not, or this node leads. */
    public void track(@Nullable LeasedCopy next) {
        announced = next;
        copy = next;
    }

    /** Gives up the lease. This must precede any other link, because a new primary takes that link as proof. */
    public void linkEnded() {
        if (copy != null) {
            linkEndedNs = server.nanoTime();
            copy = null;
        }
    }

    /** Returns the copy with changes that another lease holder may lack, even if its link has just ended. */
    public @Nullable LeasedCopy unsettledCopy() {
        LeasedCopy last = announced;
        return last != null && (copy != null || server.nanoTime() - linkEndedNs < ReplyGate.READ_LEASE_WAIT_NS)
                ? last
                : null;
    }

    public @Nullable LeasedCopy copy() {
        return copy;
    }

    /** Takes the lease of a watermark, with a deadline for the monotonic clock and for the boot-time clock. */
    public void hold(long asOfNs, long topologyEpoch, long untilNs, long untilBootTimeMs) {
        if (copy instanceof LeasedCopy current) {
            if (!countsAsReplica) {
                countsAsReplica = true;
                resetCounters();
            }
            current.hold(asOfNs, topologyEpoch, untilNs, server.wallMs() + untilBootTimeMs - server.bootTimeMs());
        }
    }

    public boolean holdsLease() {
        return copy instanceof LeasedCopy current
                && server.cluster() instanceof Cluster cluster
                && current.isLeased(cluster.view().epoch(), server.nanoTime(), server.wallMs());
    }

    /** Returns why this replica holds no lease, as far as it can tell. */
    public String whyNoLease() {
        return copy == null
                ? "its primary is unreachable or has local-reads off"
                : "it has lagged, slots are moving, or a client runs MONITOR";
    }

    /** Notes that this replica has every write that was acknowledged before a time. */
    public void watermark(long asOfNs) {
        if (asOfNs != watermarkNs) {
            watermarkNs = asOfNs;
            waiting.release();
        }
    }

    boolean hasWritesUpTo(long ns) {
        return watermarkNs - ns > 0;
    }

    /**
     * Brings all reads to this primary while a proxy's client, which sees only one server, monitors it.
     *
     * @return false if the client is postponed until the leases have expired
     */
    public boolean suspendFor(Client monitor) {
        if (!ProxyConnections.includes(monitor)) {
            return true;
        }
        monitors.add(monitor);
        return server.replication().gate().readLeaseHolders() == 0
                || waiting.await(monitor, () -> false, ReplyGate.READ_LEASE_WAIT_NS / 1_000_000, server::nanoTime);
    }

    /** Whether this primary's heartbeats must renew no lease. */
    public boolean isSuspended() {
        return !monitors.isEmpty();
    }

    /** Takes the primary's commit position. */
    public void commit(long position) {
        if (copy instanceof LeasedCopy current) {
            current.commit(position);
            if (waiting.any()) {
                waiting.release();
            }
            commitListeners.forEach(Runnable::run);
        }
    }

    /** Adds a short action for each {@link #commit}. */
    public void onCommit(Runnable listener) {
        commitListeners.add(listener);
    }

    WaitList waiting() {
        return waiting;
    }

    void countWaitAtPrimary() {
        if (countsAsReplica) { // all event loops share its cache line
            countsAsReplica = false;
        }
        counter(Outcome.WAITED).increment();
    }

    public void resetCounters() {
        counts.values().forEach(LongAdder::reset);
    }

    public LongAdder counter(Outcome outcome) {
        return Objects.requireNonNull(counts.get(outcome));
    }
}
