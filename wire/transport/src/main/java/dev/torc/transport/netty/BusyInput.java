package dev.torc.transport.netty;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.transport.BusyHandler;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.tls.TlsBusyHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import org.jspecify.annotations.Nullable;

/** Passes input that Netty has read to a {@link BusyHandler}, and its replies to Netty. */
final class BusyInput {
    /** Channels want one with each event, and do not use it. */
    static final IoRegistration REGISTRATION = new IoRegistration() {
        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's interface has this signature
        public <T> T attachment() {
            throw new IllegalStateException("an event from no registration");
        }

        @Override
        public long submit(IoOps ops) {
            throw new IllegalStateException("an event from no registration");
        }

        @Override
        public boolean isValid() {
            return false;
        }

        @Override
        public boolean cancel() {
            return false;
        }
    };

    private static final int BYTES = 64 << 10;

    private final TlsBusyHandler busyHandler;
    private final NativeBuffer buffer = NativeBuffer.permanent(BYTES);

    BusyInput(BusyHandler busyHandler) {
        this.busyHandler = new TlsBusyHandler(busyHandler);
    }

    boolean isOf(BusyHandler other) {
        return busyHandler.wraps(other);
    }

    /** Takes what is answered out of the input. Returns the replies, or null if there are none. */
    @Nullable ByteBuf answer(ConnectionHandler handler, ByteBuf input, ByteBufAllocator buffers) {
        int length = Math.min(input.readableBytes(), BYTES);
        byte[] copy = new byte[length];
        input.getBytes(input.readerIndex(), copy);
        Memory.copy(copy, 0, buffer.address(), length);
        int answered = busyHandler.answer(handler, buffer.address(), length);
        input.skipBytes(answered);
        if (busyHandler.replyLength() == 0) {
            return null;
        }
        byte[] reply = Memory.toArray(busyHandler.replyAddress(), busyHandler.replyLength());
        return buffers.directBuffer(reply.length).writeBytes(reply);
    }
}
