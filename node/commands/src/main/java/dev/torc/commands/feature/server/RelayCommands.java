package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.stats.RegionClocks;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.marks.Marks;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a relay between regions asks a shard's primary. */
final class RelayCommands {
    private static final int KEYS_MAX = 100_000;
    private static final ErrorReply BAD_CLOCK =
            ErrorReply.of("ERR clock (expected: a time, the number of partitions, and pairs of a partition and a time;"
                    + " no time more than a minute in the future)");

    private RelayCommands() {}

    /**
     * TORC CHANGES position count: replies with the shard's name, the position up to which the reply is complete, the
     * time before which all writes are complete there (0: ask on), the changed keys (nil: unknown), the lower halves of
     * the invalidated tags' hashes (for released relays), 1 if database 0 was emptied or swapped, the patterns of
     * INVALIDATE MATCH with their times and scopes, a number that changes with the cluster's topology, the whole hash
     * and the number of each invalidated tag, and the regions that may have replicated writes which this shard has
     * lost.
     */
    static void changes(Call call) {
        if (!call.isInteger(3) || call.integer(3) < 1 || call.integer(3) > KEYS_MAX) {
            throw new CommandException("ERR count '" + call.text(3) + "' (expected: 1 to " + KEYS_MAX + ")");
        }
        ChangesSince changes = call.server().replication().changesSince();
        if (!changes.isKnownHere(call.nowMs())) {
            throw new CommandException(ServerErrors.NO_PRIMARY_HERE);
        }
        ChangesSince.Own own;
        try {
            own = changes.own(call.client(), call.text(2), (int) call.integer(3));
        } catch (NumberFormatException e) {
            throw new CommandException(Errors.BAD_POSITION);
        }
        if (own == null) {
            return;
        }
        if (!own.position().equals(call.text(2))) {
            TurnWrites.of(call).addTelling();
        }
        Reply reply = call.reply();
        reply.array(10);
        reply.bulk(shard(call));
        reply.bulk(own.position());
        reply.integer(own.asOfMs());
        reply.bulks(own.keys());
        reply.array(own.tags().size());
        own.tags().keySet().stream().map(Long::intValue).forEach(reply::integer);
        reply.integer(own.emptied() ? 1 : 0);
        reply.array(own.patterns().size());
        own.patterns().forEach((pattern, asOfMs) -> {
            reply.array(2L + pattern.scope().size());
            reply.bulk(pattern.glob().getBytes(StandardCharsets.ISO_8859_1));
            reply.integer(asOfMs);
            pattern.scope().forEach(reply::bulk);
        });
        Cluster cluster = call.server().cluster();
        reply.integer(cluster == null ? 0 : cluster.view().epoch());
        reply.array(2L * own.tags().size());
        own.tags().forEach((hash, number) -> {
            reply.integer(hash);
            reply.integer(number);
        });
        boolean replicates =
                !call.server().settings().regions.replicated.value().isEmpty();
        List<String> keepers =
                own.wentBack() && replicates ? RegionClocks.of(call.server()).others() : List.of();
        reply.texts(keepers);
    }

    /**
     * REGION CLOCK region confirmed partitions partition time …: notes up to when another region has everything from
     * here, and this one everything from there, partition by partition of its events. Replies with the time before
     * which this server has everything from there.
     */
    static void clock(Call call) {
        for (int i = 3; i < call.count(); i++) {
            if (!call.isInteger(i) || call.integer(i) < 0 || call.integer(i) > call.nowMs() + Marks.MOST_AHEAD_MS) {
                throw new CommandException(BAD_CLOCK);
            }
        }
        RegionClocks clocks = RegionClocks.of(call.server());
        String region = call.text(2);
        long partitions = call.integer(4);
        if (!clocks.others().contains(region)) {
            throw new CommandException("ERR region '" + region + "' (expected: another one of the setting regions: "
                    + String.join(" ", clocks.others()) + ")");
        }
        if (call.count() % 2 == 0 || partitions > Marks.PARTITIONS_MAX) {
            throw new CommandException(BAD_CLOCK);
        }
        for (int i = 5; i < call.count(); i += 2) {
            if (call.integer(i) >= partitions) {
                throw new CommandException(BAD_CLOCK);
            }
        }
        clocks.confirmed(region, call.integer(3));
        for (int i = 5; i < call.count(); i += 2) {
            clocks.heard(region, (int) partitions, (int) call.integer(i), call.integer(i + 1));
        }
        call.reply().integer(clocks.heardMs(region));
    }

    /** Returns the shard's name, which outlives its primaries. A server without a cluster is the only shard. */
    private static String shard(Call call) {
        Cluster cluster = call.server().cluster();
        ClusterView.Shard shard = cluster == null ? null : cluster.view().myShard();
        return shard == null ? "server" : shard.id();
    }
}
