package dev.torc.transport.epoll;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.Platform;
import dev.torc.transport.AbstractTransport;
import dev.torc.transport.BusyHandler;
import dev.torc.transport.Endpoint;
import dev.torc.transport.Listener;
import dev.torc.transport.SocketInfo;
import dev.torc.transport.TransportConfig;
import dev.torc.transport.tls.TlsBusyHandler;
import dev.torc.transport.tls.TlsService;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves TCP and Unix sockets through Linux's epoll. */
public final class EpollTransport extends AbstractTransport<EpollLoop, EpollListener> {
    /** Most bytes of a client's input that a {@link BusyHandler} answers at once. Larger input waits for the loop. */
    private static final int ATTENDED_BYTES = 16 << 10;

    private final TlsService tls = new TlsService();
    private @Nullable TlsBusyHandler attendant;
    private @Nullable Libc attendantsLibc;
    private NativeBuffer attendantsBuffer = NativeBuffer.EMPTY;

    /**
     * Creates the event loops. {@link #start} starts their threads.
     *
     * @throws IOException if the system has no file descriptors left
     */
    public EpollTransport(TransportConfig config) throws IOException {
        this(config, () -> new Coalescer(config.coalescing(), System.nanoTime()));
    }

    EpollTransport(TransportConfig config, Supplier<Coalescer> coalescers) throws IOException {
        super(config);
        if (!Platform.HAS_LINUX_CALLS) {
            throw new IOException("the transport epoll needs Linux (expected: auto or netty)");
        }
        for (int i = 0; i < config.loops(); i++) {
            loops.add(new EpollLoop(this, config, i, coalescers.get()));
        }
    }

    /**
     * Whether epoll can be used here: on Linux on x86-64 or AArch64, if this module may call native code.
     *
     * <p>The first call links the native functions, which takes time. So call it early on a thread that is idle at
     * start-up.
     */
    public static boolean isAvailable() {
        if (!Platform.HAS_LINUX_CALLS
                || !(Platform.IS_X86_64 || Platform.IS_ARM_64)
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
    public Listener listen(Endpoint endpoint) throws IOException {
        tls.check(endpoint);
        EpollListener listener = new EpollListener(this, endpoint);
        listeners.add(listener);
        loops.getFirst().accept(listener);
        return listener;
    }

    @Override
    public TlsService tls() {
        return tls;
    }

    List<EpollListener> listeners() {
        return listeners;
    }

    @Override
    public boolean attend(BusyHandler busyHandler) {
        if (loops.stream().noneMatch(EpollLoop::isHandedOver)) {
            return false;
        }
        if (attendantsLibc == null) {
            attendantsLibc = new Libc();
            attendantsBuffer = NativeBuffer.permanent(ATTENDED_BYTES);
        }
        if (attendant == null || !attendant.wraps(busyHandler)) {
            attendant = new TlsBusyHandler(busyHandler);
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
                for (SocketInfo next = listener.accept(); next != null; next = listener.accept()) {
                    leastLoaded().assign(next);
                }
            }
        } catch (AcceptException e) {
            // The loop will try again and log the failure.
        }
    }

    @Override
    protected void stopLoops() {
        loops.forEach(EpollLoop::stop);
    }
}
