package dev.torc.relay;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.journal.Epoch;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.rule.Confirmed;
import dev.torc.relay.rule.Regions;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.PlacementRules;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.topology.Node;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A region's cluster: two shards, each a primary and a replica that lags. Its relay reaches it as {@link Nodes}. */
final class SimulatedCluster implements Nodes, AutoCloseable {
    static final int SHARDS = 2;

    final String name;
    final Confirmed confirmed;
    final List<SimulatedServer> primaries = new ArrayList<>();
    final List<SimulatedServer> replicas = new ArrayList<>();

    /** Runs between any two commands of the relay, so that clients and faults meet it in the middle of its work. */
    Runnable meanwhile = () -> {};

    /** Runs after each shard's part of a command for all shards. */
    Runnable betweenShards = () -> {};

    /** One of this many commands of the relay loses its reply; 0: none. */
    int losses;

    /** How many commands the relay has sent. */
    int commands;

    /** The last error that the relay got. */
    String lastRefusal = "none";

    /** Whether clients ask for confirmed deletes, instead of the setting. */
    private final boolean doClientsAsk;

    private final Set<Integer> usedSlots;
    private final LongSupplier clockMs;
    private final RandomGenerator random;
    private final RandomGenerator seeds;
    private final Replies replies = new Replies();
    private final List<Node> addresses = new ArrayList<>();
    private short[] owners = new short[Slots.COUNT];
    private Homes homes = Homes.NONE;
    private SlotMap map;
    private long epoch = 1;

    /** @param usedSlots the slots that may have keys. Nobody is asked for the keys of others, to save time */
    SimulatedCluster(String name, Set<Integer> usedSlots, LongSupplier clockMs, RandomGenerator random)
            throws IOException {
        this.name = name;
        this.usedSlots = usedSlots;
        this.clockMs = clockMs;
        this.random = random;
        this.confirmed = Confirmed.values()[random.nextInt(Confirmed.values().length)];
        this.doClientsAsk = confirmed == Confirmed.DELETES && random.nextBoolean();
        this.seeds = new SplittableRandom(name.hashCode());
        Arrays.fill(owners, Slots.COUNT / 2, Slots.COUNT, (short) 1);
        for (int shard = 0; shard < SHARDS; shard++) {
            addresses.add(NodeAccess.node("primary", 1 + shard, false));
        }
        map = SlotMap.of(slot -> addresses.get(owners[slot]));
        for (int shard = 0; shard < SHARDS; shard++) {
            primaries.add(server(shard, false));
            replicas.add(server(shard, true));
            lead(shard);
        }
    }

    private void lead(int shard) {
        primaries.get(shard).lead(new Epoch(epoch, random.nextLong()));
        primaries.get(shard).confirm = () -> replicate(shard);
    }

    private SimulatedServer server(int shard, boolean isReplica) {
        SimulatedServer server = new SimulatedServer(view(shard, isReplica), seeds.nextLong(), this::runEverywhere);
        server.keyspace.homes(homes);
        server.commands.advance(clockMs.getAsLong() - server.commands.nowMs());
        server.run(
                server.peer,
                "CONFIG",
                "SET",
                "regions",
                SimulatedRegions.NUMBERS,
                "region",
                name,
                "region-replicate",
                "r*",
                "region-homes",
                Regions.HOMES);
        if (doClientsAsk) {
            server.run(server.user, "CLIENT", "CAPA", "confirmed-deletes");
        } else if (confirmed != Confirmed.INVALIDATIONS) {
            server.run(server.peer, "CONFIG", "SET", "replicas-confirm", confirmed.setting());
        }
        return server;
    }

    private ClusterView view(int mine, boolean isReplica) {
        List<ClusterView.Shard> shards = new ArrayList<>();
        for (int shard = 0; shard < SHARDS; shard++) {
            shards.add(new ClusterView.Shard(
                    shardName(shard), epoch, node(shard, false), List.of(node(shard, true)), true));
        }
        return new ClusterView(epoch, node(mine, isReplica), shards, List.of(), owners);
    }

