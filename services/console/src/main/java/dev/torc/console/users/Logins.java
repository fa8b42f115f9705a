package dev.torc.console.users;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.HeapBudget;
import dev.torc.console.http.Problem;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.ServerAddress;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the user of a request: by a token, or by name and password. Requests without any are the servers' default user,
 * if it has no password. The servers check the password at each request, so a login ends with its user.
 */
public final class Logins implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);

    /** So many logins keep what they know about the nodes. Others ask again. */
    private static final int KNOWN_MAX = 200;

    /** New passwords that are tried at a time, and the wait after a wrong one. They bound how fast one can guess. */
    private static final int TRIALS_MAX = 20;

    private static final long PENALTY_MS = 500;
    private static final long TRIAL_WAIT_S = 10;

    /** What the console needs besides INFO to fill all pages. */
    private static final List<Right> FOR_WATCHING =
            List.of(Right.MEMBERS, Right.LATENCY, Right.HOT_KEYS, Right.LARGEST_KEYS, Right.OPERATE);

    /** Supplies the console's own login, whose password may be rotated while the console runs. */
    public interface Source {
        NodeAccess read() throws IOException;
    }

    private final ServerAddress seeds;
    private final NodeAccess own;
    private final Source source;
    private final boolean isReadOnly;
    private final Supplier<Trusted> trusted;
    private final Tokens tokens = new Tokens();
    private final Connections connections = new Connections(this::watching);
    private final Semaphore trials = new Semaphore(TRIALS_MAX, true);
    private final KnownNodes ofNobody;

    /** Has logins that the servers accepted last time. The one that was unused for longest comes first. */
    private final LinkedHashMap<Credentials, KnownNodes> known = new LinkedHashMap<>(16, 0.75f, true);

    private volatile @Nullable NodeAccess watching;
    private int watchingRights;
    private volatile List<Node> watched = List.of();

    /**
     * Creates the table of users.
     *
     * @param cluster with the console's own login; without a password it watches the nodes as the user who may see most
     * @param isReadOnly whether nobody may change anything
     */
    public Logins(Cluster cluster, Source source, boolean isReadOnly, Supplier<Trusted> trusted) {
        this.trusted = trusted;
        this.seeds = cluster.address();
        this.own = cluster.access();
        this.source = source;
        this.isReadOnly = isReadOnly;
        this.watching = own.password() == null ? null : own;
        // Without the name, a visitor would get the rights of a user that the console's certificate names.
        this.ofNobody = nodesOf(own.as("default", null));
    }

    private KnownNodes nodesOf(NodeAccess user) {
        return new KnownNodes(new Cluster(seeds, user, this::slots, () -> watched), () -> watched);
    }

    /**
     * Asks who has which slot. A user with only {@code +@read} may not, so the console asks instead. That gives nothing
     * away: MOVED tells the user the same.
     */
    private SlotMap slots(NodeAccess user, Node node) throws IOException {
        try {
            return Cluster.ask(user, node);
        } catch (RefusedException e) {
            NodeAccess console = watching;
            if (!e.error().startsWith("NOPERM")) {
                throw e;
            }
            if (console == null) {
                throw new Problem(
                        Problem.FORBIDDEN,
                        e.error()
                                + " (expected: +cluster|slots for this user, or a console with a login of its own, see --user)");
            }
            return slotsAsConsole(console, node);
        }
    }

    /** Keeps a refusal of the console's login from passing for one of the user's, which would end the session. */
    private static SlotMap slotsAsConsole(NodeAccess console, Node node) throws IOException {
        try {
            return Cluster.ask(console, node);
        } catch (RefusedException e) {
            throw e.isWrongLogin()
                    ? new Problem(Problem.BAD_GATEWAY, "the servers refuse the console's own login: " + e.error())
                    : e;
        }
    }

    /** Returns the user whom a request's headers name. */
    public User of(Exchange exchange) throws IOException {
        return switch (Claim.of(exchange)) {
            case Claim.Password password -> confirmed(exchange, password.credentials(), false);
            case Claim.Token token -> {
                Tokens.Session session = tokens.find(token.text());
                if (session == null) {
                    throw new Problem(Problem.UNAUTHORIZED, "the session has expired: log in again");
                }
                yield confirmed(exchange, session.credentials(), session.looks());
            }
        };
    }

    /** Returns the user whom the body of a login names. */
    public User ofBody(Exchange exchange) throws IOException {
        Map<String, @Nullable Object> request = exchange.json();
        return confirmed(exchange, Credentials.ofJson(request), Exchange.flag(request, "readOnly"));
    }

    private User confirmed(Exchange exchange, Credentials credentials, boolean looks) throws IOException {
        Trusted who = trusted.get();
        boolean isLocal = who != Trusted.NOBODY && exchange.isFromThisMachine();
        boolean isTrusted = isLocal || who == Trusted.NETWORK;
        boolean isNobody = credentials.equals(Credentials.NONE);
        Commands commands = new Commands(ofNobody, connections, exchange.allowance());
        boolean isOpen = (isNobody || !isTrusted) && commands.isAccepted();
        if (isOpen && !isTrusted) {
            // The servers would let in everybody who reaches this port, because they trust the console's machine.
            throw new Problem(
                    Problem.FORBIDDEN,
                    "the servers have no password, so only their own machines may use this page (expected: a password,"
                            + " see requirepass)");
        }
        if (isNobody && !isOpen) {
            tokens.endAll(credentials);
            throw new Problem(Problem.UNAUTHORIZED, "a user name and password are required");
        }
        return new User(credentials, looks || isReadOnly, isLocal, isNobody ? commands : logIn(exchange, credentials));
    }

    private Commands logIn(Exchange exchange, Credentials credentials) throws IOException {
        KnownNodes nodes;
        synchronized (known) {
            nodes = known.get(credentials);
        }
        boolean isNew = nodes == null;
        if (nodes == null) {
            String name = credentials.name().isEmpty() ? null : credentials.name();
            nodes = nodesOf(own.as(name, credentials.password()));
        }
        Commands commands = new Commands(nodes, connections, exchange.allowance());
        boolean isAccepted = isNew ? isAcceptedInTurn(commands) : commands.isAccepted();
        synchronized (known) {
            if (isAccepted) {
                known.put(credentials, nodes);
                if (known.size() > KNOWN_MAX) {
                    known.pollFirstEntry();
                }
                return commands;
            }
            known.remove(credentials);
        }
        tokens.endAll(credentials);
        connections.closeOf(commands.access());
        throw new Problem(Problem.UNAUTHORIZED, "wrong user name or password");
    }

    /** Takes the turn before the password is tried, so that a refusal for too many trials says nothing about it. */
    private boolean isAcceptedInTurn(Commands commands) throws IOException {
        try {
            if (!trials.tryAcquire(TRIAL_WAIT_S, TimeUnit.SECONDS)) {
                throw new Problem(Problem.TOO_MANY, "too many wrong passwords: try again later");
            }
            try {
                boolean isAccepted = commands.isAccepted();
                if (!isAccepted) {
                    Thread.sleep(PENALTY_MS);
                }
                return isAccepted;
            } finally {
                trials.release();
            }
        } catch (InterruptedException e) {
            throw Work.interrupted();
        }
    }

    /**
     * Ends the request's token, sets the page's cookie, and returns the new token for programs that send it themselves.
     */
    public String begin(Exchange exchange, User user) throws Problem {
        if (Claim.of(exchange) instanceof Claim.Token previous) {
            tokens.end(previous.text());
        }
        String token = tokens.begin(user.credentials(), user.isReadOnly());
        Claim.setCookie(exchange, token);
        LOG.info("{} logged in to the console{}", user.name(), user.isReadOnly() ? ", read-only" : "");
        return token;
    }

    /** Ends the token of a request. */
    public void end(Exchange exchange) throws Problem {
        if (Claim.of(exchange) instanceof Claim.Token token) {
            tokens.end(token.text());
        }
        Claim.setCookie(exchange, "");
    }

    /** Ends logins that nobody has used for long, and closes connections. Called every few seconds. */
    public void clean() {
        tokens.endIdle();
        connections.closeIdle();
    }

    /** Returns how the console itself may ask the nodes; null while nobody has logged in who may. */
    public @Nullable NodeAccess watching() {
        return watching;
    }

    /** Has a console without a login of its own watch the nodes as this user, if no earlier one may see as much. */
    public void offerToWatch(User user) throws IOException {
        if (own.password() != null
                || !user.commands().nodes().isOfferDue() && watching != null
                || !user.may(Right.WATCH)) {
            return;
        }
        int rights = 0;
        for (Right right : FOR_WATCHING) {
            rights += user.may(right) ? 1 : 0;
        }
        synchronized (this) {
            if (watching == null || rights > watchingRights || user.access().equals(watching)) {
                watching = user.access();
                watchingRights = rights;
            }
        }
    }

    /**
     * Has the console watch the nodes without a login, if they let it.
     *
     * @throws IOException if no node answers
     */
    public void offerNobodyToWatch(HeapBudget allowance) throws IOException {
        Commands commands = new Commands(ofNobody, connections, allowance);
        if (watching == null && commands.isAccepted()) {
            offerToWatch(new User(Credentials.NONE, true, false, commands));
        }
    }

    /**
     * Called when the nodes no longer accept the login that watches them. The console reads its own login again, or
     * takes the next user's if it has none.
     */
    public void watchingFailed() {
        try {
            watching = own.password() == null ? null : source.read();
        } catch (IOException e) {
            LOG.warn("The console cannot read its password again: {}", e.getMessage());
        }
    }

    /** Names some nodes of the seeds' cluster. They check logins while the seeds are away. */
    public void watched(List<Node> nodes) {
        watched = List.copyOf(nodes);
    }

    @Override
    public void close() {
        connections.close();
    }
}
