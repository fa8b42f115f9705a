package dev.torc.member.definitions;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.peers.FreePort;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.ServerCluster;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.store.CountedHeap;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A server in this process that follows the definitions. The test tells it its place in the cluster. */
final class FollowingNode implements Membership, ServerCluster {
    private static final ClusterDefinitions.Patience PATIENCE = new ClusterDefinitions.Patience(60_000, 60_000);

    final MemoryTree.Connection managers;

    private final String id;
    volatile Topology topology;
    private final Set<String> failed;
    private final TorcServer server;
    private final int memcachedPort = FreePort.find();
    private final CurrentView view =
            new CurrentView(ClusterView.alone(new ClusterView.Node("0".repeat(40), "", "", 0, 0, "", false)));
    private @Nullable ClusterDefinitions definitions;

    /** What a node has when it starts. */
    static final class Start {
        ClusterDefinitions.Patience patience = PATIENCE;
        String settings = "";
        List<String> notes = List.of();

        /** The patterns of stored rules, which are strict and have 500 ms. */
        List<String> rules = List.of();

        boolean isCut;
        boolean hasFeed;
    }

    FollowingNode(String id, Topology topology, Set<String> failed, MemoryTree tree, Path folder, Start start)
            throws IOException {
        this.id = id;
        this.topology = topology;
        this.failed = failed;
        this.managers = tree.new Connection();
        managers.isCut = start.isCut;
        Settings settings = new Settings("/");
        settings.load(
                "bind 127.0.0.1\nport " + FreePort.find() + "\nmemcached-port " + memcachedPort
                        + "\nevent-loops 1\nsave \"\"\nadmin-port 0\ndir " + folder + "\n" + start.settings,
                pattern -> "",
                name -> true);
        new MemoryNeed(settings, 1, 0).divide(0);
        server = new TorcServer(settings, CommandGroups.all(), new TorcServer.Surroundings() {
            @Override
            public ServerCluster cluster(TorcServer created) {
                definitions = new ClusterDefinitions(created.state(), FollowingNode.this, start.patience);
                return FollowingNode.this;
            }

            @Override
            public ServerReplication replication(TorcServer created) {
                return start.hasFeed
                        ? new ReplicationNode(created)
                        : TorcServer.Surroundings.super.replication(created);
            }
        });
        server.start();
        Keyspace keyspace = server.state().keyspace();
        keyspace.lockAll();
        start.notes.forEach(text -> keyspace.note(0, text, 1));
        start.rules.forEach(pattern -> keyspace.note(0, Notes.SHIELD + pattern, 1_001));
        keyspace.unlockAll();
        Objects.requireNonNull(definitions).start(folder, id);
        definitions.follow(id, managers);
    }

    void lowestLevel(int level) {
        OlderServers.of(server.state()).limit(new FormatLimit(level, "node old"));
    }

    RespClient connect() throws IOException {
        return connect(server.port());
    }

    RespClient connectToMemcachedPort() throws IOException {
        return connect(memcachedPort);
    }

    private static RespClient connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(120_000);
        return new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
    }

    /** Returns the reply to a command on a new connection. */
    String ask(String... words) throws IOException {
        try (RespClient client = connect()) {
            return ask(client, words);
        }
    }

    /** Returns a reply as text. A single word is split at its spaces. */
    static String ask(RespClient client, String... words) throws IOException {
        client.send(words.length == 1 ? words[0].split(" ", -1) : words);
        client.flush();
        return text(client.next());
    }

    private static String text(RespValue reply) throws IOException {
        return switch (reply.type()) {
            case ARRAY -> {
                StringBuilder all = new StringBuilder();
                for (RespValue item : reply.items()) {
                    all.append(text(item)).append(' ');
                }
                yield all.toString().strip();
            }
            case INTEGER -> Long.toString(reply.integer());
            default -> reply.isNull() ? "null" : reply.text();
        };
    }

    List<String> notes() {
        return server.state().keyspace().notes().all().stream()
                .map(Notes.Note::text)
                .toList();
    }

    Settings settings() {
        return server.state().settings();
    }

    long maxMemoryMb() {
        return server.state().keyspace().memory().maxmemory() >> 20;
    }

    /** Returns memory that counts as data until it is closed. This node has no slots for keys. */
    CountedHeap occupy(int bytes) {
        CountedHeap heap = server.state().keyspace().memory().newHeap();
        long _ = heap.allocate(bytes);
        heap.publishNow();
        return heap;
    }

    void stop() {
        server.close();
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public boolean hasEnded(Node node) {
        return failed.contains(node.id());
    }

    @Override
    public boolean isLoaded() {
        return true;
    }

    @Override
    public boolean leads() {
        return topology.shardOf(id) instanceof Shard shard && shard.primary().equals(id);
    }

    @Override
    public boolean follows() {
        return false;
    }

    @Override
    public @Nullable Definitions definitions() {
        return definitions;
    }

    @Override
    public CurrentView current() {
        return view;
    }

    @Override
    public String failOver() {
        return "ERR no managers decide here";
    }

    @Override
    public String answer(Client client, String question) {
        return "ERR no managers decide here";
    }

    @Override
    public void start() {}

    @Override
    public void close() {
        Objects.requireNonNull(definitions).close();
    }
}