    private static ClusterView.Node node(int shard, boolean isReplica) {
        String host = isReplica ? "replica" : "primary";
        return new ClusterView.Node(host + shard, host, "", 1 + shard, 0, "", false);
    }

    static String shardName(int shard) {
        return "shard-" + shard;
    }

    Node address(int shard) {
        return addresses.get(shard);
    }

    int shardOf(String key) {
        return owners[homes.ofLatin1(0, key)];
    }

    Stream<SimulatedServer> servers() {
        return Stream.concat(primaries.stream(), replicas.stream());
    }

    private String runEverywhere(String[] words) {
        String answer = "+OK";
        for (SimulatedServer primary : primaries) {
            String reply = primary.run(primary.peer, words).strip();
            answer = reply.startsWith("-") ? "PARTIAL " + reply.substring(1) : answer;
            betweenShards.run();
        }
        // As between real shards, all learn the highest number of an invalidation.
        long highest = primaries.stream()
                .mapToLong(primary -> primary.keyspace.invalidations().last())
                .max()
                .orElseThrow();
        primaries.forEach(primary -> primary.keyspace.invalidations().saw(highest));
        return answer;
    }

    // ---- what happens to it

    void replicate(int shard) {
        List<SimulatedServer.Step> history = primaries.get(shard).history;
        replicas.get(shard).follow(history, history.size());
    }

    /** The replica takes over with what it has. */
    void failOver(int shard) throws IOException {
        replace(shard, replicas.get(shard));
    }

    /** The primary starts with a snapshot of the first steps of its history, and its replica copies that. */
    void restart(int shard, int steps) throws IOException {
        SimulatedServer next = server(shard, false);
        next.follow(primaries.get(shard).history, steps);
        try (SimulatedServer saved = server(shard, false)) {
            saved.follow(primaries.get(shard).history, steps);
            next.reload(saved);
        }
        replicas.get(shard).close();
        replace(shard, next);
    }

    private void replace(int shard, SimulatedServer next) throws IOException {
        primaries.set(shard, next).close();
        epoch++;
        replicas.set(shard, server(shard, true));
        showTopology();
        lead(shard);
        replicate(shard);
    }

    /** Moves those slots of a range that a shard has to the other one. */
    void move(int from, int first, int last) {
        short[] next = owners.clone();
        BitSet moving = new BitSet();
        for (int slot = first; slot <= last; slot++) {
            moving.set(slot, owners[slot] == from);
            next[slot] = (short) (1 - from);
        }
        if (moving.isEmpty() || map.slotsOf(address(from)).equals(moving)) {
            return;
        }
        SlotSet slots = SlotSet.of(moving);
        SimulatedMove move =
                new SimulatedMove(primaries.get(from), primaries.get(1 - from), slots, homes.select(slots), false);
        move.copy();
        owners = next;
        commit(move);
    }

    /** Adds a placement rule for a prefix, or removes it. As in a real cluster, a waiting pattern prevents that. */
    void toggleRule(String prefix) {
        if (primaries.stream().anyMatch(primary -> primary.keyspace.notes().hasPatterns())) {
            return;
        }
        PlacementRules.Names names = new PlacementRules.Names(List.of(prefix), List.of());
        PlacementRules rules = homes.rules();
        boolean adds = rules.overlapping(0, names).isEmpty();
        PlacementRules.Group group = rules.with(0, names).overlapping(0, names).getFirst();
        PlacementRules next = adds ? rules.with(0, names) : rules.without(group, names);
        int home = owners[group.slot()];
        int from = adds ? 1 - home : home;
        Homes step = Homes.of(WholeDatabases.NONE, rules + "/" + next + "/" + group.slot() + "/" + slotsOf(1 - home));
        SimulatedMove move = new SimulatedMove(
                primaries.get(from), primaries.get(1 - from), slotsOf(from), step.selectSwitched(), true);
        move.copy();
        homes = Homes.of(WholeDatabases.NONE, next.toString());
        servers().forEach(server -> server.keyspace.homes(homes));
        commit(move);
    }

