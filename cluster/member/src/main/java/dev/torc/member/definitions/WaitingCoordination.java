package dev.torc.member.definitions;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The coordination service for threads that may wait. Its methods throw an IOException if the managers are away. */
final class WaitingCoordination {
    /** The service answers each request by itself. This limit is for a server that ends meanwhile. */
    private static final long PATIENCE_S = 30;

    private final Coordination service;

    WaitingCoordination(Coordination service) {
        this.service = service;
    }

    static IOException away() {
        return new IOException("no majority of the managers answers");
    }

    @Nullable Versioned read(String path) throws IOException {
        return readAll(List.of(path)).getFirst().orElse(null);
    }

    /** Reads several values at the same time. */
    List<Optional<Versioned>> readAll(List<String> paths) throws IOException {
        List<CompletableFuture<Optional<Versioned>>> asked = new ArrayList<>();
        for (String path : paths) {
            CompletableFuture<Optional<Versioned>> answer = new CompletableFuture<>();
            service.read(path, (outcome, found) -> complete(answer, outcome, Optional.ofNullable(found)));
            asked.add(answer);
        }
        List<Optional<Versioned>> values = new ArrayList<>();
        for (CompletableFuture<Optional<Versioned>> answer : asked) {
            values.add(await(answer));
        }
        return values;
    }

    List<String> children(String path) throws IOException {
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        service.children(path, (outcome, names) -> complete(answer, outcome, names));
        return await(answer);
    }

    Outcome commit(List<Change> changes) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        service.commit(changes, answer::complete);
        try {
            return await(answer);
        } catch (IOException e) {
            return Outcome.UNKNOWN;
        }
    }

    /** Commits changes whose outcome need not be known after a failure. Returns false after a conflict. */
    boolean tryCommit(Change... changes) throws IOException {
        return switch (commit(List.of(changes))) {
            case DONE -> true;
            case CONFLICT -> false;
            case UNKNOWN, UNAVAILABLE -> throw away();
        };
    }

    private static <T> void complete(CompletableFuture<T> answer, Outcome outcome, T value) {
        if (outcome == Outcome.DONE) {
            answer.complete(value);
        } else {
            answer.completeExceptionally(away());
        }
    }

    private static <T> T await(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw away();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("this server is shutting down", e);
        }
    }
}
