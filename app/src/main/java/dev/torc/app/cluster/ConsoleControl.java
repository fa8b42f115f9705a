package dev.torc.app.cluster;

import dev.torc.app.growth.SplitPlan;
import dev.torc.console.actions.Action;
import dev.torc.console.actions.ClusterControl;
import dev.torc.console.live.ManagerView;
import dev.torc.console.live.ManagerView.Notice;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Problem;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import dev.torc.topology.Request;
import dev.torc.topology.Request.Kind;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.operator.Resizing.Growth;
import dev.torc.transport.TlsPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The console's buttons: they do what the commands of {@code torc cluster} do. */
public final class ConsoleControl implements ClusterControl {
    private static final int MEASURED_S = 5;

    private final ClusterObserver observer;
    private final NodeAccess nodes;
    private final MachineProblems machine;
    private final HealthWatch watch;

    /** The load that a preview showed, so that what follows is what was shown. */
    private @Nullable LoadBalance balance;

    private ConsoleControl(ClusterObserver observer, NodeAccess nodes, MachineProblems machine) {
        this.observer = observer;
        this.nodes = nodes;
        this.machine = machine;
        watch = new HealthWatch(observer, machine);
    }

    /** Connects for a console that knows no machine of {@code torc up}. */
    public static ClusterControl open(Map<String, String> settings, NodeAccess nodes) throws IOException {
        return open(settings, nodes, new MachineProblems());
    }

