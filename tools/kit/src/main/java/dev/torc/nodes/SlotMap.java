package dev.torc.nodes;

import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The primary of each slot and the replicas of each primary, at one moment. A server without a cluster has all slots.
 */
public final class SlotMap {
    private final Node[] bySlot;
    private final Map<Node, List<Node>> replicas = new LinkedHashMap<>();
    private final boolean isCluster;
    private final Homes homes;

    private SlotMap(IntFunction<Node> primary, Map<Node, List<Node>> replicasOf, boolean isCluster, Homes homes) {
        this.homes = homes;
        this.bySlot = new Node[Slots.COUNT];
        this.isCluster = isCluster;
        Arrays.setAll(bySlot, primary);
        for (int slot = 0; slot < Slots.COUNT; slot = endOfRun(slot)) {
            replicas.putIfAbsent(bySlot[slot], replicasOf.getOrDefault(bySlot[slot], List.of()));
        }
    }

    /** A range of slots in a reply to CLUSTER SLOTS. */
    public record Range(int first, int last, Node primary, List<Node> replicas) {}

    /** Creates the map of a cluster without replicas. */
    public static SlotMap of(IntFunction<Node> primary) {
        return of(primary, Homes.NONE);
    }

    public static SlotMap of(IntFunction<Node> primary, Homes homes) {
        return new SlotMap(primary, Map.of(), true, homes);
    }

    /** Creates the map of a server without a cluster. */
    public static SlotMap alone(Node server) {
        return new SlotMap(_ -> server, Map.of(), false, Homes.NONE);
    }

    /**
     * Returns a server's reply to CLUSTER SLOTS, or null if the server is in no cluster.
     *
     * @throws ErrorReplyException if it refuses and may be a cluster's node, whose keys must not be taken for all keys
     */
    public static @Nullable RespValue ask(RespClient server) throws IOException {
        try {
            return server.call("CLUSTER", "SLOTS");
        } catch (ErrorReplyException refusal) {
            if (isAlone(server, refusal)) {
                return null;
            }
            throw refusal;
        }
    }

    private static boolean isAlone(RespClient server, ErrorReplyException refusal) throws IOException {
        if (refusal.text().contains("cluster support disabled")) {
            return true;
        }
        try {
            return !(server.call("HELLO", "2").get("mode") instanceof RespValue mode
                    && mode.text().equals("cluster"));
        } catch (ErrorReplyException e) {
            // Other proxies implement neither command, and before Redis 6.2 an ACL can forbid both.
            return refusal.kind() == ErrorKind.PERMANENT && e.kind() == ErrorKind.PERMANENT;
        } catch (IOException e) {
            throw new IOException(refusal.text(), e); // a server at maxclients disconnects after its error
        }
    }

    /**
     * Creates the map from a reply to CLUSTER SLOTS.
     *
     * @throws IOException if a slot has no primary
     */
    public static SlotMap of(RespValue reply, Node asked) throws IOException {
        @Nullable Node[] owners = new @Nullable Node[Slots.COUNT];
        Map<Node, List<Node>> replicas = new LinkedHashMap<>();
        for (Range range : ranges(reply, asked)) {
            Arrays.fill(owners, range.first, range.last + 1, range.primary);
            replicas.put(range.primary, range.replicas);
        }
        List<@Nullable Node> all = Arrays.asList(owners);
        if (all.contains(null)) {
            throw new IOException(asked.address() + ": its cluster has slots that nobody serves");
        }
        return new SlotMap(slot -> Objects.requireNonNull(owners[slot]), replicas, true, homes(reply));
    }

    /** Reads a reply to CLUSTER SLOTS. The node that was asked tells its own setting for each node. */
    public static Homes homes(RespValue reply) throws IOException {
        List<RespValue> node =
                reply.items().isEmpty() ? List.of() : reply.item(0).item(2).items();
        RespValue count = node.size() < 4 ? null : node.get(3).get(WholeDatabases.FIELD);
        RespValue rules = node.size() < 4 ? null : node.get(3).get(Homes.FIELD);
        try {
            return Homes.of(
                    count == null ? WholeDatabases.NONE : new WholeDatabases(Long.parseLong(count.text())),
                    rules == null ? "" : rules.text());
        } catch (IllegalArgumentException e) {
            throw new IOException("CLUSTER SLOTS: " + e.getMessage(), e);
        }
    }

