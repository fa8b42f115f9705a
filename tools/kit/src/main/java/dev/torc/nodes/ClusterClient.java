package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to the primaries of their slots. Slots may move and primaries may change meanwhile: what fails for
 * such a reason is sent again, to the next primary. So a command may run more than once, which must do no harm. Only
 * one thread may use a client.
 */
public final class ClusterClient implements AutoCloseable {
    private static final Pattern LEAVING = Pattern.compile("\\[([0-9]{1,5})->-");

    /**
     * A command for the node that serves a key, or else a slot.
     *
     * @param slot the key's hash slot, if there is a key
     */
    public record Request(byte @Nullable [] key, int slot, byte[]... words) {
        public Request(int slot, byte[]... words) {
            this(null, slot, words);
        }

        Node primary(SlotMap map, int database) {
            return key != null && map.homes().hasRules(database)
                    ? map.primaryOf(database, key)
                    : map.primary(database, slot);
        }
        /** Creates a command on a key, from words as {@link NodeClient#words} takes them. */
        public static Request on(byte[] key, Object... words) {
            return new Request(key, Slots.of(key), NodeClient.words(words));
        }
    }

    /** Gets each reply once, in any order. It may be an error that does not pass. It must not use the client. */
    @FunctionalInterface
    public interface Replies {
        void take(int index, RespValue reply) throws IOException;
    }

    /** Commands on one connection. They begin anew if the dialogue throws for a reason that passes. */
    @FunctionalInterface
    public interface Dialogue<T> {
        T run(NodeClient node) throws IOException;
    }

    /** Gets a page of keys, which may be empty. It may use the client, but must leave the same database selected. */
    @FunctionalInterface
    public interface Keys {
        void take(List<byte[]> keys) throws IOException;
    }

    /** Opens a connection for a primary's commands. */
    @FunctionalInterface
    public interface Connector {
        NodeClient connect(Node primary) throws IOException;
    }

    private final Cluster cluster;
    private final Duration patience;
    private final Connector connector;
    private final Map<Node, NodeClient> connections = new HashMap<>();
    private @Nullable SlotMap lastMap;
    private int database;

    /**
     * Opens no connection yet. Commands go to the database of the cluster's address.
     *
     * @param patience for how long a command is sent again
     */
    public ClusterClient(Cluster cluster, Duration patience) {
        this(cluster, patience, cluster.access()::connect);
    }

    /** Creates a client whose connections have their own limits or first commands. */
    public ClusterClient(Cluster cluster, Duration patience, Connector connector) {
        this.cluster = cluster;
        this.patience = patience;
        this.connector = connector;
        this.database = Objects.requireNonNullElse(cluster.database(), 0);
    }

    public Cluster cluster() {
        return cluster;
    }

    public int database() {
        return database;
    }

    /** Sets the database of all further commands. */
    public void select(int number) {
        database = number;
    }

    /**
     * Runs commands, many before their replies are read. Commands that are sent again may be overtaken by later ones.
     *
     * @throws IOException if a node could not be reached for too long; some commands may have run
     */
    public void call(List<Request> requests, Replies replies) throws IOException {
        retry(new Pipeline(this, requests, replies));
    }

    /** Runs commands like {@link #call(List, Replies)}, and returns their replies in order. They may be errors. */
    public List<RespValue> call(List<Request> requests) throws IOException {
        RespValue[] replies = new RespValue[requests.size()];
        call(requests, (index, reply) -> replies[index] = reply);
        return List.of(replies);
    }

    /** @throws RefusedException if the reply is an error that does not pass */
    public RespValue call(Request request) throws IOException {
        RespValue reply = call(List.of(request)).getFirst();
        if (reply.isError()) {
            throw new RefusedException(request.primary(cluster.map(), database).address(), reply.text());
        }
        return reply;
    }

    /** Runs commands that belong together at the primary of a slot. */
    public <T> T atSlot(int slot, Dialogue<T> dialogue) throws IOException {
        return retry(map -> at(map.primary(database, slot), dialogue));
    }

    /** Runs commands that belong together at the primary of a key. */
    public <T> T atKey(byte[] key, Dialogue<T> dialogue) throws IOException {
        return retry(map -> at(map.primaryOf(database, key), dialogue));
    }

    /** Runs commands at each primary, and returns the results in the order of {@link SlotMap#primaries}. */
    public <T> List<T> atAll(Dialogue<T> dialogue) throws IOException {
        return retry(map -> {
            List<T> results = new ArrayList<>();
            for (Node primary : map.primaries()) {
                results.add(at(primary, dialogue));
            }
            return results;
        });
    }

