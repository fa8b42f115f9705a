package dev.torc.client;

import dev.torc.commands.call.client.Pause;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import java.io.IOException;

/** A server whose clients a test can pause. It is empty after a restart. */
final class LocalServer extends RunningServer {
    final int port = port();

    LocalServer() throws IOException {
        super(replicating(ReplicationNode::new), "event-loops 1");
    }

    String uri() {
        return "redis://127.0.0.1:" + port;
    }

    /** Has commands of all clients wait for this time. */
    void pause(long ms) {
        long nowMs = server().state().wallMs();
        server().state().pause().start(Pause.Reason.COMMAND, nowMs + ms, false, nowMs);
    }

    /** Has commands of all clients wait until {@link #resume}. */
    void pause() {
        pause(Integer.MAX_VALUE);
    }

    /** Has only writes wait until {@link #resume}. */
    void pauseWrites() {
        pause();
        server().state().pause().allowReads(Pause.Reason.COMMAND);
    }

    int pausedClients() {
        return server().state().pause().waiting();
    }

    void resume() {
        server().state().pause().end(Pause.Reason.COMMAND);
    }
}
