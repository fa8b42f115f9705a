package dev.torc.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends requests and waits for their answers. */
final class Blocking {
    static final int SESSION_MILLIS = 10_000;

    private static final int LIMIT_SECONDS = 60;

    private Blocking() {}

    /** Returns settings whose session outlasts the stalls of a busy machine. The servers grant 20 ticks at most. */
    static CoordinationSettings patient(String servers, String cluster) {
        return new CoordinationSettings(servers, cluster, null, null, SESSION_MILLIS);
    }

    /** Connects a client, and returns when it is connected. */
    static ZooKeeperCoordination connect(CoordinationSettings settings, Executor owner) {
        ZooKeeperCoordination client = new ZooKeeperCoordination(settings, owner);
        CountDownLatch connected = new CountDownLatch(1);
        Coordination.Watch watch = client.watch("/", connected::countDown);
        try {
            assertThat(connected.await(LIMIT_SECONDS, TimeUnit.SECONDS))
                    .as("connected; " + client.problem())
                    .isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            watch.close();
        }
        return client;
    }

    static Outcome commit(Coordination client, Change... changes) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        client.commit(List.of(changes), answer::complete);
        return answer.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
    }

    static @Nullable String read(Coordination client, String path) {
        CompletableFuture<@Nullable Versioned> answer = new CompletableFuture<>();
        client.read(path, (outcome, found) -> answer.complete(found));
        Versioned found = answer.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        return found == null ? null : new String(found.value(), StandardCharsets.UTF_8);
    }

    static Change create(String path, String value) {
        return new Change.Create(path, value.getBytes(StandardCharsets.UTF_8));
    }
}
