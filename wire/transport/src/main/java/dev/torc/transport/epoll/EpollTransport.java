package dev.torc.transport.epoll;

import dev.torc.memory.NativeBuffer;
import dev.torc.transport.Attendant;
import dev.torc.transport.Endpoint;
import dev.torc.transport.EventLoop;
import dev.torc.transport.Listener;
import dev.torc.transport.Transport;
import dev.torc.transport.TransportConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves plain TCP and Unix sockets through Linux's epoll. */
public final class EpollTransport implements Transport {
    private final TransportConfig config;
    /** Most bytes of a client's input that an {@link Attendant} answers at once. Larger input waits for the loop. */
    private static final int ATTENDED_BYTES = 16 << 10;

    private @Nullable Libc attendantsLibc;
    private NativeBuffer attendantsBuffer = NativeBuffer.EMPTY;

    private final List<EpollLoop> loops;
    private final List<EpollListener> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean started;
    private boolean closed;

    /**
     * Creates the event loops. {@link #start} starts their threads.
     *
     * @throws IOException if the system has no file descriptors left
     */
    public EpollTransport(TransportConfig config) throws IOException {
        this(config, () -> new Coalescer(config.coalescing(), System.nanoTime()));
    }

    EpollTransport(TransportConfig config, Supplier<Coalescer> coalescers) throws IOException {
        this.config = config;
        List<EpollLoop> made = new ArrayList<>();
        for (int i = config.firstLoop(); i < config.firstLoop() + config.loops(); i++) {
            made.add(new EpollLoop(this, config, i, coalescers.get()));
        }
        loops = List.copyOf(made);
    }

    /**
     * Whether epoll can be used here: on Linux on x86-64 or AArch64, if this module may call native code.
     *
     * <p>The first call links the native functions, which takes time. So call it early on a thread that is idle at
     * start-up.
     */
    public static boolean isAvailable() {
        String arch = System.getProperty("os.arch", "");
        if (!System.getProperty("os.name", "").equals("Linux")
                || !(arch.equals("amd64") || arch.equals("aarch64"))
                || !EpollTransport.class.getModule().isNativeAccessEnabled()) {
            return false;
        }
        try {
            Libc libc = new Libc();
            int fd = libc.epollCreate();
            return fd >= 0 && libc.close(fd) == 0;
        } catch (LinkageError | RuntimeException e) {
            return false; // the functions are missing here, or a sandbox forbids them
        }
    }

    @Override
    public String name() {
        return "epoll";
    }

    @Override
    public List<EventLoop> loops() {
        return List.copyOf(loops);
    }

    @Override
    public void start() {
        started = true;
        for (EpollLoop loop : loops) {
            loop.start(config.tasks().apply(loop));
        }
    }

    @Override
    public Listener listen(Endpoint endpoint) throws IOException {
        if (endpoint.tls()) {
            throw new IllegalArgumentException("endpoint, " + endpoint + " (expected: one without TLS)");
        }
        EpollListener listener = new EpollListener(this, endpoint);
        listeners.add(listener);
        loops.getFirst().accept(listener);
        return listener;
    }

    List<EpollListener> listeners() {
        return listeners;
    }

    void forget(EpollListener listener) {
        listeners.remove(listener);
    }

    /** Gives a connection to the loop with the fewest connections. */
    void assign(Accepted accepted) {
        EpollLoop least = loops.getFirst();
        for (EpollLoop loop : loops) {
            if (loop.load() < least.load()) {
                least = loop;
            }
        }
        least.assign(accepted);
    }

    @Override
    public boolean attend(Attendant attendant) {
        boolean any = false;
        for (EpollLoop loop : loops) {
            any |= loop.isHandedOver();
        }
        if (!any) {
            return false;
        }
        if (attendantsLibc == null) {
            attendantsLibc = new Libc();
            attendantsBuffer = NativeBuffer.permanent(ATTENDED_BYTES);
        }
        if (loops.getFirst().isHandedOver()) {
            acceptInItsPlace();
        }
        for (EpollLoop loop : loops) {
            loop.attend(attendant, attendantsLibc, attendantsBuffer.address(), ATTENDED_BYTES);
        }
        return true;
    }

    /** Accepts connections in place of the first loop, which normally does and is held up. */
    private void acceptInItsPlace() {
        try {
            for (EpollListener listener : listeners) {
                for (Accepted next = listener.accept(); next != null; next = listener.accept()) {
                    assign(next);
                }
            }
        } catch (AcceptException e) {
            // The loop will try again and log the failure.
        }
    }

    @Override
    public int connections() {
        int sum = 0;
        for (EpollLoop loop : loops) {
            sum += loop.load();
        }
        return sum;
    }

    @Override
    public boolean drain(long timeoutMs) throws InterruptedException {
        refuseOnLoop();
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        listeners.forEach(EpollListener::close);
        if (!started) {
            return true; // without running loops, no reply can be due
        }
        CountDownLatch drained = new CountDownLatch(loops.size());
        loops.forEach(loop -> loop.drain(drained));
        boolean inOrder = drained.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (!inOrder) {
            loops.forEach(EpollLoop::cutOff);
        }
        return inOrder;
    }

    @Override
    public synchronized void close() {
        refuseOnLoop();
        if (!closed) {
            closed = true;
            listeners.forEach(EpollListener::close);
            loops.forEach(EpollLoop::stop);
        }
    }

    private void refuseOnLoop() {
        if (loops.stream().anyMatch(EpollLoop::inLoop)) {
            throw new IllegalStateException("a loop cannot wait for its own end");
        }
    }
}
