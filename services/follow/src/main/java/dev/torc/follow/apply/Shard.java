package dev.torc.follow.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.rules.Rule;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.Marks;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One shard's primary during one reading. It gets all tags and patterns, and the keys of its slots, and passes nothing
 * on. Its token proves that it has lost nothing and has the same slots as when its marks were read: see
 * docs/format/marks.md. So its marks depend on no other shard. One thread at a time uses it, and any may close it.
 */
final class Shard implements AutoCloseable {
    private static final int ANSWER_MS = 15_000;

    /** Most commands that are sent before their replies are read. */
    private static final int WINDOW = 1_000;

    private record Walk(int database, String pattern) {}

    private final Cluster cluster;
    private final SlotMap map;
    private final Node primary;
    private final String source;
    private final int defaultDatabase;
    private final SequencedSet<Walk> owedPatterns = new LinkedHashSet<>();
    private final Set<Integer> triedDatabases = new HashSet<>();
    private final SortedSet<Integer> lackedDatabases = new TreeSet<>();
    private volatile @Nullable NodeClient client;
    private volatile boolean isClosed;
    private String token = "";
    private SlotSet slots = SlotSet.NONE;
    private Homes homes = Homes.NONE;
    private Marks marks = Marks.NONE;

    /** Whether a pattern may be walking. At first it may be an earlier follower's. */
    private boolean mayWalk = true;

    Shard(Cluster cluster, SlotMap map, Node primary, String source) {
        this.cluster = cluster;
        this.map = map;
        this.primary = primary;
        this.source = source;
        this.defaultDatabase = Objects.requireNonNullElse(cluster.database(), 0);
    }

    /** Connects, and reads the token, the slots and the marks. */
    void open() throws IOException {
        client = cluster.access().link(primary, ANSWER_MS);
        if (isClosed) {
            close();
        }
        client().use(defaultDatabase);
        RespValue reply = askMarks();
        token = reply.item(0).text();
        try {
            slots = SlotSet.parse(reply.item(1).text());
            marks = withoutSuffix(Marks.parse(reply.item(2).text()));
        } catch (IllegalArgumentException e) {
            throw new IOException("a reply to REGION MARKS: " + e.getMessage(), e);
        }
        if (map.isCluster()) {
            client().ask("TORC", "ALONE");
            // The placement rules must be no older than the token.
            homes = SlotMap.homes(client().ask("CLUSTER", "SLOTS"));
        }
    }

    private RespValue askMarks() throws IOException {
        try {
            return client().ask("REGION", "MARKS", source);
        } catch (RefusedException e) {
            String what = this + " keeps no marks (expected: a node of this release of Torc, not a proxy)";
            throw e.error().startsWith("ERR unknown") ? new RefusedException(what, e.error()) : e;
        }
    }

    private NodeClient client() {
        return Objects.requireNonNull(client);
    }

    Node primary() {
        return primary;
    }

    SlotSet slots() {
        return slots;
    }

    /** Returns how far the shard is. */
    Marks marks() {
        return marks;
    }

    boolean hasKey(int database, byte[] key) {
        return slots.contains(homes.of(number(database), key));
    }

    // ---- databases, as rules name them

    private int number(int database) {
        return database == Rule.DEFAULT_DATABASE ? defaultDatabase : database;
    }

    /** Returns false if the node lacks the database. Then it has no keys there, and other databases can go on. */
    private boolean select(int database) throws IOException {
        if (lackedDatabases.contains(database)) {
            return false;
        }
        try {
            client().use(number(database));
            return true;
        } catch (RefusedException e) {
            if (!e.error().matches(".*(out of range|not allowed in cluster mode).*")) {
                throw e;
            }
            lackedDatabases.add(database);
            return false;
        }
    }

    /** Returns the databases that rules name and the node lacks. It is complete after a {@link #raise}. */
    SortedSet<Integer> lackedDatabases() {
        return lackedDatabases;
    }

    /** Runs commands on the keys of a database. */
    void runIn(int database, List<byte[][]> commands) throws IOException {
        if (!commands.isEmpty() && select(database)) {
            run(commands);
        }
    }

    // ---- commands

