package dev.torc.server.session;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.feature.connection.ClientList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Closes the clients that take most memory, first those that do not read it, while all clients together take too much:
 * more than {@code maxmemory-clients}, or most of {@code network-memory}. So a greedy client goes before a modest one
 * is refused a buffer. CLIENT NO-EVICT protects from the first limit only; otherwise such a client could take all
 * buffers.
 *
 * <p>Every loop checks the alarm at the end of every turn and once a second. Only then is the sum over all clients
 * taken.
 */
public final class ClientEviction {
    /** The least limit. A smaller one would leave no client that could raise it; Redis has the same. */
    private static final long LIMIT_MIN = 128 << 10;

    /** How long to wait after an eviction: the closed clients may still have their buffers. */
    private static final long LOOK_AGAIN_NS = 10_000_000;

    /** How long to wait for another thread that closes clients. */
    private static final long LOOK_MS = 2;

    /** How often the sum is taken without an alarm. */
    private static final long LOOK_ANYWAY_NS = 500_000_000;

    /** After so long without a byte from or to it, a client counts as standing still. */
    private static final long STILL_MS = 50;

    /** How much larger than another a client must be that goes on, to be closed before one that stands still. */
    private static final int GOING_ON_FACTOR = 4;

    /** A client with more requests behind its unread replies would soon take that much more. */
    private static final int ASKING_AHEAD_FACTOR = 4;

    private record Candidate(Client client, long bytes, long weight) {}

    private final ServerState server;
    private final NetworkMemory.Budget budget;
    private final ReentrantLock looking = new ReentrantLock();

    /** Clients that were told to go and still have so many bytes of buffers. */
    private final Map<Client, Long> leaving = new ConcurrentHashMap<>();

    private volatile long limit = Long.MAX_VALUE;
    private volatile long networkLimit = Long.MAX_VALUE;
    private volatile long lookAgainNs;

    public ClientEviction(ServerState server, NetworkMemory.Budget budget) {
        this.server = server;
        this.budget = budget;
        this.lookAgainNs = server.nanoTime();
        budget.relief(this::look);
    }

    /** Reads the settings, and evicts at once if a limit was lowered. */
    public void settingsChanged() {
        long network = server.settings().network.networkMemory.longValue();
        budget.limit(network);
        long clients = server.settings()
                .network
                .maxMemoryClients
                .bytesOf(server.settings().memory.maxMemory.longValue());
        networkLimit = network - network / 4;
        limit = clients == 0 ? networkLimit : Math.min(networkLimit, Math.max(clients, LIMIT_MIN));
        budget.alarm(limit);
        lookAgainNs = server.nanoTime();
        look();
    }

    /** Evicts clients if needed; from any thread. */
    void relieve() {
        if (budget.isAlarming() && server.nanoTime() - lookAgainNs >= 0) {
            look();
        }
    }

    /**
     * Evicts clients without an alarm, because subscriptions and watched keys raise none. Each event loop calls it each
     * second.
     */
    void watch() {
        boolean isLimited = limit < networkLimit;
        if (isLimited && server.nanoTime() - lookAgainNs >= LOOK_ANYWAY_NS) {
            look();
        } else {
            relieve();
        }
    }

    /** Returns whether clients were looked at, by this thread or another. */
    private boolean look() {
        if (looking.isHeldByCurrentThread()) {
            return false;
        }
        try {
            if (!looking.tryLock(LOOK_MS, TimeUnit.MILLISECONDS)) {
                return false; // never for long: the caller may hold a partition that the other thread needs
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            evict();
            return true;
        } finally {
            looking.unlock();
        }
    }

    /** Notes that a client's buffers are free. The client must have left the server's list before. */
    void closed(Client client) {
        Long bytes = leaving.remove(client);
        if (bytes != null) {
            budget.leaves(-bytes);
        }
    }

    private void close(Client client) {
        ClientConnection connection = client.connection();
        long bytes = connection.queryCapacity() + connection.outputCapacity() + connection.transportBytes();
        leaving.put(client, bytes);
        budget.leaves(bytes);
        if (!server.clients().contains(client)) {
            closed(client); // its loop may have reported the end before the entry was there
        }
        connection.kill();
    }

    private void evict() {
        long total = 0;
        long nowMs = server.wallMs();
        List<Candidate> candidates = new ArrayList<>();
        for (Client client : server.clients().all()) {
            long bytes = client.memoryBytes();
            total += bytes;
            boolean goesOn = nowMs - client.lastActiveMs() < STILL_MS;
            boolean asksAhead =
                    client.connection().outputBytes() > 0 && client.connection().queryBytes() > 0;
            long weight = bytes * (asksAhead ? ASKING_AHEAD_FACTOR : 1) / (goesOn ? GOING_ON_FACTOR : 1);
            candidates.add(new Candidate(client, bytes, weight));
        }
        candidates.removeIf(candidate -> candidate.client().replica()); // its link has a limit of its own
        candidates.removeIf(candidate -> candidate.client().member() && candidate.bytes() < LIMIT_MIN);
        if (total <= networkLimit) {
            candidates.removeIf(candidate -> candidate.client().noEvict());
        }
        if (total > limit) {
            candidates.sort(Comparator.comparingLong(Candidate::weight).reversed());
        }
        for (int i = 0; total > limit && i < candidates.size(); i++) {
            Candidate largest = candidates.get(i);
            server.log()
                    .info(
                            "Closing a client, because total client memory exceeds {}: {}",
                            limit < networkLimit ? "maxmemory-clients" : "network-memory allows",
                            ClientList.describe(largest.client(), server.wallMs(), false));
            server.clients().countEvicted();
            close(largest.client());
            total -= largest.bytes();
        }
        lookAgainNs = server.nanoTime() + LOOK_AGAIN_NS;
    }
}