    /** Runs commands at one node, once. */
    public <T> T at(Node node, Dialogue<T> dialogue) throws IOException {
        try {
            return dialogue.run(connection(node));
        } catch (IOException | RuntimeException e) {
            drop(node); // unread replies would be taken for those of later commands
            throw e;
        }
    }

    /** Runs a command at one node, once. This is a {@link KeyScan.Caller}. */
    public RespValue callAt(Node node, byte[]... words) throws IOException {
        return at(node, client -> client.ask((Object[]) words));
    }

    /**
     * Lists the keys of the selected database at all primaries. Slots that get another primary meanwhile are listed
     * again there, and all are if placement rules change. So each key that exists all the time comes at least once. The
     * scan waits for a slot that Redis is moving key by key.
     *
     * @param pattern as for MATCH; null for all keys
     * @param count keys that one SCAN looks at
     */
    public void scan(byte @Nullable [] pattern, int count, Keys keys) throws IOException {
        BitSet left = new BitSet();
        left.set(0, Slots.COUNT);
        Set<Node> done = new HashSet<>();
        String[] rules = {""};
        while (!left.isEmpty()) {
            left.andNot(retry(map -> {
                if (!rules[0].equals(map.homes().text())) { // keys may have moved to slots that are done
                    rules[0] = map.homes().text();
                    left.set(0, Slots.COUNT);
                }
                Node primary = map.primary(left.nextSetBit(0));
                // The first visit takes keys of any slot, since Redis moves keys before their slot.
                Predicate<byte[]> isWanted =
                        done.contains(primary) ? key -> left.get(map.homes().of(database, key)) : _ -> true;
                BitSet listed = scan(
                        primary,
                        rules[0],
                        left,
                        pattern,
                        count,
                        page -> keys.take(page.stream().filter(isWanted).toList()));
                done.add(primary);
                return listed;
            }));
        }
    }

    /** Lists a primary's keys. Returns those of some slots that it had from beginning to end. */
    private BitSet scan(Node primary, String rules, BitSet slots, byte @Nullable [] pattern, int count, Keys keys)
            throws IOException {
        BitSet own = slotsUnder(rules, primary);
        own.and(slots);
        own.andNot(at(primary, this::leavingSlots));
        KeyScan scan = new KeyScan(own.isEmpty() ? List.of() : List.of(primary), pattern, this::callAt);
        while (!scan.isDone()) {
            List<byte[]> page = scan.next(count);
            try {
                keys.take(page);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        own.andNot(at(primary, this::leavingSlots)); // comes first, since a move may end between the two questions
        own.and(slotsUnder(rules, primary));
        if (own.isEmpty()) {
            throw new IOException(primary.address() + ": its slots are moving");
        }
        return own;
    }

    /** Returns a primary's slots, or none if it has other placement rules. */
    private BitSet slotsUnder(String rules, Node primary) throws IOException {
        SlotMap known = cluster.asKnownBy(primary);
        return known.homes().text().equals(rules) ? known.slotsOf(primary) : new BitSet();
    }

    /** Returns the slots that Redis is moving away from a primary. It still has them, but only some of their keys. */
    public BitSet leavingSlots(NodeClient primary) throws IOException {
        BitSet slots = new BitSet();
        if (cluster.map().isCluster()) {
            Matcher leaving =
                    LEAVING.matcher(primary.attempt("CLUSTER", "NODES").text()); // an error names no slots
            leaving.results().forEach(slot -> slots.set(Integer.parseInt(slot.group(1))));
        }
        return slots;
    }

    /** A failure of the caller's own code comes as an {@link UncheckedIOException}, so that it is not tried again. */
    private <T> T retry(Cluster.Attempt<T> attempt) throws IOException {
        try {
            return cluster.retry(patience, map -> {
                follow(map);
                return attempt.run(map);
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same map is the usual case, which must cost nothing
    private void follow(SlotMap map) {
        if (lastMap != null && lastMap != map && !map.hasSamePrimaries(lastMap)) {
            close();
        }
        lastMap = map;
    }

    NodeClient connection(Node node) throws IOException {
        NodeClient client = connections.get(node);
        if (client == null) {
            client = connector.connect(node);
            connections.put(node, client);
        }
        client.use(database);
        return client;
    }

    /** Closes the connection to a node after a failure. */
    void drop(Node node) {
        NodeClient client = connections.remove(node);
        if (client != null) {
            client.close();
        }
    }

    /** Closes all connections. A later command opens new ones. */
    @Override
    public void close() {
        connections.values().forEach(NodeClient::close);
        connections.clear();
    }
}
