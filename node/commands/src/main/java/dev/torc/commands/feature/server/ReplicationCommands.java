package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.StepDown;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.Replication.Acknowledgement;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.server.info.ReplicaStats;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.FormatLevel;
import dev.torc.store.notes.TransactionNotes;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Commands about roles and replicas. */
public final class ReplicationCommands {
    private static final List<String> IGNORED = List.of("listening-port", "ip-address", "capa");

    private ReplicationCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("replicaof", ReplicationCommands::replicaOf)
                .on("slaveof", ReplicationCommands::replicaOf)
                .on("role", ReplicationCommands::role)
                .on("wait", WaitCommands::forReplicas)
                .on("waitaof", WaitCommands::forDisks)
                .on("failover", FailoverCommand::failOver)
                .on("replconf", ReplicationCommands::configure)
                .on("sync", SyncCommand::sync)
                .on("psync", call -> call.reply().error(ServerErrors.NO_REDIS_REPLICAS))
                .on("torc|follow", ReplicationCommands::serve)
                .on("torc|feed", ReplicationCommands::serveFeed)
                .on("torc|fetch", ReplicationCommands::serveSlots)
                .on("torc|fetched", ReplicationCommands::slotsReached)
                .on("torc|ask", ReplicationCommands::answer)
                .on("torc|spread", Locking.ALL, ReplicationCommands::spread)
                .on("torc|alone", ReplicationCommands::alone)
                .on("torc|changes", RelayCommands::changes)
                .on("region|clock", RelayCommands::clock)
                .on("region|fresh", FreshnessCommands::fresh)
                .on("region|wait", FreshnessCommands::await)
                .on("torc|position", ReplicationCommands::position)
                .on("torc|await", ReplicationCommands::awaitPosition);
    }

    // ---- roles

    private static void replicaOf(Call call) {
        if (call.server().cluster() != null) {
            throw new CommandException(ServerErrors.REPLICAOF_IN_CLUSTER);
        }
        Replication replication = call.server().replication();
        if (call.client().replica()) {
            throw new CommandException(ServerErrors.NOT_FOR_REPLICAS);
        }
        if (call.is(1, "no") && call.is(2, "one")) {
            if (replication.lead(call.client())) {
                call.reply().ok();
            }
            return;
        }
        String host = call.text(1);
        int port = (int) Options.between(call, 2, 0, 65535, ServerErrors.BAD_MASTER_PORT);
        Replication.Primary primary = replication.primary();
        if (primary != null && primary.host().equalsIgnoreCase(host) && primary.port() == port) {
            call.reply().simple("OK Already connected to specified master");
            return;
        }
        call.reply().okOrError(replication.follow(host, port));
    }

    private static void role(Call call) {
        Replication replication = call.server().replication();
        Replication.Primary primary = replication.primary();
        long offset = replication.history().offset();
        Reply reply = call.reply();
        if (primary != null) {
            boolean linked = primary.link() == Replication.Link.CONNECTED;
            reply.array(5);
            reply.bulk("slave");
            reply.bulk(primary.host());
            reply.integer(primary.port());
            reply.bulk(primary.link().name().toLowerCase(Locale.ROOT));
            reply.integer(linked ? offset : -1);
            return;
        }
        List<Replication.Replica> replicas = replication.replicas();
        reply.array(3);
        reply.bulk("master");
        reply.integer(offset);
        reply.array(replicas.size());
        for (Replication.Replica replica : replicas) {
            reply.array(3);
            reply.bulk(replica.host());
            reply.bulk(Integer.toString(HostedSessions.of(call.server()).portFor(call.client(), replica.port(), true)));
            reply.bulk(Long.toString(replica.offset()));
        }
    }

    // ---- waiting

    /** TORC POSITION: replies with the journal's position behind this connection's last write. */
    private static void position(Call call) {
        call.reply().bulk(call.server().replication().position(call.client()));
    }

    /**
     * TORC AWAIT position milliseconds: replies 1 once this server has everything up to the position, or 0 if that
     * takes too long.
     */
    private static void awaitPosition(Call call) {
        if (call.client().inExec()) {
            throw new CommandException(Errors.NOT_INSIDE_MULTI);
        }
        long timeoutMs = Options.integerTimeoutMs(call, 3);
        switch (call.server().replication().awaitPosition(call.client(), call.text(2), timeoutMs)) {
            case YES -> call.reply().integer(1);
            case NOT_IN_TIME -> call.reply().integer(0);
            case NEVER -> call.reply().error(ServerErrors.POSITION_LOST);
            case MALFORMED -> call.reply().error(Errors.BAD_POSITION);
            case POSTPONED -> {}
        }
    }

    // ---- links

    /** TORC FOLLOW name value ...: turns the connection into a replica's link. */
    private static void serve(Call call) {
        refuse(call, call.server().replication().serve(call.client(), call.texts(2)));
    }

    /** TORC FEED [option ...]: turns the connection into a tool's feed. */
    private static void serveFeed(Call call) {
        refuse(call, call.server().replication().serveFeed(call.client(), call.texts(2)));
    }

    /** TORC FETCH name value ...: turns the connection into a link on which another shard's primary fetches slots. */
    private static void serveSlots(Call call) {
        Cluster cluster = call.server().cluster();
        refuse(
                call,
                cluster == null ? Errors.NO_CLUSTER.text() : cluster.slotLinks().serve(call.client(), call.texts(2)));
    }

    /** Replies with an error if there is one. Otherwise the link's messages follow in place of a reply. */
    private static void refuse(Call call, @Nullable String error) {
        if (error != null) {
            call.reply().error(error);
        }
    }

    /** TORC FETCHED time hold: notes the progress of such a primary. There is no reply. */
    private static void slotsReached(Call call) {
        Cluster cluster = call.server().cluster();
        if (cluster != null && call.isInteger(2) && call.isInteger(3)) {
            cluster.slotLinks().reached(call.client(), call.integer(2), call.integer(3));
        }
    }

    /** TORC SPREAD key [FOR seconds | TTL]: keeps copies of a hot key on other shards, by default for a minute. */
    private static void spread(Call call) {
        if (call.server().cluster() == null) {
            throw new CommandException(Errors.NO_CLUSTER);
        }
        if (call.count() == 4 && call.is(3, "ttl")) {
            long leftMs = call.server().replication().allShards().copiesLeftMs(call.bytes(2));
            call.reply().integer(Math.ceilDiv(leftMs, 1000));
            return;
        }
        boolean isTimed = call.count() > 3;
        if (isTimed && (call.count() != 5 || !call.is(3, "for"))) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (isTimed && (!call.isInt(4) || call.integer(4) < 0)) {
            throw new CommandException(
                    "ERR invalid time for copies (expected: 1 to 2147483647 seconds, or 0 to end them)");
        }
        long forMs = isTimed ? 1000 * call.integer(4) : -1;
        int copies = call.server().replication().allShards().keepCopies(call.bytes(2), forMs);
        if (copies == 0 && forMs != 0) {
            call.reply().error("ERR no copies (expected: of at most 100 keys on a shard, of up to 490 bytes each)");
        } else {
            call.reply().integer(copies);
        }
    }

    /**
     * TORC ALONE: makes commands for all shards run on this server only, because another node passes them on. Replies
     * with the version of this node's topology.
     */
    private static void alone(Call call) {
        Cluster cluster = call.server().cluster();
        call.client().forOneShard(true);
        call.reply().integer(cluster == null ? 0 : cluster.view().epoch());
    }

    /** TORC ASK question: reports this node's state to a manager of the cluster. */
    private static void answer(Call call) {
        if (call.is(2, "handover")) {
            if (StepDown.of(call.server()).position() instanceof String position) {
                call.reply().simple(position);
            } else {
                call.reply().nullValue();
            }
            return;
        }
        if (call.is(2, "formats")) {
            call.reply().simple(Integer.toString(FormatLevel.CURRENT));
            return;
        }
        Cluster cluster = call.server().cluster();
        if (cluster == null) {
            throw new CommandException("ERR this server is not a cluster node (expected: --cluster-managers)");
        }
        if (call.is(2, "transactions")) {
            countTransactions(call, cluster.view());
            return;
        }
        String answer = cluster.answer(call.client(), call.text(2));
        if (answer != null && answer.startsWith("ERR ")) {
            call.reply().error(answer);
        } else if (answer != null) {
            call.reply().simple(answer);
        }
    }

    /** Tells a backup whether cross-shard transactions have run, even if its user may not run INFO. */
    private static void countTransactions(Call call, ClusterView view) {
        if (!call.client().authenticated() && call.server().requiresPassword()) {
            throw new CommandException(Errors.NO_AUTH);
        }
        TransactionNotes notes = call.keyspace().transactions();
        long total = notes.partsEver(); // first, so that a new part is either open or raises a later total
        long epoch = view.myShard() instanceof ClusterView.Shard shard ? shard.epoch() : 0;
        call.reply()
                .bulk("open:" + notes.parts() + "\r\ntotal:" + total + "\r\nprimary:"
                        + call.server().process().runId() + "." + epoch + "\r\n");
    }

    private static void configure(Call call) {
        if (call.count() % 2 == 0) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (call.count() >= 7 && call.is(1, "ack") && call.is(3, "fack") && call.is(5, "echo")) {
            acknowledge(call);
            return; // without a reply, as in Redis
        }
        boolean isReport =
                call.count() == 3 && call.client().replica() && !call.client().inExec();
        if (isReport && call.is(1, "used")) {
            call.server().replication().used(call.client(), call.address(2), call.length(2));
            return;
        }
        if (isReport && call.is(1, "served")) {
            ReplicaStats.receive(call.server(), call.text(2));
            return;
        }
        for (int i = 1; i < call.count(); i += 2) {
            String option = call.text(i);
            if (option.equalsIgnoreCase("rdb-only")) {
                if (call.requireInteger(i + 1) < 0 || call.integer(i + 1) > 1) {
                    throw new CommandException(ServerErrors.NEITHER_0_NOR_1);
                }
                call.client().snapshotOnly(call.integer(i + 1) == 1);
            } else if (option.equalsIgnoreCase("rdb-filter-only")) {
                SyncCommand.filter(call.client(), call.text(i + 1));
            } else if (option.equalsIgnoreCase("expect-clients")) {
                if (!call.server().replication().expectClients(call.is(i + 1, "1"))) {
                    call.reply().error("ERR this server cannot take over (expected: a replica outside a cluster)");
                    return;
                }
            } else if (IGNORED.stream().noneMatch(option::equalsIgnoreCase)) {
                throw new CommandException("ERR Unrecognized REPLCONF option: " + option);
            }
        }
        call.reply().ok();
    }

    /** REPLCONF ACK applied FACK synced ECHO time [DISK durable] [CLOCK time PROMISE time]. */
    private static void acknowledge(Call call) {
        if (call.isInteger(2) && call.isInteger(4) && call.isInteger(6)) {
            Acknowledgement told = new Acknowledgement(
                    call.integer(2),
                    call.integer(4),
                    optional(call, "disk", -1),
                    call.integer(6),
                    optional(call, "clock", Acknowledgement.NO_TIME),
                    optional(call, "promise", Acknowledgement.NO_TIME));
            call.server().replication().acknowledged(call.client(), told);
        }
    }

    /** Returns the number behind an optional word of REPLCONF ACK. */
    private static long optional(Call call, String word, long otherwise) {
        for (int i = 7; i + 1 < call.count(); i += 2) {
            if (call.is(i, word) && call.isInteger(i + 1)) {
                return call.integer(i + 1);
            }
        }
        return otherwise;
    }
}
