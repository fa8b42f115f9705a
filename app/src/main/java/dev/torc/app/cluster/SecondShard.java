package dev.torc.app.cluster;

import dev.torc.app.growth.KeyUsage;
import dev.torc.app.growth.KeyUsage.OldNodeException;
import dev.torc.app.growth.MissingRule;
import dev.torc.app.growth.SplitPlan;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Terminal;
import dev.torc.topology.Node;
import dev.torc.topology.Size;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Adds the placement rules that applications need before a cluster grows beyond one shard. A picocli mixin. */
final class SecondShard {
    static final String NOTICE = """
            With more than one shard, a script or a command such as RENAME or BRPOP gets CROSSSLOT unless a placement
            rule or a hash tag keeps its keys together. MGET, MSET and DEL keep working, but are no longer atomic.""";

    @Option(names = "--yes", description = "split the only shard without asking; required without a terminal")
    private boolean isConfirmed;

    @Option(names = "--force", description = "continue even if little would spread, or a client would fail")
    private boolean isForced;

    static boolean isNext(ClusterReport report) {
        return report.topology().shards().size() == 1;
    }

    /** Returns the first shard's primary, and the running nodes of all shards. */
    static KeyUsage usage(ClusterReport report, NodeAccess access) throws IOException {
        Topology topology = report.topology();
        if (topology.shards().isEmpty()) {
            throw new IOException("the cluster is not formed yet: see torc cluster status");
        }
        Node primary = topology.primary(topology.shards().getFirst());
        List<Node> others = NodeSettings.running(report).stream()
                .filter(node ->
                        topology.shardOf(node.id()) != null && !node.id().equals(primary.id()))
                .toList();
        return new KeyUsage(access, primary, others);
    }

    /**
     * Shows the rules on standard error, which leaves JSON output intact, and applies them.
     *
     * @return null if the cluster has several shards already, or is split without rules
     * @throws IOException if the shard must not be split
     */
    @Nullable SplitPlan prepare(ClusterReport report, NodeAccess access, Terminal terminal, boolean isDryRun) throws IOException {
        if (!isNext(report)) {
            checkKeysTogetherByChance(report, access);
            return null;
        }
        KeyUsage usage = usage(report, access);
        terminal.fail(NOTICE + "\n");
        SplitPlan plan = plan(usage, terminal);
        if (plan != null) {
            terminal.fail(String.join("\n", plan.lines()) + "\n");
            check(plan);
        }
        if (isDryRun) {
            return plan;
        }
        boolean isUnderWay = report.size() instanceof Size size && size.isWanted() && size.shards() > 1;
        if (!isConfirmed && !isUnderWay) {
            if (!Terminal.isInteractive()) {
                throw new IOException("nothing was changed. Without a terminal, add --yes to split the only shard");
            }
            Terminal.confirm();
            plan = plan(usage, terminal); // the applications have continued while the question was open
        }
        if (plan != null) {
            check(plan);
            try {
                usage.apply(plan);
            } catch (OldNodeException e) {
                goWithoutRules(e, terminal);
                return null;
            }
        }
        return plan;
    }

    private void checkKeysTogetherByChance(ClusterReport report, NodeAccess access) throws IOException {
        List<Node> nodes = isForced ? List.of() : NodeSettings.running(report);
        for (MissingRule missing : nodes.isEmpty() ? List.<MissingRule>of() : KeyUsage.missingRules(nodes, access)) {
            if (missing.errors() == 0) {
                throw new IOException(missing.text() + "\nNothing was changed. To continue anyway, add --force");
            }
        }
    }

    private @Nullable SplitPlan plan(KeyUsage usage, Terminal terminal) throws IOException {
        try {
            return usage.plan();
        } catch (OldNodeException e) {
            goWithoutRules(e, terminal);
            return null;
        }
    }

    private void goWithoutRules(OldNodeException reason, Terminal terminal) throws IOException {
        if (!isForced) {
            throw new IOException(
                    reason.getMessage() + "\nTo split the shard without placement rules, add --force", reason);
        }
        terminal.fail("No placement rules are added: " + reason.getMessage() + "\n");
    }

    private void check(SplitPlan plan) throws IOException {
        if (!isForced && plan.objection().isPresent()) {
            throw new IOException(plan.objection().orElseThrow() + "\nTo split the shard anyway, add --force");
        }
    }
}
