package dev.torc.commands.feature.maintenance;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.hashing.SlotSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients of the times in which commands wait for maintenance, and where they go on afterwards. Thread-safe.
 *
 * <p>Each notice of a beginning is followed by exactly one notice of its end. Some clients count these notices, and
 * others take the first end for the end of all. So causes that overlap share one window, which has the name of the
 * first. If slots may leave, SMIGRATING and SMIGRATED lie just inside the window, because Lettuce knows only the outer
 * pair.
 *
 * <p>MOVING sends a client to a replica before that leads. There the client is an <em>arrival</em>: its commands on
 * keys wait until the replica has all writes and accepts new ones. If the failover is given up, arrivals are sent back.
 * One that comes too late for that is sent back with its first write, so that readers of the replica stay.
 */
public final class Maintenance implements AdmissionCheck {
    private static final StateKey<ServerState, Maintenance> KEY = new StateKey<>(Maintenance::new);

    /**
     * A window ends after this time at the latest. Clients replace their time-outs by ten seconds meanwhile, even if
     * they had none. A longer window would make them give up a command that waits for a key.
     */
    private static final long WINDOW_SECONDS_MAX = 8;

    /** For so long Lettuce and redis-py open connections to the address in MOVING, and then to their own again. */
    private static final long MOVING_SECONDS = 15;

    /** For so long after its handshake, an idle node-redis may still give notices to a second client object. */
    private static final long HANDSHAKE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Why commands wait. */
    public enum Cause {
        FAILOVER("FAILING_OVER", "FAILED_OVER"),
        MOVE("MIGRATING", "MIGRATED");

        private final String beginning;
        private final String end;

        Cause(String beginning, String end) {
            this.beginning = beginning;
            this.end = end;
        }
    }

    /** @param number of the notices of its beginning; that of its end is the next one */
    private record Window(Cause cause, SlotSet slots, long number, long endNs) {}

    private final ServerState server;
    private final Map<Client, Listener> listeners = new HashMap<>();
    private final Set<Cause> causes = EnumSet.noneOf(Cause.class);

    /** The clients that have heard of the window's beginning, and whether they have heard of its slots. */
    private final Map<Client, Boolean> told = new HashMap<>();

    /** The arrivals, and the time from which each can follow MOVING. */
    private final Map<Client, Long> arrivals = new HashMap<>();

    private final WaitList waiting = new WaitList();
    private volatile boolean expectsArrivals;
    private volatile boolean hasHadArrivals;

    /** The primary to which arrivals were last sent back. Clients that come until {@link #lateUntilNs} are arrivals. */
    private @Nullable Destination back;

    private long lateUntilNs;
    private @Nullable Window window;
    private long nextNumber = 1;

    private Maintenance(ServerState server) {
        this.server = server;
        server.whenForgotten(this::forget);
    }

    public static Maintenance of(ServerState server) {
        return server.states().get(KEY);
    }

    // ---- windows

    /** Notes whether a cause holds. The beginning must be noted before commands begin to wait. */
    public synchronized void note(Cause cause, boolean holds) {
        if (holds) {
            begin(cause, SlotSet.NONE);
        } else if (causes.remove(cause) && causes.isEmpty()) {
            end();
        }
    }

    /** Notes that a cause holds by which these slots may leave. Commands must see their new owner before it ends. */
    public synchronized void begin(Cause cause, SlotSet slots) {
        if (causes.add(cause) && window == null) {
            long endNs = server.nanoTime() + TimeUnit.SECONDS.toNanos(WINDOW_SECONDS_MAX);
            window = new Window(cause, slots, nextNumber, endNs);
            nextNumber += 2;
            listeners.keySet().forEach(this::tell);
        }
    }

    /** Ends the window, if there is one. A server that stops must call this while its clients are connected. */
    public synchronized void end() {
        tellEnd(List.copyOf(told.keySet()));
        window = null;
    }

    private void tell(Client client) {
        Window open = window;
        if (open == null || client.protocol() != 3 || told.containsKey(client)) {
            return;
        }
        long leftNs = Math.max(0, open.endNs - server.nanoTime());
        long seconds = Math.ceilDiv(leftNs, TimeUnit.SECONDS.toNanos(1));
        boolean withSlots = !open.slots.isEmpty() && SlotNotices.suit(server, client);
        ClientConnection connection = client.connection();
        connection.push(Notices.beginning(open.cause.beginning, open.number, seconds));
        if (withSlots) {
            connection.push(Notices.slotsMigrating(open.number, open.slots));
        }
        if (told.isEmpty()) {
            connection.onLoop(() -> connection.schedule(() -> expire(open), leftNs));
        }
        told.put(client, withSlots);
    }

    private synchronized void expire(Window old) {
        if (old.equals(window)) {
            end();
        }
    }

