package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.cluster.LocalReads.Outcome;
import dev.torc.protocol.reply.Errors;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a replica may answer a read under {@link LocalReads}. It decides with the keys locked, so the values
 * are those of a moment at which the lease was valid, however long the process pauses afterwards. One per event loop.
 */
public final class LeasedReads {
    private static final StateKey<Call, LeasedReads> KEY = new StateKey<>(LeasedReads::new);

    /** The topic of a {@link Wait} for the primary's reply. */
    public static final Object FORWARDED = new Object();

    /** A commit takes one round trip, unless another replica has failed. */
    private static final long WAIT_MS = 20;

    /** A key that is written all the time may never be found committed. */
    private static final int WAITS_MAX = 2;

    private final Call call;
    private final ServerState server;
    private final LocalReads reads;
    private final Key key = new Key();
    private @Nullable Client portClient;
    private BiPredicate<Call, Key> isShielded = (_, _) -> false;
    private Outcome portOutcome = Outcome.UNSUPPORTED;
    private long neededPosition;
    private BooleanSupplier forward = () -> false;

    private LeasedReads(Call call) {
        this.call = call;
        this.server = call.server();
        this.reads = LocalReads.of(server);
    }

    public static LeasedReads of(Call call) {
        return call.states().get(KEY);
    }

    /**
     * Names the client by which this process's proxy tries reads. They are postponed instead of waiting or being
     * redirected, and the proxy then forwards them.
     *
     * @param needsShield whether only the primary's shield can answer for a key
     */
    public void servePort(Client client, BiPredicate<Call, Key> needsShield) {
        portClient = client;
        isShielded = needsShield;
    }

    /** Sets what has the primary answer the call's read, and returns false if that fails. */
    public void forwardBy(BooleanSupplier forwarder) {
        forward = forwarder;
    }

    private boolean isForwarded() {
        return Wait.find(call.client(), FORWARDED) != null;
    }

    /** Counts a read once, although a forwarded one is checked again when its reply arrives. */
    private void count(Outcome outcome) {
        if (!isForwarded()) {
            reads.counter(outcome).increment();
        }
    }

    /** Returns the decision about the proxy's last read, which is not counted yet. */
    public Outcome takePortOutcome() {
        Outcome outcome = portOutcome;
        portOutcome = Outcome.UNSUPPORTED;
        return outcome;
    }

    /** Whether a replica may admit the call's read. Nothing can be redirected halfway through a transaction. */
    public boolean admits() {
        Client client = call.client();
        if (!needsLease(client) || client.transaction() == null && !client.inExec() && isSupported()) {
            return true;
        }
        count(Outcome.UNSUPPORTED);
        return false;
    }

    /**
     * Whether to redirect a read that could otherwise get LOADING, MASTERDOWN or an endless MOVED, which client
     * libraries throw. A proxy still gets those, and avoids the replica for a while.
     */
    public boolean isOutOfService(boolean isTooOld) {
        Client client = call.client();
        boolean isOut = reads.isOnFor(client)
                && (isTooOld || reads.copy() == null || server.replication().isLoading())
                && !ProxyConnections.includes(client);
        if (isOut) {
            count(Outcome.NO_LEASE);
        }
        return isOut;
    }

    private boolean needsLease(Client client) {
        return reads.isOnFor(client) || ProxyConnections.needsLease(client);
    }

    private boolean isSupported() {
        Locking locking = server.commands().locking(call.spec());
        return LocalReads.supports(call.spec()) && (locking == Locking.KEY || locking == Locking.KEYS);
    }

    /** Returns whether a READONLY client's command may run under its locks. If not, it is answered or postponed. */
    public boolean mayRun() {
        Client client = call.client();
        boolean isOfPort = client.equals(portClient);
        if (!(isOfPort || needsLease(client)) || !(server.cluster() instanceof Cluster cluster)) {
            return true;
        }
        ClusterView view = cluster.view();
        LeasedCopy copy = reads.copy();
        if (isOfPort) {
            portOutcome = isSupported() ? decide(view, copy, true) : Outcome.UNSUPPORTED;
            if (portOutcome != Outcome.SERVED) {
                Wait.begin(client, this).postpone();
            }
            return portOutcome == Outcome.SERVED;
        }
        if (!server.keyspace().isHeld(Keyspace.Hold.REPLICA)
                || client.inExec()
                || !isSupported()
                || call.keys().count() == 0) {
            return true;
        }
        if (isForwarded()) {
            leaveToPrimary(view);
            return false;
        }
        // A proxy that has not heard of the setting may have sent this read past its client's write.
        Outcome outcome = ProxyConnections.isOutdated(server, client) ? Outcome.ORDERED : decide(view, copy, false);
        Wait<Integer> last = Wait.find(client, this);
        if (outcome == Outcome.UNCOMMITTED
                && (last == null || last.state() < WAITS_MAX && last.interruption() == null)) {
            return awaitCommit(Objects.requireNonNull(copy), last == null ? 1 : last.state() + 1) && mayRun();
        }
        boolean isCounted = outcome == Outcome.SERVED && client.hasAwaitedValues() && hasOneKey();
        if (!isCounted) {
            reads.counter(outcome == Outcome.SERVED && last != null ? Outcome.WAITED : outcome)
                    .increment();
        }
        if (outcome != Outcome.SERVED) {
            leaveToPrimary(view);
        }
        return outcome == Outcome.SERVED;
    }

