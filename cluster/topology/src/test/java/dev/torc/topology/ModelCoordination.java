package dev.torc.topology;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A coordination service in virtual time that behaves like ZooKeeper. A leader puts all commits in one order. Each
 * client is connected to a server that follows a little later, so reads may be old. A request without an answer may
 * still be carried out.
 */
public final class ModelCoordination {
    /** Maximum time of a message in one direction, and maximum lag of a client's server behind the leader. */
    private static final long DELAY_NANOS = 4_000_000;

    private final EventQueue events;
    private final RandomGenerator random;
    final Traffic traffic;
    private final List<ModelCoordinationClient> clients = new ArrayList<>();
    private final List<Runnable> undecided = new ArrayList<>();
    private NavigableMap<String, Versioned> tree = new TreeMap<>(Map.of("/", new Versioned(new byte[0], 0)));
    private final Map<String, List<ModelCoordinationClient.Notice>> watches = new HashMap<>();
    private boolean lags = true;
    private boolean majority = true;
    private long extraDelayNanos;
    private int replacements;
    private BiConsumer<String, Versioned> onlooker = (path, value) -> {};

    public ModelCoordination(EventQueue events, RandomGenerator random) {
        this(events, random, new Traffic());
    }

    /** @param traffic counts the messages of all clients */
    public ModelCoordination(EventQueue events, RandomGenerator random, Traffic traffic) {
        this.traffic = traffic;
        this.events = events;
        this.random = random;
    }

    /** Connects a new client. Its answers and notices run on {@code owner}. */
    public ModelCoordinationClient connect(Executor owner) {
        ModelCoordinationClient client = new ModelCoordinationClient(this, events, owner, tree);
        clients.add(client);
        return client;
    }

    /** Forgets a client whose process has ended. It gets no more messages. */
    public void forget(ModelCoordinationClient client) {
        client.end();
        clients.remove(client);
    }

    /** Sets the listener for each new value. It is called at the moment of the commit. */
    public void onCommit(BiConsumer<String, Versioned> told) {
        onlooker = told;
    }

    /** Returns the newest committed value. Clients may not know it yet. */
    public @Nullable Versioned newest(String path) {
        return tree.get(path);
    }

    NavigableMap<String, Versioned> tree() {
        return tree;
    }

    /**
     * Lets all servers have each commit at once. A commit then needs neither a copy of the tree nor an event for each
     * client, which would be too slow with thousands of clients.
     */
    public void endLag() {
        lags = false;
    }

    boolean lags() {
        return lags;
    }

    List<ModelCoordinationClient.Notice> watches(String path) {
        return watches.computeIfAbsent(path, unwatched -> new ArrayList<>());
    }

    public boolean hasMajority() {
        return majority;
    }

    /** Ends all commits. The remaining servers close their connections. */
    public void loseMajority() {
        majority = false;
        clients.forEach(ModelCoordinationClient::disconnect);
    }

    /** Returns a copy of the servers' data, for {@link #replaceData}. */
    public Map<String, Versioned> backUp() {
        return Map.copyOf(tree);
    }

    /** Stops all servers and replaces their data. {@link #restoreMajority} starts them again. */
    public void replaceData(Map<String, Versioned> data) {
        loseMajority();
        undecided.clear();
        replacements++;
        tree = new TreeMap<>(data);
        tree.putIfAbsent("/", new Versioned(new byte[0], 0));
        clients.forEach(client -> client.restartServer(tree));
    }

    /** Returns how often the data was replaced. No message survives a replacement. */
    int replacements() {
        return replacements;
    }

    public void restoreMajority() {
        majority = true;
        // The new leader commits some of the old leader's proposals, and forgets the others.
        List<Runnable> proposals = List.copyOf(undecided);
        undecided.clear();
        for (Runnable proposal : proposals) {
            if (random.nextBoolean()) {
                proposal.run();
            }
        }
        clients.forEach(ModelCoordinationClient::reconnect);
    }

    long delay() {
        return 100_000 + random.nextLong(DELAY_NANOS + extraDelayNanos);
    }

    /** Increases the maximum time of messages. */
    public void slowDown(long nanos) {
        extraDelayNanos = nanos;
    }

    /** Called when a commit arrives at the leader. */
    void propose(List<Change> changes, Coordination.CommitReply answer) {
        if (!majority) {
            undecided.add(() -> carryOut(changes));
            return;
        }
        answer.committed(carryOut(changes));
    }

    private Outcome carryOut(List<Change> changes) {
        NavigableMap<String, Versioned> next = lags || changes.size() > 1 ? new TreeMap<>(tree) : tree;
        List<String> touched = new ArrayList<>();
        for (Change change : changes) {
            if (!apply(change, next)) {
                return Outcome.CONFLICT;
            }
            if (!(change instanceof Change.Check)) {
                touched.add(change.path());
            }
        }
        tree = next;
        for (String path : touched) {
            Versioned value = next.get(path);
            if (value != null) {
                onlooker.accept(path, value);
            }
        }
        Set<String> concerned = new LinkedHashSet<>(touched);
        for (Change change : changes) {
            if (change instanceof Change.Create || change instanceof Change.Delete) {
                concerned.add(parent(change.path()));
            }
        }
        if (lags) {
            clients.forEach(client -> client.follow(next, concerned));
        } else {
            concerned.forEach(path -> watches(path).forEach(ModelCoordinationClient.Notice::send));
        }
        return Outcome.DONE;
    }

    private static boolean apply(Change change, NavigableMap<String, Versioned> tree) {
        String path = change.path();
        Versioned old = tree.get(path);
        switch (change) {
            case Change.Create create -> {
                if (old != null || !tree.containsKey(parent(path))) {
                    return false;
                }
                tree.put(path, new Versioned(create.value().clone(), 0));
            }
            case Change.Put put -> {
                if (old == null || old.version() != put.expectedVersion()) {
                    return false;
                }
                tree.put(path, new Versioned(put.value().clone(), old.version() + 1));
            }
            case Change.Delete delete -> {
                if (old == null
                        || old.version() != delete.expectedVersion()
                        || !children(tree, path).isEmpty()) {
                    return false;
                }
                tree.remove(path);
            }
            case Change.Check check -> {
                return old != null && old.version() == check.expectedVersion();
            }
        }
        return true;
    }

    static List<String> children(NavigableMap<String, Versioned> tree, String path) {
        String prefix = path.equals("/") ? path : path + "/";
        return tree.subMap(prefix, false, prefix + Character.MAX_VALUE, false).keySet().stream()
                .filter(other -> parent(other).equals(path))
                .map(other -> other.substring(other.lastIndexOf('/') + 1))
                .sorted()
                .toList();
    }

    static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash == 0 ? "/" : path.substring(0, slash);
    }
}
