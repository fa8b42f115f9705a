package dev.torc.sync;

import dev.torc.nodes.Work;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A queue of received bytes in files. One thread writes, another reads. So the source can send at full speed while the
 * target is slower, and nothing piles up in memory. Files are deleted as soon as they are read.
 */
final class Spool extends InputStream {
    private static final long FILE_BYTES = 64 << 20;

    /** One file. Both positions count from its start. */
    private static final class Part {
        private final FileChannel channel;
        private long written;
        private long read;

        Part(FileChannel channel) {
            this.channel = channel;
        }
    }

    private final Path directory;
    private final long bytesMax;
    private final Deque<Part> parts = new ArrayDeque<>();
    private long bytes;
    private boolean isComplete;
    private boolean isClosed;
    private @Nullable IOException failure;

    /** @param bytesMax the writer waits while there are more unread bytes */
    Spool(Path directory, long bytesMax) {
        this.directory = directory;
        this.bytesMax = bytesMax;
    }

    synchronized void write(byte[] from, int offset, int length) throws IOException {
        while (bytes >= bytesMax && !isClosed) {
            await(1_000);
        }
        if (isClosed) {
            throw new IOException("stopped");
        }
        Part last = parts.peekLast();
        if (last == null || last.written >= FILE_BYTES) {
            last = new Part(create());
            parts.add(last);
        }
        ByteBuffer buffer = ByteBuffer.wrap(from, offset, length);
        while (buffer.hasRemaining()) {
            last.written += last.channel.write(buffer, last.written);
        }
        bytes += length;
        notifyAll();
    }

    private FileChannel create() throws IOException {
        Path file = Files.createTempFile(directory, "torc-sync", ".part");
        return FileChannel.open(
                file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Ends the queue. The reader gets the remaining bytes, and then the failure or the end. */
    synchronized void complete(@Nullable IOException why) {
        isComplete = true;
        failure = why;
        notifyAll();
    }

    /** Waits for bytes, at most for this time. Returns whether there are some, or the end has come. */
    synchronized boolean awaitBytes(long millis) throws IOException {
        if (bytes == 0 && !isComplete) {
            await(millis);
        }
        return bytes > 0 || isComplete;
    }

    @SuppressWarnings("WaitNotInLoop") // all callers check their condition afterwards
    private synchronized void await(long millis) throws IOException {
        try {
            wait(millis);
        } catch (InterruptedException e) {
            throw Work.interrupted();
        }
    }

    @Override
    public synchronized int available() {
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public synchronized int read(byte[] to, int offset, int length) throws IOException {
        while (bytes == 0 && !isComplete && !isClosed) {
            await(1_000);
        }
        if (bytes == 0 || isClosed) {
            if (failure != null) {
                throw failure;
            }
            return -1;
        }
        Part first = parts.getFirst();
        int wanted = (int) Math.min(length, first.written - first.read);
        int count = first.channel.read(ByteBuffer.wrap(to, offset, wanted), first.read);
        if (count < 0) {
            throw new IOException("a temporary file in " + directory + " was cut");
        }
        first.read += count;
        bytes -= count;
        if (first.read == first.written) {
            if (first.written >= FILE_BYTES) {
                parts.removeFirst().channel.close();
            } else {
                first.read = 0; // the file's room can be used again
                first.written = 0;
            }
        }
        notifyAll();
        return count;
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        for (Part part : parts) {
            part.channel.close();
        }
        parts.clear();
        bytes = 0;
        notifyAll();
    }
}
