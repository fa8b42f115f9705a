package dev.torc.transport.epoll;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.transport.AbstractLoop;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.LoopTask;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.TransportConfig;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.thread.Joining;
import dev.torc.transport.tls.TlsBusyHandler;
import dev.torc.transport.tls.TlsLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread, one epoll set, and the connections in it.
 *
 * <p>A turn of the loop has these steps:
 *
 * <ol>
 *   <li>Wait for events. Do not sleep if connections or tasks are waiting here already, or after a pause that lets
 *       several requests arrive ({@link Coalescer}).
 *   <li>Give each ready connection its turn, in the order of the events.
 *   <li>Give each connection that was queued before this step its turn: those with requests still buffered, and those
 *       woken.
 *   <li>Run the tasks that were handed in or whose time has come, up to a limit.
 *   <li>Accept connections, if this is the loop that does.
 *   <li>Run housekeeping, if it is due.
 * </ol>
 *
 * <p>While events are being handled, a connection can be closed only by its own turn, and none is opened. So an event
 * never meets a file descriptor that was closed and reused since.
 *
 * <p><b>Waking.</b> A thread that hands in a task writes to the event descriptor only if the loop sleeps. The loop
 * first announces that it will sleep, then checks the queue once more. The other thread first adds to the queue, then
 * checks whether the loop sleeps. So one of them always notices the other. The descriptor is polled edge-triggered, so
 * it is never read.
 *
 * <p>Connections are served one after the other. A batch over several would gain nothing, because a turn has only two
 * or three ready ones.
 */
final class EpollLoop extends AbstractLoop implements Runnable {
    /** Marks a listener's event, in the bits above the descriptor. */
    static final long LISTENER = 1L << 32;

    private static final Logger LOG = LoggerFactory.getLogger(EpollLoop.class);

    private static final int EVENTS_PER_TURN = 512;
    private static final int TASKS_PER_TURN = 1024;
    private static final int ACCEPTS_PER_TURN = 64;

    /**
     * Length of the pause that coalesces requests, similar to a network card's. In a virtual machine such a sleep takes
     * about twice as long.
     */
    private static final long PAUSE_NS = 60_000;

    private static final long ACCEPT_PAUSE_NS = 100_000_000L;
    private static final long AFTER_FAILURE_NS = 100_000_000L;

    private final EpollTransport transport;
    private final HandlerFactory handlers;
    private final Thread thread;
    private final Libc libc = new Libc();
    /** Used by the threads that wake this loop, under {@link #wakeLock}. */
    private final Libc wakersLibc = new Libc();

    private final int epollFd;
    private final int wakeFd;

    /** Ends a sleep in time. A timeout of {@code epoll_wait} would start and cancel a kernel timer for each request. */
    private final int timerFd;

    private long timerDueNs = turnStartNs;
    private boolean isTimerSet;

    private final NativeBuffer events = NativeBuffer.permanent((long) EVENTS_PER_TURN * Libc.EVENT_BYTES);
    private LoopTask task = _ -> 0;
    private @Nullable Runnable whenSignalled;
    private @Nullable TlsLoop tlsLoop;

    /** Connections, indexed by file descriptor. */
    private @Nullable EpollConnection[] connections = new EpollConnection[64];

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Timers timers = new Timers();
    private final Object wakeLock = new Object();
    private volatile boolean asleep;
    private volatile boolean stopping;
    private volatile boolean ended;

    /** The connections that want a turn. */
    private final Queue<EpollConnection> queue = new ArrayDeque<>(64);

    private final Coalescer coalescer;
    private long taskDueNs = turnStartNs;

    /** How long the next sleep may last beyond {@link #taskDueNs}. */
    private long restNs;

    /** Time at which to poll the listeners again after file descriptors ran out. */
    private long acceptPausedUntilNs;

    /** Connections that other loops have accepted for this one. */
    private final Queue<SocketInfo> arrivals = new ConcurrentLinkedQueue<>();

    /** Connection whose turn is running. */
    private @Nullable EpollConnection current;

    private boolean acceptPaused;
    private boolean acceptTroubleLogged;

