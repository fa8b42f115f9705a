package dev.torc.acceptance.clients;

import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.server.info.InfoCommand;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.commands.feature.users.ClusterUsers;
import dev.torc.peers.FreePort;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerCluster;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three servers in this process that are told to be a cluster: two shards with half of the slots each, and a replica of
 * the second one's primary.
 */
final class ThreeNodes implements AutoCloseable {
    private final List<TorcServer> servers = new ArrayList<>();
    private final List<Told> told = new ArrayList<>();
    private long epoch;

    /** @param lines settings besides the usual ones */
    ThreeNodes(String... lines) throws IOException {
        this(null, lines);
    }

    /** @param world null for the real clock */
    ThreeNodes(ServerState.@Nullable World world, String[] lines) throws IOException {
        for (int i = 0; i < 3; i++) {
            Settings settings = new Settings("/");
            settings.load(
                    "bind 127.0.0.1\nport " + FreePort.find() + "\nevent-loops 1\nsave \"\"\nadmin-port 0\n"
                            + String.join("\n", lines),
                    pattern -> "",
                    name -> true);
            if (settings.tls.replication.isOn()) {
                settings.load("tls-port " + FreePort.find(), pattern -> "", name -> true);
            }
            Told cluster = new Told();
            told.add(cluster);
            TorcServer server = new TorcServer(settings, RunningServer.COMMANDS, new TorcServer.Surroundings() {
                @Override
                public ServerState.World world() {
                    return world == null ? TorcServer.Surroundings.super.world() : world;
                }

                @Override
                public ServerReplication replication(TorcServer server) {
                    return new ReplicationNode(server);
                }

                @Override
                public ServerCluster cluster(TorcServer server) {
                    return cluster;
                }
            });
            servers.add(server);
            server.start();
        }
        servers.get(2).state().replication().follow("127.0.0.1", tlsPort(1) == 0 ? port(1) : tlsPort(1));
        primaries(0, 1);
        await().atMost(Duration.ofMinutes(1)).until(() -> follows(2)); // until then the replica may reply LOADING
    }

    /** Tells all of them who is primary of the first half of the slots, and who of the second. */
    void primaries(int first, int second) {
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, Slots.COUNT / 2, Slots.COUNT, (short) 1);
        show(first, second, owners, 0);
    }

    /** Gives all slots to server 0 or 1. As in a cluster, it serves them before the other one sends clients there. */
    void giveAllSlotsTo(int server) {
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, (short) server);
        show(0, 1, owners, server);
    }

    private void show(int first, int second, short[] owners, int toldFirst) {
        epoch++;
        List<Shard> shards = List.of(
                new Shard("first", epoch, node(first), List.of(), true),
                new Shard("second", epoch, node(second), List.of(node(2)), true));
        for (int turn = 0; turn < servers.size(); turn++) {
            int i = (toldFirst + turn) % servers.size();
            told.get(i).view.show(new ClusterView(epoch, node(i), shards, List.of(), owners));
        }
    }

    /** Changes users, functions, the shield's rules or indexes on all servers, in place of the managers. */
    private void change(Definitions.Edit edit, Consumer<ChangeResult> answer) {
        Thread.ofVirtual().start(() -> {
            synchronized (servers) {
                Map<Definitions.Subject, String> changes = new HashMap<>();
                ChangeResult reply = edit.apply(changes);
                for (TorcServer server : reply instanceof Failure ? List.<TorcServer>of() : servers) {
                    ClusterUsers.of(server.state()).take(changes);
                    Libraries.of(server.state()).take(changes);
                    Shield.of(server.state()).store().take(changes);
                    StoredIndexes.of(server.state()).take(changes);
                }
                answer.accept(reply);
            }
        });
    }

    /** Returns a proxy in front of the servers. */
    ProxyServer proxy() throws IOException {
        return proxyTo(port(0));
    }

    static ProxyServer proxyTo(int port) throws IOException {
        List<NodeAddress> seeds = List.of(NodeAddress.of("127.0.0.1", port));
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 100, 0, 60_000, -1, new LinkSettings(null, null, false, 30_000, 60_000));
        return new ProxyServer(
                "test",
                new ProxySettings("127.0.0.1", -1, 0, 0, 0, 2, 64 << 20, null, null, clients),
                listener -> new AskedNodes(seeds, new NodeLogin(null, null, null), listener));
    }

    private Node node(int i) {
        return new Node(Integer.toString(i + 1).repeat(40), "127.0.0.1", "", port(i), tlsPort(i), "", false);
    }

    private int tlsPort(int i) {
        return servers.get(i).state().settings().tls.port.intValue();
    }

    int port(int i) {
        return servers.get(i).port();
    }

    /** Keys that one of the servers has. */
    long keys(int i) {
        return servers.get(i).state().keyspace().size(0);
    }

    /** The last server takes the second one's place as primary; {@link #primaries} has yet to say so. */
    void changePlaces() {
        await().until(() -> servers.get(1).state().replication().failOver("", 0, 0, false) == null);
        await().until(() -> servers.get(2).state().replication().primary() == null);
    }

    /** Gives primary and replica their first roles again. */
    void changePlacesBack() {
        await().until(() -> servers.get(2).state().replication().failOver("", 0, 0, false) == null);
        await().until(() -> servers.get(1).state().replication().primary() == null);
    }

    /** Whether one of the servers is a replica that has everything. */
    boolean follows(int i) {
        var primary = servers.get(i).state().replication().primary();
        return primary != null && primary.link() == Replication.Link.CONNECTED;
    }

    void stop(int i) {
        servers.get(i).close();
    }

    /** Whether one of the servers has run a command. */
    boolean hasRun(int i, String command) {
        ServerState state = servers.get(i).state();
        return InfoCommand.all(state, state.wallMs()).toString().contains("\ncmdstat_" + command + ":");
    }

    /** How many commands the servers have sent elsewhere. */
    long moved() {
        return servers.stream()
                .flatMap(server -> LoopStats.of(server.state()).all().stream())
                .map(loop -> loop.errorsByCode().get("MOVED"))
                .filter(Objects::nonNull)
                .mapToLong(LongAdder::sum)
                .sum();
    }

    @Override
    public void close() {
        servers.forEach(TorcServer::close);
    }

    private final class Told implements ServerCluster {
        private final CurrentView view =
                new CurrentView(ClusterView.alone(new Node("0".repeat(40), "127.0.0.1", "", 0, 0, "", false)));

        @Override
        public Definitions definitions() {
            return new Definitions() {
                @Override
                public void change(Edit edit, Consumer<ChangeResult> answer) {
                    ThreeNodes.this.change(edit, answer);
                }

                @Override
                public ChangeResult changeAtOnce(Edit edit) {
                    CompletableFuture<ChangeResult> answer = new CompletableFuture<>();
                    change(edit, answer::complete);
                    return answer.join();
                }
            };
        }

        @Override
        public CurrentView current() {
            return view;
        }

        @Override
        public @Nullable String failOver() {
            return "ERR not here";
        }

        @Override
        public String answer(Client client, String question) {
            return "ERR not here";
        }

        @Override
        public void start() {}

        @Override
        public void close() {}
    }
}
