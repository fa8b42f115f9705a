package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.crash.SmallDisk;
import dev.torc.app.logging.Logging;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.Managers;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.peers.Directories;
import dev.torc.peers.FreePort;
import dev.torc.peers.Patience;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Node;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.operator.Resizing.Growth;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** A cluster, each manager and node a process. Nodes and managers are numbered from 0. */
public class TestCluster implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    /** Stands for each node's directory in the settings. */
    static final String OWN_DIRECTORY = "<directory>";

    private static final int PATIENCE_S = (int) Patience.FOR_PROCESSES.toSeconds();

    /**
     * The node timeout for tests that expect no error and no unplanned failover. With the default, a process that
     * stands still for two seconds loses its lease.
     */
    static final long CALM_MS = 10_000;

    /** Options of a manager that forms its cluster with {@link #CALM_MS}. */
    static final List<String> CALM = List.of("--node-timeout", Long.toString(CALM_MS));

    /** The longest session that the managers grant. A request has an unknown outcome if its session ends. */
    private static final int SESSION_MS = 10_000;

    private static final int DISK_MB = 256;

    /**
     * What there is.
     *
     * @param replicas of each shard
     * @param proxied whether the {@link #network} will have faults
     * @param smallDisks whether the nodes' disks will be full
     */
    record Shape(int managers, int shards, int replicas, boolean proxied, boolean smallDisks) {
        int nodes() {
            return shards * (1 + replicas);
        }

        List<String> places() {
            List<String> places = new ArrayList<>();
            IntStream.range(0, managers).forEach(i -> places.add(managerName(i)));
            IntStream.range(0, nodes()).forEach(i -> places.add(nodeName(i)));
            return places;
        }
    }

    protected final Path home;
    private final Shape shape;
    private final List<String> managerSettings;
    private final List<String> settings;
    private final List<TorcProcess> managers = new ArrayList<>();

    /** What managers are told, and what nodes are told. */
    private final String managerList;

    private final String managersForNodes;
    private final List<TorcProcess> nodes = new ArrayList<>();
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<Integer> adminPorts = new ArrayList<>();
    private final List<SmallDisk> disks = new ArrayList<>();
    private final Network network;
    protected final ClusterObserver observer;

    /**
     * One manager and one shard.
     *
     * @param settings of each node, as options
     */
    TestCluster(Path home, int replicas, boolean proxied, String... settings) throws IOException {
        this(home, new Shape(1, 1, replicas, proxied, false), settings);
    }

    /** Starts it, and waits until every replica is in sync. */
    TestCluster(Path home, Shape shape, String... settings) throws IOException {
        this(home, shape, List.of(), List.of(settings));
    }

    /**
     * Starts it, and waits until every replica is in sync.
     *
     * @param managerSettings of each manager, as options
     * @param settings of each node, as options
     */
    TestCluster(Path home, Shape shape, List<String> managerSettings, List<String> settings) throws IOException {
        this(home, shape, managerSettings, settings, null);
    }

    /** @param password of the managers; null: none */
    TestCluster(Path home, Shape shape, List<String> managerSettings, List<String> settings, @Nullable String password)
            throws IOException {
        this(home, shape, managerSettings, settings, password, Build.TODAY);
    }

    /** Starts a cluster with one manager and the node timeout {@link #CALM_MS}, whose processes run a given version. */
    protected TestCluster(Path home, Build build, int shards, int replicas, List<String> settings) throws IOException {
        this(home, new Shape(1, shards, replicas, false, false), CALM, settings, null, build);
    }

    private TestCluster(
            Path home,
            Shape shape,
            List<String> managerSettings,
            List<String> settings,
            @Nullable String password,
            Build build)
            throws IOException {
        this.home = home;
        this.shape = shape;
        this.managerSettings = managerSettings;
        this.settings = settings;
        Logging.setLevel("nothing"); // ZooKeeper's client tells of each connection that fails
        network = new Network(shape.places());
        List<String> all = new ArrayList<>();
        List<String> forNodes = new ArrayList<>();
        for (int i = 0; i < shape.managers; i++) {
            managers.add(new TorcProcess(home, managerName(i)).withJvmFlags(flags(managerName(i))));
            int port = manager(i).port;
            all.add(HOST + ":" + port + ":" + FreePort.find() + ":" + FreePort.find());
            forNodes.add(shape.proxied ? Network.HOST + ":" + network.before(managerName(i), port) : HOST + ":" + port);
        }
        managerList = String.join(",", all);
        managersForNodes = String.join(",", forNodes);
        for (int i = 0; i < shape.managers; i++) {
            manager(i).with(managerArguments(i).toArray(String[]::new)).restart(build, List.of());
        }
        for (int i = 0; i < shape.nodes(); i++) {
            addNode(build);
        }
        observer = observe(managerServers(), password);
        try {
            awaitComplete();
        } catch (IOException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts one more node. After the cluster has formed, it becomes a spare. */
    final void addNode(Build build) throws IOException {
        int number = nodes.size();
        TorcProcess node = new TorcProcess(home, nodeName(number)).withJvmFlags(flags(nodeName(number)));
        nodes.add(node);
        if (shape.smallDisks) {
            disks.add(SmallDisk.mount(node.folder, DISK_MB));
        }
        clientPorts.add(shape.proxied ? network.before(nodeName(number), node.port) : node.port);
        adminPorts.add(FreePort.find());
        node.with(nodeArguments(number).toArray(String[]::new)).restart(build, List.of());
    }

    /** Starts a cluster with the node timeout {@link #CALM_MS}. */
    static TestCluster calm(Path home, int shards, int replicas, String... settings) throws IOException {
        return new TestCluster(home, Build.TODAY, shards, replicas, List.of(settings));
    }

    /** Returns an observer that waits for managers that stand still. */
    static ClusterObserver observe(String managers, @Nullable String password) throws IOException {
        ClusterObserver observer =
                new ClusterObserver(new CoordinationSettings(managers, "torc", password, null, SESSION_MS), null);
        observer.waitAtLeast(PATIENCE_S / 2);
        return observer;
    }

    /** Returns when all leases have this node timeout. */
    void useNodeTimeout(long ms) throws IOException {
        observer.changeNodeTimeout(ms);
        awaitLasting("leases run for " + ms + " ms")
                .until(() -> report().leases().values().stream()
                        .allMatch(lease -> lease.timing().nodeTimeoutMillis() == ms));
    }

    static String nodeName(int node) {
        return "node-" + node;
    }

    static String managerName(int manager) {
        return "manager-" + manager;
    }

    private Path steps(String place) {
        return home.resolve("steps").resolve(place);
    }

    private List<String> flags(String place) throws IOException {
        String steps = "-Dtorc.failpoints=" + Files.createDirectories(steps(place));
        return shape.proxied ? List.of(steps, network.flag(place, home)) : List.of(steps);
    }

    private List<String> managerArguments(int manager) {
        List<String> arguments = new ArrayList<>(List.of(
                "manager",
                "--id",
                Integer.toString(manager + 1),
                "--managers",
                managerList,
                "--dir",
                home.resolve(managerName(manager)).toString(),
                "--shards",
                Integer.toString(shape.shards),
                "--replicas",
                Integer.toString(shape.replicas)));
        arguments.addAll(managerSettings);
        return arguments;
    }

    private Path directory(int node) {
        return shape.smallDisks ? disks.get(node).path() : home.resolve(nodeName(node));
    }

    private List<String> nodeArguments(int node) {
        List<String> arguments = new ArrayList<>(List.of("server", "--bind", HOST, "--maxmemory", "100mb"));
        arguments.addAll(List.of("--port", Integer.toString(node(node).port)));
        arguments.addAll(List.of("--admin-port", adminPorts.get(node).toString()));
        arguments.addAll(List.of("--dir", directory(node).toString()));
        arguments.addAll(List.of("--event-loops", "1", "--enable-debug-command", "yes", "--appendonly", "yes"));
        arguments.addAll(List.of("--cluster-managers", managersForNodes));
        if (shape.proxied) {
            arguments.addAll(List.of("--cluster-announce-ip", Network.HOST));
            arguments.addAll(
                    List.of("--cluster-announce-port", clientPorts.get(node).toString()));
        }
        settings.forEach(word ->
                arguments.add(word.equals(OWN_DIRECTORY) ? directory(node).toString() : word));
        return arguments;
    }

    // ---- faults

    /** Changes a setting on all nodes. */
    void configure(String name, String value) {
        await(name + " " + value)
                .ignoreExceptions()
                .until(() -> !node(primary())
                        .call("TORC", "CONFIG", "SET", name, value)
                        .isError());
    }

    Shape shape() {
        return shape;
    }

    public TorcProcess manager() {
        return manager(0);
    }

    Path managerDirectory() {
        return home.resolve(managerName(0));
    }

    TorcProcess manager(int manager) {
        return managers.get(manager);
    }

    Network network() {
        return network;
    }

    SmallDisk disk(int node) {
        return disks.get(node);
    }

    public TorcProcess node(int node) {
        return nodes.get(node);
    }

    /** @param more settings for this start, as options */
    void startNode(int node, String... more) throws IOException {
        node(node).restart(List.of(more));
    }

    /**
     * Has a process end as by kill -9 when one, itself or another, comes to a step; see {@code FailPoints}.
     *
     * @param times that it comes there
     * @return a file that is there until then
     */
    Path killAt(String place, String step, int times, TorcProcess victim) throws IOException {
        Path order = steps(place).resolve(step);
        Path draft = Files.writeString(steps(place).resolve("draft"), victim.pid() + " " + times);
        return Files.move(draft, order, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Puts a copy of a stopped node's files aside. */
    void keepFiles(int node) throws Exception {
        copy(directory(node), home.resolve("kept-" + node));
    }

    /** Replaces a stopped node's files by those that were put aside. */
    void restoreFiles(int node) throws Exception {
        copy(home.resolve("kept-" + node), directory(node));
    }

    /** Replaces the first manager's directory by a copy of another one, and restarts the manager. */
    void restoreManager(Path from) throws Exception {
        manager().kill();
        copy(from, managerDirectory());
        startManager();
    }

    /** Runs {@code torc cluster}, and returns what it prints. */
    String operate(String... arguments) throws Exception {
        try (TorcProcess tool = new TorcProcess(Files.createTempDirectory(home, "operator"), "tool")) {
            tool.with("cluster").with(arguments).launch(Build.TODAY, "--managers", managerServers());
            tool.awaitExit();
            return tool.log();
        }
    }

    private static void copy(Path from, Path to) throws Exception {
        Directories.delete(to);
        Directories.copy(from, to);
    }

    /** Copies a running node's directory, and starts another server on the copy. */
    Copy startCopy(int node) throws Exception {
        Path from = directory(node);
        Path to = home.resolve("copy-of-" + node);
        Process cp = new ProcessBuilder("cp", "-r", from.toString(), to.toString()).start();
        assertThat(cp.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue(); // files that vanish meanwhile are an error
        int port = FreePort.find();
        List<String> arguments = new ArrayList<>(nodeArguments(node));
        arguments.replaceAll(argument -> argument.equals(from.toString()) ? to.toString() : argument);
        arguments.addAll(List.of("--port", Integer.toString(port), "--admin-port", "0"));
        Path log = home.resolve("copy-of-" + node + ".log");
        return new Copy(TorcProcess.launched(log, arguments), port, log);
    }

    /** A server that runs on a copy of a node's directory. */
    record Copy(TorcProcess process, int port, Path log) implements AutoCloseable {
        @Override
        public void close() {
            process.close();
        }
    }

    void startManager() throws IOException {
        startManager(0);
    }

    void startManager(int manager) throws IOException {
        manager(manager).restart(List.of());
    }

    /** Nothing reaches the node any more, nor does it reach anybody; connections stay open. */
    void cut(int node, boolean isCut) {
        if (!isCut) {
            network.heal();
            return;
        }
        for (String other : network.places()) {
            network.cut(nodeName(node), other);
            network.cut(other, nodeName(node));
        }
    }

    /** Has another node of the first shard become primary without a fault. */
    void failOver() throws IOException {
        failOver(0);
    }

    public void failOver(int index) throws IOException {
        String shard = beginFailover(index);
        assertThat(observer.awaitRequest(shard, TimeUnit.SECONDS.toNanos(PATIENCE_S)))
                .as("the managers dealt with the request")
                .isTrue();
    }

    /** Requests a failover as soon as a replica is in sync. Returns the shard's id. */
    String beginFailover(int index) {
        return await("a replica is in sync").ignoreExceptions().until(() -> requestFailover(index), _ -> true);
    }

    /** Returns the shard's id. */
    String requestFailover(int index) throws IOException {
        ClusterReport report = observer.look();
        Shard shard = report.topology().shards().get(index);
        Node next = report.members(shard).stream()
                .filter(node -> report.state(node) == NodeState.REPLICA)
                .findFirst()
                .orElseThrow(() -> new IOException(shard.id() + " has no replica in sync"));
        observer.request(shard.id(), new Request(Request.Kind.FAILOVER, next.id()));
        return shard.id();
    }

    /** Has slots move, so that one shard gets this share compared with the others. */
    void weigh(int index, int weight) throws IOException {
        observer.change(report -> {
            Topology topology = report.topology();
            return new Growth(
                    Resizing.weigh(topology, topology.shards().get(index).id(), weight, 0), List.of());
        });
    }

    /** Whether all nodes and managers run. */
    boolean isRunning() {
        return managers.stream().allMatch(TorcProcess::isRunning)
                && nodes.stream().allMatch(TorcProcess::isRunning);
    }

    /** Starts what has ended, nodes and managers. */
    void startMissing() throws IOException {
        for (int i = 0; i < managers.size(); i++) {
            if (!managers.get(i).isRunning()) {
                startManager(i);
            }
        }
        for (int i = 0; i < nodes.size(); i++) {
            if (!nodes.get(i).isRunning()) {
                startNode(i);
            }
        }
    }

    /** Has some of one shard's slots move to another. */
    void move(int from, int to, int slots) throws IOException {
        observer.change(report -> {
            Topology topology = report.topology();
            int[] goal = IntStream.range(0, Topology.SLOTS).map(topology::owner).toArray();
            IntStream.range(0, Topology.SLOTS)
                    .filter(slot -> goal[slot] == from)
                    .limit(slots)
                    .forEach(slot -> goal[slot] = to);
            return new Growth(topology.withGoal(goal, 0), List.of());
        });
    }

    /** Has each of these slots move to the other one of two shards. */
    void exchange(int... slots) throws IOException {
        observer.change(report -> {
            int[] goal = IntStream.range(0, Topology.SLOTS)
                    .map(report.topology()::owner)
                    .toArray();
            IntStream.of(slots).forEach(slot -> goal[slot] = 1 - goal[slot]);
            return new Growth(report.topology().withGoal(goal, 0), List.of());
        });
    }

    // ---- how it is

    public Topology topology() throws IOException {
        return observer.look().topology();
    }

    /** Number of the first shard's primary. */
    int primary() throws IOException {
        return members(0).getFirst();
    }

    ClusterReport report() throws IOException {
        return observer.look();
    }

    /** Numbers of a shard's nodes by what the managers have decided, the primary first. */
    public List<Integer> members(int index) throws IOException {
        ClusterReport report = observer.look();
        return report.members(report.topology().shards().get(index)).stream()
                .map(node -> clientPorts.indexOf(node.port()))
                .toList();
    }

    /** Returns whether a shard's lease lists a replica, so that invalidations wait for it. Nodes may stand still. */
    boolean listsReplica(String shard) throws IOException {
        return !observer.lease(shard).inSync().isEmpty();
    }

    /** Grows whenever a node of the first shard is made primary. */
    long epoch() throws IOException {
        return topology().shards().getFirst().epoch();
    }

    /** What Prometheus would read there. */
    String metrics(int node) throws IOException {
        return metricsAt(adminPorts.get(node));
    }

    static String metricsAt(int adminPort) throws IOException {
        URI address = URI.create("http://" + HOST + ":" + adminPort + "/metrics");
        try (InputStream in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Where clients find the nodes. */
    List<Integer> clientPorts() {
        return clientPorts;
    }

    /** Where the managers serve: {@code host:port,…}. */
    String managerServers() {
        return managers.stream().map(TorcProcess::address).collect(Collectors.joining(","));
    }

    /** All that nodes and managers listen on. */
    List<Integer> allPorts() {
        List<Integer> all = new ArrayList<>(adminPorts);
        nodes.forEach(node -> all.add(node.port));
        for (Managers.Address address : Managers.parse(managerList).addresses()) {
            all.addAll(List.of(address.clientPort(), address.quorumPort(), address.electionPort()));
        }
        return all;
    }

    RespConnection connect(int node) throws IOException {
        return new RespConnection(HOST, clientPorts.get(node));
    }

    static ConditionFactory await(String what) {
        return Awaitility.await(what).atMost(PATIENCE_S, TimeUnit.SECONDS).pollInterval(50, TimeUnit.MILLISECONDS);
    }

    /** Waits for a state that stays. Each look takes processor time from the cluster, so they get rarer. */
    private static ConditionFactory awaitLasting(String what) {
        return await(what)
                .pollDelay(Duration.ofMillis(50))
                .pollInterval((looks, _) -> Duration.ofMillis(Math.clamp(30L * looks, 50, 300)));
    }

    /** Waits until there is a primary, and all others are its replicas and in sync. */
    void awaitComplete() throws IOException {
        try {
            awaitLasting("every replica is in sync").ignoreExceptions().until(() -> {
                ClusterReport report = observer.look();
                // Slow nodes may have come after the managers had formed the cluster without them.
                return isReplicated(report) && report.spares().size() <= nodes.size() - shape.nodes();
            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(e.getMessage() + "\n" + story(), e);
        }
    }

    /** Whether the cluster is complete, apart from missing managers and blocked links. */
    private static boolean isReplicated(ClusterReport report) {
        return new ClusterReport(
                        report.topology(),
                        report.leases(),
                        report.pulses(),
                        report.requests(),
                        List.of(),
                        report.places(),
                        report.size(),
                        report.lineage())
                .isComplete();
    }

    /** Where each node stands, and what each process said last: all that is left of a run on another machine. */
    private String story() throws IOException {
        StringBuilder story = new StringBuilder();
        ClusterReport report = observer.look();
        story.append(report.topology()).append('\n').append(report.leases()).append('\n');
        for (Node node : report.topology().nodes()) {
            story.append(nodeName(clientPorts.indexOf(node.port()))).append(": ");
            story.append(node).append(' ').append(report.state(node)).append(' ');
            story.append(report.pulses().get(node.id())).append('\n');
        }
        Stream.concat(managers.stream(), nodes.stream())
                .forEach(process -> story.append("--- %s%n%s%n".formatted(process.logFile, process.lastLines())));
        return story.toString();
    }

    /** Waits until no slot has to move, and every replica is in sync. */
    public void awaitBalance() throws IOException {
        awaitLasting("all slots have moved, see " + home)
                .ignoreExceptions()
                .until(() -> topology().isBalanced());
        awaitComplete();
    }

    /** Waits until no slot has to move, and all nodes of each shard have the same data. */
    void awaitEqualData() throws IOException {
        awaitBalance();
        for (int shard = 0; shard < topology().shards().size(); shard++) {
            List<Integer> members = members(shard);
            awaitLasting("nodes " + members + " have the same digest, see " + home)
                    .until(() -> members.stream().map(this::digest).distinct().count() == 1);
        }
    }

    /** Keys that the shards show to clients. */
    long size() throws IOException {
        long size = 0;
        for (int shard = 0; shard < topology().shards().size(); shard++) {
            try (RespConnection connection = connect(members(shard).getFirst())) {
                size += Long.parseLong(connection.expect("DBSIZE").text());
            }
        }
        return size;
    }

    private String digest(int node) {
        try (RespConnection connection = connect(node)) {
            return connection.expect("DEBUG", "DIGEST").text();
        } catch (IOException e) {
            return "node " + node + ": " + e.getMessage();
        }
    }

    @Override
    public void close() {
        observer.close();
        nodes.forEach(TorcProcess::close);
        managers.forEach(TorcProcess::close);
        network.close();
        disks.forEach(SmallDisk::close);
    }
}
