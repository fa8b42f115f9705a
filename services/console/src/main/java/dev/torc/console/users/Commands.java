package dev.torc.console.users;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.HeapBudget;
import dev.torc.console.http.Problem;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.ReplyMemory;
import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Sends the commands of one request as its user: those on a key to the primary of its slot. If slots have moved, or the
 * primary takes no connection, it asks who has the slot now and sends the commands there. The old primary has not
 * executed them.
 */
public final class Commands {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** A probe of a write that has no reply after this time is held by its server. */
    private static final long HELD_MS = 2_000;

    /** Heap that a byte of a reply takes at worst: as it is read, and as text for JSON. */
    private static final int TEXT_WEIGHT = 6;

    /** Heap that a byte of a reply takes while it is read. */
    private static final int BYTES_WEIGHT = 2;

    private final KnownNodes nodes;
    private final Connections connections;
    private final HeapBudget allowance;
    private final int weight;
    private final int database;

    Commands(KnownNodes nodes, Connections connections, HeapBudget allowance) {
        this(nodes, connections, allowance, TEXT_WEIGHT, 0);
    }

    private Commands(KnownNodes nodes, Connections connections, HeapBudget allowance, int weight, int database) {
        this.nodes = nodes;
        this.connections = connections;
        this.allowance = allowance;
        this.weight = weight;
        this.database = database;
    }

    /** Returns the same for replies that are passed on as bytes, which takes less memory. */
    public Commands forBytes() {
        return new Commands(nodes, connections, allowance, BYTES_WEIGHT, database);
    }

    /** Returns the same for another database. */
    public Commands in(int otherDatabase) {
        return new Commands(nodes, connections, allowance, weight, otherDatabase);
    }

    public int database() {
        return database;
    }

    /** Returns what the replies are counted in. */
    public HeapBudget allowance() {
        return allowance;
    }

    KnownNodes nodes() {
        return nodes;
    }

    NodeAccess access() {
        return cluster().access();
    }

    /** Returns the primaries of all slots, as they are now. */
    public List<Node> primaries() throws IOException {
        return owners().primaries();
    }

    /**
     * Asks a cluster who has which slot now. Commands without a key need that: an old primary answers them without
     * MOVED, and nothing tells of a new shard.
     */
    public SlotMap owners() throws IOException {
        SlotMap known = cluster().map();
        return known.isCluster() ? cluster().now() : known;
    }

    /** Returns the cluster with this user's login. */
    public Cluster cluster() {
        return nodes.cluster();
    }

    /** Returns the node that has a key, by the map that was asked for last. */
    public Node primaryOf(byte[] key) throws IOException {
        return cluster().map().primaryOf(database, key);
    }

    /** Returns the node that has a key now, for a command that does not follow MOVED. */
    public Node currentPrimaryOf(byte[] key) throws IOException {
        return owners().primaryOf(database, key);
    }

    /**
     * Runs a command on a key and returns its reply.
     *
     * @throws Problem if the reply is an error
     */
    public RespValue run(byte[] key, Object... words) throws IOException {
        return checked(together(key, List.<byte[][]>of(words(words))).getFirst());
    }

    /**
     * Returns a string up to an index, or all of it for -1. A missing key is empty. GETRANGE only looks: where NO-TOUCH
     * is denied, the shield would take a GET for a reader's, and might answer it with an early miss.
     */
    public RespValue look(byte[] key, int last) throws IOException {
        RespValue part = together(key, List.<byte[][]>of(words("GETRANGE", key, 0, last)))
                .getFirst();
        return last < 0 && part.isError() && part.text().startsWith("NOPERM") ? run(key, "GET", key) : checked(part);
    }

    /** Runs commands on keys of one slot, and returns their replies, which may be errors. */
    public List<RespValue> together(byte[] key, List<byte[][]> commands) throws IOException {
        return following(key, primary -> at(primary, commands));
    }

    /** Runs a command on a key without NO-TOUCH, as an application would. Its reply may be an error. */
    public RespValue asApplication(byte[] key, byte[][] command) throws IOException {
        return following(
                        key,
                        primary -> with(primary, client -> {
                            List<RespValue> replies = client.attemptAll(
                                    List.of(Connections.NO_TOUCH_OFF, command, Connections.NO_TOUCH_ON));
                            if (replies.getLast().isError()
                                    && !replies.getFirst().isError()) {
                                client.close(); // the user's quota is used up, and the next request must not touch keys
                            }
                            return replies;
                        }))
                .get(1);
    }

