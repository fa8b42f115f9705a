package dev.torc.sync;

import dev.torc.copy.Loss;
import dev.torc.server.admin.AdminServer;
import dev.torc.server.admin.Exposition;
import java.io.IOException;
import org.slf4j.LoggerFactory;

/** Serves a copy's progress to Prometheus, on this machine only. */
final class SyncMetrics {
    private SyncMetrics() {}

    /** @param port port to listen on, or 0 for a free one */
    static AdminServer serve(int port, Progress progress) throws IOException {
        return new AdminServer(
                "127.0.0.1",
                port,
                () -> text(progress),
                () -> progress.phase() == Progress.Phase.FOLLOWS,
                LoggerFactory.getLogger(SyncMetrics.class));
    }

    private static String text(Progress progress) {
        Exposition page = new Exposition();
        for (Progress.Phase phase : Progress.Phase.values()) {
            page.gauge(
                    "torc_sync_phase",
                    "1 for the phase of the slowest source primary.",
                    progress.phase() == phase ? 1 : 0,
                    "phase",
                    phase.label());
        }
        for (Loss reason : Loss.values()) {
            page.gauge(
                    "torc_sync_not_copied",
                    "What the target lacks of the source.",
                    progress.losses().count(reason),
                    "reason",
                    reason.toString());
        }
        return page.gauge("torc_sync_lag_seconds", "How long the target has lacked changes.", progress.behindSeconds())
                .gauge("torc_sync_lag_bytes", "Changes that the target has yet to get.", progress.behindBytes())
                .gauge("torc_sync_expected_keys", "Keys of the source at the start.", progress.expectedKeys())
                .counter("torc_sync_keys_total", "Keys copied with their values.", progress.keys())
                .counter("torc_sync_commands_total", "Commands of the source that were followed.", progress.commands())
                .counter("torc_sync_bytes_total", "Bytes of keys, values and commands.", progress.bytes())
                .text();
    }
}