    /** Runs commands, none of which may fail. */
    void run(List<byte[][]> commands) throws IOException {
        for (int from = 0; from < commands.size(); from += WINDOW) {
            List<byte[][]> window = commands.subList(from, Math.min(commands.size(), from + WINDOW));
            for (byte[][] command : window) {
                client().send(command);
            }
            for (byte[][] command : window) {
                answer(command);
            }
        }
    }

    private RespValue answer(byte[][] command) throws IOException {
        RespValue reply = client().receive();
        if (reply.isError() && reply.text().matches("(CHANGED|MOVED|ASK) .*")) {
            throw new ChangedException(this + " has other data or slots now");
        } else if (reply.isError()) {
            throw new RefusedException(new String(command[0], UTF_8) + " at " + this, reply.text());
        }
        return reply;
    }

    private RespValue ask(Object... words) throws IOException {
        byte[][] command = NodeClient.words(words);
        client().send(command);
        return answer(command);
    }

    // ---- patterns

    /** Notes patterns for {@link #startWalks}. */
    void owe(int database, Collection<String> patterns) {
        patterns.forEach(pattern -> owedPatterns.add(new Walk(number(database), pattern)));
    }

    boolean owesPatterns() {
        return !owedPatterns.isEmpty();
    }

    /** Sends as many owed patterns as the node takes. It has room again when a walk has ended. */
    void startWalks() throws IOException {
        try {
            for (; owesPatterns(); owedPatterns.removeFirst()) {
                Walk walk = owedPatterns.getFirst();
                if (select(walk.database)) {
                    mayWalk = true;
                    ask("INVALIDATE", "MATCH", walk.pattern);
                }
            }
        } catch (RefusedException e) {
            if (!e.error().contains("patterns are waiting")) {
                throw e;
            }
        }
    }

    /** Whether the primary was still deleting the keys of a table at the last {@link #raise}. */
    boolean isWalking() {
        return mayWalk;
    }

    private boolean walksFor(Set<String> patterns) throws IOException {
        RespValue walks = ask("INVALIDATE", "STATUS").get("patterns");
        for (RespValue walk : walks == null ? List.<RespValue>of() : walks.items()) {
            RespValue pattern = walk.get("pattern");
            if (pattern != null && patterns.contains(pattern.text())) {
                return true;
            }
        }
        return false;
    }

    // ---- marks

    /** Stores a position that may lie in another log, or behind a gap. The time stays. */
    void jump(Marks position) throws IOException {
        marks = withTime(position, marks.heardMs());
        token = ask("REGION", "MARKS", source, "GAP", token, text(), 1).item(0).text();
    }

    /**
     * Stores a position. The time stays while one of these patterns is walking, since old keys are still there. It also
     * stays if the node lacks one of these databases, since the keys of that rule must lie somewhere else.
     */
    void raise(Marks position, Set<String> patterns, Set<Integer> databases) throws IOException {
        for (int database : databases) {
            if (triedDatabases.add(database)) {
                select(database);
            }
        }
        mayWalk = mayWalk && walksFor(patterns);
        boolean vouches = !mayWalk && lackedDatabases.isEmpty();
        marks = withTime(position, Math.max(marks.heardMs(), vouches ? position.heardMs() : 0));
        ask("REGION", "MARKS", source, "RAISE", token, text());
    }

    private static Marks withTime(Marks position, long timeMs) {
        SortedMap<Integer, Marks.Mark> all = new TreeMap<>(position.byPartition());
        all.replaceAll((_, mark) -> new Marks.Mark(mark.offset(), timeMs, false));
        return new Marks(position.log(), position.partitions(), all);
    }

    /**
     * Ends the log's name in the shard, since marks vouch only for the databases whose keys were invalidated. Those
     * that rules name are in the digest.
     */
    private String suffix() {
        return "/" + defaultDatabase;
    }

    private String text() {
        return new Marks(marks.log() + suffix(), marks.partitions(), marks.byPartition()).toString();
    }

    private Marks withoutSuffix(Marks stored) {
        String log = stored.log();
        return log.endsWith(suffix())
                ? new Marks(
                        log.substring(0, log.length() - suffix().length()), stored.partitions(), stored.byPartition())
                : Marks.NONE;
    }

    @Override
    public String toString() {
        return primary.address();
    }

    @Override
    public void close() {
        isClosed = true;
        NodeClient open = client;
        if (open != null) {
            open.close();
        }
    }
}
