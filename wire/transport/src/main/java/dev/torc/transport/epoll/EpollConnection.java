package dev.torc.transport.epoll;

import dev.torc.memory.NativeBuffer;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.tls.TlsBusyHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection's socket and its turns. An idle connection takes this object, its {@link SocketInfo}, the text of its
 * peer's address, and what the handler keeps.
 *
 * <p>The socket is polled for input all the time, edge-triggered. So the kernel need not check it again after each
 * event, nor be told when the handler wants no input for a while. In return, events that are not handled at once must
 * be remembered ({@link #READABLE}), and so must a read that filled its buffer. A read that did not fill its buffer has
 * emptied the socket, and more input causes a new event. Only the peer's end may follow without one;
 * {@link #LAST_INPUT} remembers that an event announced it.
 *
 * <p>The socket is polled for room to write only while it is full: a Unix socket reports room whenever its peer has
 * read.
 */
final class EpollConnection implements Connection {
    private static final Logger LOG = LoggerFactory.getLogger(EpollConnection.class);

    /** Most bytes of output that one turn sends, so that a huge reply to a fast reader does not hold up the loop. */
    private static final int SEND_BUDGET_BYTES = 1 << 20;

    /** Most unread bytes that are thrown away before closing; see {@link #discardInput}. */
    private static final int DISCARD_BYTES_MAX = 4 << 20;

    /** The connection waits in the loop's queue for its turn. */
    private static final int QUEUED = 1;
    /** The handler has complete requests. The next turn executes them before the socket is read again. */
    private static final int BUFFERED = 1 << 1;
    /** The peer has ended its output. */
    private static final int ENDED = 1 << 2;
    /** No more is to be read: the transport is stopping. */
    private static final int DRAINING = 1 << 3;
    /** The connection must be closed at once, even with output waiting. */
    private static final int DOOMED = 1 << 4;
    /** The socket failed in sending. */
    private static final int BROKEN = 1 << 5;
    /** The socket is closed. */
    private static final int CLOSED = 1 << 6;
    /** Input may be waiting that no further event will report. */
    private static final int READABLE = 1 << 7;
    /** The peer's end or an error follows the waiting input, so the socket is read until it shows. */
    private static final int LAST_INPUT = 1 << 8;

    /** The handler wants no input now, or the input has ended. */
    private static final int PAUSED = 1 << 9;

    /** The socket takes no more output, and is polled for room. */
    private static final int FULL = 1 << 10;

    /** The peer has gone or the connection failed, so nobody can receive a reply. */
    private static final int HUNG_UP = 1 << 11;

    private static final int INPUT = Libc.EPOLLIN | Libc.EPOLLRDHUP | Libc.EPOLLET;

    private static final int ENDS = Libc.EPOLLRDHUP | Libc.EPOLLHUP | Libc.EPOLLERR;

    private final EpollLoop loop;
    private final SocketInfo socket;
    private final int fd;
    private int state;
    /** Number of the {@link Coalescer}'s window in which the connection last had an event. */
    private short window;

    private @Nullable ConnectionHandler handler;

    EpollConnection(EpollLoop loop, SocketInfo socket) {
        this.loop = loop;
        fd = socket.fd();
        this.socket = socket;
    }

    /** Begins to serve the connection with its handler. */
    void open(ConnectionHandler opened) {
        handler = opened;
        state |= opened.wantsRead() ? 0 : PAUSED;
        if (loop.poll(Libc.EPOLL_CTL_ADD, fd, INPUT) < 0) {
            close();
        } else if (socket.outgoing()) {
            enqueue(); // whoever opens a connection may speak first
        }
    }

    /** Handles the socket's events: input, room for output, or an error. */
    void ready(int events) {
        Coalescer coalescer = loop.coalescer();
        if (window != coalescer.window()) {
            window = coalescer.window();
            coalescer.firstEventOfConnection();
        }
        if ((events & ~Libc.EPOLLOUT) != 0) {
            state |= (events & ENDS) != 0 ? READABLE | LAST_INPUT : READABLE;
            state |= (events & (Libc.EPOLLERR | Libc.EPOLLHUP)) != 0 ? HUNG_UP : 0;
        }
        if ((state & (BUFFERED | CLOSED)) != 0) {
            // the connection's turn is still to come in this turn of the loop, and sending will report the error
            return;
        }
        ConnectionHandler h = handler();
        try {
            if (isReading()) {
                receive(h);
            }
            finishTurn(h);
        } catch (Throwable e) {
            fail(e);
        }
    }

    /**
     * Lets a busy handler answer the waiting input, while another connection's turn holds the loop up. Connections with
     * buffered requests or unsent output are left alone.
     */
    void attend(TlsBusyHandler busyHandler, Libc libc, long buffer, int capacity) {
        if ((state & (BUFFERED | DOOMED | BROKEN | CLOSED | PAUSED | FULL)) != 0) {
            return;
        }
        int answered = busyHandler.answer(handler(), buffer, Math.max(0, libc.peek(fd, buffer, capacity)));
        if (answered > 0) {
            libc.recv(fd, buffer, answered);
        }
        // The reply is short and the socket's buffer empty. A client that cannot take even this is disconnected.
        int length = busyHandler.replyLength();
        if (length > 0 && libc.send(fd, busyHandler.replyAddress(), length) != length) {
            closeNow();
        }
        if (answered > 0 && handler().wantsClose()) {
            wake();
        }
    }

    /** Runs the connection's turn when the loop's queue has reached it. */
    void queuedTurn() {
        state &= ~QUEUED;
        if ((state & CLOSED) != 0) {
            return;
        }
        ConnectionHandler h = handler();
        try {
            if ((state & DOOMED) == 0) {
                if ((state & BUFFERED) != 0) {
                    if (h.wantsTurn()) { // pushed messages may have filled the output since, so that no turn is wanted
                        loop.countConnectionTurn();
                        h.turn();
                    }
                } else if (isReading()) {
                    receive(h);
                }
            }
            finishTurn(h);
        } catch (Throwable e) {
            fail(e);
        }
    }

    /** Whether the handler wants input and some may be waiting. */
    private boolean isReading() {
        return (state & (READABLE | PAUSED)) == READABLE;
    }

    private void receive(ConnectionHandler h) {
        int capacity = h.readCapacity();
        if (capacity <= 0) {
            throw new IllegalStateException("read capacity, " + capacity + " (expected: at least 1)");
        }
        int wanted = Math.min(capacity, Libc.IO_BYTES_MAX);
        int n = loop.libc().recv(fd, h.readAddress(), wanted);
        if (n > 0) {
            if (n < wanted && (state & LAST_INPUT) == 0) {
                state &= ~READABLE;
            }
            loop.countConnectionTurn();
            h.received(n);
            return;
        }
        if (n != -Libc.EINTR) {
            state &= ~READABLE;
        }
        if (n == 0) {
            state |= ENDED;
        } else if (n != -Libc.EAGAIN && n != -Libc.EINTR) {
            state |= outlives(n, h) ? ENDED : BROKEN;
        }
    }

    private static boolean outlives(int error, ConnectionHandler h) {
        return (error == -Libc.EPIPE || error == -Libc.ECONNRESET) && h.outlivesPeer();
    }

    /** Sends output, and decides what the connection waits for next. */
    private void finishTurn(ConnectionHandler h) {
        if ((state & (DOOMED | BROKEN)) != 0) {
            close();
            return;
        }
        boolean roomy = send(h);
        h.flushed();
        if ((state & (DOOMED | BROKEN)) != 0) {
            close();
            return;
        }
        boolean output = h.hasOutput();
        boolean ending = h.wantsClose();
        if (ending && !output) {
            discardInput();
            close();
            return;
        }
        boolean buffered = !ending && h.wantsTurn();
        boolean inputOver = (state & (ENDED | DRAINING)) != 0;
        if (inputOver && !output && !buffered && !h.owesReply((state & (ENDED | LAST_INPUT)) != 0)) {
            if (h.addTrailer()) {
                state |= PAUSED;
                enqueue();
            } else {
                close();
            }
            return;
        }
        if (buffered) {
            state |= BUFFERED;
            enqueue();
        } else {
            state &= ~BUFFERED;
        }
        boolean read = !inputOver && !ending && (buffered ? (state & PAUSED) == 0 : h.wantsRead());
        if (!read && !buffered && isDeserted(output, h)) {
            close();
            return;
        }
        state = read ? state & ~PAUSED : state | PAUSED;
        pollForRoom(output && !roomy);
        if (output && roomy || isReading()) {
            enqueue();
        }
    }

    /** Whether the connection can be dropped: the peer has gone, or it has ended its side and no reply is due. */
    private boolean isDeserted(boolean output, ConnectionHandler h) {
        return (state & HUNG_UP) != 0 && !h.outlivesPeer()
                || (state & LAST_INPUT) != 0 && !output && !h.owesReply(true);
    }

    private void pollForRoom(boolean full) {
        if (full != ((state & FULL) != 0)) {
            state ^= FULL;
            loop.poll(Libc.EPOLL_CTL_MOD, fd, full ? INPUT | Libc.EPOLLOUT : INPUT);
        }
    }

    /** Sends what the socket takes, within the turn's budget. Returns false if the socket is full. */
    private boolean send(ConnectionHandler h) {
        int budget = SEND_BUDGET_BYTES;
        int length;
        while (budget > 0 && (length = h.outputLength()) > 0) {
            int wanted = Math.min(length, budget);
            int n = loop.libc().send(fd, h.outputAddress(), wanted);
            if (n > 0) {
                h.sent(n);
                budget -= n;
                if (n < wanted) {
                    return false;
                }
            } else if (n == -Libc.EAGAIN) {
                return false;
            } else if (outlives(n, h)) {
                h.sent(wanted);
                budget -= wanted;
            } else if (n != -Libc.EINTR) {
                state |= BROKEN;
                return true;
            }
        }
        return true;
    }

    private void enqueue() {
        if ((state & QUEUED) == 0) {
            state |= QUEUED;
            loop.enqueue(this);
        }
    }

    private void fail(Throwable e) {
        LOG.error("Connection {} closed: its handler failed", remoteAddress(), e);
        close();
    }

    /** Closes the connection at once: in its own turn, or because its loop ends. */
    void close() {
        if ((state & CLOSED) != 0) {
            return;
        }
        state |= CLOSED;
        loop.close(fd, socket.outgoing());
        try {
            handler().closed();
        } catch (Throwable e) {
            LOG.error("Handler of {} failed while closing", remoteAddress(), e);
        }
    }

    /**
     * Throws unread input away before an orderly close. A TCP socket that is closed with input unread resets the
     * connection, and the reset may overtake the last reply, which is the one that says why the connection is closed.
     */
    private void discardInput() {
        if (socket.unix()) {
            return; // closing delivers what was sent in any case
        }
        loop.libc().endOutput(fd);
        int left = DISCARD_BYTES_MAX;
        int n;
        while (left > 0 && (n = loop.libc().discard(fd, left)) > 0) {
            left -= n;
        }
    }

    /** Closes a connection that got no handler. */
    void refused() {
        discardInput();
        state |= CLOSED;
        loop.close(fd, socket.outgoing());
    }

    /** Stops reading. The connection finishes the requests it has read and is closed. */
    void drain() {
        if (!socket.outgoing()) {
            state |= DRAINING;
            enqueue();
        }
    }

    private ConnectionHandler handler() {
        ConnectionHandler h = handler;
        if (h == null) {
            throw new IllegalStateException("connection " + remoteAddress() + " has no handler");
        }
        return h;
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
    public void closeNow() {
        state |= DOOMED;
        enqueue();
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
        try (NativeBuffer copy = NativeBuffer.copyOf(bytes)) {
            loop.libc().send(fd, copy.address(), bytes.length);
        }
    }
}