    EpollLoop(EpollTransport transport, TransportConfig config, int index, Coalescer coalescer) throws IOException {
        super(index);
        this.transport = transport;
        handlers = config.handlers();
        this.coalescer = coalescer;
        thread = new Thread(null, this, config.threadName() + "-" + index, TransportConfig.STACK_BYTES);
        epollFd = libc.epollCreate();
        if (epollFd < 0) {
            throw new IOException("epoll_create1: " + libc.message(-epollFd));
        }
        wakeFd = libc.eventFd();
        if (wakeFd < 0) {
            libc.close(epollFd);
            throw new IOException("eventfd: " + libc.message(-wakeFd));
        }
        libc.epollControl(epollFd, Libc.EPOLL_CTL_ADD, wakeFd, Libc.EPOLLIN | Libc.EPOLLET, wakeFd);
        timerFd = libc.timerFd();
        if (timerFd < 0) {
            libc.close(wakeFd);
            libc.close(epollFd);
            throw new IOException("timerfd_create: " + libc.message(-timerFd));
        }
        libc.epollControl(epollFd, Libc.EPOLL_CTL_ADD, timerFd, Libc.EPOLLIN | Libc.EPOLLET, timerFd);
    }

    @Override
    protected void start(LoopTask housekeeping) {
        task = housekeeping;
        thread.start();
    }

    @Override
    public void run() {
        if (coalescer.isEnabled()) {
            libc.sleepPrecisely(); // else the system rounds short sleeps up by 50 µs
        }
        while (!stopping) {
            try {
                turn();
            } catch (Throwable e) {
                LOG.error("Error in event loop {}; continuing", index, e);
                LockSupport.parkNanos(AFTER_FAILURE_NS); // limits the log lines of a failure that persists
            }
        }
        end();
    }

    private void turn() {
        int ready = await();
        restNs = 0;
        turnStartNs = System.nanoTime();
        coalescer.turn(ready, turnStartNs);
        boolean accepting = false;
        long first = events.address();
        long end = first + (long) ready * Libc.EVENT_BYTES;
        for (long at = first; at < end; at += Libc.EVENT_BYTES) {
            long data = Memory.getLong(at + Libc.EVENT_DATA);
            if ((data & LISTENER) != 0) {
                accepting = true;
            } else if (data == wakeFd) {
                signalled();
            } else if (data == timerFd) {
                isTimerSet = false;
            } else {
                EpollConnection connection = connections[(int) data];
                if (connection != null) {
                    current = connection;
                    connection.ready(Memory.getInt(at));
                }
            }
        }
        for (int n = queue.size(); n > 0; n--) {
            current = queue.remove();
            current.queuedTurn();
        }
        current = null;
        openArrivals();
        runTasks(TASKS_PER_TURN);
        if (accepting) {
            accept();
        }
        if (acceptPaused && turnStartNs - acceptPausedUntilNs >= 0) {
            pauseAccepting(false);
        }
        if (turnStartNs - taskDueNs >= 0) {
            runHousekeeping();
        }
    }

    private void signalled() {
        if (whenSignalled != null) {
            tasks.add(whenSignalled);
        }
    }

    /** Waits for events and returns their number. Sleeps only if nothing else is to be done before. */
    private int await() {
        int n;
        if (!queue.isEmpty() || turnStartNs - taskDueNs >= 0 || !tasks.isEmpty()) {
            n = libc.pollNow(epollFd, events.address(), EVENTS_PER_TURN);
        } else if (coalescer.pauses()) {
            libc.sleep(PAUSE_NS); // the loop wakes by itself soon, so other threads need not wake it for a task
            n = libc.pollNow(epollFd, events.address(), EVENTS_PER_TURN);
        } else {
            asleep = true;
            long timeoutNs = tasks.isEmpty() && !stopping ? sleepNs() : 0;
            n = sleep(timeoutNs);
            asleep = false;
        }
        if (n < 0 && n != -Libc.EINTR) {
            throw new IllegalStateException("epoll_wait: " + libc.message(-n));
        }
        return Math.max(n, 0);
    }

