package dev.torc.transport.epoll;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * The C library's socket and epoll functions. Only one thread at a time may use an instance, since it holds the error
 * number of a failed call.
 *
 * <p>Calls that are frequent and never wait are <i>critical</i>: they leave the thread in Java state, which saves the
 * transitions. In return, a safepoint has to wait for the call, so the bytes of one call are bounded by
 * {@link #IO_BYTES_MAX}.
 *
 * <p>Functions return what C's return, and {@code -errno} where C's return -1.
 */
final class Libc {
    static final int EPIPE = 32;
    static final int ECONNRESET = 104;
    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int ENOMEM = 12;
    static final int ENFILE = 23;
    static final int EMFILE = 24;
    static final int ENOPROTOOPT = 92;
    static final int EPROTONOSUPPORT = 93;
    static final int ESOCKTNOSUPPORT = 94;
    static final int EPFNOSUPPORT = 96;
    static final int EAFNOSUPPORT = 97;
    static final int EADDRNOTAVAIL = 99;
    static final int ENOBUFS = 105;

    static final int AF_UNIX = 1;
    static final int AF_INET = 2;
    static final int AF_INET6 = 10;

    static final int EPOLLIN = 0x001;
    static final int EPOLLOUT = 0x004;
    static final int EPOLLERR = 0x008;
    static final int EPOLLHUP = 0x010;
    static final int EPOLLRDHUP = 0x2000;
    static final int EPOLLET = 1 << 31;

    static final int EPOLL_CTL_ADD = 1;
    static final int EPOLL_CTL_MOD = 3;

    static final int SOL_SOCKET = 1;
    static final int SO_REUSEADDR = 2;
    static final int SO_KEEPALIVE = 9;
    private static final int SO_LINGER = 13;
    static final int IPPROTO_TCP = 6;
    static final int TCP_NODELAY = 1;
    static final int TCP_KEEPIDLE = 4;
    static final int TCP_KEEPINTVL = 5;
    static final int TCP_KEEPCNT = 6;
    static final int IPPROTO_IPV6 = 41;
    static final int IPV6_V6ONLY = 26;

    /** Most bytes that one critical call moves: about 50 µs of copying. */
    static final int IO_BYTES_MAX = 256 << 10;

    /** Size of {@code struct epoll_event}, which is packed on x86-64 only. */
    static final int EVENT_BYTES = isX86() ? 12 : 16;

    static final int EVENT_DATA = EVENT_BYTES - 8;

    private static final int SOCK_STREAM = 1;
    private static final int NONBLOCK = 0x800;
    private static final int CLOEXEC = 0x80000;
    private static final int MSG_PEEK = 0x2;
    private static final int MSG_TRUNC = 0x20;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int SHUT_WR = 1;
    private static final int CLOCK_MONOTONIC = 1;
    private static final int PR_SET_TIMERSLACK = 29;

    private static final MethodHandle FREQUENT_CALL = NativeCall.link(Linker.Option.critical(false));

    private static final MemorySegment ACCEPT4 = NativeCall.function("accept4");
    private static final MemorySegment BIND = NativeCall.function("bind");
    private static final MemorySegment CLOSE = NativeCall.function("close");
    private static final MemorySegment CONNECT = NativeCall.function("connect");
    private static final MemorySegment EPOLL_CREATE1 = NativeCall.function("epoll_create1");
    private static final MemorySegment EPOLL_CTL = NativeCall.function("epoll_ctl");

    private static final MemorySegment EPOLL_WAIT = NativeCall.function("epoll_wait");
    private static final MemorySegment EVENTFD = NativeCall.function("eventfd");
    private static final MemorySegment GETSOCKNAME = NativeCall.function("getsockname");
    private static final MemorySegment GETSOCKOPT = NativeCall.function("getsockopt");
    private static final MemorySegment LISTEN = NativeCall.function("listen");
    private static final MemorySegment NANOSLEEP = NativeCall.function("nanosleep");
    private static final MemorySegment PRCTL = NativeCall.function("prctl");
    private static final MemorySegment RECV = NativeCall.function("recv");
    private static final MemorySegment SEND = NativeCall.function("send");
    private static final MemorySegment SETSOCKOPT = NativeCall.function("setsockopt");
    private static final MemorySegment SHUTDOWN = NativeCall.function("shutdown");
    private static final MemorySegment SOCKET = NativeCall.function("socket");
    private static final MemorySegment STRERROR = NativeCall.function("strerror");
    private static final MemorySegment TIMERFD_CREATE = NativeCall.function("timerfd_create");
    private static final MemorySegment TIMERFD_SETTIME = NativeCall.function("timerfd_settime");
    private static final MemorySegment WRITE = NativeCall.function("write");

    /** Room for one {@code struct sockaddr_storage}, the length that precedes it, and small arguments. */
    private static final int SCRATCH_BYTES = 256;

    private final MemorySegment errno = Arena.global().allocate(JAVA_INT);
    private final NativeBuffer scratch = NativeBuffer.permanent(SCRATCH_BYTES);

    private static boolean isX86() {
        return Platform.IS_X86_64;
    }

    /** Returns memory for the arguments of one call: {@value #SCRATCH_BYTES} bytes, which other calls overwrite. */
    long scratch() {
        return scratch.address();
    }

    int recv(int fd, long address, int capacity) {
        return frequentCall(RECV, fd, address, Math.min(capacity, IO_BYTES_MAX), 0);
    }

    /** Copies a socket's received bytes and leaves them in the socket. */
    int peek(int fd, long address, int capacity) {
        return call(RECV, fd, address, Math.min(capacity, IO_BYTES_MAX), MSG_PEEK, 0);
    }

    /** Sends any number of bytes. One long call costs the kernel less than several short ones, so it is not cut. */
    int send(int fd, long address, int length) {
        return length <= IO_BYTES_MAX
                ? frequentCall(SEND, fd, address, length, MSG_NOSIGNAL)
                : call(SEND, fd, address, length, MSG_NOSIGNAL, 0);
    }

    /** Throws away a TCP socket's received bytes without copying them. */
    int discard(int fd, int bytes) {
        return call(RECV, fd, 0, bytes, MSG_TRUNC, 0);
    }

    int pollNow(int epollFd, long events, int capacity) {
        return frequentCall(EPOLL_WAIT, epollFd, events, capacity, 0);
    }

    /** Makes the calling thread's sleeps precise to the microsecond. If the system refuses, they take longer. */
    void sleepPrecisely() {
        call(PRCTL, PR_SET_TIMERSLACK, 1_000, 0, 0, 0);
    }

    /** Sleeps for less than a second. Nothing ends the sleep early, and safepoints do not wait for it. */
    void sleep(long ns) {
        Memory.putLong(scratch.address(), 0);
        Memory.putLong(scratch.address() + 8, ns);
        waitingCall(NANOSLEEP, scratch.address(), 0, 0, 0);
    }

    int epollCreate() {
        return call(EPOLL_CREATE1, CLOEXEC, 0, 0, 0, 0);
    }

    int epollControl(int epollFd, int operation, int fd, int events, long data) {
        Memory.putInt(scratch.address(), events);
        Memory.putLong(scratch.address() + EVENT_DATA, data);
        return call(EPOLL_CTL, epollFd, operation, fd, scratch.address(), 0);
    }

    int timerFd() {
        return call(TIMERFD_CREATE, CLOCK_MONOTONIC, CLOEXEC | NONBLOCK, 0, 0, 0);
    }

    /** Makes a timer descriptor readable after a positive delay, once. */
    int setTimer(int timerFd, long delayNs) {
        long spec = scratch.address(); // struct itimerspec: the interval, then the delay
        Memory.putLong(spec, 0);
        Memory.putLong(spec + 8, 0);
        Memory.putLong(spec + 16, delayNs / 1_000_000_000);
        Memory.putLong(spec + 24, delayNs % 1_000_000_000);
        return frequentCall(TIMERFD_SETTIME, timerFd, 0, spec, 0);
    }

    /**
     * Waits for events. Safepoints do not wait for this call. A wait that fails is repeated without waiting, to learn
     * the error number.
     */
    int poll(int epollFd, long events, int capacity) {
        int n = waitingCall(EPOLL_WAIT, epollFd, events, capacity, -1);
        return n == -1 ? pollNow(epollFd, events, capacity) : n;
    }

    int eventFd() {
        return call(EVENTFD, 0, CLOEXEC | NONBLOCK, 0, 0, 0);
    }

    /** Adds one to an event descriptor. That wakes the thread that polls it. */
    int signal(int eventFd) {
        Memory.putLong(scratch.address(), 1);
        return frequentCall(WRITE, eventFd, scratch.address(), 8, 0);
    }

    /** Creates a socket that does not block. */
    int socket(int family) {
        return call(SOCKET, family, SOCK_STREAM | NONBLOCK | CLOEXEC, 0, 0, 0);
    }

    int bind(int fd, long address, int length) {
        return call(BIND, fd, address, length, 0, 0);
    }

    /** Begins to connect and returns at once. An event tells when the connection is open or has failed. */
    int connect(int fd, long address, int length) {
        return call(CONNECT, fd, address, length, 0, 0);
    }

    int listen(int fd, int backlog) {
        return call(LISTEN, fd, backlog, 0, 0, 0);
    }

    /**
     * Accepts a connection as a socket that does not block. The peer's address is then at {@link #scratch()} + 8, its
     * length at {@link #scratch()}.
     */
    int accept(int fd) {
        Memory.putInt(scratch.address(), SCRATCH_BYTES - 8);
        return call(ACCEPT4, fd, scratch.address() + 8, scratch.address(), NONBLOCK | CLOEXEC, 0);
    }

    /** Writes the socket's own address to {@link #scratch()} + 8. */
    int socketName(int fd) {
        Memory.putInt(scratch.address(), SCRATCH_BYTES - 8);
        return call(GETSOCKNAME, fd, scratch.address() + 8, scratch.address(), 0, 0);
    }

    int setOption(int fd, int level, int option, int value) {
        Memory.putInt(scratch.address(), value);
        return call(SETSOCKOPT, fd, level, option, scratch.address(), 4);
    }

    /** Makes {@code close} reset a socket's connection, and drop the bytes that the peer has not acknowledged. */
    int resetOnClose(int fd) {
        Memory.putInt(scratch.address(), 1); // struct linger: on, for 0 seconds
        Memory.putInt(scratch.address() + 4, 0);
        return call(SETSOCKOPT, fd, SOL_SOCKET, SO_LINGER, scratch.address(), 8);
    }

    /** Returns the value of an {@code int} option of a socket, or {@code -errno}. */
    int option(int fd, int level, int option) {
        Memory.putInt(scratch.address() + 4, 4);
        int result = call(GETSOCKOPT, fd, level, option, scratch.address(), scratch.address() + 4);
        return result < 0 ? result : Memory.getInt(scratch.address());
    }

    int endOutput(int fd) {
        return call(SHUTDOWN, fd, SHUT_WR, 0, 0, 0);
    }

    int close(int fd) {
        return call(CLOSE, fd, 0, 0, 0, 0);
    }

    /** Returns the C library's text for an error number. */
    String message(int errorNumber) {
        long text = NativeCall.call(STRERROR, errno, errorNumber, 0, 0, 0, 0, 0);
        return MemorySegment.ofAddress(text).reinterpret(256).getString(0);
    }

    /**
     * Makes a call that rarely fails and can be repeated. Fetching the error number costs a call into the JVM, so only
     * the repetition after a failure does it. A socket reports some errors only once; the repetition then fails with
     * their consequence: the end of the input, or EPIPE. A call that fetches the number also allocates 40 bytes, unless
     * the JIT compiler happens to inline all of it.
     */
    private int frequentCall(MemorySegment function, long a, long b, long c, long d) {
        try {
            int result = (int) (long) FREQUENT_CALL.invokeExact(function, a, b, c, d, 0L, 0L);
            return result == -1 ? call(function, a, b, c, d, 0) : result;
        } catch (Throwable t) {
            throw new AssertionError(t);
        }
    }

    /** Returns -1 for any failure. */
    private static int waitingCall(MemorySegment function, long a, long b, long c, long d) {
        return (int) NativeCall.callWithoutErrno(function, a, b, c, d, 0);
    }

    private int call(MemorySegment function, long a, long b, long c, long d, long e) {
        return NativeCall.intResult(NativeCall.call(function, errno, a, b, c, d, e, 0), errno);
    }
}
