package dev.torc.messaging.channels;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.pubsub.Message;
import dev.torc.commands.feature.pubsub.PubSub;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Receives another server's published messages for this server's clients. A broken link is opened again a second later.
 * Messages of that time are lost, as for any subscriber. If this server reads too slowly, the other one's buffer for it
 * fills up to {@code client-output-buffer-limit pubsub}.
 */
final class MessageLink implements AutoCloseable {
    private static final int RETRY_MS = 1_000;

    /** After this silence a PING is sent. Its answer must come within the same time. */
    private static final int SILENCE_MS = 5_000;

    /** Memory for one message. PUBLISH accepts 64 MB each for a channel's name and a text. */
    private static final long MESSAGE_MAX = 129 << 20;

    private final ServerState server;
    private final Connector connector;
    private final Peer peer;
    private final Thread thread;
    private volatile boolean closed;
    private volatile @Nullable Socket socket;

    MessageLink(ServerState server, Connector connector, Peer peer) {
        this.server = server;
        this.connector = connector;
        this.peer = peer;
        this.thread = Thread.ofVirtual()
                .name("torc-messages-" + peer.host() + ":" + peer.port())
                .start(this::run);
    }

    private void run() {
        String problem = "";
        while (!closed) {
            try (Socket open = connector.connect(peer.host(), peer.port())) {
                socket = open;
                follow(open);
            } catch (IOException | RuntimeException e) {
                String next = String.valueOf(e.getMessage());
                if (!closed && !next.equals(problem)) {
                    server.log().info("Message link to {}:{} is down: {}", peer.host(), peer.port(), next);
                }
                problem = next;
            }
            pause(RETRY_MS);
        }
    }

    private void follow(Socket open) throws IOException {
        open.setSoTimeout(SILENCE_MS);
        RespClient client = Login.client(open, server, MESSAGE_MAX);
        client.call("TORC", "MESSAGES", "SHARDS", peer.sameShard() ? "yes" : "no");
        while (!closed) {
            RespValue received;
            try {
                received = client.next();
            } catch (SocketTimeoutException e) {
                client.send("PING");
                received = client.next();
            }
            if (received.items().size() == 3) { // the answer to PING has two
                byte[] channel = Objects.requireNonNull(received.item(1).bytes());
                byte[] text = Objects.requireNonNull(received.item(2).bytes());
                publish(Message.of(channel, text), received.item(0).text().equals("smessage"));
            }
        }
    }

    private void publish(Message message, boolean toShard) {
        while (server.mail().isBehind() && !closed) {
            pause(1);
        }
        if (toShard) {
            PubSub.of(server).publishToShard(message);
        } else {
            PubSub.of(server).publish(message);
        }
        if (server.cluster() == null) {
            PubSub.of(server).relay(message, toShard); // also send it to this replica's own replicas
        }
    }

    private void pause(int ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Connector.close(socket);
    }
}
