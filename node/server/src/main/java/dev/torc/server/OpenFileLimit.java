package dev.torc.server;

import dev.torc.server.session.ConnectionReserve;
import dev.torc.settings.NetworkSettings;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Keeps {@code maxclients} within the number of files that the process may open. A client beyond that would wait in the
 * kernel; one beyond {@code maxclients} gets an error.
 */
final class OpenFileLimit {
    /** Files kept free for snapshots, the journal and TLS. */
    private static final int SPARE = 32;

    private static final String LINE = "Max open files";

    private final Settings settings;
    private final Path process;
    private final Logger log;
    private long mostClients = Long.MAX_VALUE;
    private int reserved = ConnectionReserve.DESCRIPTORS_MAX;

    /** @param process {@code /proc/self} */
    OpenFileLimit(Settings settings, Path process, Logger log) {
        this.settings = settings;
        this.process = process;
        this.log = log;
    }

    /** Lowers the setting to the system's limit, and makes CONFIG SET refuse higher values. */
    void follow() {
        NetworkSettings network = settings.network;
        try {
            mostClients = mostClients();
        } catch (IOException | NumberFormatException e) {
            log.debug("The limit of open files is unknown here: {}", e.toString());
            return;
        }
        long wanted = network.maxClients.longValue();
        if (wanted > mostClients) {
            log.warn(
                    "maxclients has been reduced from {} to {}: the system lets this process open no more files (ulimit -n)",
                    wanted,
                    mostClients);
            settings.set(List.of(network.maxClients.name(), Long.toString(mostClients)), true);
        }
        network.maxClients.onChange(() -> network.maxClients.longValue() <= mostClients
                ? null
                : "The operating system is not able to handle the specified number of clients, try with "
                        + mostClients);
    }

    /** Returns how many descriptors {@link #follow} has left for the {@link ConnectionReserve}. */
    int reserved() {
        return reserved;
    }

    /** Returns how many clients the limit allows. The JVM has raised it as far as the system allows. */
    private long mostClients() throws IOException {
        String limit;
        try (Stream<String> lines = Files.lines(process.resolve("limits"))) {
            limit = lines.filter(line -> line.startsWith(LINE))
                    .map(line -> line.substring(LINE.length()).strip().split(" ", 2)[0])
                    .findFirst()
                    .orElse("unlimited");
        }
        if (limit.equals("unlimited")) {
            return Long.MAX_VALUE;
        }
        try (Stream<Path> open = Files.list(process.resolve("fd"))) {
            long free = Long.parseLong(limit) - open.count() - SPARE;
            reserved = Math.clamp(free / 8, SPARE, ConnectionReserve.DESCRIPTORS_MAX);
            return Math.max(1, free - reserved);
        }
    }
}
