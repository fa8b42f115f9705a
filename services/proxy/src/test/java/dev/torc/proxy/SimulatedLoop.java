package dev.torc.proxy;

import dev.torc.memory.Memory;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.peer.PeerTls;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BiConsumer;

/**
 * An event loop without sockets, threads and clock. A seed decides which connection is next, and into which pieces its
 * bytes are cut.
 */
final class SimulatedLoop implements EventLoop {
    private final Random random;
    private final BiConsumer<InetSocketAddress, Socket> connected;
    private final List<Socket> sockets = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueNs));
    private long nowNs = 1;

    private record Timer(Runnable task, long dueNs) {}

    /** @param connected gets the other end of each connection that the proxy opens */
    SimulatedLoop(Random random, BiConsumer<InetSocketAddress, Socket> connected) {
        this.random = random;
        this.connected = connected;
    }

    /** The other end of one of the proxy's connections. */
    final class Socket implements Connection {
        private final String peer;
        private ConnectionHandler handler;
        private byte[] input = new byte[0];
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private boolean doomed;
        private boolean ended;
        private boolean closed;

        Socket(String peer) {
            this.peer = peer;
        }

        /** Sends bytes to the proxy. */
        void send(byte[] bytes) {
            byte[] longer = java.util.Arrays.copyOf(input, input.length + bytes.length);
            System.arraycopy(bytes, 0, longer, input.length, bytes.length);
            input = longer;
        }

        /** Returns what the proxy has sent since the last call. */
        byte[] take() {
            byte[] taken = output.toByteArray();
            output.reset();
            return taken;
        }

        /** Closes the connection. The proxy still reads what was sent before. */
        void end() {
            ended = true;
        }

        /** Closes the connection without telling the proxy, whose process has died. */
        void abandon() {
            closed = true;
        }

        /** Shown when a test waits in vain. */
        @Override
        public String toString() {
            return peer + (closed ? " closed" : "") + " unread=" + input.length + " wantsRead=" + handler.wantsRead()
                    + " wantsTurn=" + handler.wantsTurn() + " owesReply=" + handler.owesReply(false);
        }

        boolean isClosed() {
            return closed;
        }

        private void turn() {
            if (doomed) {
                close();
                return;
            }
            if (handler.wantsTurn()) {
                handler.turn();
            } else if (handler.wantsRead() && input.length > 0) {
                int capacity = Math.min(handler.readCapacity(), input.length);
                int bytes = random.nextInt(4) == 0 ? 1 + random.nextInt(capacity) : capacity;
                Memory.copy(input, 0, handler.readAddress(), bytes);
                input = java.util.Arrays.copyOfRange(input, bytes, input.length);
                handler.received(bytes);
            }
            while (handler.outputLength() > 0 && !ended && random.nextInt(8) > 0) {
                int bytes = 1 + random.nextInt(handler.outputLength());
                output.writeBytes(Memory.toArray(handler.outputAddress(), bytes));
                handler.sent(bytes);
            }
            handler.flushed();
            boolean done = handler.wantsClose() && handler.outputLength() == 0;
            if (doomed || done || ended && (input.length == 0 || !handler.wantsRead())) {
                close();
            }
        }

        private void close() {
            closed = true;
            sockets.remove(this);
            handler.closed();
        }

        @Override
        public EventLoop loop() {
            return SimulatedLoop.this;
        }

        @Override
        public SocketInfo socket() {
            return new SocketInfo(-1, peer, "127.0.0.1:1", true, false, false, false);
        }

        @Override
        public boolean isTls() {
            return false;
        }

        @Override
        public void closeNow() {
            doomed = true;
        }

        @Override
        public void wake() {}

        @Override
        public void farewell(byte[] bytes) {}
    }

    @Override
    public String toString() {
        return sockets.toString();
    }

    /** Connects a client to the proxy. */
    Socket accept(String peer, HandlerFactory factory) {
        Socket socket = new Socket(peer);
        socket.handler = java.util.Objects.requireNonNull(factory.open(socket));
        sockets.add(socket);
        return socket;
    }

    @Override
    public void connect(InetSocketAddress address, boolean tls, PeerTls peers, HandlerFactory factory) {
        Socket socket = accept(address.toString(), factory);
        connected.accept(address, socket);
    }

    void pass(long ns) {
        nowNs += ns;
    }

    /** Handles one connection, and advances the time. */
    void step() {
        nowNs += random.nextInt(1_000_000);
        for (Runnable task : List.copyOf(tasks)) {
            tasks.remove(task);
            task.run();
        }
        if (!sockets.isEmpty()) {
            sockets.get(random.nextInt(sockets.size())).turn();
        }
        while (!timers.isEmpty() && timers.peek().dueNs <= nowNs) {
            timers.remove().task.run();
        }
    }

    @Override
    public int index() {
        return 0;
    }

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public long turnStartNs() {
        return nowNs;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void hurryHousekeeping() {}

    @Override
    public void schedule(Runnable task, long delayNs) {
        timers.add(new Timer(task, nowNs + delayNs));
    }
}
