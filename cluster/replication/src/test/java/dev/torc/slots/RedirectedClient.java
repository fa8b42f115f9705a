package dev.torc.slots;

import dev.torc.server.TestClient;
import java.io.IOException;

/** A client that follows redirections. */
final class RedirectedClient implements AutoCloseable {
    private static final int REDIRECTIONS_MAX = 16;

    private final TwoShards shards;
    private final TestClient[] connections;
    private int last;
    private int redirections;

    RedirectedClient(TwoShards shards) throws IOException {
        this.shards = shards;
        this.connections = new TestClient[] {shards.connect(0), shards.connect(1)};
    }

    String ask(String command) throws IOException {
        for (int i = 0; i < REDIRECTIONS_MAX; i++) {
            String reply = connections[last].ask(command);
            if (!reply.startsWith("-MOVED")) {
                return reply;
            }
            redirections++;
            last = reply.endsWith(":" + shards.port(1)) ? 1 : 0;
        }
        throw new AssertionError(command + ": redirected again and again");
    }

    int redirections() {
        return redirections;
    }

    @Override
    public void close() throws IOException {
        connections[0].close();
        connections[1].close();
    }
}