    private int sleep(long timeoutNs) {
        if (timeoutNs == 0) {
            return libc.pollNow(epollFd, events.address(), EVENTS_PER_TURN);
        }
        if (!isTimerSet || timeoutNs < timerDueNs - turnStartNs) {
            int result = libc.setTimer(timerFd, timeoutNs);
            if (result < 0) {
                throw new IllegalStateException("timerfd_settime: " + libc.message(-result));
            }
            isTimerSet = true;
            timerDueNs = turnStartNs + timeoutNs;
        }
        return libc.poll(epollFd, events.address(), EVENTS_PER_TURN);
    }

    private long sleepNs() {
        long ns = Math.min(taskDueNs + restNs - turnStartNs, timers.leftNs(turnStartNs));
        if (acceptPaused) {
            ns = Math.min(ns, acceptPausedUntilNs - turnStartNs);
        }
        return Math.max(ns, 0);
    }

    private void runTasks(int most) {
        timers.moveDue(turnStartNs, tasks);
        Runnable next;
        for (int i = 0; i < most && (next = tasks.poll()) != null; i++) {
            try {
                next.run();
            } catch (Throwable e) {
                LOG.error("A task on event loop {} failed", index, e);
            }
        }
    }

    private void runHousekeeping() {
        long delayNs = 0;
        try {
            delayNs = task.run(turnStartNs);
            restNs = task.restNs();
        } catch (Throwable e) {
            LOG.error("Housekeeping on event loop {} failed", index, e);
            delayNs = AFTER_FAILURE_NS;
        }
        taskDueNs = turnStartNs + Math.max(delayNs, 0);
    }

    private void accept() {
        try {
            for (EpollListener listener : transport.listeners()) {
                SocketInfo accepted;
                for (int i = 0; i < ACCEPTS_PER_TURN && (accepted = listener.accept()) != null; i++) {
                    acceptTroubleLogged = false;
                    transport.leastLoaded().assign(accepted);
                }
            }
        } catch (AcceptException e) {
            if (!acceptTroubleLogged) {
                LOG.warn("Cannot accept pending connections: {}", e.getMessage());
                acceptTroubleLogged = true;
            }
            pauseAccepting(true);
        }
    }

    private void pauseAccepting(boolean pause) {
        acceptPaused = pause;
        acceptPausedUntilNs = turnStartNs + ACCEPT_PAUSE_NS;
        for (EpollListener listener : transport.listeners()) {
            listener.poll(epollFd, Libc.EPOLL_CTL_MOD, !pause);
        }
    }

    /** Begins to poll a listener for connections. Any thread may call it. */
    void accept(EpollListener listener) {
        listener.poll(epollFd, Libc.EPOLL_CTL_ADD, true);
    }

    /** Takes over a connection. Any thread may call it. */
    void assign(SocketInfo accepted) {
        load.incrementAndGet();
        if (inLoop()) {
            open(accepted);
        } else {
            arrivals.add(accepted);
            try {
                execute(this::openArrivals);
            } catch (RejectedExecutionException e) {
                if (arrivals.remove(accepted)) {
                    load.decrementAndGet();
                    new Libc().close(accepted.fd());
                }
            }
        }
    }

    private void openArrivals() {
        for (SocketInfo next = arrivals.poll(); next != null; next = arrivals.poll()) {
            open(next);
        }
    }

    // ---- a turn that takes long

    /**
     * Lets a busy handler answer this loop's connections while a long turn holds the loop up. Called by the busy
     * handler's thread.
     */
    // compares identity: only the very connection whose turn is running is left out
    @SuppressWarnings("ReferenceEquality")
    void attend(TlsBusyHandler busyHandler, Libc itsLibc, long buffer, int capacity) {
        synchronized (attendance) {
            if (!handedOver) {
                return;
            }
            openArrivals();
            for (int fd = 0; fd < connections.length && !wantedBack; fd++) {
                EpollConnection connection = connections[fd];
                if (connection != null && connection != current) {
                    connection.attend(busyHandler, itsLibc, buffer, capacity);
                }
            }
        }
    }

