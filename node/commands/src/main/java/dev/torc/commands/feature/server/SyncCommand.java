package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.snapshot.rdb.FunctionsFile;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** SYNC only sends a snapshot ({@code redis-cli --rdb}): Redis itself cannot replicate from this server. */
final class SyncCommand {
    private static final StateKey<Client, Filter> FILTER = new StateKey<>();

    /** What a snapshot without keys has. */
    private enum Filter {
        NOTHING,
        FUNCTIONS
    }

    private SyncCommand() {}

    /** REPLCONF rdb-filter-only: leaves the keys out of this client's snapshots. */
    static void filter(Client client, String kept) {
        if (!kept.isEmpty() && !kept.equalsIgnoreCase("functions")) {
            throw new CommandException("ERR Unsupported rdb-filter-only option: " + kept);
        }
        client.states().set(FILTER, kept.isEmpty() ? Filter.NOTHING : Filter.FUNCTIONS);
    }

    static void sync(Call call) {
        ClientConnection connection = call.client().connection();
        Filter filter = call.client().states().find(FILTER);
        if (!call.client().snapshotOnly()) {
            call.reply().error(ServerErrors.NO_REDIS_REPLICAS);
        } else if (filter != null) {
            byte[] file = FunctionsFile.of(
                    filter == Filter.FUNCTIONS ? Libraries.of(call.server()).sources() : List.of());
            connection.push(("$" + file.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            connection.push(file);
        } else if (!call.server().persistence().send(connection)) {
            call.reply().error(ServerErrors.TRANSFERS_BUSY);
        }
    }
}
