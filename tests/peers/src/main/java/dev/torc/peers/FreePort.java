package dev.torc.peers;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Finds free ports of this machine for servers. */
public final class FreePort {
    /**
     * First port to try. It lies below the ports that the system gives to outgoing connections, since one of those
     * could take the port before the server does. The JCache compatibility kit has fixed ports just above 10,000.
     */
    private static final int FIRST = 10_100;

    private static final int END = 30_000;

    private static final int EPHEMERAL_FIRST = 32_768;

    /** The product's {@code TestCluster} knows no reservations. It takes these ports, and those 10,000 above them. */
    private static final int TEST_CLUSTER_FIRST = 20_000;

    private static final int TEST_CLUSTER_END = 22_100;

    private static final Set<Integer> TRIED = ConcurrentHashMap.newKeySet();

    /**
     * A process locks one byte of this file for each of its ports, until it ends. Otherwise tests that run side by side
     * could take a port whose server is just starting. An interrupt does not close this kind of channel.
     */
    private static final AsynchronousFileChannel RESERVED = openReserved();

    private FreePort() {}

    private static AsynchronousFileChannel openReserved() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "torc-test-ports-" + System.getProperty("user.name"));
        try {
            return AsynchronousFileChannel.open(file, CREATE, WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a port that nothing listens on now, and that no running process of tests has got before.
     *
     * @param distances from that port to further ports, for which the same holds
     */
    public static int find(int... distances) {
        return between(FIRST, END - Arrays.stream(distances).max().orElse(0), distances);
    }

    /** Returns a first port for {@code torc up} whose two Sentinel ports, 20,000 higher, are reserved too. */
    public static int forUpWithSentinel() {
        return between(TEST_CLUSTER_END + 10_000 - 20_000, EPHEMERAL_FIRST - 20_001, 1, 2, 3, 4, 5, 20_000, 20_001);
    }

    private static int between(int first, int end, int... distances) {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(first, end);
            if (reserve(port) && Arrays.stream(distances).allMatch(distance -> reserve(port + distance))) {
                return port;
            }
        }
    }

    /** Returns a first port for {@code torc cluster try} with so many nodes. Its managers' ports are reserved too. */
    public static int forTryCluster(int nodes) {
        IntStream managers = IntStream.of(10_000, 10_010, 10_020).flatMap(first -> IntStream.range(first, first + 3));
        return find(IntStream.concat(IntStream.range(1, nodes), managers).toArray());
    }

    private static boolean reserve(int port) {
        if (port >= TEST_CLUSTER_FIRST && port < TEST_CLUSTER_END) {
            return false;
        }
        try {
            return TRIED.add(port) && RESERVED.tryLock(port, 1, false) != null && isFree(port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The probe does not listen. A child process that starts meanwhile inherits it, and would keep the port taken. */
    private static boolean isFree(int port) {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
