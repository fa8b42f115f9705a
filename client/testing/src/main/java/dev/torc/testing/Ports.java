package dev.torc.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/** Starts servers on ports that others may take at any time, even between the choice and the start. */
final class Ports {
    private static final int ATTEMPTS = 5;

    /** What a server, a manager and {@code torc cluster try} say about a port that they cannot have. */
    private static final Pattern TAKEN = Pattern.compile("Address already in use|port \\d+ is taken");

    private Ports() {}

    /**
     * Starts something, and starts it again on another port if its port was taken.
     *
     * @param start throws an {@link IllegalStateException} with the process's output if it fails
     */
    static <T> T startOnAny(IntSupplier ports, IntFunction<T> start) {
        for (int attempt = 1; ; attempt++) {
            try {
                return start.apply(ports.getAsInt());
            } catch (IllegalStateException e) {
                if (attempt == ATTEMPTS
                        || !TAKEN.matcher(String.valueOf(e.getMessage())).find()) {
                    throw e;
                }
            }
        }
    }

    /** Returns a port that the system chooses. */
    static int any() {
        try {
            return probe(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isFree(int port) {
        try {
            probe(port);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The probe does not listen. A child process that starts meanwhile inherits it, and would keep the port taken. */
    private static int probe(int port) throws IOException {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return probe.getLocalPort();
        }
    }
}