    /**
     * Runs commands on keys of one slot between MULTI and EXEC. Returns the replies to them and to EXEC.
     *
     * @param isNew whether they may run only while the key does not exist. If it does, there are no replies, or EXEC's
     *     is null
     */
    public List<RespValue> atOnce(byte[] key, boolean isNew, List<byte[][]> commands) throws IOException {
        List<byte[][]> all = new ArrayList<>(commands);
        all.add(words("EXEC"));
        List<byte[][]> first = isNew
                ? List.of(words("WATCH", key), words("EXISTS", key), words("MULTI"))
                : List.<byte[][]>of(words("MULTI"));
        return following(
                key,
                primary -> on(primary, false, client -> {
                    // If MULTI is refused, commands that were sent with it would run one by one.
                    List<RespValue> begun = client.attemptAll(first);
                    if (begun.stream().anyMatch(RespValue::isError)) {
                        return begun;
                    }
                    return client.attemptAll(isNew && begun.get(1).integer() > 0 ? List.of() : all);
                }));
    }

    /**
     * Has any node queue commands after MULTI, and runs none. Returns the replies to MULTI and to them. It returns only
     * the first if that is an error, or comes from a proxy, which queues all that it gets, or if the node holds writes.
     */
    List<RespValue> queued(List<byte[][]> commands) throws IOException {
        return anywhere(node -> on(node, false, client -> {
            List<RespValue> replies = client.attemptAll(List.of(words("INFO", "server"), words("MULTI")));
            boolean isProxy = replies.removeFirst().text().contains("torc_role:proxy");
            if (!isProxy && !replies.getFirst().isError()) {
                replies.addAll(unlessHeld(client, commands));
            }
            return replies;
        }));
    }

    /** Sends writes to any node. Returns their replies, or none if it holds writes, as during CLIENT PAUSE. */
    List<RespValue> unlessHeld(List<byte[][]> commands) throws IOException {
        return anywhere(node -> on(node, false, client -> unlessHeld(client, commands)));
    }

