package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.blocking.BlockedClients;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.stats.Monitors;

final class ClientsSection {
    private ClientsSection() {}

    static void clients(InfoSource now, InfoText out) {
        ServerState server = now.server();
        long input = 0;
        long output = 0;
        int subscribed = 0;
        int watching = 0;
        int inWait = 0;
        for (Client client : server.clients().all()) {
            input = Math.max(input, client.connection().queryCapacity());
            output = Math.max(output, client.connection().outputCapacity());
            subscribed += client.subscribed() ? 1 : 0;
            watching += WatchedKeys.count(client) > 0 ? 1 : 0;
            inWait += client.isInBlockingWait() ? 1 : 0;
        }
        BlockedClients blocked = BlockedClients.of(server);
        out.section("Clients");
        out.field("connected_clients", server.clients().count())
                .field("cluster_connections", 0)
                .field("maxclients", now.settings().network.maxClients.longValue())
                .field("client_recent_max_input_buffer", input)
                .field("client_recent_max_output_buffer", output)
                .field(
                        "blocked_clients",
                        blocked.count()
                                + inWait
                                + server.pause().waiting()
                                + server.waitingForRoom().count())
                .field("tracking_clients", KeyWatch.of(server).tracking().clients())
                .field("pubsub_clients", subscribed)
                .field("watching_clients", watching)
                .field("clients_in_timeout_table", 0)
                .field("total_watched_keys", WatchedKeys.distinctKeys(server))
                .field("total_blocking_keys", blocked.keys())
                .field("total_blocking_keys_on_nokey", blocked.neededKeys())
                .field("paused_clients", server.pause().waiting())
                .field("monitors", Monitors.of(server).count());
    }
}
