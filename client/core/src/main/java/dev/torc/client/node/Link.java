package dev.torc.client.node;

import dev.torc.client.error.UnavailableException;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.protocol.AsyncCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection. After it breaks it is never used again, so its tracked keys and the order of its messages are always
 * known. It is closed if its {@link Backlog} misses a reply for long: after a silent network, TCP may wait a minute to
 * send again.
 */
public final class Link {
    private final StatefulRedisConnection<byte[], byte[]> connection;
    private final Backlog backlog;

    /** Completed when the connection breaks or is closed. */
    final CompletableFuture<Void> end = new CompletableFuture<>();

    Link(StatefulRedisConnection<byte[], byte[]> connection, Connector.Context context) {
        this.connection = connection;
        backlog = new Backlog(context.limits(), context.timer(), this::close);
        connection.addListener(new RedisConnectionStateListener() {
            @Override
            public void onRedisDisconnected(RedisChannelHandler<?, ?> handler) {
                close();
            }
        });
        if (!connection.isOpen()) {
            close();
        }
    }

    /**
     * Sets a listener for changes of keys that were read on this connection. Its calls are in order with the replies.
     *
     * @param changed gets the keys' names, or null for all keys
     */
    public void onChangedKeys(Consumer<@Nullable List<byte[]>> changed) {
        connection.addListener(message -> {
            if (message.getType().equals("invalidate")) {
                changed.accept(names(message.getContent(Link::bytes).get(1)));
            }
        });
    }

    private static @Nullable List<byte[]> names(@Nullable Object content) {
        if (!(content instanceof List<?> list)) {
            return null;
        }
        List<byte[]> names = new ArrayList<>(list.size());
        list.forEach(name -> names.add(name instanceof ByteBuffer buffer ? bytes(buffer) : (byte[]) name));
        return names;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    public void whenEnded(Runnable action) {
        end.thenRun(action);
    }

    public boolean isOpen() {
        return !end.isDone();
    }

    /** Whether an attempt to connect has succeeded, and its connection is still open. */
    static boolean isOpen(CompletableFuture<Link> link) {
        return link.isDone() && !link.isCompletedExceptionally() && link.join().isOpen();
    }

    /**
     * Sends requests together. The replies come in the same order.
     *
     * @return a future for each request; a failed one has Lettuce's exception
     * @throws UnavailableException if nothing was sent
     */
    public List<CompletableFuture<List<Object>>> send(List<Request> requests) {
        int count = requests.size();
        if (!isOpen()) {
            throw new UnavailableException("the connection is broken");
        }
        backlog.add(count);
        List<AsyncCommand<byte[], byte[], List<Object>>> commands = new ArrayList<>(count);
        List<CompletableFuture<List<Object>>> replies = new ArrayList<>(count);
        for (Request request : requests) {
            AsyncCommand<byte[], byte[], List<Object>> command = request.toLettuce();
            command.whenComplete((reply, failure) -> backlog.remove());
            commands.add(command);
            replies.add(command);
        }
        if (count == 1) {
            connection.dispatch(commands.get(0));
        } else {
            connection.dispatch(commands);
        }
        return replies;
    }

    public void close() {
        end.complete(null);
        // Lettuce's client holds on to a connection until it is closed, also to a broken one.
        if (connection instanceof RedisChannelHandler<?, ?> handler && !handler.isClosed()) {
            handler.closeAsync();
        }
    }
}
