package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.interest.BlockedClients;
import dev.torc.commands.feature.stats.Monitors;

final class ClientsSection {
    private ClientsSection() {}

    static void clients(InfoSource now, InfoText out) {
        ServerState server = now.server();
        long input = 0;
        long output = 0;
        for (Client client : server.clients().all()) {
            input = Math.max(input, client.connection().queryCapacity());
            output = Math.max(output, client.connection().outputCapacity());
        }
        out.section("Clients");
        out.field("connected_clients", server.clients().count())
                .field("cluster_connections", 0)
                .field("maxclients", now.settings().network.maxClients.longValue())
                .field("client_recent_max_input_buffer", input)
                .field("client_recent_max_output_buffer", output)
                .field(
                        "blocked_clients",
                        BlockedClients.of(server).count()
                                + server.pause().waiting()
                                + server.waitingForRoom().count())
                .field("tracking_clients", KeyWatch.of(server).tracking().clients())
                .field("clients_in_timeout_table", 0)
                .field("paused_clients", server.pause().waiting())
                .field("monitors", Monitors.of(server).count());
    }
}
