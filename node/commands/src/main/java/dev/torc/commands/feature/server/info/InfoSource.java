package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.settings.Settings;
import java.util.function.BooleanSupplier;

/**
 * What the sections of INFO read from.
 *
 * @param addsReplicas whether the counters include the {@link ReplicaStats}
 * @param showsKeys whether the reader may see the names of all keys
 */
record InfoSource(ServerState server, long nowMs, boolean addsReplicas, BooleanSupplier showsKeys) {
    Totals totals() {
        return new Totals(server, addsReplicas ? ReplicaStats.of(server) : ReplicaStats.NONE);
    }

    ServerProcess process() {
        return server.process();
    }

    Settings settings() {
        return server.settings();
    }

    long uptimeSeconds() {
        return Math.max(0, (nowMs - process().startedMs()) / 1000);
    }
}