    @Override
    public void connect(InetSocketAddress address, boolean tls, PeerTls peers, HandlerFactory factory) {
        HandlerFactory outermost = peers.requestTo(address, tls) instanceof PeerTls.Request request
                ? tls().requesting(request, factory)
                : tls ? tls().connecting(address, factory) : factory;
        open(SocketInfo.to(address, OutgoingSocket.open(libc, address), tls), outermost);
    }

    private void open(SocketInfo accepted) {
        open(accepted, accepted.tls() || transport.tls().admitsPeers(accepted) ? tls().accepting(handlers) : handlers);
    }

    private TlsLoop tls() {
        if (tlsLoop == null) {
            tlsLoop = new TlsLoop(transport.tls(), this);
        }
        return tlsLoop;
    }

    private void open(SocketInfo accepted, HandlerFactory factory) {
        makeRoomFor(accepted.fd()); // a refused connection needs the slot too, since it is closed like any other
        EpollConnection connection = new EpollConnection(this, accepted);
        ConnectionHandler handler = null;
        if ((!draining || accepted.outgoing()) && !stopping) {
            try {
                handler = factory.open(connection);
            } catch (Throwable e) {
                LOG.error("Connection from {} closed: it could not be set up", accepted.remoteAddress(), e);
            }
        }
        if (handler == null) {
            connection.refused();
            return;
        }
        connections[accepted.fd()] = connection;
        connection.open(handler);
    }

    private void makeRoomFor(int fd) {
        if (fd >= connections.length) {
            connections = Arrays.copyOf(connections, Math.max(fd + 1, 2 * connections.length));
        }
    }

    Libc libc() {
        return libc;
    }

    Coalescer coalescer() {
        return coalescer;
    }

    /** Begins to poll a connection's socket, or changes the events that it is polled for. */
    int poll(int operation, int fd, int events) {
        return libc.epollControl(epollFd, operation, fd, events, fd);
    }

    /** Closes the socket of a connection and forgets it. */
    void close(int fd, boolean outgoing) {
        connections[fd] = null;
        libc.close(fd); // closing removes the socket from the epoll set
        if (!outgoing) {
            load.decrementAndGet();
            reportDrained();
        }
    }

    void enqueue(EpollConnection connection) {
        queue.add(connection);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // compares identity: there is one object for each thread
    public boolean inLoop() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void execute(Runnable command) {
        tasks.add(command);
        wake();
        if (ended && tasks.remove(command)) {
            throw new RejectedExecutionException("event loop " + index + " has ended");
        }
    }

    @Override
    public void schedule(Runnable command, long delayNs) {
        timers.add(command, turnStartNs + delayNs);
    }

    @Override
    public void hurryHousekeeping() {
        execute(() -> taskDueNs = turnStartNs);
    }

    @Override
    public int signalDescriptor(Runnable whenSignalled) {
        this.whenSignalled = whenSignalled;
        return wakeFd;
    }

    private void wake() {
        if (asleep) {
            synchronized (wakeLock) {
                if (asleep && !ended) {
                    asleep = false;
                    wakersLibc.signal(wakeFd);
                }
            }
        }
    }

    @Override
    protected void drainConnections() {
        forEachConnection(EpollConnection::drain);
    }

    @Override
    protected void cutOff() {
        forEachConnection(EpollConnection::closeNow);
    }

    private void forEachConnection(Consumer<EpollConnection> action) {
        for (EpollConnection connection : connections) {
            if (connection != null) {
                action.accept(connection);
            }
        }
    }

    /** Ends the thread, and waits until it has ended. */
    void stop() {
        stopping = true;
        wake();
        if (thread.getState() == Thread.State.NEW) {
            end();
            return;
        }
        Joining.await(thread);
    }

    private void end() {
        forEachConnection(EpollConnection::close);
        runTasks(Integer.MAX_VALUE);
        ended = true;
        runTasks(Integer.MAX_VALUE); // tasks that arrived before other threads could see that the loop has ended
        synchronized (wakeLock) {
            libc.close(timerFd);
            libc.close(wakeFd);
            libc.close(epollFd);
        }
    }
}
