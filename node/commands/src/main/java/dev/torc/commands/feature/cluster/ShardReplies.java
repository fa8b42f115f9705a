package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.ClusterView.SlotRange;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.WholeDatabases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** CLUSTER SLOTS and SHARDS: which node has which slots, in the forms that most clients ask for. */
final class ShardReplies {
    private record Run(SlotRange slots, Shard shard) {}

    private final Call call;
    private final Reply reply;
    private final ClusterView view;
    private final ClusterEndpoints endpoints;

    private ShardReplies(Call call, ClusterView view) {
        this.call = call;
        this.reply = call.reply();
        this.view = view;
        this.endpoints = new ClusterEndpoints(call.server().settings().cluster, call.client());
    }

    // ---- SLOTS

    static void slots(Call call, ClusterView view) {
        new ShardReplies(call, view).slots();
    }

    private void slots() {
        List<Run> runs = new ArrayList<>();
        for (int i = 0; i < view.shards().size(); i++) {
            for (SlotRange range : view.slots(i)) {
                runs.add(new Run(range, view.shards().get(i)));
            }
        }
        runs.sort(Comparator.comparingInt(run -> run.slots.first()));
        reply.array(runs.size());
        String rules = visibleRules();
        for (Run run : runs) {
            // A client would send reads to a failed replica. The primary always comes first, failed or not.
            List<Node> replicas = run.shard.replicas().stream()
                    .filter(replica -> !replica.failed())
                    .toList();
            reply.array(3L + replicas.size());
            reply.integer(run.slots.first());
            reply.integer(run.slots.last());
            endpoint(run.shard.primary(), rules);
            replicas.forEach(replica -> endpoint(replica, ""));
            rules = "";
        }
    }

    /** Rules contain key names. A proxy that acts for other users needs them all, and could read any key anyway. */
    private String visibleRules() {
        Homes homes = call.keyspace().homes();
        User user = Users.of(call.server()).limiting(call.client());
        boolean seesAll = user != null
                && call.server().commands().table().lookupFullName("acl|setuser") instanceof CommandSpec spec
                && user.mayRun(spec);
        return user == null || seesAll ? homes.text() : homes.text(user::maySeeRule);
    }

    /**
     * Writes the preferred endpoint, the port, the id, and the other names of the node.
     *
     * @param rules the placement rules, which only the first node of the reply has
     */
    private void endpoint(Node node, String rules) {
        reply.array(4);
        reply.bulkOrNull(endpoints.host(node));
        reply.integer(endpoints.port(node));
        reply.bulk(node.id());
        boolean address = !endpoints.prefers("ip");
        boolean name = !endpoints.prefers("hostname") && !node.hostname().isEmpty();
        boolean zone = !node.zone().isEmpty();
        int whole = call.keyspace().homes().pinned().count();
        reply.map(
                (address ? 1 : 0) + (name ? 1 : 0) + (zone ? 1 : 0) + (whole > 0 ? 1 : 0) + (rules.isEmpty() ? 0 : 1));
        if (!rules.isEmpty()) {
            reply.field(Homes.FIELD, rules);
        }
        if (whole > 0) {
            reply.field(WholeDatabases.FIELD, Integer.toString(whole));
        }
        if (address) {
            reply.field("ip", node.host());
        }
        if (name) {
            reply.field("hostname", node.hostname());
        }
        if (zone) {
            reply.field("availability-zone", node.zone());
        }
    }

    // ---- SHARDS

    static void shards(Call call, ClusterView view) {
        new ShardReplies(call, view).shards();
    }

    private void shards() {
        reply.array((long) view.shards().size() + view.spares().size());
        for (int i = 0; i < view.shards().size(); i++) {
            Shard shard = view.shards().get(i);
            shard(view.slots(i), shard.nodes());
        }
        for (Node spare : view.spares()) {
            shard(List.of(), List.of(spare));
        }
    }

    /** @param nodes the primary first */
    private void shard(List<SlotRange> slots, List<Node> nodes) {
        reply.map(2);
        reply.bulk("slots");
        reply.array(2L * slots.size());
        for (SlotRange range : slots) {
            reply.integer(range.first());
            reply.integer(range.last());
        }
        reply.bulk("nodes");
        reply.array(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            node(nodes.get(i), i == 0 ? "master" : "replica");
        }
    }

    private void node(Node node, String role) {
        boolean plain = node.port() != 0;
        boolean tls = node.tlsPort() != 0;
        boolean named = !node.hostname().isEmpty();
        boolean zone = !node.zone().isEmpty();
        boolean myself = node.id().equals(view.myself().id());
        reply.map(6L + (plain ? 1 : 0) + (tls ? 1 : 0) + (named ? 1 : 0) + (zone ? 1 : 0));
        reply.field("id", node.id());
        if (plain) {
            reply.field("port", node.port());
        }
        if (tls) {
            reply.field("tls-port", node.tlsPort());
        }
        reply.field("ip", node.host());
        String host = endpoints.host(node);
        reply.field("endpoint", host == null ? "" : host);
        if (named) {
            reply.field("hostname", node.hostname());
        }
        reply.field("role", role);
        // A node knows only its own offset.
        long offset = myself ? call.server().replication().history().offset() : 0;
        reply.field("replication-offset", Math.max(0, offset));
        boolean loading = myself && call.server().persistence().loading() != null;
        reply.field("health", node.failed() ? "fail" : loading ? "loading" : "online");
        if (zone) {
            reply.field("availability-zone", node.zone());
        }
    }
}
