package dev.torc.transport.netty;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.transport.Attendant;
import dev.torc.transport.ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import org.jspecify.annotations.Nullable;

/** Passes input that Netty has read to an {@link Attendant}, and its replies to Netty. */
final class AttendedInput {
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

    private final Attendant attendant;
    private final NativeBuffer buffer = NativeBuffer.permanent(BYTES);

    AttendedInput(Attendant attendant) {
        this.attendant = attendant;
    }

    boolean isOf(Attendant other) {
        return attendant.equals(other);
    }

    /** Takes what is answered out of the input. Returns the replies, or null if there are none. */
    @Nullable ByteBuf answer(ConnectionHandler handler, ByteBuf input, ByteBufAllocator buffers) {
        int length = Math.min(input.readableBytes(), BYTES);
        byte[] copy = new byte[length];
        input.getBytes(input.readerIndex(), copy);
        Memory.copy(copy, 0, buffer.address(), length);
        int answered = attendant.answer(handler, buffer.address(), length);
        input.skipBytes(answered);
        if (answered == 0 || attendant.replyLength() == 0) {
            return null;
        }
        byte[] reply = Memory.toArray(attendant.replyAddress(), attendant.replyLength());
        return buffers.directBuffer(reply.length).writeBytes(reply);
    }
}
