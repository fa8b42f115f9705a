package dev.torc.app.up;

import dev.torc.app.process.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The three child processes of a machine. One thread uses this object. */
final class Services implements AutoCloseable {
    /** A manager has no hot code, so the optimizing compiler would only take memory. */
    private static final String MANAGER_JVM = "-XX:TieredStopAtLevel=1";

    private final Configuration configuration;
    private final UpDirectory directory;
    private final Consumer<String> log;

    /** In the order in which they stop. */
    private final Deque<Supervisor> running = new ArrayDeque<>();

    private @Nullable Supervisor manager;

    Services(Configuration configuration, Consumer<String> log) {
        this.configuration = configuration;
        this.directory = configuration.directory();
        this.log = log;
    }

    void start(PeerList peers) throws IOException {
        configure(peers);
        int id = peers.idOf(configuration.self());
        if (id != 0) {
            if (directory.claimManager(id, configuration.secret())) {
                log.accept(
                        "The secret or this machine's seat has changed, so its manager starts empty. The data is kept.");
            }
            manager = start("manager", configuration.manager(peers), MANAGER_JVM);
        }
        start("node", List.of("server", directory.nodeConfig().toString()), "");
        start("proxy", List.of("proxy", "@" + directory.proxyOptions()), "");
    }

    private Supervisor start(String name, List<String> arguments, String javaOptions) throws IOException {
        running.addFirst(
                new Supervisor(new Service(name, arguments, javaOptions, configuration.options().isVerbose, log), log));
        return running.getFirst();
    }

    private void configure(PeerList peers) throws IOException {
        Files.createDirectories(directory.node());
        UpDirectory.write(directory.nodeConfig(), configuration.node(peers));
        UpDirectory.write(directory.proxyOptions(), configuration.proxy(peers));
        directory.store(peers);
    }

    /** Applies a replacement to the manager and the proxy, without restarting them. */
    void readdress(PeerList peers) throws IOException {
        if (manager != null && peers.idOf(configuration.self()) == 0) {
            log.accept("This machine has been replaced, so its manager stops.");
            manager.close();
            running.remove(manager);
            manager = null;
        }
        configure(peers);
        running.forEach(Supervisor::reload);
    }

    /** Makes sure that one failing child no longer takes down the others. */
    void persist() {
        running.forEach(Supervisor::persist);
    }

    void requireAlive() throws IOException {
        if (running.stream().anyMatch(child -> child.failure() != null)) {
            throw new IOException("a process cannot start; see its messages above");
        }
    }

    @Override
    public void close() {
        running.forEach(Supervisor::close);
    }
}
