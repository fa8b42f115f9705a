package dev.torc.commands.feature.maintenance;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Leads node-redis away from a node that has handed over, or whose shard has lost its last slots. Thread-safe.
 *
 * <p>After MOVED, node-redis asks the same node for CLUSTER SLOTS on a new connection. If that node leads no slots, it
 * destroys its connection there, and fails the commands on it. After SMIGRATED it moves these commands instead, reads
 * the last replies, and closes the connection. So such a node sends SMIGRATED with a connection's first MOVED, and lets
 * CLUSTER SLOTS wait until that connection is closed.
 *
 * <p>With {@code useReplicas}, node-redis needs no notice of a hand-over, and raises an error if one names a node that
 * it knows as a replica. The old primary cannot see this option, but the replicas can: they get READONLY. They send an
 * empty SMIGRATED ahead, with the number of the real one. The client drops a notice whose number it has had.
 */
public final class HandOverNotices implements AdmissionCheck {
    private static final StateKey<ServerState, HandOverNotices> KEY = new StateKey<>(HandOverNotices::new);

    /**
     * How long CLUSTER SLOTS waits at most. The client connects to the new primary meanwhile, even if it loses a
     * packet.
     */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * A client has dropped its notice if it sends so many rounds of commands while CLUSTER SLOTS waits. One late round
     * proves nothing: a client that was held up writes before it reads.
     */
    private static final int ROUNDS_MAX = 4;

    /** Commands within this time count as one round. */
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Clients are taken to know the new primary when nobody has been redirected for this long. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long such clients can delay a shutdown in all. */
    private static final long DELAY_NS_MAX = TimeUnit.SECONDS.toNanos(6);

    /** A connection that has had the real notice, and is expected to close. */
    private static final class Departure {
        final String host;
        boolean isAwaited;
        int rounds;
        long roundBeganNs;

        Departure(Client client) {
            host = hostOf(client);
        }

        /** Counts a command, and returns whether the client has shown that it stays. */
        boolean staysAfterCommand(long nowNs) {
            if (isAwaited && nowNs - roundBeganNs >= ROUND_NS) {
                roundBeganNs = nowNs;
                rounds++;
            }
            return rounds >= ROUNDS_MAX;
        }
    }

    private final ServerState server;

    /** The connections of node-redis that have asked for notices, and have not had the real one. */
    private final Set<Client> listeners = new HashSet<>();

    private final Map<Client, Departure> departures = new HashMap<>();
    private final WaitList waiting = new WaitList();

    /** This node's shard and its slots, as they were when it last had some. */
    private ClusterView.@Nullable Shard shard;

    private SlotSet slots = SlotSet.NONE;
    private boolean isEmptied;
    private long shownEpoch;
    private boolean leads;
    private volatile boolean hasLed;

    /** When this node ceased to lead, or last redirected a client since. */
    private volatile long redirectedNs;

    /** When clients first delayed a shutdown since this node's role changed. */
    private OptionalLong delayBeganNs = OptionalLong.empty();

    private HandOverNotices(ServerState server) {
        this.server = server;
        server.whenForgotten(this::forget);
    }

    public static HandOverNotices of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Notes a new topology, before commands see it. */
    public synchronized void show(ClusterView next) {
        ClusterView.Shard mine = next.myShard();
        BitSet owned = new BitSet(Slots.COUNT);
        if (mine != null) {
            next.slots(next.shards().indexOf(mine)).forEach(range -> owned.set(range.first(), range.last() + 1));
        }
        shownEpoch = next.epoch();
        isEmptied = owned.isEmpty();
        boolean led = leads;
        leads = next.isPrimary() && !isEmptied;
        if (led != leads) {
            redirectedNs = server.nanoTime();
            hasLed = led;
            delayBeganNs = OptionalLong.empty();
        }
        if (mine == null || isEmptied) {
            return;
        }
        slots = SlotSet.of(owned);
        boolean isNewEpoch = shard == null || number(shard, 0) != number(mine, 0);
        shard = mine;
        if (isNewEpoch) {
            listeners.forEach(this::sendAhead);
        }
    }

    // ---- clients that read from replicas

    /** Uses up the numbers of the shard's present epoch and of its next one. */
    private void sendAhead(Client client) {
        if (shard == null || !client.readOnly() || client.protocol() != 3) {
            return;
        }
        for (int ahead = 0; ahead <= 1; ahead++) {
            // SMIGRATING comes first, because node-redis counts beginnings and ends.
            client.connection().push(Notices.slotsMigrating(number(shard, ahead), SlotSet.NONE));
            client.connection().push(Notices.slotsMigrated(number(shard, ahead), "", Map.of()));
        }
    }

