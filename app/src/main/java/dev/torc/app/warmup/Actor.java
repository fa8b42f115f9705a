package dev.torc.app.warmup;

import dev.torc.load.wire.ServerChannel;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.client.ReplyScanner;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A client of a rehearsal. It only counts its replies, so that the JVM has little of its code to compile. */
final class Actor implements Closeable {
    private static final int INPUT_BYTES = 64 << 10;

    private final ServerChannel channel;
    private final NativeBuffer input = NativeBuffer.confined(INPUT_BYTES);
    private final ByteBuffer view = input.asByteBuffer();
    private final ReplyScanner scanner = new ReplyScanner();
    private int awaited;

    Actor(Entrance entrance) throws IOException {
        try {
            channel = entrance.connect();
        } catch (IOException e) {
            input.close();
            throw e;
        }
    }

    void send(Batch batch) throws IOException {
        channel.write(batch.bytes().asByteBuffer());
        awaited += batch.commands();
    }

    void send(List<List<String>> commands) throws IOException {
        try (Batch batch = Batch.of(commands)) {
            send(batch);
        }
    }

    /** Waits for the replies to all that was sent. */
    void awaitReplies() throws IOException {
        while (awaited > 0) {
            int length = channel.read(view.clear());
            if (length < 0) {
                throw new IOException("the server closed a connection");
            }
            for (int at = 0; at < length; ) {
                at += scanner.scan(input.address() + at, length - at);
                if (scanner.isComplete()) {
                    awaited--;
                }
            }
        }
    }

    /** Throws away what has arrived, and does not wait. Nothing can be sent afterwards. */
    void listen() throws IOException {
        channel.stopBlocking();
        while (channel.read(view.clear()) > 0) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() throws IOException {
        try (input) {
            channel.close();
        }
    }
}
