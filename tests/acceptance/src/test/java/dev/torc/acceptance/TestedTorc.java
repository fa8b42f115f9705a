package dev.torc.acceptance;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.torc.app.Main;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.peers.FreePort;
import dev.torc.server.RunningServer;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Runs the classes under test, as a process or in the test's JVM.
 *
 * <p>Tests start hundreds of nodes and managers, so these share a start-up cache that a small cluster has trained. The
 * launcher's cache knows only single servers. The JVM caches only classes from jars, so an IDE runs without the cache.
 */
public final class TestedTorc {
    private static final Path OPTIONS = Project.ROOT.resolve("app/src/main/jvm/common.options");
    private static final List<String> JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + OPTIONS,
            "-XX:TieredStopAtLevel=1");

    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final List<String> JARS = CLASS_PATH
            .replace(File.pathSeparatorChar, '\n')
            .lines()
            .filter(entry -> entry.endsWith(".jar"))
            .toList();

    private static final Path FOLDER = Project.ROOT.resolve("tests/acceptance/target/start-up");
    private static final Path CACHE = FOLDER.resolve(Runtime.version() + ".aot");

    private static final int PATIENCE_S = 180;

    private TestedTorc() {}

    /** Starts a server with two event loops, replication and a configuration file. */
    public static RunningServer inThisJvm(Path directory, String... lines) throws IOException {
        String settings = "event-loops 2\n" + String.join("\n", lines);
        Path file = Files.writeString(Files.createTempFile(directory, "torc", ".conf"), settings);
        ReplicatedServer surroundings = new ReplicatedServer() {
            @Override
            public String configFile() {
                return file.toString();
            }
        };
        return RunningServer.plain(directory, surroundings, settings);
    }

    /** Returns what stands for {@code torc} in a command line, with these flags for the JVM. */
    public static List<String> command(List<String> flags) throws IOException {
        if (!Main.class.getResource("Main.class").getProtocol().equals("jar")) {
            return command(flags, CLASS_PATH);
        }
        trainOnce();
        List<String> cached = new ArrayList<>(flags);
        cached.add("-XX:AOTCache=" + CACHE);
        cached.add("-XX:-AOTReplayTraining"); // or each process would compile all that the whole cluster has used
        return command(cached, String.join(File.pathSeparator, JARS));
    }

    private static List<String> command(List<String> flags, String classPath) {
        List<String> command = new ArrayList<>(JAVA);
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, Main.class.getName()));
        return command;
    }

    /** Trains if the options or a jar are newer than the cache. Other JVMs of the same run wait for that. */
    private static synchronized void trainOnce() throws IOException {
        try (FileChannel file = FileChannel.open(Files.createDirectories(FOLDER).resolve("lock"), CREATE, WRITE);
                FileLock _ = file.lock()) {
            long trainedMs = CACHE.toFile().lastModified();
            if (OPTIONS.toFile().lastModified() > trainedMs
                    || JARS.stream().anyMatch(jar -> new File(jar).lastModified() > trainedMs)) {
                train();
            }
        }
    }

    private static void train() throws IOException {
        Path draft = FOLDER.resolve("draft");
        Path log = FOLDER.resolve("training.log");
        List<String> command =
                command(List.of("-Xmx256m", "-XX:AOTCacheOutput=" + draft), String.join(File.pathSeparator, JARS));
        command.addAll(List.of("cluster", "try", "--shards=1", "--port=" + FreePort.forTryCluster(2)));
        Process cluster = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Awaitility.await("the cluster is ready, see " + log)
                    .atMost(PATIENCE_S, TimeUnit.SECONDS)
                    .failFast("the cluster has ended, see " + log, () -> !cluster.isAlive())
                    .until(() -> Files.readString(log).contains("Ready after"));
            cluster.destroy();
            Awaitility.await("the cache is written, see " + log)
                    .atMost(PATIENCE_S, TimeUnit.SECONDS)
                    .until(() -> !cluster.isAlive());
        } finally {
            cluster.destroyForcibly();
        }
        Files.move(draft, CACHE, StandardCopyOption.ATOMIC_MOVE);
    }
}
