package dev.torc.commands.feature.hosting;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.blocking.WatchGate;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.store.Keyspace;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What a node's hosted sessions share, and their admission checks. Thread-safe. */
public final class HostedSessions {
    private static final StateKey<ServerState, HostedSessions> KEY = new StateKey<>(HostedSessions::new);

    private static final Verdict ELSEWHERE = Verdict.refuse("TRYAGAIN this node is not the only primary");
    private static final Verdict.Refuse UNCERTAIN = new Verdict.Refuse(
            "UNCERTAIN the command may or may not have been executed: the connection to the primary was lost", true);

    /** Groups and commands that are not flagged read-only, but change nothing outside of their session. */
    private static final Set<String> REPEATABLE = Set.of(
            "connection",
            "transactions",
            "info",
            "time",
            "role",
            "wait",
            "waitaof",
            "config|get",
            "script|load",
            "script|exists");

    /** By this time after a planned failover has begun, all sessions have left. */
    private static final long HANDOVER_NS = 10_000_000_000L;

    private final ServerState server;
    private final AtomicLong lastId = new AtomicLong();
    private final AtomicInteger subscribers = new AtomicInteger();
    private final AtomicInteger movingSubscribers = new AtomicInteger();
    private volatile boolean isUsed;
    private volatile long handoverNs;
    private volatile int portDistance;
    private volatile int replicaPortDistance;

    private HostedSessions(ServerState server) {
        this.server = server;
        this.handoverNs = server.nanoTime() - HANDOVER_NS;
    }

    public static HostedSessions of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Turns the checks on, before the first session's first command. */
    public synchronized void use() {
        if (!isUsed) {
            isUsed = true;
            server.featureSwitched();
        }
    }

    /** Returns a client id from the clock, so that a session can keep it on another node. It is below 2^53. */
    public long nextId() {
        return lastId.accumulateAndGet(server.wallMs() * 1000, (last, now) -> Math.max(last + 1, now));
    }

    /** Returns the number of hosted sessions with subscriptions. */
    public AtomicInteger subscribers() {
        return subscribers;
    }

    /** Returns how many of the subscribers have departed, and are on their way to the next primary. */
    public AtomicInteger movingSubscribers() {
        return movingSubscribers;
    }

    /** Whether sessions belong here: this node is the primary of its cluster's only shard. */
    public boolean areAtHome() {
        return server.cluster() instanceof Cluster cluster && isOnlyPrimary(cluster.view());
    }

    private static boolean isOnlyPrimary(ClusterView view) {
        return view.isPrimary() && view.shards().size() == 1;
    }

    /** Notes that this primary begins a planned failover. */
    public void noteHandover() {
        handoverNs = server.nanoTime();
    }

    /** Notes that a client leaves, and may publish, ahead of some subscribers. */
    public void noteOvertaking() {
        handoverNs = server.nanoTime() - HANDOVER_NS;
    }

    /** Whether clients may have published at another primary without waiting for this node's subscribers. */
    public boolean areSubscribersBehind() {
        return server.cluster() instanceof Cluster cluster
                && !cluster.view().isPrimary()
                && server.nanoTime() - handoverNs >= HANDOVER_NS;
    }

    /** Sets what to add to any node's port to get its proxy's usual port, and the one that reports a replica. */
    public void portDistances(int usual, int replica) {
        portDistance = usual;
        replicaPortDistance = replica;
    }

    /**
     * Returns the port at which a client can use a node's machine. The applications' password works only at proxies.
     */
    public int portFor(Client client, int nodePort, boolean isReplica) {
        return nodePort != 0 && client.hosted() instanceof HostedClient hosted && hosted.isApplication()
                ? nodePort + (isReplica ? replicaPortDistance : portDistance)
                : nodePort;
    }

    /** Whether a failover has lost a write that was acknowledged to a client. */
    public boolean hasLostWrites(HostedClient client) {
        return client.lastWriteEpoch() != client.epoch()
                && server.replication().isLost(client.lastWriteEpoch(), client.lastWritePosition());
    }

