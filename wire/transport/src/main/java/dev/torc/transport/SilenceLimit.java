package dev.torc.transport;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Field;
import java.net.Socket;
import java.net.SocketImpl;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the kernel end a connection whose other machine has acknowledged nothing for four seconds. TCP would double its
 * pauses instead, and after a cut of 30 s it would stay silent for another 20.
 *
 * <p>The other machine's kernel acknowledges, so a process that is slow or has nothing to say keeps its connections. It
 * loses one only if it reads nothing for that long while the buffers are full.
 *
 * <p>Keep-alive probes watch an idle connection. One with unacknowledged data needs Linux's {@code TCP_USER_TIMEOUT},
 * which Java does not offer. It is set if the JVM's flags export the JDK's internal {@code Unsafe}, as those of
 * {@code torc} do. Otherwise only the caller's time limit for a reply ends such a connection.
 *
 * <p>A time limit for replies is no substitute, because it cannot tell a cut from a slow command. Backups and the
 * writes of copies do without this class, because their readers may pause.
 */
final class SilenceLimit {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceLimit.class);
    private static final int SECONDS = 4;

    private static final int IPPROTO_TCP = 6;
    private static final int TCP_USER_TIMEOUT = 18;

    private static final boolean HAS_USER_TIMEOUT = Platform.HAS_LINUX_CALLS
            && Object.class.getModule().isExported("jdk.internal.misc", SilenceLimit.class.getModule());

    private SilenceLimit() {}

    /** Sets the limit on a connected socket without TLS, which no other thread knows yet. */
    static void set(Socket socket) throws IOException {
        socket.setKeepAlive(true);
        if (socket.supportedOptions()
                .containsAll(List.of(
                        ExtendedSocketOptions.TCP_KEEPIDLE,
                        ExtendedSocketOptions.TCP_KEEPINTERVAL,
                        ExtendedSocketOptions.TCP_KEEPCOUNT))) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, SECONDS - 1);
        }
        if (HAS_USER_TIMEOUT) {
            setUserTimeout(socket);
        }
    }

    /** A sandbox that lacks the option, or a JDK with other fields, leaves the connection as on other systems. */
    private static void setUserTimeout(Socket socket) {
        try (NativeBuffer millis = NativeBuffer.confined(Integer.BYTES)) {
            millis.putInt(0, SECONDS * 1_000);
            MemorySegment setsockopt = NativeCall.function("setsockopt");
            long result = NativeCall.callWithoutErrno(
                    setsockopt, descriptor(socket), IPPROTO_TCP, TCP_USER_TIMEOUT, millis.address(), Integer.BYTES);
            if ((int) result != 0) {
                LOG.debug("The system refuses TCP_USER_TIMEOUT");
            }
        } catch (ReflectiveOperationException e) {
            LOG.debug("This JDK hides a socket's descriptor", e);
        }
    }

    private static int descriptor(Socket socket) throws ReflectiveOperationException {
        return (int) field(fileOf(socket), FileDescriptor.class, "fd", "getInt");
    }

    private static Object fileOf(Socket socket) throws ReflectiveOperationException {
        if (socket.getChannel() instanceof SocketChannel channel) {
            return field(channel, channel.getClass(), "fd", "getReference");
        }
        Object impl = field(socket, Socket.class, "impl", "getReference");
        Class<?> wrapper = Class.forName("java.net.DelegatingSocketImpl");
        if (wrapper.isInstance(impl)) {
            impl = field(impl, wrapper, "delegate", "getReference");
        }
        return field(impl, SocketImpl.class, "fd", "getReference");
    }

    /** @param getter the method of {@code Unsafe} for the field's type */
    private static Object field(Object of, Class<?> owner, String name, String getter)
            throws ReflectiveOperationException {
        Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
        Object unsafe = type.getMethod("getUnsafe").invoke(null);
        Object offset = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, owner.getDeclaredField(name));
        return Objects.requireNonNull(
                type.getMethod(getter, Object.class, long.class).invoke(unsafe, of, offset));
    }
}
