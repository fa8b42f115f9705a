package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.transport.EventLoop;
import dev.torc.transport.LoopTask;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HousekeepingTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void aReplicaRestsDespiteExpiredKeysAndDeletesThemOncePromoted() throws IOException {
        try (RunningServer server = new RunningServer("event-loops 1");
                TestClient client = server.connect()) {
            Keyspace keyspace = server.server().state().keyspace();
            EventLoop loop = server.server().transport().loops().getFirst();
            LoopTask housekeeping = ((SessionFactory) server.server().sessions()).housekeeping(loop, 0, 1);
            client.ask("DEBUG SET-ACTIVE-EXPIRE 0");
            client.ask("SET key value PX 1");
            keyspace.hold(Keyspace.Hold.REPLICA, true);
            client.ask("DEBUG SET-ACTIVE-EXPIRE 1");

            await().atMost(PATIENCE).until(() -> restAfterRunNs(loop, housekeeping) > 0);
            assertThat(keyspace.size()).isOne();

            keyspace.hold(Keyspace.Hold.REPLICA, false);
            await().atMost(PATIENCE).until(() -> keyspace.size() == 0);
            await().atMost(PATIENCE).until(() -> restAfterRunNs(loop, housekeeping) > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT PAUSE 600000 WRITE", "CONFIG SET maxmemory-policy noeviction maxmemory 1"})
    void aPrimaryStopsRestingAfter(String command) throws IOException {
        try (RunningServer server = new RunningServer("event-loops 1");
                TestClient client = server.connect()) {
            EventLoop loop = server.server().transport().loops().getFirst();
            LoopTask housekeeping = ((SessionFactory) server.server().sessions()).housekeeping(loop, 0, 1);
            client.ask("SETRANGE key 1000000 value");
            await().atMost(PATIENCE).until(() -> restAfterRunNs(loop, housekeeping) > 0);

            client.ask(command);

            assertThat(restAfterRunNs(loop, housekeeping)).isZero();
        }
    }

    private static long restAfterRunNs(EventLoop loop, LoopTask task) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            task.run(System.nanoTime());
                            return task.restNs();
                        },
                        loop)
                .join();
    }
}
