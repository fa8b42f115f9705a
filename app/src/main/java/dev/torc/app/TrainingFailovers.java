package dev.torc.app;

import dev.torc.app.process.LocalPorts;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The part of the {@link TrainingRun} that plays planned failovers under writes, in a cluster and in a pair of servers.
 * Without it, the first failover of a process would load its classes and link its lambdas while clients wait.
 *
 * <p>All servers run in this process, but not the {@link TrainingManager}. The time limit of the training run ends
 * every wait.
 */
final class TrainingFailovers {
    private static final String HOST = "127.0.0.1";

    private static final String SETTINGS = """
            bind 127.0.0.1
            event-loops 1
            maxclients 32
            network-memory 16mb
            repl-backlog-size 1mb
            save ""
            """;

    private final Path folder;

    /** @param folder gets the files of all servers */
    TrainingFailovers(Path folder) {
        this.folder = folder;
    }

    void play() throws IOException {
        playInCluster();
        playInPair();
    }

    private void playInCluster() throws IOException {
        try (TrainingManager manager = new TrainingManager(HOST, folder.resolve("manager"));
                Server one = start("node-1", "cluster-managers " + manager.address());
                Server other = start("node-2", "cluster-managers " + manager.address())) {
            while (!one.follows() && !other.follows()) {
                manager.requireAlive();
                pause();
            }
            Server primary = one.follows() ? other : one;
            Server replica = one.follows() ? one : other;
            writeUntilReplicated(primary, replica);
            // The first hand-over goes through the manager if that does not know the nodes' format level yet.
            failOver(primary, replica);
            failOver(replica, primary);
        }
    }

    /** Asks again each second, because the manager drops a request for a replica that is not in sync yet. */
    private static void failOver(Server from, Server to) throws IOException {
        long nextRequestNs = System.nanoTime();
        while (from.takesWrite()) {
            if (System.nanoTime() - nextRequestNs >= 0) {
                nextRequestNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                to.accepts("CLUSTER", "FAILOVER");
            }
            pause();
        }
        writeUntilReplicated(to, from);
    }

    private void playInPair() throws IOException {
        try (Server primary = start("primary", "");
                Server replica = start("replica", "replicaof " + HOST + " " + primary.torc.port())) {
            writeUntilReplicated(primary, replica);
            primary.client.call("FAILOVER");
            writeUntilReplicated(replica, primary);
        }
    }

    /** Writes to both servers, until one has taken a write and the other one follows it. */
    private static void writeUntilReplicated(Server primary, Server replica) throws IOException {
        while (replica.takesWrite() || !primary.takesWrite() || !replica.follows()) {
            pause();
        }
        primary.client.call("WAIT", "1", "0");
    }

    private static void pause() throws IOException {
        Work.pause(200, TimeUnit.MICROSECONDS);
    }

    private Server start(String name, String setting) throws IOException {
        Settings settings = new Settings(
                FileNames.value(Files.createDirectories(folder.resolve(name).toAbsolutePath())));
        settings.load(SETTINGS + "port " + LocalPorts.anyFree() + "\n" + setting, _ -> "", _ -> false);
        TorcServer torc = new TorcServer(settings, CommandGroups.all(), new ReplicatedServer());
        try {
            torc.start();
            Socket socket = ClientSockets.connect(HOST, torc.port(), null, 0, 0);
            return new Server(torc, new RespClient(socket.getInputStream(), socket.getOutputStream(), socket));
        } catch (IOException e) {
            torc.close();
            throw e;
        }
    }

    private record Server(TorcServer torc, RespClient client) implements AutoCloseable {
        boolean follows() throws IOException {
            try {
                return client.call("INFO", "replication").text().contains("master_link_status:up");
            } catch (ErrorReplyException e) {
                if (e.code().equals("LOADING")) { // a new node refuses commands until it has heard from the manager
                    return false;
                }
                throw e;
            }
        }

        boolean takesWrite() throws IOException {
            return accepts("INCR", "counter");
        }

        boolean accepts(String... command) throws IOException {
            try {
                client.call(command);
                return true;
            } catch (ErrorReplyException e) {
                return false;
            }
        }

        @Override
        public void close() {
            client.close();
            torc.close();
        }
    }
}
