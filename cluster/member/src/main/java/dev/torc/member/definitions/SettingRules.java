package dev.torc.member.definitions;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.settings.ShieldRule;
import dev.torc.topology.Topology;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells the cluster the rules of this node's setting {@code shield}, so that they hold on all nodes. Each node has
 * definitions of its own for that. So a rule ends when the last node that has it drops it, or leaves the cluster. Not
 * thread-safe.
 */
final class SettingRules {
    private final ServerState server;
    private final String node;

    SettingRules(ServerState server, String node) {
        this.server = server;
        this.node = node;
    }

    /**
     * Returns the changes that are due: of this node's definitions, and at the first shard's primary the removal of
     * those whose nodes have left.
     */
    Map<Subject, String> changes(Topology topology) {
        Map<Subject, String> changes = new HashMap<>();
        if (topology.node(node) == null) {
            return changes;
        }
        boolean tidies = !topology.shards().isEmpty()
                && node.equals(topology.shards().getFirst().primary());
        Map<String, ShieldRule> told = Shield.of(server).store().ofNodes();
        for (String name : told.keySet()) {
            String owner = name.split(" ", 2)[0];
            if (owner.equals(node) || tidies && topology.node(owner) == null) {
                changes.put(new Subject(Kind.NODE_RULE, name), Definitions.NONE);
            }
        }
        for (ShieldRule rule : server.settings().memory.shield.value()) {
            Subject key = new Subject(Kind.NODE_RULE, node + " " + rule.pattern());
            if (rule.equals(told.get(key.name()))) {
                changes.remove(key);
            } else {
                changes.put(key, Long.toString(rule.options()));
            }
        }
        return changes;
    }
}