    /** Returns a number that all nodes of a shard agree on. It is above those of moves, and exact in JavaScript. */
    private static long number(ClusterView.Shard shard, int epochsAhead) {
        return 1L << 52 | Integer.toUnsignedLong(shard.id().hashCode()) << 20 | (shard.epoch() + epochsAhead) & 0xFFFFF;
    }

    // ---- clients that take this node for a primary

    /** Notes that a client gets MOVED. */
    public void redirected(Client client, ClusterView view) {
        if (hasLed) {
            redirectedNs = server.nanoTime();
        }
        if (isNodeRedis(client) && client.protocol() == 3) {
            tell(client, view);
        }
    }

    /**
     * Returns whether this node is handing over, or clients still take it for the primary. It should neither stop nor
     * take its last snapshot then: they send commands here until they have read the topology, and would time out.
     */
    public synchronized boolean delaysShutdown() {
        long nowNs = server.nanoTime();
        boolean areLeaving = leads && server.pause().isOnForFailover(server.wallMs())
                || hasLed && nowNs - redirectedNs < QUIET_NS
                || departures.values().stream().anyMatch(departure -> departure.isAwaited);
        if (areLeaving && delayBeganNs.isEmpty()) {
            delayBeganNs = OptionalLong.of(nowNs);
        }
        return areLeaving && nowNs - delayBeganNs.getAsLong() < DELAY_NS_MAX;
    }

    /** Lets the server stop without waiting for any client. */
    public synchronized void skipDelay() {
        delayBeganNs = OptionalLong.of(server.nanoTime() - DELAY_NS_MAX);
    }

    private synchronized void tell(Client client, ClusterView view) {
        Departure departure = departures.get(client);
        if (departure != null) {
            if (departure.staysAfterCommand(server.nanoTime())) {
                stopAwaiting(client);
            }
            return;
        }
        boolean isLeft = view.isPrimary() ? isEmptied : !client.readOnly();
        // The client's handler fails at a slot without an owner.
        if (!isLeft
                || !SlotNotices.canName(server, client)
                || view.epoch() != shownEpoch
                || shard == null
                || !view.isOk()
                || !listeners.remove(client)) {
            return;
        }
        SlotNotices notices = new SlotNotices(server, view, slots);
        long number = isEmptied ? notices.number() : number(shard, 0);
        departures.put(client, new Departure(client));
        client.connection().push(Notices.slotsMigrating(number, slots));
        client.connection().push(notices.naming(client, number));
    }

    @Override
    public boolean appliesTo(CommandSpec spec) {
        return spec.fullName().equals("cluster|slots");
    }

    /** Holds CLUSTER SLOTS while its client has a departing connection. Only the host shows which belong together. */
    @Override
    public synchronized Verdict check(Call call, long hash, Context context) {
        Client client = call.client();
        if (departures.isEmpty() || !isNodeRedis(client) || departures.containsKey(client)) {
            return Verdict.RUN;
        }
        String host = hostOf(client);
        boolean holds = false;
        for (Map.Entry<Client, Departure> entry : departures.entrySet()) {
            if (entry.getValue().host.equals(host)) {
                holds = true;
                await(entry.getKey(), entry.getValue(), client);
            }
        }
        if (holds) {
            waiting.add(client);
        }
        return holds ? Verdict.WAIT : Verdict.RUN;
    }

    private void await(Client leaving, Departure departure, Client asking) {
        if (!departure.isAwaited) {
            departure.isAwaited = true;
            departure.roundBeganNs = server.nanoTime();
            asking.connection().schedule(() -> stopAwaiting(leaving), WAIT_NS);
        }
    }

    private synchronized void stopAwaiting(Client leaving) {
        if (departures.remove(leaving) != null) {
            redirectedNs = server.nanoTime(); // a node that stops must still answer those who waited
            waiting.release();
        }
    }

    static boolean isNodeRedis(Client client) {
        return client.libraryName().startsWith("node-redis");
    }

    private static String hostOf(Client client) {
        String address = client.connection().remoteAddress();
        return address.substring(0, address.lastIndexOf(':'));
    }

    // ---- who listens

    synchronized void add(Client client) {
        if (isNodeRedis(client) && listeners.add(client)) {
            sendAhead(client);
        }
    }

    synchronized void forget(Client client) {
        listeners.remove(client);
        stopAwaiting(client);
    }
}
