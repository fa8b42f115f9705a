package dev.torc.transport.netty;

import dev.torc.memory.Memory;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.tls.TlsBusyHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects one Netty channel with its {@link ConnectionHandler}: turns Netty's events into the handler's turns. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows in the pipeline's events
final class NettyConnection extends ChannelInboundHandlerAdapter implements Connection {
    private static final Logger LOG = LoggerFactory.getLogger(NettyConnection.class);

    /**
     * Most output that Netty holds at a time. The next piece follows once the kernel has this one. So a slow reader
     * ties up no more memory than this. Netty's own water marks are not enough: with them, 4,000 slow readers stop
     * every event loop.
     */
    private static final int CHUNK_BYTES = 64 << 10;

    /**
     * How long a connection that was closed in order still takes input and throws it away. If input were left unread,
     * closing would reset the connection, and the reset may overtake the last reply.
     */
    private static final long LINGER_MS = 100;

    /** The connection waits in the loop's queue for its turn. */
    private static final int QUEUED = 1;
    /** The handler has complete requests, which the next turn executes. */
    private static final int BUFFERED = 1 << 1;
    /** The peer has ended its output. */
    private static final int ENDED = 1 << 2;
    /** No more is to be read: the transport is stopping. */
    private static final int DRAINING = 1 << 3;
    /** The connection must be closed at once, even with output waiting. */
    private static final int DOOMED = 1 << 4;
    /** The connection is closing. The handler will only be told of its end. */
    private static final int ENDING = 1 << 5;
    /** A turn of the connection is running. */
    private static final int IN_TURN = 1 << 6;
    /** The peer has gone, so all output is discarded. */
    private static final int HUNG_UP = 1 << 7;

    private final NettyLoop loop;
    private final Channel channel;
    private final SocketInfo socket;
    private int state;
    private @Nullable ConnectionHandler handler;
    /** Input that was already on its way when reading was switched off. */
    private @Nullable ArrayDeque<ByteBuf> backlog;
    /** Size of the piece of output that the kernel has not taken yet. A turn follows when it has. */
    private int unsentBytes;

    NettyConnection(NettyLoop loop, Channel channel, SocketInfo socket) {
        this.loop = loop;
        this.channel = channel;
        this.socket = socket;
    }

    /** Sets the connection's handler, before the channel is connected. */
    void open(ConnectionHandler opened) {
        handler = opened;
        loop.opened(this);
    }

    /**
     * Ends a connection whose peer cannot be reached. Netty does not report the end of a channel that was never active.
     */
    void notConnected() {
        loop.closed(this);
        state |= DOOMED;
        releaseHandler();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        loop.turnStarts();
        if (socket.outgoing()) {
            ConnectionHandler waiting = handler;
            if (waiting != null) {
                channel.config().setAutoRead(waiting.wantsRead());
                enqueue();
            }
            return;
        }
        ConnectionHandler opened = null;
        if (!loop.isDraining()) {
            try {
                opened = loop.handlers(socket).open(this);
            } catch (Throwable e) {
                LOG.error("Connection from {} closed: it could not be set up", remoteAddress(), e);
            }
        }
        if (opened == null) {
            endInOrder();
            return;
        }
        handler = opened;
        loop.opened(this);
        channel.config().setAutoClose(false); // input stays readable after a failed write
        channel.config().setAutoRead(opened.wantsRead());
    }

    /**
     * Reads the socket, so that a busy handler answers the input, while another connection's turn holds the loop up.
     * Connections with buffered requests or unsent output are left alone.
     */
    void attend(IoEvent input) {
        boolean free = (state & (BUFFERED | ENDED | DRAINING | DOOMED | ENDING)) == 0 && unsentBytes == 0;
        boolean unread = backlog != null && !backlog.isEmpty();
        if (!socket.outgoing()
                && free
                && !unread
                && handler != null
                && channel.config().isAutoRead()) {
            if (TlsBusyHandler.isEncrypted(handler) && loop.attended() instanceof BusyInput attended) {
                answer(attended, handler, Unpooled.EMPTY_BUFFER);
            }
            ((IoHandle) channel.unsafe()).handle(BusyInput.REGISTRATION, input);
        }
    }

    private void answer(BusyInput attended, ConnectionHandler h, ByteBuf input) {
        if (backlog == null) {
            backlog = new ArrayDeque<>();
        }
        ByteBuf reply = backlog.isEmpty() ? attended.answer(h, input, channel.alloc()) : null;
        if (reply != null) {
            context().writeAndFlush(reply);
        }
        if (input.isReadable()) {
            backlog.add(input);
        } else {
            input.release();
        }
        enqueue();
    }

