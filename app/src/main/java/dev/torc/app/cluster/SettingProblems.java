package dev.torc.app.cluster;

import dev.torc.app.cluster.Advice.Source;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.protocol.client.InfoReply;
import dev.torc.settings.ClusterScope;
import dev.torc.settings.Settings;
import dev.torc.settings.ShardLimit;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.VisibleText;
import dev.torc.topology.Finding;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds what would make a shard behave differently after a failover: unequal settings, and nodes that are too small.
 * Also finds a shard that is running out of memory.
 */
final class SettingProblems {
    private record Problem(String kind, String shard, String setting, String message, String remedy, Source source) {
        Problem(String kind, String shard, String setting, String message, String remedy) {
            this(kind, shard, setting, message, remedy, Source.CONFIGURATION);
        }
    }

    private static final ClusterScope SCOPE = new ClusterScope(new Settings("."));
    private static final String POLICY = "maxmemory-policy";
    private static final double NEARLY_FULL = 0.98;

    private final List<Problem> problems = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, String> clusterWide;
    private final List<NodeSettings> nodes;

    SettingProblems(Topology topology, List<NodeSettings> nodes) {
        this.nodes = nodes;
        clusterWide = clusterWide(nodes);
        Set<String> names = new TreeSet<>(SCOPE.equalInShard());
        names.addAll(clusterWide.keySet());
        for (Shard shard : topology.shards()) {
            List<NodeSettings> members = nodes.stream()
                    .filter(each -> shard.members().contains(each.node().id()))
                    .toList();
            long shardBytes = members.stream()
                    .filter(each -> each.node().id().equals(shard.primary()))
                    .mapToLong(NodeSettings::usedBytes)
                    .sum();
            members.forEach(member -> check(shard, member, shardBytes));
            members.stream()
                    .filter(each -> each.node().id().equals(shard.primary()))
                    .forEach(primary -> checkRoom(shard, primary));
            findBottleneck(shard, members);
            names.forEach(name -> compare(shard, members, name));
        }
    }

    /** Skips nodes that cannot be asked, because the rest of the status reports dead nodes and refused logins. */
    static SettingProblems of(ClusterReport report, NodeAccess access) throws IOException {
        return new SettingProblems(
                report.topology(),
                NodeSettings.readAll(NodeSettings.running(report), access, SCOPE.equalInShard(), _ -> {}));
    }

    static Map<String, String> clusterWide(List<NodeSettings> nodes) {
        return nodes.isEmpty() ? Map.of() : nodes.getFirst().clusterWide();
    }

    private void check(Shard shard, NodeSettings member, long shardBytes) {
        String address = member.node().address();
        if (member.isTooSmall()) {
            findings.add(new Finding(Finding.Kind.SMALL_NODE, address, shard.id(), 0));
            problems.add(new Problem(
                    "TOO_SMALL",
                    shard.id(),
                    NodeSettings.MAXMEMORY,
                    address + " is too small, and may stop replicating or run out of memory: it has room for "
                            + Quantity.written((double) member.capacityBytes()) + " of data, but the shard may hold "
                            + Quantity.written((double) member.limitBytes()) + ".",
                    "Give it more memory, or shrink every shard, which evicts the excess: "
                            + command(NodeSettings.MAXMEMORY, (member.capacityBytes() >> 20) + "mb")));
        } else if (!ShardLimit.fits(shardBytes, member.capacityBytes())
                && !ShardLimit.fits(shardBytes, Math.max(1, member.usedBytes()))) {
            problems.add(new Problem(
                    "TOO_SMALL",
                    shard.id(),
                    NodeSettings.MAXMEMORY,
                    address + " is too small: it has room for " + Quantity.written((double) member.capacityBytes())
                            + " of data, but the shard holds " + Quantity.written((double) shardBytes) + ".",
                    "Give it more memory, or delete keys."));
        }
    }

    private void checkRoom(Shard shard, NodeSettings primary) {
        if ("noeviction".equals(primary.values().get(POLICY))
                && primary.limitBytes() > 0
                && primary.usedBytes() >= NEARLY_FULL * (double) primary.limitBytes()) {
            findings.add(new Finding(Finding.Kind.OUT_OF_MEMORY, primary.node().address(), shard.id(), 0));
            problems.add(new Problem(
                    "FULL",
                    shard.id(),
                    POLICY,
                    "memory is full or nearly so. Writes that do not fit get OOM, because " + POLICY
                            + " is noeviction.",
                    "Delete keys, or give every node more memory."));
        } else if (!primary.info().text("eviction_warning").isEmpty()) {
            checkEviction(shard, primary.node(), primary.info());
        }
    }

