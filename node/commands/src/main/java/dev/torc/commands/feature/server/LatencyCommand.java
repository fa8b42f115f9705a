package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.commands.feature.stats.LatencyMonitor.Event;
import dev.torc.commands.feature.stats.LatencyMonitor.Sample;
import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** LATENCY: shows events that took longer than {@code latency-monitor-threshold}. */
final class LatencyCommand {
    private LatencyCommand() {}

    static void latest(Call call) {
        List<Event> events = LatencyMonitor.of(call.server()).events();
        Reply reply = call.reply();
        reply.array(events.size());
        for (Event event : events) {
            reply.array(4);
            reply.bulk(event.name());
            reply.integer(event.latest().unixSeconds());
            reply.integer(event.latest().ms());
            reply.integer(event.maxMs());
        }
    }

    static void history(Call call) {
        Event event = LatencyMonitor.of(call.server()).event(call.text(2));
        List<Sample> samples = event == null ? List.of() : event.samples();
        call.reply().array(samples.size());
        for (Sample sample : samples) {
            call.reply().array(2);
            call.reply().integer(sample.unixSeconds());
            call.reply().integer(sample.ms());
        }
    }

    static void reset(Call call) {
        LatencyMonitor monitor = LatencyMonitor.of(call.server());
        long count = call.count() == 2 ? monitor.resetAll() : 0;
        for (int i = 2; i < call.count(); i++) {
            count += monitor.reset(call.text(i)) ? 1 : 0;
        }
        call.reply().integer(count);
    }

    static void graph(Call call) {
        Event event = LatencyMonitor.of(call.server()).event(call.text(2));
        if (event == null) {
            throw new CommandException(ServerErrors.noLatencySamples(call.text(2)));
        }
        verbatim(call, LatencyGraph.draw(event, call.nowMs() / 1000));
    }

    static void doctor(Call call) {
        verbatim(call, LatencyReport.write(call.server()));
    }

    private static void verbatim(Call call, String text) {
        call.reply().verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }
}
