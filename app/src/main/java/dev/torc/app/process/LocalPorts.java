package dev.torc.app.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Finds out which ports of 127.0.0.1 are free. */
public final class LocalPorts {
    private LocalPorts() {}

    /** Returns a port that is free now. */
    public static int anyFree() throws IOException {
        return probe(0);
    }

    /** @throws IOException if the port is taken */
    public static void requireFree(int port) throws IOException {
        probe(port);
    }

    /** The probe does not listen. A child process that starts meanwhile inherits it, and would keep the port taken. */
    private static int probe(int port) throws IOException {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress("127.0.0.1", port));
            return probe.getLocalPort();
        }
    }
}
