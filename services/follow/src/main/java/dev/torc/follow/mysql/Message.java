package dev.torc.follow.mysql;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** One message of the server as a stream. A message of 16 MB or more comes in several packets. */
final class Message extends InputStream {
    private static final int PACKET_MAX = 0xFF_FFFF;

    private final InputStream socket;
    private int left;
    private boolean isLastPacket;

    Message(InputStream socket) {
        this.socket = socket;
    }

    private boolean hasMore() throws IOException {
        while (left == 0 && !isLastPacket) {
            left = next() | next() << 8 | next() << 16;
            next(); // the packet's number
            isLastPacket = left < PACKET_MAX;
        }
        return left > 0;
    }

    private int next() throws IOException {
        return required(socket.read());
    }

    private static int required(int result) throws EOFException {
        if (result < 0) {
            throw new EOFException("the server has closed the connection");
        }
        return result;
    }

    @Override
    public int read() throws IOException {
        if (!hasMore()) {
            return -1;
        }
        left--;
        return next();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = required(socket.read(target, offset, Math.min(length, left)));
        left -= count;
        return count;
    }

    /** Drops the rest, so that the next message can be read. The socket stays open. */
    @Override
    public void close() throws IOException {
        while (hasMore()) {
            skipNBytes(left);
        }
    }
}
