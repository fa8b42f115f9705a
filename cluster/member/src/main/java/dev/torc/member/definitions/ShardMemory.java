package dev.torc.member.definitions;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.settings.ShardLimit;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the nodes of a shard one {@link ShardLimit}. Each node publishes its capacity, and its primary adds the limit.
 * A restarting node therefore finds its limit in its copy of the definitions. Not thread-safe.
 */
final class ShardMemory {
    /** Both are 0 for a node whose {@code maxmemory} is not Torc's choice. */
    private record Entry(long capacityBytes, long limitBytes) {
        private static final Pattern TEXT = Pattern.compile("(\\d{1,18}) (\\d{1,18})");

        static Entry of(String node, Edition edition) {
            Matcher text = TEXT.matcher(edition.get(subject(node)));
            return text.matches()
                    ? new Entry(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)))
                    : new Entry(0, 0);
        }

        String text() {
            return capacityBytes == 0 ? Definitions.NONE : capacityBytes + " " + limitBytes;
        }
    }

    private final ServerState server;
    private final String node;
    private final Membership membership;
    private final long capacityBytes;
    private long appliedBytes;

    /** The limit while this node is a primary that is too small, otherwise 0. */
    private long frozenBytes;

    ShardMemory(ServerState server, String node, Membership membership) {
        this.server = server;
        this.node = node;
        this.membership = membership;
        this.capacityBytes = server.settings().memory.capacityBytes();
        this.appliedBytes = capacityBytes;
    }

    private static Subject subject(String node) {
        return new Subject(Kind.NODE_MEMORY, node);
    }

    private long limitIn(Edition edition) {
        long limit = Entry.of(node, edition).limitBytes;
        return limit == 0 ? capacityBytes : limit;
    }

    /** Returns the changes that are due. A new node also removes the entries of nodes that have left. */
    Map<Subject, String> changes(Edition edition) {
        Topology topology = membership.topology();
        if (topology.node(node) == null) {
            return Map.of();
        }
        Map<Subject, String> changes = new HashMap<>();
        if (Entry.of(node, edition).capacityBytes != capacityBytes) {
            edition.all().keySet().stream()
                    .filter(key -> key.kind() == Kind.NODE_MEMORY && topology.node(key.name()) == null)
                    .forEach(key -> changes.put(key, Definitions.NONE));
            changes.put(subject(node), new Entry(capacityBytes, limitIn(edition)).text());
        } else if (capacityBytes != 0 && membership.leads() && topology.shardOf(node) instanceof Shard shard) {
            long limit = nextLimit(shard, topology, edition);
            for (String member : shard.members()) {
                Entry entry = Entry.of(member, edition);
                if (entry.capacityBytes != 0 && entry.limitBytes != limit) {
                    changes.put(subject(member), new Entry(entry.capacityBytes, limit).text());
                }
            }
        }
        return changes;
    }

    private long nextLimit(Shard shard, Topology topology, Edition edition) {
        List<Long> capacities = shard.members().stream()
                .map(member -> Entry.of(member, edition).capacityBytes)
                .filter(capacity -> capacity != 0)
                .toList();
        long limit = limitIn(edition);
        long next = ShardLimit.next(limit, server.keyspace().memory().usedBytes(), capacities);
        // A node that is still joining may not have published its capacity yet.
        return shard.members().stream().anyMatch(topology.joining()::contains) ? Math.min(limit, next) : next;
    }

    /** Puts this node's limit into force if it, or the node's role, has changed. */
    void apply(Edition edition) {
        if (capacityBytes == 0) {
            return;
        }
        long limit = limitIn(edition);
        boolean fits = ShardLimit.fits(limit, capacityBytes);
        if (fits || !membership.isLoaded() || !membership.leads()) {
            frozenBytes = 0;
        } else if (frozenBytes == 0) {
            frozenBytes = ShardLimit.frozen(server.keyspace().memory().usedBytes(), capacityBytes);
            server.log()
                    .warn(
                            "This node is now the primary, although it is too small for its shard. See torc cluster status");
        }
        long wanted = frozenBytes == 0 ? limit : Math.min(limit, frozenBytes);
        if (wanted == appliedBytes) {
            return;
        }
        server.settings().overrides.defaultMaxMemory(wanted);
        appliedBytes = wanted;
        if (fits) {
            server.log()
                    .info(
                            "The shard's default maxmemory is {} MB; this node could hold {} MB",
                            wanted >> 20,
                            capacityBytes >> 20);
        } else {
            server.log()
                    .warn(
                            "This node has room for {} MB, but its shard may hold {} MB. See torc cluster status",
                            capacityBytes >> 20,
                            wanted >> 20);
        }
    }
}
