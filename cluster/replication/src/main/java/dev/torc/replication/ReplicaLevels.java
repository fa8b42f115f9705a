package dev.torc.replication;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.links.Connector;
import dev.torc.links.FollowRequest;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.client.RespClient;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.store.FormatLevel;
import java.io.IOException;
import java.net.Socket;
import java.util.Objects;
import org.slf4j.Logger;

/**
 * Finds the format level of a replica's link. Replicas of levels 1 and 2 send the very same request, so they are asked
 * at their own address. One that does not answer there has level 1, which is safe for both. Thread-safe.
 *
 * <p>Only level 2 can hold streams. To take both for level 1 without asking would stop XADD during each upgrade from
 * level 2.
 */
final class ReplicaLevels {
    /** The result of {@link #of} while the client is postponed. */
    static final int POSTPONED = 0;

    private static final int ANSWER_MS = 2_000;
    private static final int ANSWER_MAX = 8_192;
    private static final int ATTEMPTS = 2;

    private final Connector connector;
    private final Logger log;

    ReplicaLevels(Connector connector, Logger log) {
        this.connector = connector;
        this.log = log;
    }

    /** Returns the level that both sides have, or {@link #POSTPONED}: the request comes again then. */
    int of(Client client, FollowRequest request) {
        if (request.formats() != FollowRequest.NOT_ANNOUNCED) {
            return Math.min(request.formats(), FormatLevel.CURRENT);
        }
        // The wait stays open, because the request may be postponed again for another reason.
        Wait<Integer> level = Objects.requireNonNullElseGet(Wait.find(client, this), () -> {
            Wait<Integer> wait = Wait.begin(client, this);
            String host = ConnectedReplica.hostOf(client, request);
            Thread.startVirtualThread(() -> wait.answer(ask(host, request.port())));
            return wait;
        });
        return Objects.requireNonNullElse(level.awaitAnswer(), POSTPONED);
    }

    private int ask(String host, int port) {
        String problem = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (Socket socket = connector.connect(host, port)) {
                socket.setSoTimeout(ANSWER_MS);
                int level = FormatQuestion.ask(
                        new RespClient(socket.getInputStream(), socket.getOutputStream(), socket, ANSWER_MAX));
                if (level < FormatLevel.ANNOUNCED) {
                    return level;
                }
                problem = "another server answers there";
            } catch (IOException | RuntimeException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        log.warn(
                "Replica {}:{} runs an unknown older version of Torc, so format level 1 is assumed: {}."
                        + " Set a reachable replica-announce-ip and replica-announce-port there",
                host,
                port,
                problem);
        return FormatLevel.FIRST;
    }
}