    private static List<RespValue> unlessHeld(NodeClient client, List<byte[][]> commands) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HELD_MS);
        Future<?> closing = CompletableFuture.runAsync(
                client::close, CompletableFuture.delayedExecutor(HELD_MS, TimeUnit.MILLISECONDS));
        try {
            return client.attemptAll(commands);
        } catch (IOException e) {
            if (System.nanoTime() - deadline < 0) {
                throw e;
            }
            return List.of();
        } finally {
            closing.cancel(false);
        }
    }

    /** Whether the user can find the nodes without the console's help, as a query has to. */
    public boolean findsNodesAlone() {
        try {
            new Cluster(cluster().address(), access(), Cluster::ask, cluster()::nodes).map();
            return true;
        } catch (IOException e) {
            return !(e instanceof RefusedException refused && refused.error().startsWith("NOPERM"));
        }
    }

    private List<RespValue> following(byte[] key, Work.Step<Node, List<RespValue>> step) throws IOException {
        try {
            return cluster().retry(PATIENCE, Commands::hasNotRun, map -> {
                List<RespValue> replies = step.run(map.primaryOf(database, key));
                for (RespValue reply : replies) {
                    if (reply.isError() && ErrorKind.of(reply.text()) == ErrorKind.REDIRECT) {
                        throw new RefusedException("the slot", reply.text());
                    }
                }
                return replies;
            });
        } catch (RefusedException e) {
            throw e.isMoved() ? problem(e.error()) : e;
        }
    }

    private static boolean hasNotRun(IOException e) {
        return e instanceof Connections.UnreachedException || e instanceof RefusedException r && r.isMoved();
    }

    /**
     * Runs a command at a node and returns its reply.
     *
     * @throws Problem if the reply is an error
     */
    public RespValue runAt(Node node, byte[]... words) throws IOException {
        return checked(ask(node, words));
    }

    /** Runs a command at a node and returns its reply, which may be an error. */
    public RespValue ask(Node node, byte[]... words) throws IOException {
        return at(node, List.<byte[][]>of(words)).getFirst();
    }

    /** Runs a command at any node that answers, and returns its reply, which may be an error. */
    public RespValue askAny(byte[]... words) throws IOException {
        return anywhere(List.<byte[][]>of(words)).getFirst();
    }

    /** Runs commands at a node, and returns their replies, which may be errors. */
    public List<RespValue> at(Node node, List<byte[][]> commands) throws IOException {
        return on(node, true, client -> client.attemptAll(commands));
    }

    /** Runs a command without NO-TOUCH on a connection of its own, since it may change the connection's state. */
    public RespValue alone(Node node, byte[][] command) throws IOException {
        return on(node, false, client -> client.attemptAll(List.of(Connections.NO_TOUCH_OFF, command)))
                .getLast();
    }

    /** Lends a connection to a node, for a dialogue that leaves it as it was. */
    public <T> T with(Node node, ClusterClient.Dialogue<T> dialogue) throws IOException {
        return on(node, true, dialogue);
    }

    /** @param isKept whether the connection is as it was afterwards, so that it can be used again */
    private <T> T on(Node node, boolean isKept, ClusterClient.Dialogue<T> dialogue) throws IOException {
        allowance.take(Connections.BUFFER_BYTES);
        NodeClient client = null;
        try {
            client = connections.take(access(), node);
            select(client);
            client.countRepliesIn(bytes -> allowance.take(weight * bytes));
            T replies = dialogue.run(client);
            if (isKept) {
                client.countRepliesIn(ReplyMemory.UNCOUNTED);
                connections.giveBack(access(), node, client);
                client = null;
            }
            return replies;
        } catch (IOException e) {
            throw e.getCause() instanceof Problem full
                    ? new Problem(Problem.BAD_GATEWAY, "the command has run, but its reply is dropped: " + full.text())
                    : e;
        } finally {
            allowance.giveBack(Connections.BUFFER_BYTES);
            if (client != null) {
                client.close();
            }
        }
    }

    private void select(NodeClient client) throws IOException {
        try {
            client.use(database);
        } catch (RefusedException e) {
            throw problem(e.error());
        }
    }

    /** Runs commands at any node that answers, also while the cluster lacks a primary. */
    List<RespValue> anywhere(List<byte[][]> commands) throws IOException {
        return anywhere(node -> at(node, commands));
    }

    private List<RespValue> anywhere(Work.Step<Node, List<RespValue>> step) throws IOException {
        IOException problem = new IOException("no node is known");
        for (Node node : nodes.candidates()) {
            try {
                List<RespValue> replies = step.run(node);
                nodes.answered(node);
                return replies;
            } catch (IOException e) {
                if (e instanceof Problem || e instanceof RefusedException refused && refused.isWrongLogin()) {
                    throw e; // a node that is behind must not overrule one that says no
                }
                problem = e;
            }
        }
        throw problem;
    }

    /**
     * Asks a node whether it accepts the login now.
     *
     * @throws IOException if no node says yes or no
     */
    boolean isAccepted() throws IOException {
        RespValue reply;
        try {
            reply = anywhere(this::logInAgain).getLast();
        } catch (RefusedException e) {
            if (e.isWrongLogin()) {
                return false;
            }
            throw e;
        }
        if (reply.isError() && ErrorKind.of(reply.text()) == ErrorKind.WRONG_LOGIN) {
            return false;
        }
        checked(reply);
        if (access().password() == null
                ? !reply.type().hasItems()
                : !reply.text().equals("OK")) {
            throw new Problem(Problem.BAD_GATEWAY, "the server answers a login with " + reply + " (expected: OK)");
        }
        return true;
    }

    /** A kept connection stays logged in when its user is turned off or gets another password, so it logs in again. */
    private List<RespValue> logInAgain(Node node) throws IOException {
        String name = access().user();
        String password = access().password();
        List<byte[][]> login = password == null
                ? List.of(words("RESET"), Connections.NO_TOUCH_ON, words("HELLO", "2"))
                : List.<byte[][]>of(name == null ? words("AUTH", password) : words("AUTH", name, password));
        if (connections.has(access(), node)) {
            try {
                List<RespValue> replies = at(node, login);
                if (password != null || !replies.getFirst().isError()) {
                    return replies;
                }
            } catch (IOException e) {
                // The server closes the connections of a deleted user. A new one brings the reason.
            }
            connections.closeOf(access());
        }
        return at(node, login);
    }

    /** Returns a reply, or throws it if it is an error. */
    public static RespValue checked(RespValue reply) throws IOException {
        if (reply.isError()) {
            throw problem(reply.text());
        }
        return reply;
    }

    /** Chooses the HTTP status for a server's error. */
    public static Problem problem(String error) {
        String code = error.split(" ", 2)[0];
        int status = switch (code) {
            case "NOAUTH", "WRONGPASS" -> Problem.UNAUTHORIZED;
            case "NOPERM" -> Problem.FORBIDDEN;
            case "QUOTA" -> Problem.TOO_MANY;
            case "WRONGTYPE", "BUSYKEY" -> Problem.CONFLICT;
            case "OOM" -> Problem.UNAVAILABLE;
            default -> ErrorKind.of(error).isTemporary() ? Problem.UNAVAILABLE : Problem.BAD_REQUEST;
        };
        return new Problem(status, error);
    }
}