    /** Short-lived state above its share leaves the shard ok, because it is normal for caches that fill with SET NX. */
    private void checkEviction(Shard shard, Node primary, InfoReply info) {
        String status = info.text("eviction_status");
        String keys = info.text("eviction_largest_keys");
        if (status.equals("out_of_memory")) {
            findings.add(new Finding(Finding.Kind.OUT_OF_MEMORY, primary.address(), shard.id(), 0));
        } else if (status.equals("state_high")) {
            findings.add(new Finding(Finding.Kind.LOW_MEMORY, primary.address(), shard.id(), 0));
        }
        problems.add(new Problem(
                status.equals("out_of_memory") ? "FULL" : status.toUpperCase(Locale.ROOT),
                shard.id(),
                POLICY,
                VisibleText.of(info.text("eviction_warning") + (keys.isEmpty() ? "" : " Largest: " + keys + ".")),
                VisibleText.of(info.text("eviction_remedy")),
                Source.EVICTION));
    }

    /** Names a node that keeps another from using a quarter or more of its capacity. */
    private void findBottleneck(Shard shard, List<NodeSettings> members) {
        long largest =
                members.stream().mapToLong(NodeSettings::capacityBytes).max().orElse(0);
        for (NodeSettings member : members) {
            long capacity = member.capacityBytes();
            if (capacity != 0 && capacity == member.limitBytes() && capacity <= largest / 4 * 3) {
                problems.add(new Problem(
                        "LIMITS_SHARD",
                        shard.id(),
                        NodeSettings.MAXMEMORY,
                        member.node().address() + " limits the shard to " + Quantity.written((double) capacity)
                                + " of data.",
                        "Give it more memory to use up to " + Quantity.written((double) largest) + "."));
            }
        }
    }

    private void compare(Shard shard, List<NodeSettings> members, String name) {
        SequencedMap<String, List<String>> addressesByValue = new LinkedHashMap<>();
        for (NodeSettings member : members) {
            boolean isReported = name.equals(NodeSettings.MAXMEMORY) && member.isTooSmall();
            if (!isReported && member.values().get(name) instanceof String value) {
                addressesByValue
                        .computeIfAbsent(value, _ -> new ArrayList<>())
                        .add(member.node().address());
            }
        }
        String common = clusterWide.get(name);
        if (addressesByValue.isEmpty()
                || addressesByValue.size() == 1 && (common == null || addressesByValue.containsKey(common))) {
            return;
        }
        String found = addressesByValue.entrySet().stream()
                .map(each -> quoted(each.getKey()) + " on " + String.join(", ", each.getValue()))
                .collect(Collectors.joining("; "));
        // Turning local reads off would silently make some clients' reads stale.
        String safest = name.equals("local-reads")
                ? "yes"
                : addressesByValue.firstEntry().getKey();
        String wanted = Objects.requireNonNullElse(common, safest);
        problems.add(new Problem(
                "DIFFERENT",
                shard.id(),
                name,
                name + " differs" + (common == null ? "" : " from the cluster-wide " + quoted(common)) + ": " + found
                        + ".",
                remedy(name, wanted)));
    }

    private String remedy(String name, String wanted) {
        if (!SCOPE.allows(name)) {
            return "Give the nodes one value in " + ClusterScope.OWN_CONFIGURATION + ".";
        }
        // Defaults differ between versions, and a command that is run after the upgrade would pin the old one.
        long levels = nodes.stream()
                .map(node -> node.info().number("torc_format_level"))
                .distinct()
                .count();
        return levels > 1
                ? "Finish the upgrade, and check again: some nodes run an older version of Torc."
                : "To use one value on all nodes: " + command(name, wanted);
    }

    private static String command(String name, String value) {
        return "torc cluster config set " + name + " " + quoted(value);
    }

    /** Returns a value as one word for a shell. */
    static String quoted(String value) {
        return value.matches("[\\w.:%-]+") ? value : "'" + VisibleText.of(value).replace("'", "'\\''") + "'";
    }

    /** Marks the shards that have a node which is too small, or that are running out of memory. */
    ClusterReport amend(ClusterReport report) {
        return report.with(findings);
    }

    List<NodeSettings> nodes() {
        return nodes;
    }

    List<Advice> advice() {
        return problems.stream()
                .map(problem -> new Advice(
                        problem.kind.equals("FULL") ? Advice.Level.CRITICAL : Advice.Level.WARNING,
                        problem.source,
                        problem.shard + ": " + problem.message + "\n  " + problem.remedy))
                .toList();
    }

    List<Json> data() {
        return problems.stream()
                .map(problem -> new Json()
                        .put("kind", problem.kind)
                        .put("shard", problem.shard)
                        .put("setting", problem.setting)
                        .put("message", problem.message)
                        .put("remedy", problem.remedy))
                .toList();
    }
}