    /** Reads a reply to CLUSTER SLOTS. A node names ports of the kind at which it is asked: with TLS or without. */
    public static List<Range> ranges(RespValue reply, Node asked) throws IOException {
        List<Range> ranges = new ArrayList<>();
        for (RespValue range : reply.items()) {
            long first = range.item(0).integer();
            long last = range.item(1).integer();
            if (first < 0 || first > last || last >= Slots.COUNT) {
                throw new IOException("slots " + first + " to " + last + " (expected: 0 to " + (Slots.COUNT - 1) + ")");
            }
            List<Node> replicas = new ArrayList<>();
            for (int i = 3; i < range.items().size(); i++) {
                replicas.add(node(range.item(i), asked));
            }
            ranges.add(new Range((int) first, (int) last, node(range.item(2), asked), List.copyOf(replicas)));
        }
        return ranges;
    }

    private static Node node(RespValue named, Node asked) throws IOException {
        String host = named.item(0).isNull() ? "" : named.item(0).text();
        return NodeAccess.node(
                host.isEmpty() || host.equals("?") ? asked.host() : host,
                named.item(1).integer(),
                asked.port() == 0);
    }

    public Node primary(int slot) {
        return bySlot[slot];
    }

    /** Returns the primary of a slot, or of a whole database. For a key, use {@link #primaryOf}. */
    public Node primary(@Nullable Integer database, int slot) {
        int whole = homes.ofWhole(Objects.requireNonNullElse(database, 0));
        return bySlot[whole == Homes.NO_SLOT ? slot : whole];
    }

    /** @param database null for database 0 */
    public Node primaryOf(@Nullable Integer database, byte[] key) {
        return bySlot[homes.of(Objects.requireNonNullElse(database, 0), key)];
    }

    public Homes homes() {
        return homes;
    }

    /** Returns the primaries in the order of their first slots. */
    public List<Node> primaries() {
        return List.copyOf(replicas.keySet());
    }

    /** Returns the replicas of a cluster's primary. */
    public List<Node> replicas(Node primary) {
        return replicas.getOrDefault(primary, List.of());
    }

    public BitSet slotsOf(Node primary) {
        BitSet slots = new BitSet(Slots.COUNT);
        for (int first = 0, end = 0; first < Slots.COUNT; first = end) {
            end = endOfRun(first);
            slots.set(first, end, bySlot[first].equals(primary));
        }
        return slots;
    }

    /** Returns the hash slots in which a primary's keys of a database may lie: all, if it has a placement rule's. */
    public SlotSet hashSlotsOf(Node primary, int database) {
        return homes.hashSlots(database, SlotSet.of(slotsOf(primary)));
    }

    /** Returns the first later slot that has another object as its primary. */
    @SuppressWarnings("ReferenceEquality") // slots of one range share an object, and equals is slow
    private int endOfRun(int first) {
        int end = first + 1;
        while (end < Slots.COUNT && bySlot[end] == bySlot[first]) {
            end++;
        }
        return end;
    }

    public boolean isCluster() {
        return isCluster;
    }

    /** Whether each key has the same primary in both maps, as far as that is certain. */
    public boolean placesKeysLike(SlotMap other) {
        return hasSamePrimaries(other) && (primaries().size() == 1 || homes.equals(other.homes));
    }

    /** Whether each slot has the same primary in both maps. */
    public boolean hasSamePrimaries(SlotMap other) {
        for (int slot = 0, end = 0, otherEnd = 0; slot < Slots.COUNT; slot = Math.min(end, otherEnd)) {
            if (!bySlot[slot].equals(other.bySlot[slot])) {
                return false;
            }
            end = slot == end ? endOfRun(slot) : end;
            otherEnd = slot == otherEnd ? other.endOfRun(slot) : otherEnd;
        }
        return true;
    }
}
