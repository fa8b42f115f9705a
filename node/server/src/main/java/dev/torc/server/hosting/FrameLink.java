package dev.torc.server.hosting;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a connection that carries one hosted session at a time. {@code docs/format/sessions.md} has the frames.
 */
public abstract class FrameLink implements ConnectionHandler {
    public static final int VERSION = 1;

    /** The size of the read buffer, and the most payload in a {@link #DATA} frame. */
    public static final int CHUNK_BYTES = 64 << 10;

    protected static final byte DATA = 1;

    protected static final byte OPEN = 2;
    protected static final byte LOG_IN = 3;
    protected static final byte RESUME = 4;
    protected static final byte RECALL = 5;
    protected static final byte CLOSE = 6;

    protected static final byte READY = 7;
    protected static final byte PROGRESS = 8;
    protected static final byte CHANGED = 9;
    protected static final byte RESOLVED = 10;
    protected static final byte DEPARTED = 11;
    protected static final byte ENDED = 12;
    protected static final byte PING = 13;
    protected static final byte PONG = 14;
    protected static final byte PROBE = 15;

    protected static final int PROGRESS_BYTES = 4 * Long.BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(FrameLink.class);
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    protected final Connection connection;
    private final long readBuffer;
    private final Bytes input;
    private final Bytes output;
    private boolean isBroken;

    /** @param readBuffer the address of {@link #CHUNK_BYTES} that the loop's links share */
    protected FrameLink(Connection connection, BufferPool memory, long readBuffer) {
        this.connection = connection;
        this.readBuffer = readBuffer;
        this.input = new Bytes(memory);
        this.output = new Bytes(memory);
    }

    /** Handles a frame, whose payload is valid during this call. An exception closes the link. */
    protected abstract void handle(byte type, long payload, int length);

    // ---- input

    @Override
    public final long readAddress() {
        return readBuffer;
    }

    @Override
    public final int readCapacity() {
        return CHUNK_BYTES;
    }

    @Override
    public void received(int bytes) {
        if (input.isEmpty()) {
            int done = parse(readBuffer, bytes);
            requireMemory(done == bytes || input.append(readBuffer + done, bytes - done));
        } else if (requireMemory(input.append(readBuffer, bytes))) {
            input.drop(parse(input.first(), input.length()));
        }
    }

    /** Handles the complete frames, and returns their length. */
    protected int parse(long address, int length) {
        int done = 0;
        while (!isBroken && length - done >= HEADER_BYTES) {
            long payload = Integer.toUnsignedLong(Memory.getInt(address + done + 1));
            if (payload > length - done - HEADER_BYTES) {
                break;
            }
            handle(Memory.getByte(address + done), address + done + HEADER_BYTES, (int) payload);
            done += HEADER_BYTES + (int) payload;
        }
        return done;
    }

    protected static ByteBuffer fields(long payload, int length) {
        return ByteBuffer.wrap(Memory.toArray(payload, length)).order(ByteOrder.LITTLE_ENDIAN);
    }

    // ---- output

    /** Appends a frame, and returns where its payload is to be written. Returns 0 if the link has broken. */
    protected final long append(byte type, int length) {
        if (isBroken || !requireMemory(output.reserve(HEADER_BYTES + length))) {
            return 0;
        }
        long frame = output.room();
        Memory.putByte(frame, type);
        Memory.putInt(frame + 1, length);
        output.added(HEADER_BYTES + length);
        return frame + HEADER_BYTES;
    }

    protected final void append(byte type, byte[] payload) {
        long to = append(type, payload.length);
        if (to != 0) {
            Memory.copy(payload, 0, to, payload.length);
        }
    }

    protected final void appendData(long address, int length) {
        long to = append(DATA, length);
        if (to != 0) {
            Memory.copy(address, to, length);
        }
    }

    /** Appends the RESP commands that precede all frames. */
    protected final void appendGreeting(byte[] commands) {
        requireMemory(output.append(commands));
    }

    @Override
    public final long outputAddress() {
        return output.first();
    }

    @Override
    public final int outputLength() {
        return isBroken ? 0 : output.length();
    }

    protected final long capacity() {
        return (long) input.capacity() + output.capacity();
    }

    @Override
    public void sent(int bytes) {
        output.drop(bytes);
    }

    @Override
    public void flushed() {}

    // ---- the end

    protected final boolean requireMemory(boolean hadRoom) {
        if (!hadRoom && !isBroken) {
            LOG.warn("Closing the session link with {}: network memory is used up", connection.remoteAddress());
            breakOff();
        }
        return hadRoom;
    }

    public final void breakOff() {
        if (!isBroken) {
            isBroken = true;
            connection.closeNow();
        }
    }

    @Override
    public final boolean wantsClose() {
        return isBroken;
    }

    @Override
    public void closed() {
        isBroken = true;
        input.release();
        output.release();
    }
}
