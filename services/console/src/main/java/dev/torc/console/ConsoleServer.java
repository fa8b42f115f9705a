package dev.torc.console;

import com.sun.net.httpserver.HttpServer;
import dev.torc.transport.HttpPorts;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A console on a port of its own. */
public final class ConsoleServer implements AutoCloseable {
    private final Console console;
    private final HttpServer http;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * Binds and serves.
     *
     * @param port 0 for a free one
     * @throws IOException if the address cannot be bound; the message names it
     */
    public ConsoleServer(String bind, int port, Console console) throws IOException {
        this.console = console;
        try {
            http = HttpPorts.bind(bind, port);
        } catch (IOException | RuntimeException e) {
            throw new IOException("cannot listen on " + bind + ", port " + port + ": " + e.getMessage(), e);
        }
        http.setExecutor(threads);
        http.createContext("/", console);
        http.start();
    }

    /** Returns the port in use. */
    public int port() {
        return http.getAddress().getPort();
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        console.close();
    }
}
