package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.commands.feature.stats.CommandTimings.Phase;
import dev.torc.commands.feature.stats.LatencyBuckets;
import dev.torc.commands.feature.stats.LatencyBuckets.Bucket;
import dev.torc.protocol.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/** LATENCY HISTOGRAM: replies with each command's non-empty {@link LatencyBuckets}. */
final class LatencyHistogram {
    private LatencyHistogram() {}

    static void reply(Call call) {
        Totals totals = new Totals(call.server());
        List<CommandSpec> specs = new ArrayList<>();
        List<Histogram> histograms = new ArrayList<>();
        for (CommandSpec spec : asked(call)) {
            Histogram histogram = totals.latencies(spec, Phase.EXECUTION);
            if (histogram.getTotalCount() > 0) {
                specs.add(spec);
                histograms.add(histogram);
            }
        }
        call.reply().map(specs.size());
        for (int i = 0; i < specs.size(); i++) {
            call.reply().bulk(specs.get(i).fullName());
            describe(histograms.get(i), call.reply());
        }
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
        List<Bucket> steps = new ArrayList<>();
        long counted = 0;
        for (Bucket bucket : LatencyBuckets.of(histogram)) {
            if (bucket.calls() > counted) {
                steps.add(bucket);
                counted = bucket.calls();
            }
        }
        reply.map(2);
        reply.field("calls", histogram.getTotalCount());
        reply.bulk("histogram_usec");
        reply.map(steps.size());
        for (Bucket step : steps) {
            reply.integer(step.micros());
            reply.integer(step.calls());
        }
    }
}
