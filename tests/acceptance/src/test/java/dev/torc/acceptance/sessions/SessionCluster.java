package dev.torc.acceptance.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.cluster.ClusterCommand;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.commands.feature.scripting.ScriptFigures;
import dev.torc.coordination.ClusterSecret;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.Managers;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Patience;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.PeerLinks;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.server.RunningServer;
import dev.torc.store.notes.Notes;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import picocli.CommandLine;

/** A manager and one shard of two nodes in this process. Each node runs a proxy, and is reached through a forwarder. */
public final class SessionCluster implements AutoCloseable {
    public static final String HOST = "127.0.0.1";
    public static final String ADMIN_PASSWORD = "word-of-admins";
    static final String APPLICATION_PASSWORD = "application-password";

    static final String MANAGER_PASSWORD = "manager-password";
    static final String SECRET = Objects.requireNonNull(ClusterSecret.of(MANAGER_PASSWORD, "torc"));

    /** In a setting, stands for each node's own directory. */
    static final String NODE_DIRECTORY = "$DIR";

    /** A busy machine must not cause a failover. */
    private static final int TIMEOUT_MS = 10_000;

    record Machine(
            RunningServer node,
            Forwarder network,
            int port,
            int adminPort,
            int sentinelPort,
            int replicaPort,
            int memcachedPort) {}

    private final Path home;
    private final int answerMs;
    private final String settings;
    private final CoordinationSettings managers;
    private final ManagerProcess manager;
    private final ClusterObserver observer;
    private final List<Machine> machines = new ArrayList<>();
    private final List<ProxyServer> proxies = new ArrayList<>();

    public SessionCluster(Path home, String... settings) throws IOException {
        this(home, TIMEOUT_MS, TIMEOUT_MS, settings);
    }

    /** @param answerMs the proxies' node timeout */
    SessionCluster(Path home, int nodeTimeoutMs, int answerMs, String... settings) throws IOException {
        this.answerMs = answerMs;
        this.home = home;
        this.settings = String.join("\n", settings);
        String address = HOST + ":" + FreePort.find();
        managers = new CoordinationSettings(address, "torc", MANAGER_PASSWORD, null, TIMEOUT_MS);
        manager = ManagerProcess.start(new ManagerSettings(
                1,
                Managers.parse(address + ":" + FreePort.find() + ":" + FreePort.find()),
                home.resolve("manager"),
                null,
                "torc",
                MANAGER_PASSWORD,
                null,
                null,
                new Plan(1, 1, Plan.NobodyLeft.REVIEW, true),
                Timing.of(nodeTimeoutMs)));
        observer = new ClusterObserver(managers, null);
        observer.waitAtLeast(Patience.FOR_PROCESSES.toSeconds() / 2);
        startNode();
        startNode();
        awaitReplica();
        for (Machine machine : machines) {
            startProxy(machine);
        }
    }

    private void startNode() throws IOException {
        int port = FreePort.find();
        Forwarder network = new Forwarder(port);
        Path directory = home.resolve("node-" + port);
        RunningServer node = new RunningServer(
                directory,
                new ReplicatedServer(),
                "port " + port,
                "cluster-announce-port " + network.port(),
                "cluster-managers " + managers.servers(),
                "cluster-password " + MANAGER_PASSWORD,
                "requirepass " + ADMIN_PASSWORD,
                "cluster-multi-slot-commands yes",
                "cluster-databases 16",
                settings.replace(NODE_DIRECTORY, directory.toString()));
        machines.add(new Machine(
                node, network, FreePort.find(), FreePort.find(), FreePort.find(), FreePort.find(), FreePort.find()));
    }

    private void startProxy(Machine machine) throws IOException {
        LinkSettings links =
                new LinkSettings(null, ADMIN_PASSWORD, false, TIMEOUT_MS, answerMs, SECRET, false, PeerLinks.NONE);
        Tenants tenants = new Tenants(List.of(new Tenant.Settings(Tenant.DEFAULT, APPLICATION_PASSWORD, 0, 0)));
        ClientSettings clients = new ClientSettings(
                tenants, 1_000, 0, 3 * TIMEOUT_MS, 0, 0, false, 0, RedisVersion.TEXT, links, true, 0);
        proxies.add(new ProxyServer(
                "test",
                new ProxySettings(
                        HOST,
                        machine.port,
                        0,
                        machine.memcachedPort,
                        machine.adminPort,
                        1,
                        64 << 20,
                        null,
                        null,
                        clients,
                        null,
                        -1,
                        new DiscoverySettings(
                                machine.sentinelPort,
                                DiscoverySettings.DEFAULT_NAME,
                                NodeAddress.of(HOST, machine.network.port()),
                                machine.replicaPort),
                        true,
                        null),
                listener -> new WatchedManagers(managers, false, null, true, listener),
                machine.node.server()));
    }

