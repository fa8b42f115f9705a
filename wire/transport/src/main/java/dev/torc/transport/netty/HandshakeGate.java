package dev.torc.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Stands before TLS during a client's handshake, and holds its input until {@link Logins} gives it a turn. It also ends
 * handshakes that take too long. The time in the queue does not count, or a long storm would end those that it delays.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close shows in the pipeline's events
final class HandshakeGate extends ChannelInboundHandlerAdapter {
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Input beyond this size passes at once, so that waiting connections hold little memory. */
    static final int HELD_BYTES_MAX = 16 << 10;

    /**
     * So many steps after the first are urgent, so that begun handshakes end before others begin. A client that sends
     * byte by byte soon loses that advantage.
     */
    private static final int URGENT_STEPS = 4;

    private final Logins logins;
    private final Future<?> handshake;
    private @Nullable ByteBuf held;
    private @Nullable Future<?> timeout;
    private long timeLeftNs = TIMEOUT_NS;
    private long timedSinceNs;
    private int steps;

    HandshakeGate(Logins logins, Future<?> handshake) {
        this.logins = logins;
        this.handshake = handshake;
    }

    int heldBytes() {
        return held == null ? 0 : held.capacity();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        startClock(context);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        stopClock(context);
        if (held != null) {
            held.release();
            held = null;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf input = (ByteBuf) message;
        ByteBuf all = held;
        if (all == null) {
            all = context.alloc().directBuffer(input.readableBytes()); // the read buffer is far larger
            held = all;
            stopClock(context);
            logins.add(() -> pass(context), steps > 0 && steps <= URGENT_STEPS);
        }
        all.writeBytes(input);
        input.release();
        if (all.readableBytes() > HELD_BYTES_MAX) {
            pass(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            if (steps == 0) {
                context.close(); // the client has given up, so its handshake would be wasted
                return;
            }
            pass(context); // requests may follow the handshake's last message
        }
        context.fireUserEventTriggered(event);
    }

    private void pass(ChannelHandlerContext context) {
        ByteBuf input = held;
        if (input == null || !context.channel().isActive()) {
            return;
        }
        held = null;
        steps++;
        context.fireChannelRead(input).fireChannelReadComplete();
        if (context.isRemoved()) {
            return;
        }
        if (handshake.isDone()) {
            context.pipeline().remove(this);
        } else {
            startClock(context);
        }
    }

    private void startClock(ChannelHandlerContext context) {
        timedSinceNs = context.executor().ticker().nanoTime();
        timeout = context.executor().schedule(() -> context.close(), timeLeftNs, TimeUnit.NANOSECONDS);
    }

    private void stopClock(ChannelHandlerContext context) {
        if (timeout != null && timeout.cancel(false)) {
            timeLeftNs -= context.executor().ticker().nanoTime() - timedSinceNs;
        }
        timeout = null;
    }
}