    private void tellEnd(List<Client> clients) {
        Window open = window;
        if (open == null) {
            return;
        }
        SlotNotices slots = told.containsValue(true) ? new SlotNotices(server, open.slots) : null;
        for (Client client : clients) {
            Boolean withSlots = told.remove(client);
            if (withSlots != null && client.protocol() == 3) {
                if (withSlots && slots != null) {
                    client.connection().push(slots.migrated(client, open.number + 1));
                }
                client.connection().push(Notices.end(open.cause.end, open.number + 1));
            }
        }
    }

    // ---- clients that leave

    /** Keeps a client from being sent to another server. An operator's next command may be SHUTDOWN. */
    public synchronized void keep(Client client) {
        listeners.computeIfPresent(client, (key, listener) -> listener.staying());
    }

    /** Returns the clients that can follow MOVING to this server. */
    public synchronized List<Client> whoCanMove(Destination to) {
        return listeners.values().stream()
                .filter(listener -> listener.canMove(to))
                .map(Listener::client)
                .toList();
    }

    /** Sends MOVING to those of the clients that can follow it. It is their last notice, so their window ends first. */
    public synchronized List<Client> move(List<Client> clients, Destination to) {
        List<Client> moved = clients.stream()
                .filter(client -> listeners.get(client) instanceof Listener listener && listener.canMove(to))
                .toList();
        tellEnd(moved);
        long number = nextNumber++;
        for (Client client : moved) {
            listeners.remove(client);
            client.connection().push(Notices.moving(number, MOVING_SECONDS, to.toString()));
        }
        return moved;
    }

    // ---- clients that arrive

    /** Takes all clients for arrivals that ask for notices from now on. */
    public synchronized void expectArrivals() {
        expectsArrivals = true;
        note(Cause.FAILOVER, true);
    }

    /**
     * Lets the arrivals go on.
     *
     * @param primary the server to which they return, or null if this server leads
     */
    public synchronized void releaseArrivals(@Nullable Destination primary) {
        long nowNs = server.nanoTime();
        back = primary;
        lateUntilNs = nowNs + TimeUnit.SECONDS.toNanos(MOVING_SECONDS);
        if (primary == null) {
            arrivals.clear();
        } else {
            List<Client> settled = arrivals.entrySet().stream()
                    .filter(arrival -> nowNs - arrival.getValue() >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
            move(settled, primary);
            settled.forEach(arrivals::remove);
        }
        expectsArrivals = false;
        waiting.release();
        note(Cause.FAILOVER, false);
    }

    @Override
    public boolean isOn() {
        return hasHadArrivals;
    }

    /**
     * Holds an arrival's commands on keys. The client hears of the window only now, because node-redis makes its
     * handshake with a second client object, which would keep the notice.
     */
    @Override
    public Verdict check(Call call, long hash, Context context) {
        if (!call.client().isArrival() || !call.spec().concernsKeys()) {
            return Verdict.RUN_REPEATS;
        }
        boolean writes = server.commands().mayWrite(call);
        return (writes || expectsArrivals) && holdsOrSendsBack(call.client(), writes) ? Verdict.WAIT : Verdict.RUN;
    }

    private synchronized boolean holdsOrSendsBack(Client client, boolean writes) {
        if (expectsArrivals && arrivals.containsKey(client)) {
            arrivals.put(client, server.nanoTime());
            tell(client);
            waiting.add(client);
            return true;
        }
        if (writes) {
            client.isArrival(false);
            if (arrivals.remove(client) != null && back != null && isPrimary(back)) {
                move(List.of(client), back);
            }
        }
        return false;
    }

    private boolean isPrimary(Destination other) {
        Replication.Primary primary = server.replication().primary();
        return primary != null && primary.host().equals(other.host()) && primary.port() == other.port();
    }

    // ---- who listens

    synchronized void add(Client client, String endpointType) {
        listeners.put(client, new Listener(client, endpointType));
        long nowNs = server.nanoTime();
        if (expectsArrivals || back != null && nowNs - lateUntilNs < 0) {
            arrivals.put(client, nowNs + (HandOverNotices.isNodeRedis(client) ? HANDSHAKE_NS : 0));
            client.isArrival(true);
            hasHadArrivals = true;
            server.featureSwitched();
        }
        if (!expectsArrivals) {
            tell(client);
        }
    }

    /** Notes that a client's SELECT has changed its database. That may be a part of its handshake. */
    public void selected(Client client) {
        if (Listener.isRedisPy(client)) {
            synchronized (this) {
                listeners.computeIfPresent(client, (key, listener) -> listener.afterSelect());
            }
        }
    }

    synchronized void remove(Client client) {
        tellEnd(List.of(client));
        forget(client);
    }

    private synchronized void forget(Client client) {
        listeners.remove(client);
        told.remove(client);
        arrivals.remove(client);
    }
}