    /** Runs an action on the loop's own thread, once its long turn is over. */
    private void later(Runnable action) {
        loop.netty().execute(action);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf input = (ByteBuf) message;
        ConnectionHandler h = handler;
        if (h == null || (state & (ENDING | DRAINING | DOOMED)) != 0) {
            input.release();
            return;
        }
        BusyInput attended = loop.attended();
        if (attended != null) {
            answer(attended, h, input);
            return;
        }
        loop.turnStarts();
        try {
            if (backlog == null || backlog.isEmpty()) {
                feed(h, input);
            }
        } catch (Throwable e) {
            input.release();
            fail(e);
            return;
        }
        if (!input.isReadable()) {
            input.release();
            return;
        }
        if (backlog == null) {
            backlog = new ArrayDeque<>();
        }
        backlog.add(input);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (loop.attended() == null) {
            finishTurn();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (loop.attended() != null) {
            later(() -> userEventTriggered(context, event));
            return;
        }
        if (event instanceof ChannelInputShutdownEvent) {
            state |= ENDED;
            if ((state & ENDING) != 0) {
                channel.close();
            } else {
                finishTurn();
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (loop.attended() != null) {
            later(() -> exceptionCaught(context, cause));
            return;
        }
        if (cause instanceof IOException) {
            LOG.debug("Connection from {} lost", remoteAddress(), cause);
            if ((state & ENDING) == 0 && handler != null && handler.outlivesPeer()) {
                state |= HUNG_UP | ENDED;
                enqueue();
                return;
            }
        } else {
            LOG.error("Connection {} closed: error in its pipeline", remoteAddress(), cause);
        }
        abort();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (loop.attended() != null) {
            later(() -> channelInactive(context));
            return;
        }
        loop.closed(this);
        state |= DOOMED;
        if (backlog != null) {
            backlog.forEach(ByteBuf::release);
            backlog = null;
        }
        releaseHandler();
    }

    private void releaseHandler() {
        ConnectionHandler h = handler;
        handler = null;
        if (h != null) {
            try {
                h.closed();
            } catch (Throwable e) {
                LOG.error("Handler of {} failed while closing", remoteAddress(), e);
            }
        }
    }

    /** Runs the connection's turn when the loop's queue has reached it. */
    void queuedTurn() {
        state &= ~QUEUED;
        ConnectionHandler h = handler;
        if (h == null || (state & ENDING) != 0) {
            return;
        }
        try {
            if ((state & (BUFFERED | DOOMED)) == BUFFERED) {
                if (h.wantsTurn()) { // pushed messages may have filled the output since, so that no turn is wanted
                    loop.current(this);
                    try {
                        h.turn();
                    } finally {
                        loop.current(null);
                    }
                }
            } else if (backlog != null && !backlog.isEmpty()) {
                ByteBuf next = backlog.getFirst();
                feed(h, next);
                if (!next.isReadable()) {
                    backlog.removeFirst().release();
                }
            }
        } catch (Throwable e) {
            fail(e);
            return;
        }
        finishTurn();
    }

    /** Copies as much of {@code input} to the handler as it wants. */
    private void feed(ConnectionHandler h, ByteBuf input) {
        while (input.isReadable() && (state & DOOMED) == 0 && !h.wantsClose() && !h.wantsTurn() && h.wantsRead()) {
            int capacity = h.readCapacity();
            if (capacity <= 0) {
                throw new IllegalStateException("read capacity, " + capacity + " (expected: at least 1)");
            }
            int n = Math.min(capacity, input.readableBytes());
            copyOut(input, n, h.readAddress());
            loop.current(this);
            try {
                h.received(n);
            } finally {
                loop.current(null);
            }
        }
    }

    private void finishTurn() {
        ConnectionHandler h = handler;
        if (h == null || (state & (ENDING | IN_TURN)) != 0) {
            return;
        }
        state |= IN_TURN;
        try {
            finishTurn(h);
        } catch (Throwable e) {
            fail(e);
        } finally {
            state &= ~IN_TURN;
        }
    }

    /** Sends output, and decides what the connection waits for next. */
    private void finishTurn(ConnectionHandler h) {
        if ((state & DOOMED) != 0) {
            abortTurn();
            return;
        }
        write(h);
        h.flushed();
        if ((state & DOOMED) != 0) {
            abortTurn();
            return;
        }
        if (!channel.isActive()) {
            return; // a write has failed, and closed() will be called soon
        }
        boolean output = h.hasOutput();
        boolean ending = h.wantsClose();
        if (ending && !output) {
            endInOrder();
            return;
        }
        boolean buffered = !ending && h.wantsTurn();
        boolean wanting = !ending && !buffered && (state & DRAINING) == 0 && h.wantsRead();
        if ((state & HUNG_UP) != 0 && !(h.outlivesPeer() && (output || buffered || wanting || h.owesReply(true)))) {
            abortTurn();
            return;
        }
        boolean unread = backlog != null && !backlog.isEmpty();
        boolean inputOver = (state & DRAINING) != 0 || ((state & ENDED) != 0 && !unread);
        if (inputOver && !output && !buffered && !h.owesReply((state & ENDED) != 0)) {
            if (h.addTrailer()) {
                enqueue();
            } else {
                endInOrder();
            }
            return;
        }
        state = buffered ? state | BUFFERED : state & ~BUFFERED;
        if (buffered || (wanting && unread)) {
            enqueue();
        }
        // The JDK's sockets notice a hang-up only while they are read, so a handler that waits is read ahead once.
        boolean waiting = !ending && !buffered && !output && (state & (DRAINING | ENDED)) == 0;
        wanting |= waiting
                && (channel instanceof NioSocketChannel
                        || channel instanceof NioDomainSocketChannel && !h.owesReply(true));
        // Netty's Unix sockets have no half close: they close at the end of input. So they are not read while output is
        // waiting, and do not notice that end.
        boolean read = wanting && !unread && (!socket.unix() || unsentBytes == 0);
        if (channel.config().isAutoRead() != read) {
            channel.config().setAutoRead(read);
        }
    }

    private void write(ConnectionHandler h) {
        int length;
        while (unsentBytes == 0 && channel.isActive() && (length = h.outputLength()) > 0) {
            int n = Math.min(length, CHUNK_BYTES);
            ByteBuf output = channel.alloc().directBuffer(n);
            copyIn(h.outputAddress(), output, n);
            h.sent(n);
            unsentBytes = n;
            context().writeAndFlush(output).addListener(write -> chunkIsOut(write.isSuccess()));
        }
    }

    private void chunkIsOut(boolean isSent) {
        state |= isSent ? 0 : HUNG_UP;
        unsentBytes = 0;
        if ((state & (IN_TURN | ENDING | DOOMED)) == 0) {
            enqueue();
        }
    }

    private ChannelHandlerContext context() {
        return channel.pipeline().context(this);
    }

    private static void copyOut(ByteBuf from, int bytes, long to) {
        if (from.hasMemoryAddress()) {
            Memory.copy(from.memoryAddress() + from.readerIndex(), to, bytes);
            from.skipBytes(bytes);
        } else {
            byte[] copy = new byte[bytes];
            from.readBytes(copy);
            Memory.copy(copy, 0, to, bytes);
        }
    }

    private static void copyIn(long from, ByteBuf to, int bytes) {
        if (to.hasMemoryAddress()) {
            Memory.copy(from, to.memoryAddress() + to.writerIndex(), bytes);
            to.writerIndex(to.writerIndex() + bytes);
        } else {
            to.writeBytes(Memory.toArray(from, bytes));
        }
    }

    private void enqueue() {
        if ((state & QUEUED) == 0) {
            state |= QUEUED;
            loop.enqueue(this);
        }
    }

    private void fail(Throwable e) {
        LOG.error("Connection {} closed: its handler failed", remoteAddress(), e);
        abortTurn();
    }

    /**
     * Ends a turn without sending. Netty reports the channel's end only after the turns of other connections, and the
     * handler must give back the loop's shared memory before those.
     */
    private void abortTurn() {
        abort();
        releaseHandler();
    }

    void abort() {
        state |= DOOMED;
        channel.close();
    }

    /**
     * Closes the connection once its output is sent. Input is thrown away until then and for {@link #LINGER_MS} longer.
     */
    private void endInOrder() {
        if ((state & ENDING) != 0) {
            return;
        }
        state |= ENDING;
        channel.config().setAutoRead(true);
        context()
                .writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(_ -> ((DuplexChannel) channel).shutdownOutput().addListener(_ -> {
                    if ((state & ENDED) != 0) {
                        channel.close();
                    } else {
                        loop.netty().schedule(() -> channel.close(), LINGER_MS, TimeUnit.MILLISECONDS);
                    }
                }));
    }

    /** Stops reading. The connection finishes the requests it has read and is closed. */
    void drain() {
        if (!socket.outgoing()) {
            state |= DRAINING;
            enqueue();
        }
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public SocketInfo socket() {
        return socket;
    }

    @Override
    public long bufferedBytes() {
        long bytes = unsentBytes;

        if (backlog != null) {
            for (ByteBuf input : backlog) {
                bytes += input.capacity();
            }
        }
        return bytes;
    }

    @Override
    public void closeNow() {
        state |= DOOMED;
        if ((state & ENDING) != 0) {
            abort();
        } else {
            enqueue();
        }
    }

    @Override
    public void wake() {
        enqueue();
    }

    @Override
    public void replaceHandler(ConnectionHandler next) {
        handler = next;
        wake();
    }

    @Override
    public void farewell(byte[] bytes) {
        context().writeAndFlush(Unpooled.wrappedBuffer(bytes), channel.voidPromise());
    }
}