    private SlotSet slotsOf(int shard) {
        return SlotSet.of(map.slotsOf(address(shard)));
    }

    private void commit(SimulatedMove move) {
        map = SlotMap.of(slot -> addresses.get(owners[slot]), homes);
        epoch++;
        showTopology();
        move.end();
        for (int shard = 0; shard < SHARDS; shard++) {
            replicate(shard);
        }
    }

    private void showTopology() {
        for (int shard = 0; shard < SHARDS; shard++) {
            primaries.get(shard).cluster.view(view(shard, false));
            replicas.get(shard).cluster.view(view(shard, true));
        }
    }

    // ---- as the relay sees it

    @Override
    public SlotMap slots() {
        return map;
    }

    @Override
    public void call(List<ClusterClient.Request> requests, ClusterClient.Replies to) throws IOException {
        if (requests.stream().allMatch(this::isInVain)) {
            return;
        }
        meanwhile.run();
        for (int i = 0; i < requests.size(); i++) {
            ClusterClient.Request request = requests.get(i);
            if (isInVain(request)) {
                continue;
            }
            RespValue reply = run(shardOf(request), request.words());
            if (reply.isError() && reply.text().startsWith("BUSY")) {
                throw new IOException(reply.text()); // as a client does whose patience is over
            }
            to.take(i, reply);
        }
        mayLoseReply();
    }

    private int shardOf(ClusterClient.Request request) {
        return owners[request.key() instanceof byte[] key ? homes.of(0, key) : request.slot()];
    }

    private boolean isInVain(ClusterClient.Request request) {
        return new String(request.words()[1], StandardCharsets.ISO_8859_1).equals("EVENTS")
                && !usedSlots.contains(Integer.valueOf(new String(request.words()[2], StandardCharsets.US_ASCII)));
    }

    @Override
    public RespValue callAt(Node node, Object... words) throws IOException {
        // Faults at each of a history's many parts would let no reading come to its end.
        boolean isCalm = words[1].equals("HISTORY") && (int) words[2] % 128 != 1;
        if (isCalm) {
            return run(node.port() - 1, NodeClient.words(words));
        }
        meanwhile.run();
        RespValue reply = run(node.port() - 1, NodeClient.words(words));
        mayLoseReply();
        return reply;
    }

    private void mayLoseReply() throws IOException {
        if (losses > 0 && random.nextInt(losses) == 0) {
            throw new IOException("the connection has broken");
        }
    }

    private RespValue run(int shard, byte[][] words) throws IOException {
        commands++;
        SimulatedServer primary = primaries.get(shard);
        String[] texts = Arrays.stream(words)
                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                .toArray(String[]::new);
        RespValue reply = replies.parse(primary.run(primary.relay, texts));
        lastRefusal = reply.isError() ? texts[0] + " " + texts[1] + ": " + reply.text() : lastRefusal;
        return reply;
    }

    /** Parses replies with one client, whose buffers are large. */
    private static final class Replies extends InputStream {
        private final RespClient client = new RespClient(this, OutputStream.nullOutputStream(), this);
        private InputStream text = InputStream.nullInputStream();

        RespValue parse(String reply) throws IOException {
            text = new ByteArrayInputStream(reply.getBytes(StandardCharsets.ISO_8859_1));
            return client.receive();
        }

        @Override
        public int read() throws IOException {
            return text.read();
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            return text.read(to, offset, length);
        }
    }

    @Override
    public void close() throws IOException {
        for (SimulatedServer server : servers().toList()) {
            server.close();
        }
    }
}
