package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.hashing.Hasher;
import dev.torc.text.Digests;
import java.nio.charset.StandardCharsets;

/** Attaches the commands about clusters, and runs the short ones. */
public final class ClusterCommands {
    /** Runs a command that exists only in a cluster. */
    private interface Handler {
        void run(Call call, ClusterView view);
    }

    private ClusterCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("readonly", call -> readOnly(call, true))
                .on("readwrite", call -> readOnly(call, false))
                // ASKING is never needed: slots change their node in one step.
                .on("asking", inCluster((call, view) -> call.reply().ok()))
                .on("cluster|info", inCluster(ClusterCommands::info))
                .on(
                        "cluster|myid",
                        inCluster(
                                (call, view) -> call.reply().bulk(view.myself().id())))
                .on("cluster|myshardid", inCluster(ClusterCommands::shardId))
                .on("cluster|slots", inCluster(ShardReplies::slots))
                .on("cluster|shards", inCluster(ShardReplies::shards))
                .on("cluster|nodes", inCluster(ClusterCommands::nodes))
                .on("cluster|replicas", inCluster(NodeLines::replicas))
                .on("cluster|slaves", inCluster(NodeLines::replicas))
                .on("cluster|count-failure-reports", inCluster(NodeLines::failureReports))
                .on("torc|placement", PlacementCommand::run)
                // Torc's nodes have no links to each other, only to managers.
                .on("cluster|links", inCluster((call, view) -> call.reply().array(0)))
                .on("cluster|keyslot", inCluster((call, view) -> call.reply().integer(Hasher.slot(call.hash(2)))))
                .on("cluster|countkeysinslot", inCluster(SlotKeys::count))
                .on("cluster|getkeysinslot", inCluster(SlotKeys::list))
                .on("cluster|slot-stats", inCluster(SlotStatistics::reply))
                .on("clusterscan", Locking.NONE, inCluster(ClusterScan::scan))
                .on("cluster|failover", inCluster(ClusterCommands::failOver))
                .on("cluster|saveconfig", inCluster((call, view) -> call.reply().ok()));
        refuse(commands, ClusterErrors.NODES_JOIN, "meet");
        refuse(commands, ClusterErrors.MANAGERS_ASSIGN_NODES, "forget", "replicate", "reset");
        refuse(commands, ClusterErrors.MANAGERS_COUNT_EPOCHS, "bumpepoch", "set-config-epoch");
        refuse(
                commands,
                ClusterErrors.MANAGERS_PLACE_SLOTS,
                "addslots",
                "addslotsrange",
                "delslots",
                "delslotsrange",
                "flushslots",
                "setslot");
    }

    private static void refuse(CommandRegistry.Builder commands, ErrorReply error, String... subcommands) {
        for (String subcommand : subcommands) {
            commands.on(
                    "cluster|" + subcommand,
                    inCluster((call, view) -> call.reply().error(error)));
        }
    }

    private static CommandHandler inCluster(Handler handler) {
        return call -> {
            Cluster cluster = call.server().cluster();
            if (cluster == null || !call.showsCluster()) {
                call.reply().error(Errors.NO_CLUSTER);
            } else {
                handler.run(call, cluster.view());
            }
        };
    }

    private static void nodes(Call call, ClusterView view) {
        // redis-cli --cluster backup sends SYNC next, without saying that it wants only a snapshot.
        call.client().snapshotOnly(true);
        NodeLines.nodes(call, view);
    }

    /** Replies with 40 hexadecimal digits, as clients expect. A spare node counts as a shard of its own. */
    private static void shardId(Call call, ClusterView view) {
        ClusterView.Shard shard = view.myShard();
        byte[] name = (shard == null ? view.myself().id() : shard.id()).getBytes(StandardCharsets.UTF_8);
        call.reply().bulk(Digests.hex("SHA-1", name));
    }

    /** Outside a cluster the mode matters only to clients that a replica would redirect. */
    private static void readOnly(Call call, boolean to) {
        if (!call.showsCluster() && !call.client().followsRedirects()) {
            throw new CommandException(Errors.NO_CLUSTER);
        }
        call.client().readOnly(to);
        call.reply().ok();
    }

    private static void info(Call call, ClusterView view) {
        ClusterFigures now = ClusterFigures.of(view, call.server().settings().cluster);
        String text = String.join(
                "\r\n",
                "cluster_state:" + (now.up() ? "ok" : "fail"),
                "cluster_slots_assigned:" + now.slotsAssigned(),
                "cluster_slots_ok:" + (now.slotsAssigned() - now.slotsFailed()),
                "cluster_slots_pfail:0",
                "cluster_slots_fail:" + now.slotsFailed(),
                "cluster_known_nodes:" + now.nodes(),
                "cluster_size:" + now.shards(),
                "cluster_current_epoch:" + now.epoch(),
                "cluster_my_epoch:" + now.myEpoch(),
                "cluster_stats_messages_sent:0",
                "cluster_stats_messages_received:0",
                "total_cluster_links_buffer_limit_exceeded:0",
                "");
        call.reply().verbatim("txt", text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void failOver(Call call, ClusterView view) {
        Reply reply = call.reply();
        boolean takeOver = call.count() == 3 && call.is(2, "takeover");
        if (call.count() > 3) {
            reply.error(Errors.wrongSubcommandArity(call.text(1), "CLUSTER"));
        } else if (call.count() == 3 && !takeOver && !call.is(2, "force")) {
            reply.error(Errors.SYNTAX);
        } else if (view.myShard() == null || view.isPrimary()) {
            reply.error(ClusterErrors.FAILOVER_ON_PRIMARY);
        } else if (takeOver) {
            reply.error(ClusterErrors.NO_TAKEOVER);
        } else {
            Cluster cluster = call.server().cluster();
            reply.okOrError(cluster == null ? Errors.NO_CLUSTER.text() : cluster.failOver());
        }
    }
}
