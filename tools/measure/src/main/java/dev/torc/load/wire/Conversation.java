package dev.torc.load.wire;

import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespType;
import dev.torc.protocol.client.RespValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Sends single commands over a connection and waits for each reply, such as HELLO, INFO and FLUSHALL. Each wait has a
 * time limit.
 */
public final class Conversation implements AutoCloseable {
    private static final int READ_BYTES = 16 * 1024;

    private final SocketChannel channel;
    private final Duration timeout;
    private final Selector selector;
    private final SelectionKey key;
    private final RespClient client;
    private long deadlineNanos;

    /** Takes a connected channel and makes it non-blocking. */
    Conversation(SocketChannel channel, Duration timeout) throws IOException {
        this.channel = channel;
        this.timeout = timeout;
        channel.configureBlocking(false);
        selector = Selector.open();
        key = channel.register(selector, 0);
        client = new RespClient(new Input(), new Output(), channel);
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
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        return client.call(words);
    }

    /** Sends a line of memcached's protocol and returns the reply. */
    public String askLine(String line) throws IOException {
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        write(ByteBuffer.wrap((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1)));
        ReplyCounter counter = Protocol.MEMCACHED.newCounter();
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        ByteBuffer in = ByteBuffer.allocate(READ_BYTES);
        boolean[] done = new boolean[1];
        while (!done[0]) {
            in.clear();
            if (read(in) < 0) {
                throw new IOException("the server closed the connection");
            }
            reply.write(in.array(), 0, in.position());
            in.flip();
            counter.scan(in, (_, _) -> done[0] = true);
        }
        if (!counter.lastError().isEmpty()) {
            throw new ErrorReplyException(counter.lastError());
        }
        return reply.toString(StandardCharsets.ISO_8859_1).strip();
    }

    private int read(ByteBuffer in) throws IOException {
        int read;
        do {
            await(SelectionKey.OP_READ);
            read = channel.read(in);
        } while (read == 0);
        return read;
    }

    private void write(ByteBuffer out) throws IOException {
        while (channel.write(out) >= 0 && out.hasRemaining()) {
            await(SelectionKey.OP_WRITE);
        }
    }

    private void await(int operation) throws IOException {
        key.interestOps(operation);
        while (true) {
            long leftMillis = (deadlineNanos - System.nanoTime()) / 1_000_000;
            if (leftMillis <= 0) {
                throw new SocketTimeoutException("no answer within " + timeout.toSeconds() + " s");
            }
            int ready = selector.select(leftMillis);
            selector.selectedKeys().clear();
            if (ready > 0) {
                return;
            }
        }
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            return Conversation.this.read(ByteBuffer.wrap(into, from, length));
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            Conversation.this.write(ByteBuffer.wrap(bytes, from, length));
        }
    }

    /** Returns the open, non-blocking channel for a faster loop to use. The conversation must not be used any more. */
    SocketChannel release() throws IOException {
        selector.close();
        return channel;
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            selector.close();
        }
    }
}
