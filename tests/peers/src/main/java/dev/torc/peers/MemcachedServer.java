package dev.torc.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A memcached process that belongs to one test. */
public final class MemcachedServer implements AutoCloseable {
    private static final int START_ATTEMPTS = 6_000;
    private static final int PAUSE_MS = 10;

    private final Process process;
    private final int port;

    private MemcachedServer(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Starts memcached on a free port of the loopback interface. Skips the test if memcached is missing, see
     * {@link Programs#require}.
     */
    public static MemcachedServer start() {
        Programs.require("memcached", "memcached");
        try {
            int port = FreePort.find();
            List<String> command = new ArrayList<>(
                    List.of("memcached", "-l", "127.0.0.1", "-p", Integer.toString(port), "-U", "0", "-t", "1"));
            // These threads hold entries for short moments, which would change how "incr" stores them.
            command.addAll(List.of("-o", "no_lru_maintainer,no_lru_crawler,slab_automove=0"));
            if ("root".equals(System.getProperty("user.name"))) {
                command.addAll(List.of("-u", "nobody"));
            }
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            awaitPort(process, port);
            return new MemcachedServer(process, port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitPort(Process process, int port) throws IOException {
        for (int attempt = 0; process.isAlive() && attempt < START_ATTEMPTS; attempt++) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                if (socket.isConnected()) {
                    return;
                }
            } catch (IOException notYet) {
                pause();
            }
        }
        process.destroyForcibly();
        throw new IOException("memcached did not start on port " + port);
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
