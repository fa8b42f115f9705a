package dev.torc.load.wire;

import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.MemcachedScanner;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespType;
import dev.torc.protocol.client.RespValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends single commands over a connection and waits for each reply, such as HELLO, INFO and FLUSHALL. Each wait has a
 * time limit.
 */
public final class Conversation implements AutoCloseable {
    private static final int READ_BYTES = 16 * 1024;

    private final ServerChannel channel;
    private final Duration timeout;
    private final RespClient client;

    private interface Exchange<T> {
        T run() throws IOException;
    }

    /** Takes a connected channel that blocks. */
    Conversation(ServerChannel channel, Duration timeout) {
        this.channel = channel;
        this.timeout = timeout;
        client = new RespClient(Channels.newInputStream(channel), Channels.newOutputStream(channel), channel);
    }

    /**
     * Sends a RESP command and returns its reply as text; a null reply becomes an empty string.
     *
     * @throws dev.torc.protocol.client.ErrorReplyException if the server replies with an error
     * @throws IOException if no reply arrives
     */
    public String ask(String... words) throws IOException {
        RespValue answer = call(words);
        return answer.isNull() ? "" : answer.type() == RespType.MAP ? answer.toString() : answer.text();
    }

    RespValue call(String... words) throws IOException {
        return inTime(() -> client.call(words));
    }

    /** Sends a line of memcached's protocol and returns the reply. */
    public String askLine(String line) throws IOException {
        return inTime(() -> exchangeLine(line));
    }

    private String exchangeLine(String line) throws IOException {
        channel.write(ByteBuffer.wrap((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1)));
        MemcachedScanner scanner = new MemcachedScanner();
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        try (NativeBuffer in = NativeBuffer.confined(READ_BYTES)) {
            while (!scanner.isComplete()) {
                int length = channel.read(in.asByteBuffer());
                if (length < 0) {
                    throw new IOException("the server closed the connection");
                }
                reply.writeBytes(in.toArray(0, scanner.scan(in.address(), length)));
            }
        }
        if (scanner.type().isError()) {
            throw new ErrorReplyException(scanner.lastError());
        }
        return reply.toString(StandardCharsets.ISO_8859_1).strip();
    }

    /** Closes the channel if the exchange takes too long, because a Unix socket has no time limit of its own. */
    private <T> T inTime(Exchange<T> exchange) throws IOException {
        Future<?> alarm = ForkJoinPool.commonPool().schedule(this::giveUp, timeout.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return exchange.run();
        } catch (ClosedChannelException e) {
            throw new SocketTimeoutException("no answer within " + timeout.toSeconds() + " s");
        } finally {
            alarm.cancel(false);
        }
    }

    private @Nullable Void giveUp() throws IOException {
        close();
        return null;
    }

    /** Returns the open, non-blocking channel for a faster loop to use. The conversation must not be used any more. */
    ServerChannel release() throws IOException {
        channel.stopBlocking();
        return channel;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
