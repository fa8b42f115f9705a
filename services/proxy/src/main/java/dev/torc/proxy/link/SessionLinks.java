package dev.torc.proxy.link;

import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.SessionHost;
import dev.torc.transport.EventLoop;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop's pool of links for hosted sessions. A link outlives its session, so a client that connects for each
 * request causes no connection or TLS handshake with the node.
 *
 * <p>A silent link may be broken, or its node may run a slow command, so it has no fixed timeout. It counts as lost
 * when it leaves a PING unanswered, while <i>probes</i> on new links show that all of the node's event loops are
 * running. A node that answers nothing at all is either replaced, or the proxy finds itself isolated.
 */
public final class SessionLinks {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLinks.class);

    /** Most links that open at a time, so that thousands of moving clients do not overrun the next primary. */
    private static final int OPENING_MAX = 64;

    private static final long IDLE_NS = 10_000_000_000L;
    private static final long REDIAL_NS = 20_000_000;
    private static final long REFUSAL_NS = 30_000_000_000L;

    /** How long a frame waits for a request to travel with. */
    private static final long FLUSH_NS = 2_000_000;

    /** Silent links are checked so many times per node timeout, which is about what it takes to give one up. */
    private static final int ROUNDS = 5;

    private final class Pool {
        final Set<SessionLink> all = new HashSet<>();
        final SequencedSet<SessionLink> free = new LinkedHashSet<>();

        /** Links that will be free when the node has answered their greeting or their CLOSE. */
        final Set<SessionLink> expected = new HashSet<>();

        final SequencedSet<SessionUser> waiting = new LinkedHashSet<>();
        long redialNs = loop.turnStartNs();
        long refusesUntilNs = redialNs;
    }

    private final EventLoop loop;
    private final LinkTable table;
    private final Supplier<LinkSettings> settings;
    private final Map<NodeAddress, Pool> pools = new HashMap<>();
    private final Set<SessionLink> unflushed = new LinkedHashSet<>();
    private int size;
    private long roundNs;

    public SessionLinks(EventLoop loop, LinkTable table, Supplier<LinkSettings> settings) {
        this.loop = loop;
        this.table = table;
        this.settings = settings;
        this.roundNs = loop.turnStartNs();
    }

    /** Returns the number of links. Other threads may get a slightly old one. */
    public int size() {
        return size;
    }

    private Pool pool(NodeAddress node) {
        return pools.computeIfAbsent(node, _ -> new Pool());
    }

    /** Opens a session on a free link. Without one it returns null, and the user is told when to retry. */
    public @Nullable SessionHost open(NodeAddress node, Opening opening, SessionUser user) {
        Pool pool = pool(node);
        SessionLink link = pool.free.isEmpty() ? null : pool.free.removeLast();
        if (link == null) {
            pool.waiting.add(user);
        } else {
            forget(user);
            link.open(opening, user);
        }
        if (pool.expected.size() < Math.min(OPENING_MAX, pool.waiting.size())
                && loop.turnStartNs() - pool.redialNs >= 0) {
            dial(node, pool, false);
        }
        return link;
    }

    private void dial(NodeAddress node, Pool pool, boolean asProbe) {
        node.refresh();
        if (!(node.resolved() instanceof InetSocketAddress address
                && settings.get().secret() instanceof String secret)) {
            return;
        }
        try {
            loop.connect(address, settings.get().tls(), settings.get().peers().to(node), connection -> {
                SessionLink link = new SessionLink(this, node, connection, table.memory());
                size++;
                pool.expected.add(link);
                pool.all.add(link);
                link.greet(secret, asProbe);
                return link;
            });
        } catch (IllegalStateException e) {
            refused(node, String.valueOf(e.getMessage())); // shared links need fewer descriptors
        }
    }

    /** Stops a user's wait for a link. */
    public void forget(SessionUser user) {
        pools.values().forEach(pool -> pool.waiting.remove(user));
    }

    /** Whether a node has lately refused to host sessions, for example because it is too old. */
    public boolean isRefusedBy(NodeAddress node) {
        return pools.get(node) instanceof Pool pool && loop.turnStartNs() - pool.refusesUntilNs < 0;
    }

    /** Returns what counts a node's answers, each by its latency in nanoseconds. */
    public LongConsumer answersOf(NodeAddress node) {
        return table.stats(node)::answered;
    }

    public void countLost(NodeAddress node, int requests) {
        table.stats(node).lost(requests);
    }

    /**
     * Closes the links that nobody has needed for a while, and looks after silent ones.
     *
     * @param home the node that keeps one free link, so that a rare client pays for no handshake
     */
    public void check(long nowNs, @Nullable NodeAddress home) {
        long answerNs = settings.get().answerMs() * 1_000_000;
        if (nowNs - roundNs < answerNs / ROUNDS) {
            return;
        }
        roundNs = nowNs;
        pools.forEach((node, pool) -> {
            int kept = node.equals(home) ? 1 : 0;
            while (pool.free.size() > kept && nowNs - pool.free.getFirst().sinceNs > IDLE_NS) {
                pool.free.removeFirst().breakOff();
            }
            boolean isAnySilent = false;
            for (SessionLink link : List.copyOf(pool.all)) {
                isAnySilent |= link.checkSilence();
                if (pool.expected.contains(link) && nowNs - link.sinceNs > answerNs) {
                    link.breakOff();
                }
            }
            if (isAnySilent && pool.expected.stream().noneMatch(SessionLink::isProbe)) {
                dial(node, pool, true);
            }
        });
    }

    // ---- what links report

    void flushSoon(SessionLink link) {
        if (unflushed.isEmpty()) {
            loop.schedule(this::flush, FLUSH_NS);
        }
        unflushed.add(link);
    }

    private void flush() {
        unflushed.forEach(SessionLink::flushNow);
        unflushed.clear();
    }

    void probed(NodeAddress node) {
        Pool pool = pool(node);
        int lost = 0;
        for (SessionLink link : List.copyOf(pool.all)) {
            if (link.countProbe()) {
                link.breakOff();
                lost++;
            }
        }
        if (lost > 0) {
            LOG.warn("{} answers new connections, but {} older ones are silent; replacing them", node, lost);
            while (!pool.free.isEmpty()) {
                pool.free.removeFirst().breakOff(); // the network has probably dropped these too
            }
        }
    }

    void expect(SessionLink link) {
        pool(link.node).expected.add(link);
    }

    void free(SessionLink link) {
        Pool pool = pool(link.node);
        pool.expected.remove(link);
        pool.free.add(link);
        if (!pool.waiting.isEmpty()) {
            pool.waiting.removeFirst().retry();
        }
    }

    void refused(NodeAddress node, String error) {
        if (!isRefusedBy(node)) {
            LOG.warn("Clients share their connections to {}, which cannot host their sessions: {}", node, error);
        }
        Pool pool = pool(node);
        pool.refusesUntilNs = loop.turnStartNs() + REFUSAL_NS;
        pool.waiting.forEach(SessionUser::retry);
    }

    void closed(SessionLink link, boolean wasGreeted) {
        Pool pool = pool(link.node);
        size--;
        pool.all.remove(link);
        pool.free.remove(link);
        pool.expected.remove(link);
        if (!wasGreeted) {
            pool.redialNs = loop.turnStartNs() + REDIAL_NS;
        }
    }
}
