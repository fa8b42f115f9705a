package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.commands.feature.stats.CommandTimings.Phase;
import dev.torc.commands.feature.stats.LatencyBuckets;
import dev.torc.commands.feature.stats.LatencyBuckets.Bucket;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import org.HdrHistogram.Histogram;

/** LATENCY HISTOGRAM: replies with each command's non-empty {@link LatencyBuckets}. */
final class LatencyHistogram {
    private LatencyHistogram() {}

    static void reply(Call call) {
        Totals totals = new Totals(call.server());
        List<CommandSpec> specs = asked(call);
        long begin = call.reply().beginDeferred();
        int shown = 0;
        for (CommandSpec spec : specs) {
            if (totals.hasLatencies(spec, Phase.EXECUTION)) {
                call.reply().bulk(spec.fullName());
                describe(totals.latencies(spec, Phase.EXECUTION), call.reply());
                shown++;
            }
        }
        call.reply().endMap(begin, shown);
    }

    /**
     * Returns the commands that the arguments name. A container stands for its subcommands; unknown names are left out.
     */
    private static List<CommandSpec> asked(Call call) {
        CommandTable<?> table = call.server().commands().table();
        return CommandCommand.named(table, call).stream()
                .flatMap(CommandCommand::withSubcommands)
                .toList();
    }

    private static void describe(Histogram histogram, Reply reply) {
        reply.map(2);
        reply.field("calls", histogram.getTotalCount());
        reply.bulk("histogram_usec");
        long begin = reply.beginDeferred();
        int steps = 0;
        long counted = 0;
        for (Bucket bucket : LatencyBuckets.of(histogram)) {
            if (bucket.calls() > counted) {
                reply.integer(bucket.micros());
                reply.integer(bucket.calls());
                counted = bucket.calls();
                steps++;
            }
        }
        reply.endMap(begin, steps);
    }
}
