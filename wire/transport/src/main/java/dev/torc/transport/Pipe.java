package dev.torc.transport;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a connection between two handlers of the same event loop. Bytes pass through memory, without a system
 * call. The handlers get the same calls as from a socket, and their turns are tasks of the loop.
 *
 * <p>No transport knows a pipe. So whoever opens one must close it before the loop ends.
 */
public final class Pipe implements Connection {
    private static final Logger LOG = LoggerFactory.getLogger(Pipe.class);

    /** Most bytes on their way in one direction. */
    static final int BYTES = 16 << 10;

    private static final String ADDRESS = "127.0.0.1:0";

    private final EventLoop loop;
    private final SocketInfo socket;
    private final Runnable turn = this::turn;
    private final NativeBuffer input = NativeBuffer.automatic(BYTES);
    private int inputLength;
    private Pipe peer = this;

    /** Null once this end is closed. */
    private @Nullable ConnectionHandler handler;

    private boolean isQueued;
    private boolean isDoomed;

    private Pipe(EventLoop loop, boolean outgoing) {
        this.loop = loop;
        this.socket = new SocketInfo(-1, ADDRESS, ADDRESS, true, false, outgoing, false);
    }

    /** Connects a client with a server. Only the loop's thread may call it. */
    public static void open(EventLoop loop, HandlerFactory client, HandlerFactory server) {
        Pipe clientEnd = new Pipe(loop, true);
        Pipe serverEnd = new Pipe(loop, false);
        clientEnd.peer = serverEnd;
        serverEnd.peer = clientEnd;
        clientEnd.wake(); // whoever opens a connection may speak first
        clientEnd.handler = client.open(clientEnd);
        serverEnd.wake();
        serverEnd.handler = server.open(serverEnd);
    }

    private void turn() {
        isQueued = false;
        ConnectionHandler open = handler;
        if (open == null) {
            return;
        }
        boolean goesOn = false;
        try {
            goesOn = !isDoomed && serve(open) && !isDoomed;
        } catch (Throwable e) {
            LOG.error("A connection within the server closed: its handler failed", e);
        }
        if (!goesOn) {
            handler = null;
            peer.wake();
            open.closed();
        }
    }

    /** Gives the handler its turn. Returns whether the connection stays open. */
    private boolean serve(ConnectionHandler open) {
        if (open.wantsTurn()) {
            open.turn();
        } else if (canRead(open)) {
            receive(open);
        }
        send(open);
        open.flushed();
        if (open.wantsClose() && open.outputLength() == 0) {
            return false;
        }
        if (open.wantsTurn() || canRead(open)) {
            wake();
            return true;
        }
        return peer.handler != null;
    }

    private boolean canRead(ConnectionHandler open) {
        return inputLength > 0 && open.wantsRead();
    }

    private void receive(ConnectionHandler open) {
        if (inputLength == BYTES) {
            peer.wake(); // it may wait for room
        }
        int bytes = Math.min(inputLength, open.readCapacity());
        Memory.copy(input.address(), open.readAddress(), bytes);
        inputLength -= bytes;
        Memory.copy(input.address() + bytes, input.address(), inputLength);
        open.received(bytes);
    }

    private void send(ConnectionHandler open) {
        int bytes;
        while (!isDoomed && (bytes = Math.min(open.outputLength(), BYTES - peer.inputLength)) > 0) {
            peer.deliver(open.outputAddress(), bytes);
            open.sent(bytes);
        }
    }

    private void deliver(long address, int bytes) {
        Memory.copy(address, input.address() + inputLength, bytes);
        inputLength += bytes;
        wake();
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
        isDoomed = true;
        wake();
    }

    @Override
    public void wake() {
        if (!isQueued) {
            isQueued = true;
            try {
                loop.execute(turn);
            } catch (RejectedExecutionException e) {
                LOG.debug("A connection within the server has outlived its event loop");
            }
        }
    }

    @Override
    public void farewell(byte[] bytes) {
        try (NativeBuffer copy = NativeBuffer.copyOf(bytes)) {
            peer.deliver(copy.address(), Math.min(bytes.length, BYTES - peer.inputLength));
        }
    }
}
