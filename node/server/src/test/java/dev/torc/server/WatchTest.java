package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Writers that race with WATCH on several event loops. */
class WatchTest {
    private static final int WRITERS = 4;
    private static final int INCREMENTS = Integer.getInteger("torc.watch.increments", 400);

    @Large
    @Test
    void incrementsByWatchAddUp() throws IOException, InterruptedException, ExecutionException {
        try (RunningServer server = new RunningServer();
                TestClient control = server.connect();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            control.ask("MSET x 0 y 0");
            List<Future<Integer>> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                // Two watch both keys, the others one of them; all see the same sum.
                String watched = i < 2 ? "x y" : i == 2 ? "x" : "y";
                writers.add(threads.submit(() -> increment(server, watched)));
            }
            int refused = 0;
            for (Future<Integer> writer : writers) {
                refused += writer.get();
            }
            assertThat(control.ask("GET x")).isEqualTo(Integer.toString(3 * INCREMENTS));
            assertThat(control.ask("GET y")).isEqualTo(Integer.toString(3 * INCREMENTS));
            assertThat(refused).as("transactions that came too late").isPositive();
        }
    }

    /** Adds one to each key as often as wanted. Returns how often another client came first. */
    private static int increment(RunningServer server, String keys) throws IOException {
        List<String> names = List.of(keys.split(" ", -1));
        int refused = 0;
        try (TestClient client = server.connect()) {
            for (int done = 0; done < INCREMENTS; ) {
                client.ask("WATCH " + keys);
                StringBuilder transaction = new StringBuilder("MULTI\r\n");
                for (String name : names) {
                    int value = Integer.parseInt(client.ask("GET " + name));
                    transaction
                            .append("SET ")
                            .append(name)
                            .append(' ')
                            .append(value + 1)
                            .append("\r\n");
                }
                client.send(transaction + "EXEC\r\n");
                for (int i = 0; i <= names.size(); i++) {
                    client.reply();
                }
                if (client.reply().equals("*-1")) {
                    refused++;
                } else {
                    names.forEach(name -> readOk(client));
                    done++;
                }
            }
        }
        return refused;
    }

    private static void readOk(TestClient client) {
        try {
            assertThat(client.reply()).isEqualTo("+OK");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