    /**
     * Returns the check that keeps even keyless commands from running on another node than the only primary. It exempts
     * those that may run beside a script, because they cannot wait.
     */
    public AdmissionCheck role() {
        return checking((call, hosted, _) -> {
            ClusterView view = Objects.requireNonNull(server.cluster()).view();
            // A subscriber that moves would get a message here, and again when it is relayed to the next primary.
            if (!isOnlyPrimary(view) && !call.spec().isAllowBusy() && !mayFinishWatch(call, view)
                    || call.spec().has(Trait.PUBLISHES) && server.keyspace().isHeld(Keyspace.Hold.HANDOVER)) {
                return ELSEWHERE;
            }
            if (view.myShard() instanceof ClusterView.Shard shard) {
                hosted.epoch(shard.epoch());
            }
            return Verdict.RUN_REPEATS;
        });
    }

    /** A new shard begins without slots, so a session can still get from WATCH to EXEC before it ends. */
    private boolean mayFinishWatch(Call call, ClusterView view) {
        return view.isPrimary()
                && view.shardsWithSlots() == 1
                && WatchGate.of(server).awaits(call.client());
    }

    /** Returns the check that keeps a write from running twice after a session was lost. */
    public AdmissionCheck repeats() {
        return checking((call, hosted, context) -> {
            if (!hosted.isInDoubt() || isRepeatable(call, context)) {
                return Verdict.RUN_REPEATS;
            }
            if (context.isRequest() && call.spec().isBlocking()) {
                hosted.hangUp(); // idle job workers reconnect when Redis dies, but exit on an unknown error
                return Verdict.WAIT;
            }
            return UNCERTAIN;
        });
    }

    private static boolean isRepeatable(Call call, AdmissionCheck.Context context) {
        CommandSpec spec = call.spec();
        if (context.isRequest() && call.client().transaction() instanceof Transaction transaction) {
            return !spec.name().equals("exec") || !transaction.isAborted(); // its lost commands may have written
        }
        return isRepeatable(spec);
    }

    /** Whether a command changes nothing outside of its session. For EXEC, that depends on the queued commands. */
    public static boolean isRepeatable(CommandSpec spec) {
        return spec.isReadonly()
                || spec.changesSubscriptions()
                || REPEATABLE.contains(spec.group())
                || REPEATABLE.contains(spec.fullName());
    }

    /** Returns the refusal that a hosted client gets. It knows no redirects, and its EXEC may have run before. */
    public static Verdict.Refuse reword(Verdict.Refuse refusal, HostedClient client, CommandSpec spec) {
        if (client.isInDoubt() && spec.name().equals("exec")) {
            client.noteUncertainExec();
            return UNCERTAIN;
        }
        return refusal.equals(ELSEWHERE) || ErrorKind.of(refusal.error()) == ErrorKind.REDIRECT
                ? new Verdict.Refuse("ERR not executed: the primary is changing", false)
                : refusal;
    }

    /** Returns the check of {@link ApplicationCommands}. */
    public AdmissionCheck applications(Users users) {
        return new AdmissionCheck() {
            @Override
            public boolean isOn() {
                return isUsed || users.requiresAdminPassword();
            }

            @Override
            public Verdict check(Call call, long hash, Context context) {
                return users.isApplication(call.client()) ? ApplicationCommands.check(call) : Verdict.RUN_REPEATS;
            }

            @Override
            public boolean appliesTo(CommandSpec spec) {
                return spec.has(CommandFlag.ADMIN);
            }
        };
    }

    private interface Rule {
        Verdict check(Call call, HostedClient client, AdmissionCheck.Context context);
    }

    private AdmissionCheck checking(Rule rule) {
        return new AdmissionCheck() {
            @Override
            public boolean isOn() {
                return isUsed;
            }

            @Override
            public Verdict check(Call call, long hash, Context context) {
                return call.client().hosted() instanceof HostedClient hosted
                        ? rule.check(call, hosted, context)
                        : Verdict.RUN_REPEATS;
            }
        };
    }
}
