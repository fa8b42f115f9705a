package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.journal.Epoch;
import dev.torc.journal.Journal;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespClient;
import dev.torc.replication.KnownReplicas.Address;
import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Checks after a primary's restart whether a replica has more data than the primary's own files. That data is copied
 * back before clients are served. A replica that does not answer is skipped, so this takes at most some seconds.
 */
record LostWrites(ServerState server, Connector connector) {
    private static final int ANSWER_MS = 2_000;
    private static final int ANSWER_MAX = 1 << 20;

    /** A replica with more data, and its offset. */
    record Source(Address address, long offset) {}

    /**
     * Returns the replica with the most data, or null if none has more than this server.
     *
     * @param journal journal of this server, or null if its data comes from a snapshot or is lost, so that any replica
     *     has more
     */
    @Nullable Source find(KnownReplicas known, @Nullable Journal journal) {
        long mine = journal == null
                ? -1
                : Math.min(journal.endPosition(), journal.epochs().endOf(known.epoch()));
        Source best = null;
        for (Address address : known.addresses()) {
            try {
                long offset = offsetOf(address, known.epoch());
                if (offset > Math.max(mine, best == null ? -1 : best.offset())) {
                    best = new Source(address, offset);
                }
            } catch (IOException e) {
                server.log()
                        .info(
                                "Cannot ask replica {}:{} for its position: {}",
                                address.host(),
                                address.port(),
                                e.getMessage());
            }
        }
        return best;
    }

    /** Asks a server up to which position it has an epoch. Returns -1 unless it is a replica with a complete copy. */
    private long offsetOf(Address address, Epoch epoch) throws IOException {
        try (Socket socket = connector.connect(address.host(), address.port())) {
            socket.setSoTimeout(ANSWER_MS);
            RespClient client = Login.client(socket, server, ANSWER_MAX);
            InfoReply info = InfoReply.parse(client.call("INFO", "replication").text());
            boolean follows = info.text("role").equals("slave")
                    && info.number("master_sync_in_progress") == 0
                    && info.text("master_replid").equals(ReplicationFigures.id(epoch));
            return follows ? info.number("master_repl_offset") - 1 : -1;
        }
    }
}