    public int port(int machine) {
        return machines.get(machine).port;
    }

    /** Returns the address that applications use. */
    public URI database(int number) {
        return URI.create("redis://:" + APPLICATION_PASSWORD + "@" + HOST + ":" + port(0) + "/" + number);
    }

    /** Starts spare nodes without a proxy, and waits until the managers know them. */
    public void startSpares(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            startNode();
        }
        await().until(() -> observer.look().idleSpares().size() >= count);
    }

    /** Runs a subcommand of {@code torc cluster} in this process, checks its exit code, and returns its output. */
    public String torc(int exitCode, String line) throws IOException {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.add("--managers=" + managers.servers());
        words.add("--password-file=" + Files.writeString(home.resolve("manager-password"), MANAGER_PASSWORD));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int code = new CommandLine(new ClusterCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(words.toArray(String[]::new));
        assertThat(code).as("%s: %s", line, output).isEqualTo(exitCode);
        return output.toString();
    }

    public List<Long> keysOfPrimaries() {
        return machines.stream()
                .filter(SessionCluster::leads)
                .map(machine -> machine.node.server().state().keyspace().size())
                .toList();
    }

    /** Returns the replica's stored record of the keys that are used together. */
    public String replicatedCombinations() {
        return replica()
                .node
                .server()
                .state()
                .keyspace()
                .notes()
                .of(Notes.COMBINATIONS)
                .toString();
    }

    Machine primary() {
        return machine(true);
    }

    public List<Integer> portsOfPrimaries() {
        return machines.stream()
                .filter(SessionCluster::leads)
                .map(machine -> machine.network.port())
                .toList();
    }

    /** Returns the primary that {@link #primary} does not return. */
    Machine otherPrimary() {
        return machines.stream().filter(SessionCluster::leads).toList().getLast();
    }

    Machine replica() {
        return machine(false);
    }

    private Machine machine(boolean isPrimary) {
        return machines.stream()
                .filter(machine -> leads(machine) == isPrimary)
                .findFirst()
                .orElseThrow();
    }

    private static boolean leads(Machine machine) {
        return Objects.requireNonNull(machine.node.server().state().cluster())
                .view()
                .isPrimary();
    }

    /** Returns when the nodes have changed roles. */
    public void failOver() throws IOException {
        ClusterReport report = awaitReplica();
        Machine former = primary();
        Machine next = replica();
        Shard shard = report.topology().shards().getFirst();
        observer.request(
                shard.id(), new Request(Request.Kind.FAILOVER, shard.replicas().getFirst()));
        await().until(() -> leads(next) && !leads(former));
        assertThat(observer.awaitRequest(shard.id(), Patience.FOR_PROCESSES.toNanos()))
                .isTrue();
    }

    void awaitScripts(int count) {
        await().until(() -> machines.stream()
                .allMatch(machine ->
                        ScriptFigures.of(machine.node.server().state()).cachedScripts() == count));
    }

    /** Ends a node as a crash does: nothing that it sends while stopping arrives. */
    void kill(Machine machine) {
        machine.network.close();
        machine.node.stop();
    }

    void stopManager() {
        manager.close();
    }

    ClusterReport awaitReplica() {
        return await().ignoreExceptions()
                .until(
                        observer::look,
                        report -> report.members(report.topology().shards().getFirst()).stream()
                                .anyMatch(node -> report.state(node) == ClusterReport.NodeState.REPLICA));
    }

    /** Returns when a second shard has its slots. Both shards then have this many replicas. */
    public void addShard(int replicas) throws IOException {
        for (int i = 0; i <= replicas; i++) {
            startNode();
        }
        await().until(() -> observer.look().spares().size() > replicas);
        observer.resize(new Size(2, replicas, Size.ALL_NODES, 0, Size.State.WANTED));
        await().until(
                        () -> observer.look().topology(),
                        topology -> topology.shards().size() == 2 && topology.isBalanced());
    }

    /** Returns when a single shard without replicas has all slots. */
    void removeShard() throws IOException {
        observer.resize(new Size(1, 0, Size.ALL_NODES, 0, Size.State.WANTED));
        await().until(() -> observer.look().topology().shards().size() == 1);
    }

    static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Patience.FOR_PROCESSES)
                .pollInterval(Duration.ofMillis(20))
                .dontCatchUncaughtExceptions();
    }

    @Override
    public void close() {
        observer.close();
        machines.forEach(machine -> machine.node.close());
        proxies.forEach(ProxyServer::close);
        machines.forEach(machine -> machine.network.close());
        manager.close();
    }
}