    private void leaveToPrimary(ClusterView view) {
        if (!forward.getAsBoolean()) {
            call.reply().error(redirect(view, homeOf(call.key(call.keys().position(0), key))));
        }
    }

    private Outcome decide(ClusterView view, @Nullable LeasedCopy copy, boolean isOfPort) {
        long nowNs = server.nanoTime();
        if (copy == null || !copy.isLeased(view.epoch(), nowNs, call.nowMs())) {
            return Outcome.NO_LEASE;
        }
        long latestMs = Math.max(call.nowMs(), copy.primaryWallMs(nowNs));
        KeyPositions keys = call.keys();
        neededPosition = 0;
        for (int i = 0; i < keys.count(); i++) {
            Partition partition = call.partition(call.key(keys.position(i), key));
            if (!view.has(homeOf(key))) {
                return Outcome.NO_LEASE;
            }
            long record = partition.findDeadOrAlive(call.db(), key);
            if (record != 0 && partition.hasExpiredPart(record, latestMs)) {
                return Outcome.EXPIRING;
            }
            if (record != 0 && Record.isOffloaded(record) && mayBeLost(record)) {
                return Outcome.UNSUPPORTED;
            }
            if (record == 0
                    && (server.settings().server.keyspaceEvents.value() & KeyspaceEventsSetting.KEY_MISS) != 0) {
                return Outcome.UNSUPPORTED; // the subscribers are at the primary
            }
            if (isOfPort && isShielded.test(call, key)) {
                return Outcome.SHIELDED;
            }
            neededPosition = Math.max(neededPosition, copy.lastChange(key.hash(), record != 0));
        }
        return copy.isCommitted(neededPosition) ? Outcome.SERVED : Outcome.UNCOMMITTED;
    }

    /**
     * A handler would report a value that this node's SSD has lost as missing. So it may meet an offloaded value only
     * if it needs no value, or will be postponed for the fetch and checked again.
     */
    private boolean mayBeLost(long record) {
        return Objects.requireNonNull(server.keyspace().ssd()).isLost(record)
                || !call.spec().has(Trait.NO_VALUES)
                        && (!hasOneKey() || call.client().hasAwaitedValues());
    }

    private boolean hasOneKey() {
        return server.commands().locking(call.spec()) == Locking.KEY;
    }

    private int homeOf(Key of) {
        return server.keyspace().homes().of(call.db(), of);
    }

    /** Returns false if the command is postponed. */
    private boolean awaitCommit(LeasedCopy copy, int attempt) {
        long position = neededPosition;
        BooleanSupplier isCommitted =
                position == Long.MAX_VALUE ? copy.commitOfAll() : () -> copy.isCommitted(position);
        Wait<Integer> wait = Wait.begin(call.client(), this, attempt).timeout(WAIT_MS, server::nanoTime);
        return reads.waiting().await(wait, isCommitted);
    }

    /** Returns an ASK error. After MOVED, clients would reload the topology and choose a replica again. */
    public String redirect(ClusterView view, int slot) {
        if (!(view.owner(slot) instanceof ClusterView.Shard shard)) {
            return Errors.SLOT_NOT_SERVED.text();
        }
        ClusterEndpoints endpoints = new ClusterEndpoints(server.settings().cluster, call.client());
        // Clients follow only the address, and ioredis 5 retries a pipeline only if all its errors are identical.
        int firstSlot = view.firstSlotOfOwner(slot);
        return "ASK " + firstSlot + " " + endpoints.redirectTo(shard.primary());
    }

    /** Counts a read whose reply this primary holds until a commit. */
    public void countWaitAtPrimary() {
        reads.countWaitAtPrimary();
    }
}