    /**
     * Connects to the managers that a node names.
     *
     * @param settings of the node, those of its cluster and of its ciphers
     */
    public static ClusterControl open(Map<String, String> settings, NodeAccess nodes, MachineProblems machine)
            throws IOException {
        String password = settings.getOrDefault("cluster-password", "");
        String keys = settings.getOrDefault("cluster-tls-keys", "");
        String trusted = settings.getOrDefault("cluster-tls-trusted", "");
        TlsPolicy policy = new TlsPolicy(
                settings.getOrDefault("tls-protocols", ""),
                settings.getOrDefault("tls-ciphers", ""),
                settings.getOrDefault("tls-ciphersuites", ""));
        TlsFiles tls =
                keys.isEmpty() || trusted.isEmpty() ? null : TlsFiles.of(Path.of(keys), Path.of(trusted), () -> policy);
        CoordinationSettings managers = new CoordinationSettings(
                settings.getOrDefault("cluster-managers", ""),
                settings.getOrDefault("cluster-name", ManagerAccess.DEFAULT_NAME),
                password.isEmpty() ? null : password,
                tls,
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
        return new ConsoleControl(
                new ClusterObserver(managers, nodes.user() == null ? nodes.password() : null), nodes, machine);
    }

    @Override
    public ManagerView look() throws IOException {
        ClusterHealth health;
        try {
            health = watch.look(nodes);
        } catch (IOException e) {
            return withoutManagers(e);
        }
        ClusterReport report = health.report();
        Topology topology = report.topology();
        Map<String, String> names = new HashMap<>();
        Map<String, Object> states = new LinkedHashMap<>();
        for (Shard shard : topology.shards()) {
            shard.members().forEach(node -> names.put(node, shard.id()));
            states.put(shard.id(), ClusterText.of(report.state(shard)));
        }
        Map<String, Object> more = new LinkedHashMap<>();
        more.put("states", states);
        more.put("moves", new SlotsToMove(topology).data());
        more.put("missingManagers", List.<Object>copyOf(report.missingManagers()));
        more.put(
                "spares",
                report.spares().stream().map(node -> spare(report, node)).toList());
        return new ManagerView(names, more, notices(health.advice()));
    }

    private ManagerView withoutManagers(IOException failure) throws IOException {
        String reason = Problem.of(failure).split("\\. ", 2)[0]; // the rest suggests options of 'torc cluster'
        List<Advice> advice = new ArrayList<>(MachineProblems.advice(machine.read()));
        advice.addFirst(Advice.ofManagers(
                Advice.Level.CRITICAL,
                "The managers do not answer: " + reason + ". Without a majority of them, nobody can write."
                        + " Start them, or check the network."));
        return new ManagerView(Map.of(), Map.of(), notices(advice));
    }

    /** Leaves out the eviction warnings, which the console gets from any server, for each user's permissions. */
    private static List<Notice> notices(List<Advice> advice) {
        return advice.stream()
                .filter(each -> each.source() != Advice.Source.EVICTION)
                .map(each -> new Notice(
                        ClusterText.of(each.level()), each.text(), each.source() == Advice.Source.CONFIGURATION))
                .toList();
    }

    private static Map<String, Object> spare(ClusterReport report, Node node) {
        return Map.of("id", node.id(), "address", node.address(), "state", ClusterText.state(report, node));
    }

    @Override
    public List<String> preview(Action action) throws IOException {
        ClusterReport report = observer.look();
        return switch (action.kind()) {
            case FAILOVER -> {
                Shard shard = Resizing.find(report.topology(), action.of());
                Successor successor =
                        Successor.choose(report, shard, action.to().isEmpty() ? null : action.to(), nodes);
                yield List.of(
                        successor.node().address() + " becomes primary of " + shard.id() + ".",
                        report.members(shard).getFirst().address() + " becomes its replica.",
                        successor.warning().orElse("Clients pause for a few milliseconds. No write is lost."));
            }
            case DRAIN -> {
                Node node = ClusterText.node(report, action.of());
                Draining.drain(report.topology(), node.id()); // refuses what cannot be
                yield drained(report, node);
            }
            case USE -> {
                Node node = ClusterText.node(report, action.of());
                Draining.use(report.topology(), node.id());
                yield List.of(node.address() + " returns to service wherever a node is missing.");
            }
            default -> {
                List<String> lines =
                        new ArrayList<>(moves(report, wanted(action, report).topology()));
                if (splitsOnlyShard(action, report)) {
                    lines.add("");
                    lines.addAll(SecondShard.NOTICE.lines().toList());
                    lines.addAll(checkedPlan(report).lines());
                }
                yield lines;
            }
        };
    }

    private static boolean splitsOnlyShard(Action action, ClusterReport report) {
        return action.kind() == Action.Kind.ADD_SHARD && SecondShard.isNext(report);
    }

    private SplitPlan checkedPlan(ClusterReport report) throws IOException {
        SplitPlan plan = SecondShard.usage(report, nodes).plan();
        if (plan.objection().isPresent()) {
            throw new IOException(plan.objection().orElseThrow());
        }
        return plan;
    }

    private static List<String> drained(ClusterReport report, Node node) {
        Shard shard = report.topology().shardOf(node.id());
        List<String> lines = new ArrayList<>();
        if (shard != null) {
            if (shard.primary().equals(node.id())) {
                lines.add(node.address() + " is primary: a replica takes over first. No write is lost.");
            }
            boolean hasSpare = !report.idleSpares().isEmpty();
            lines.add(
                    hasSpare
                            ? "A spare takes its place in " + shard.id() + "."
                            : shard.id() + " has one node fewer then, as there is no spare.");
        }
        lines.add("Its process keeps running, and can be stopped once it has left its shard.");
        return lines;
    }

    private List<String> moves(ClusterReport report, Topology next) {
        List<String> lines = new ArrayList<>();
        if (balance != null && balance.isOf(report.topology())) {
            lines.addAll(balance.lines());
            lines.add("");
        }
        lines.addAll(new SlotsToMove(next).lines());
        return lines;
    }

    @Override
    public List<String> run(Action action) throws IOException {
        ClusterReport report = observer.look();
        return switch (action.kind()) {
            case FAILOVER -> {
                Shard shard = Resizing.find(report.topology(), action.of());
                Node next = Successor.choose(report, shard, action.to().isEmpty() ? null : action.to(), nodes)
                        .node();
                boolean isDone = observer.carryOut(shard.id(), new Request(Kind.FAILOVER, next.id()));
                yield List.of(
                        isDone
                                ? next.address() + " is primary of " + shard.id() + " now."
                                : "The request is still pending at the managers.");
            }
            case DRAIN -> {
                Node node = ClusterText.node(report, action.of());
                observer.change(now -> new Growth(Draining.drain(now.topology(), node.id())));
                yield List.of(node.address() + " leaves its shard.");
            }
            case USE -> {
                Node node = ClusterText.node(report, action.of());
                observer.change(now -> new Growth(Draining.use(now.topology(), node.id())));
                yield List.of(node.address() + " is used again.");
            }
            default -> List.of(move(action, report));
        };
    }

    private String move(Action action, ClusterReport report) throws IOException {
        wanted(action, report); // measures the load, if that is wanted and was not done
        if (splitsOnlyShard(action, report)) {
            SecondShard.usage(report, nodes).apply(checkedPlan(report));
        }
        Topology next = observer.change(now -> wanted(action, now));
        balance = null;
        int slots = new SlotsToMove(next).count();
        return slots == 0 ? "No slot moves." : Plural.grouped(slots, "slot") + " move now.";
    }

    private Growth wanted(Action action, ClusterReport report) throws IOException {
        Topology topology = report.topology();
        if (action.kind() != Action.Kind.REBALANCE_BY_LOAD) {
            balance = null;
        }
        return switch (action.kind()) {
            case REBALANCE -> new Growth(Resizing.rebalance(topology, 0));
            case REBALANCE_BY_LOAD -> {
                balance = LoadBalance.measure(balance, report, nodes, MEASURED_S);
                yield new Growth(balance.wanted(topology, 0));
            }
            case STOP -> new Growth(Resizing.stop(topology));
            case ADD_SHARD -> ResizeCommands.AddShard.growth(observer, report, 1, -1, 0);
            default -> throw new IOException(action.command() + " is not for the managers");
        };
    }

    @Override
    public void close() {
        observer.close();
    }
}
