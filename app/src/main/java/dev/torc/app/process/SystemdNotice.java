package dev.torc.app.process;

import dev.torc.memory.NativeCall;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Tells systemd when the server is ready, so that units which need the server wait until its data is loaded
 * ({@code Type=notify}). Messages are datagrams to a Unix socket, for which Java has no class. See {@code man
 * sd_notify}.
 */
public final class SystemdNotice implements AutoCloseable {
    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int MSG_NOSIGNAL = 0x4000;

    /** Size of {@code struct sockaddr_un} in bytes: a family, then the path. */
    private static final int ADDRESS_BYTES = 110;

    private static final int PATH_OFFSET = 2;

    /** Interval at which systemd is told that loading goes on, and so gets more time. */
    private static final long REPORT_MS = 10_000;

    private static final String STILL_STARTING = "EXTEND_TIMEOUT_USEC=60000000";

    private final byte[] socket;
    private final Thread reports;

    private SystemdNotice(String socket) {
        this.socket = socket.getBytes(StandardCharsets.UTF_8);
        if (socket.startsWith("@")) {
            this.socket[0] = 0; // the @ stands for a zero byte, which begins an abstract address without a file
        }
        this.reports = Thread.ofPlatform().name("torc-supervisor").daemon().unstarted(this::report);
    }

    /**
     * Begins to report the server's start.
     *
     * @param setting the value of {@code supervised}
     * @param socket the variable {@code NOTIFY_SOCKET}, which systemd sets for {@code Type=notify}
     * @return null if no supervisor expects reports
     */
    public static @Nullable SystemdNotice of(String setting, @Nullable String socket) {
        boolean asked = setting.equals("systemd") || setting.equals("auto");
        if (!asked || socket == null || socket.isEmpty() || socket.length() > ADDRESS_BYTES - PATH_OFFSET - 1) {
            return null;
        }
        SystemdNotice supervisor = new SystemdNotice(socket);
        supervisor.reports.start();
        return supervisor;
    }

    private void report() {
        try {
            while (!Thread.interrupted()) {
                send(STILL_STARTING);
                Thread.sleep(REPORT_MS);
            }
        } catch (IOException | InterruptedException e) {
            Thread.currentThread().interrupt(); // the server is ready, or nobody listens
        }
    }

    /** Reports that clients are served. */
    public void ready() throws IOException {
        reports.interrupt();
        send("READY=1\nSTATUS=Ready to accept connections");
    }

    private void send(String message) throws IOException {
        byte[] text = message.getBytes(StandardCharsets.UTF_8);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(ValueLayout.JAVA_INT);
            MemorySegment to = arena.allocate(ADDRESS_BYTES, 8);
            to.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
            to.asSlice(PATH_OFFSET).copyFrom(MemorySegment.ofArray(socket));
            long address = to.address();
            long bytes = arena.allocateFrom(ValueLayout.JAVA_BYTE, text).address();
            int fd = call("socket", errno, AF_UNIX, SOCK_DGRAM, 0, 0, 0, 0);
            try {
                call("sendto", errno, fd, bytes, text.length, MSG_NOSIGNAL, address, PATH_OFFSET + socket.length);
            } finally {
                call("close", errno, fd, 0, 0, 0, 0, 0);
            }
        }
    }

    private static int call(String name, MemorySegment errno, long a, long b, long c, long d, long e, long f)
            throws IOException {
        int result = NativeCall.intResult(NativeCall.call(NativeCall.function(name), errno, a, b, c, d, e, f), errno);
        if (result < 0) {
            throw new IOException("systemd cannot be told: " + name + " failed with error " + -result);
        }
        return result;
    }

    @Override
    public void close() {
        reports.interrupt();
    }
}
