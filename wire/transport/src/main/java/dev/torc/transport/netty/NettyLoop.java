package dev.torc.transport.netty;

import dev.torc.transport.AbstractLoop;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.LoopTask;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.TransportConfig;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.tls.TlsLoop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of Netty's event loops, with turns as the package's description defines them.
 *
 * <p>Netty runs the tasks in its queue until there is none. A task that queued itself again would keep the sockets from
 * being polled. So connections that want another turn are queued from Netty's after-iteration hook. The loop then polls
 * without sleeping before it runs them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed task shows in the pipeline's events
final class NettyLoop extends AbstractLoop {
    private static final Logger LOG = LoggerFactory.getLogger(NettyLoop.class);
    private static final long AFTER_FAILURE_NS = 100_000_000L;

    private final NettyTransport transport;
    private final HandlerFactory handlers;
    private final MultiThreadIoEventLoopGroup group;
    private final TakeOverExecutor netty;
    private final Set<NettyConnection> connections = new LinkedHashSet<>();
    private final Queue<NettyConnection> turns = new ArrayDeque<>();
    private final Runnable runTurns = this::runTurns;
    private @Nullable TlsLoop tlsLoop;
    private boolean turnsScheduled;
    private LoopTask task = _ -> 0;

    /** Timer of the next housekeeping. Null if housekeeping runs in the next turn or has never run. */
    private @Nullable ScheduledFuture<?> nextHousekeeping;

    /** Accepted channels that are not registered yet. */
    private final Queue<Channel> arrivals = new ConcurrentLinkedQueue<>();

    /** The connection whose turn is running. */
    private @Nullable NettyConnection current;

    /** Who answers the clients at the moment, on a thread of its own; null if the loop does. */
    private @Nullable BusyInput attended;

    NettyLoop(NettyTransport transport, HandlerFactory handlers, int index, String threadName) {
        super(index);
        this.transport = transport;
        this.handlers = handlers;
        ThreadFactory threads = task -> new FastThreadLocalThread(null, task, threadName, TransportConfig.STACK_BYTES);
        group = TakeOverExecutor.group(threads, transport.sockets().ioHandler());
        netty = (TakeOverExecutor) group.next();
    }

    @Override
    protected void start(LoopTask housekeeping) {
        task = housekeeping;
        netty.execute(this::runHousekeeping);
    }

    private void runHousekeeping() {
        long delayNs;
        turnStarts();
        try {
            delayNs = task.run(turnStartNs);
        } catch (Throwable e) {
            LOG.error("Housekeeping on event loop {} failed", index, e);
            delayNs = AFTER_FAILURE_NS;
        }
        long leftNs = delayNs - (System.nanoTime() - turnStartNs);
        if (leftNs > 0) {
            nextHousekeeping = netty.schedule(this::runHousekeeping, leftNs, TimeUnit.NANOSECONDS);
        } else {
            nextHousekeeping = null;
            afterNextPoll(this::runHousekeeping);
        }
    }

    @Override
    public void hurryHousekeeping() {
        netty.execute(() -> {
            ScheduledFuture<?> next = nextHousekeeping;
            if (next != null && next.cancel(false)) {
                runHousekeeping();
            }
        });
    }

    SingleThreadEventLoop netty() {
        return netty;
    }

    private TlsLoop tls() {
        if (tlsLoop == null) {
            tlsLoop = new TlsLoop(transport.tls(), this);
        }
        return tlsLoop;
    }

    HandlerFactory handlers(SocketInfo accepted) {
        return accepted.tls() || transport.tls().admitsPeers(accepted) ? tls().accepting(handlers) : handlers;
    }

    boolean isDraining() {
        return draining;
    }

    void turnStarts() {
        turnStartNs = System.nanoTime();
    }

    /** Takes over an accepted channel, whose pipeline already has its connection. Any thread may call it. */
    void assign(Channel channel) {
        load.incrementAndGet();
        channel.closeFuture().addListener(_ -> {
            load.decrementAndGet();
            reportDrained();
        });
        arrivals.add(channel);
        netty.execute(this::openArrival);
    }

    private void openArrivals() {
        while (!arrivals.isEmpty()) {
            openArrival();
        }
    }

