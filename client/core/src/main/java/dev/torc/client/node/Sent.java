package dev.torc.client.node;

import dev.torc.client.error.ServerException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import io.lettuce.core.RedisCommandExecutionException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request that was sent, or could not be sent.
 *
 * @param last the reply to the last request of this one's pipeline, or null if this one is the last
 * @param late gets a reply that comes after the caller has given up
 */
record Sent(
        Node node,
        @Nullable CompletableFuture<List<Object>> reply,
        @Nullable CompletableFuture<?> last,
        Consumer<List<Object>> late,
        @Nullable TorcException failure) {
    static Sent failed(Node node, TorcException failure) {
        return new Sent(node, null, null, reply -> {}, failure);
    }

    Result await(long deadline) {
        if (reply == null) {
            return new Result(List.of(), failure);
        }
        if (last != null && !last.isDone()) {
            sleepUntilDone(last, deadline);
        }
        try {
            List<Object> answer = await(reply, node, deadline);
            node.answered();
            return new Result(answer, null);
        } catch (ServerException e) {
            node.answered();
            String error = String.valueOf(e.getMessage());
            boolean mayBeDone = error.startsWith("UNCERTAIN") || error.startsWith("PARTIAL");
            return new Result(List.of(), mayBeDone ? new UnknownOutcomeException(error, e) : e);
        } catch (TorcException e) {
            reply.thenAccept(late);
            return new Result(List.of(), e);
        }
    }

    /** Lets a caller wake up once for a whole pipeline, and not for each of its replies. */
    private static void sleepUntilDone(Future<?> last, long deadline) {
        try {
            last.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            // Each request reports its own failure.
        }
    }

    /** Waits for a result. A failure becomes an exception that tells what to do. */
    static <T> T await(Future<T> future, Node node, long deadline) {
        try {
            return future.isDone() ? future.get() : future.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            node.timedOut();
            throw new UnknownOutcomeException("no reply from " + node + " in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException("interrupted while waiting for " + node, e);
        } catch (ExecutionException e) {
            throw explain(e.getCause(), node);
        } catch (CancellationException e) {
            // Lettuce cancels a command that comes between the break of its connection and the closing.
            throw explain(e, node);
        }
    }

    private static TorcException explain(@Nullable Throwable cause, Node node) {
        if (cause instanceof UnavailableException known) {
            return new UnavailableException(String.valueOf(known.getMessage()), known);
        }
        if (cause instanceof RedisCommandExecutionException error) {
            return new ServerException(String.valueOf(error.getMessage()), error);
        }
        return new UnknownOutcomeException("the connection to " + node + " broke", cause);
    }
}
