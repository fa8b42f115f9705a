package dev.torc.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.copy.Audit;
import dev.torc.copy.Losses;
import dev.torc.copy.scan.Filter;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.ServerAddress;
import dev.torc.peers.FreePort;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import picocli.CommandLine;

/** The servers and copies of one test. Closing the lab ends all of them. */
final class SyncLab implements AutoCloseable {

    final List<String> messages = new CopyOnWriteArrayList<>();
    private final Path directory;
    private final List<TorcServer> torcs = new ArrayList<>();
    private final List<RedisServer> servers = new ArrayList<>();
    private final Map<Progress, CompletableFuture<Void>> copies = new HashMap<>();

    SyncLab(Path directory) {
        this.directory = directory;
    }

    /** @param product {@code redis7}, {@code redis8} or {@code valkey9} */
    RedisServer start(String product, String... settings) throws IOException {
        Path home = Files.createTempDirectory(directory, product);
        List<String> all = new ArrayList<>(List.of("--save", "", "--repl-diskless-sync-delay", "0"));
        all.addAll(List.of(settings));
        String[] arguments = all.toArray(String[]::new);
        servers.add(
                switch (product) {
                    case "redis7" -> RedisServer.start(home, arguments);
                    case "redis8" -> RedisServer.startNewer(home, arguments);
                    case "valkey9" -> RedisServer.startValkey(home, arguments);
                    default -> throw new IllegalArgumentException(product);
                });
        return servers.getLast();
    }

    RedisServer restart(RedisServer server) throws IOException {
        servers.add(server.restart());
        return servers.getLast();
    }

    /** Starts a server, which may also be {@code torc}, and returns its port. */
    int port(String product) throws IOException {
        return product.equals("torc") ? startTorc() : start(product).port();
    }

    private int startTorc() throws IOException {
        TorcServer.Surroundings withJournal = new TorcServer.Surroundings() {
            @Override
            public ServerReplication replication(TorcServer server) {
                return new ReplicationNode(server);
            }
        };
        int port = FreePort.find();
        torcs.add(RunningServer.create(Files.createTempDirectory(directory, "torc"), withJournal, "port " + port));
        torcs.getLast().start();
        return port;
    }

    RedisServer replicaOf(RedisServer primary, String product) throws IOException {
        RedisServer replica = start(product, "--replicaof", "127.0.0.1", Integer.toString(primary.port()));
        awaitReplica(primary, replica);
        return replica;
    }

    /** Waits until a replica gets its primary's commands. */
    static void awaitReplica(RedisServer primary, RedisServer replica) {
        soon().until(() -> replica.text("INFO", "replication").contains("master_link_status:up"));
        primary.command("PUBLISH", "channel", "moves the offset");
        assertThat(primary.command("WAIT", "1", "50000")).isEqualTo(1L);
    }

    /** Returns a server's reply as text, also if it is an error. */
    static String ask(int port, String... command) throws IOException {
        try (RespConnection connection = new RespConnection("127.0.0.1", port)) {
            return connection.call(command).text();
        }
    }

    /** Returns the progress of the only copy. */
    String json() {
        return copies.keySet().iterator().next().json().toString();
    }

    static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }

    static Cluster side(String address) {
        return new Cluster(ServerAddress.parse(address), LocalServers.ACCESS);
    }

    static Cluster side(int port) {
        return side("127.0.0.1:" + port);
    }

    Job job(int from, int to) {
        return job(side(from), to, true);
    }

    Job job(Cluster from, int to, boolean mayEmpty) {
        return new Job(from, side(to), Filter.ALL, mayEmpty, true, new RateLimit(0), directory, 1 << 30, this::hear);
    }

    private void hear(String message) {
        if (!message.contains("cached script")) { // a random writer runs some
            messages.add(message);
        }
    }

    /** Returns the keys that differ. The source must have some. */
    static List<String> differences(int from, int to) throws IOException {
        try (Comparison comparison =
                new Comparison(side(from), side(to), Filter.ALL, Set.of(), new Losses(), _ -> {})) {
            comparison.compareAll(true);
            assertThat(comparison.keys()).isPositive();
            return comparison.lines(100);
        }
    }

    /** Starts a copy, and returns when it follows. */
    void follow(int from, int to) throws IOException {
        follow(job(from, to));
    }

    void follow(Job job) throws IOException {
        Progress progress = new Progress(job.from().map().primaries().size(), 0);
        Audit audit = new Audit(job.from(), job.to(), _ -> true, true, false, progress.losses());
        SyncRun run = new SyncRun(job, SyncRun.state(null, ""), List.of(), progress, audit);
        CompletableFuture<Void> end = new CompletableFuture<>();
        copies.put(progress, end);
        Thread.ofPlatform().start(() -> {
            try {
                run.run(() -> {}, () -> {});
                end.complete(null);
            } catch (IOException | RuntimeException e) {
                if (Progress.STOPPED.equals(e.getMessage())) {
                    end.complete(null);
                }
                end.completeExceptionally(e);
            }
        });
        soon().until(() -> end.isDone() || progress.phase() == Progress.Phase.FOLLOWS);
        assertThat(end).isNotDone();
    }

    void awaitEqual(int from, int to) {
        soon().untilAsserted(() -> {
            copies.values().stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            assertThat(differences(from, to)).as("%s", messages).isEmpty();
        });
    }

    /** Runs {@code torc sync} between two ports. Returns its exit code, a blank, and all that it has printed. */
    static String run(int from, int to, String... first) {
        List<String> all = new ArrayList<>(List.of(first));
        all.addAll(List.of("--from", "127.0.0.1:" + from, "--to", "127.0.0.1:" + to));
        return run(all.toArray(String[]::new));
    }

    static String run(String... arguments) {
        StringWriter out = new StringWriter();
        int code = new CommandLine(new SyncCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(arguments);
        return code + " " + out;
    }

    @Override
    public void close() {
        try {
            copies.keySet().forEach(Progress::stop);
            copies.values().forEach(CompletableFuture::join);
        } finally {
            servers.forEach(RedisServer::close);
            torcs.forEach(TorcServer::close);
        }
    }
}