    private void openArrival() {
        Channel channel = arrivals.poll();
        if (channel != null) {
            netty.register(channel).addListener(registered -> {
                if (!registered.isSuccess()) {
                    channel.unsafe().closeForcibly();
                }
            });
        }
    }

    // ---- a turn that takes long

    /** Notes whose turn begins; null after its end. */
    void current(@Nullable NettyConnection connection) {
        current = connection;
        if (connection != null) {
            countConnectionTurn();
        }
    }

    /** Returns who answers this loop's clients in place of their handlers; null if the loop itself runs. */
    @Nullable BusyInput attended() {
        return attended;
    }

    /**
     * Lets a busy handler answer this loop's connections while a long turn holds the loop up. Called by the busy
     * handler's thread.
     */
    // compares identity: only the very connection whose turn is running is left out
    @SuppressWarnings("ReferenceEquality")
    void attend(BusyInput input) {
        synchronized (attendance) {
            if (!handedOver) {
                return;
            }
            attended = input;
            netty.substitute(Thread.currentThread());
            try {
                openArrivals();
                for (NettyConnection connection : List.copyOf(connections)) {
                    if (wantedBack) {
                        break;
                    }
                    if (connection != current) {
                        connection.attend(transport.sockets().input());
                    }
                }

            } finally {
                netty.substitute(null);
                attended = null;
            }
        }
    }

    @Override
    public void connect(InetSocketAddress address, boolean tls, PeerTls peers, HandlerFactory factory) {
        HandlerFactory outermost = peers.requestTo(address, tls) instanceof PeerTls.Request request
                ? tls().requesting(request, factory)
                : tls ? tls().connecting(address, factory) : factory;
        Channel channel = transport.sockets().client();
        transport.configure(channel.config());
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
        channel.config().setAutoRead(false);
        NettyConnection connection = new NettyConnection(this, channel, SocketInfo.to(address, -1, tls));
        ConnectionHandler opened = outermost.open(connection);
        if (opened == null) {
            channel.unsafe().closeForcibly();
            return;
        }
        connection.open(opened);
        channel.pipeline().addLast(connection);
        netty.register(channel)
                .addListener(_ -> channel.connect(address).addListener(connected -> {
                    if (!connected.isSuccess()) {
                        channel.close();
                        connection.notConnected();
                    }
                }));
    }

    void opened(NettyConnection connection) {
        connections.add(connection);
    }

    void closed(NettyConnection connection) {
        connections.remove(connection);
    }

    void enqueue(NettyConnection connection) {
        turns.add(connection);
        if (!turnsScheduled) {
            turnsScheduled = true;
            netty.execute(runTurns);
        }
    }

    private void runTurns() {
        turnStarts();
        for (int n = turns.size(); n > 0; n--) {
            turns.remove().queuedTurn();
        }
        turnsScheduled = !turns.isEmpty();
        if (turnsScheduled) {
            afterNextPoll(runTurns);
        }
    }

    @Override
    public boolean inLoop() {
        return netty.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        netty.execute(() -> {
            turnStarts();
            try {
                task.run();
            } catch (Throwable e) {
                LOG.error("A task on event loop {} failed", index, e);
            }
        });
    }

    @Override
    public void schedule(Runnable task, long delayNs) {
        if (delayNs > 0) {
            netty.schedule(() -> execute(task), delayNs, TimeUnit.NANOSECONDS);
        } else {
            afterNextPoll(() -> execute(task));
        }
    }

    /** Runs a task after the sockets have been polled once more. Loop thread only. */
    void afterNextPoll(Runnable task) {
        netty.executeAfterEventLoopIteration(() -> {
            if (!netty.isShuttingDown()) {
                netty.execute(task);
            }
        });
    }

    @Override
    protected void drainConnections() {
        forEachConnection(NettyConnection::drain);
    }

    @Override
    protected void cutOff() {
        forEachConnection(NettyConnection::closeNow);
    }

    private void forEachConnection(Consumer<NettyConnection> action) {
        new ArrayList<>(connections).forEach(action);
    }

    /** Closes every connection and ends the thread. */
    void stop() {
        execute(() -> {
            draining = true; // refuses connections that are on their way to this loop
            openArrivals();
            forEachConnection(NettyConnection::abort);
        });
        group.shutdownGracefully(0, 10, TimeUnit.SECONDS);
    }

    void awaitEnd() {
        group.terminationFuture().awaitUninterruptibly();
    }
}
