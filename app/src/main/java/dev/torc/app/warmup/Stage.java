package dev.torc.app.warmup;

import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.server.ServerCluster;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.storage.Storage;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsConfig.ClientCertificates;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The second server, on which a rehearsal plays. It shares only code with the real one. It has no port, and its data
 * reaches no disk. Its sockets lie in a temporary folder that no other user can enter.
 *
 * <p>A thread with a group of its own makes and closes the stage, so that the group has all the stage's threads.
 *
 * <p>The rehearsal does not use hidden keys in the real server, because every feature would have to leave them out.
 */
final class Stage implements AutoCloseable {
    private static final String FOLDER_PREFIX = "torc-rehearsal-";
    private static final String SOCKET = "socket";
    private static final String TLS_SOCKET = "tls";

    /** Age from which a folder counts as left behind by a process that was killed. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private static final int THREADS_MAX = 64;
    private static final Duration THREAD_END = Duration.ofSeconds(5);

    /** The real server's settings that decide which code a request runs. */
    private static final List<String> SHARED_SETTINGS =
            List.of("transport", "request-coalescing", "latency-tracking", "latency-monitor-threshold", "compression");

    /** The real server's settings that a stage with TLS takes too. Its clients show no certificates. */
    private static final List<String> TLS_SETTINGS = List.of(
            "tls-cert-file",
            "tls-key-file",
            "tls-key-file-pass",
            "tls-protocols",
            "tls-ciphers",
            "tls-ciphersuites",
            "tls-library");

    private static final String SETTINGS = """
            port 0
            event-loops 1
            maxclients 32
            network-memory 16mb
            repl-backlog-size 1mb
            save ""
            appendfsync no
            auto-aof-rewrite-percentage 0
            cluster-multi-slot-commands yes
            cluster-databases 2
            tls-auth-clients no
            """;

    private final Path folder;
    private final boolean hasTls;
    private final TorcServer server;

    Stage(Settings real, boolean inCluster) throws IOException {
        hasTls = real.tls.port.intValue() != 0;
        folder = Files.createTempDirectory(FOLDER_PREFIX);
        try {
            server = new TorcServer(
                    settings(real),
                    CommandGroups.all(),
                    new Backstage(inCluster, hasTls ? folder.resolve(TLS_SOCKET) : null));
        } catch (IOException | RuntimeException e) {
            remove(folder);
            throw e;
        }
    }

    private Settings settings(Settings real) {
        StringBuilder text = new StringBuilder(SETTINGS);
        text.append("unixsocket \"")
                .append(FileNames.value(folder.resolve(SOCKET)))
                .append("\"\n");
        real.get(SHARED_SETTINGS).forEach(pair -> text.append(pair.name() + " " + pair.value() + "\n"));
        if (real.memory.compression.is("auto")) {
            text.append("compression no\n"); // the stage fills up, but the real server may never need zstd
        }
        Settings settings = new Settings(FileNames.value(folder));
        settings.load(text.toString(), _ -> "", _ -> false);
        for (Settings.Pair pair : real.get(hasTls ? TLS_SETTINGS : List.of())) {
            String error = settings.set(List.of(pair.name(), pair.value()), true);
            if (error != null) {
                throw new IllegalArgumentException(error);
            }
        }
        if (real.tls.library.is("auto") && !real.tls.clientAuthentication.is("no")) {
            settings.set(List.of("tls-library", "java"), true); // as the real server, which asks for certificates
        }
        return settings;
    }

    /** Starts the server, and returns the ways into it. The first has no TLS. */
    List<Entrance> open() throws IOException {
        removeAbandonedFolders();
        server.start();
        Entrance plain = new Entrance(UnixDomainSocketAddress.of(folder.resolve(SOCKET)), null);
        if (!hasTls) {
            return List.of(plain);
        }
        Path certificate =
                FileNames.path(server.state().settings().tls.certificateFile.value());
        TlsConfig trust = TlsConfig.of(Path.of(""), Path.of("")).withClients(ClientCertificates.NO, certificate);
        return List.of(
                plain, new Entrance(UnixDomainSocketAddress.of(folder.resolve(TLS_SOCKET)), TlsClient.context(trust)));
    }

    private void removeAbandonedFolders() {
        Instant before = Instant.now().minus(ABANDONED);
        try (DirectoryStream<Path> others = Files.newDirectoryStream(folder.resolve(".."), FOLDER_PREFIX + "*")) {
            for (Path other : others) {
                if (Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                        && Files.getOwner(other).equals(Files.getOwner(folder))
                        && Files.getLastModifiedTime(other).toInstant().isBefore(before)) {
                    remove(other);
                }
            }
        } catch (IOException e) {
            // Another server removes them just now, or the next one will.
        }
    }

    private static void remove(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(folder);
    }

    @Override
    public void close() throws IOException {
        server.close();
        remove(folder);
        if (haveThreadsEnded()) {
            server.freeMemory();
        }
    }

    /** Waits for the other threads of the caller's group. One that stays might still write to the stage's memory. */
    private static boolean haveThreadsEnded() {
        Thread[] threads = new Thread[THREADS_MAX];
        int count = Thread.currentThread().getThreadGroup().enumerate(threads);
        try {
            for (Thread thread : List.of(Arrays.copyOf(threads, count))) {
                if (!thread.equals(Thread.currentThread()) && !thread.join(THREAD_END)) {
                    return false;
                }
            }
            return Thread.currentThread().getThreadGroup().activeCount() == 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static final class Backstage extends ReplicatedServer {
        private final Map<Path, Storage> storages = new HashMap<>();
        private final boolean inCluster;
        private final @Nullable Path tlsSocket;

        Backstage(boolean inCluster, @Nullable Path tlsSocket) {
            this.inCluster = inCluster;
            this.tlsSocket = tlsSocket;
        }

        @Override
        public @Nullable Path tlsSocket() {
            return tlsSocket;
        }

        @Override
        public @Nullable ServerCluster cluster(TorcServer server) {
            return inCluster ? new OneShard() : null;
        }

        @Override
        public synchronized Storage openStorage(Path directory, boolean alone) {
            return storages.computeIfAbsent(directory, _ -> new NoStorage());
        }

        @Override
        public String loopThreads() {
            return "torc-stage";
        }
    }
}
