package dev.torc.coordination;

import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import dev.torc.peers.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process of Debian's ZooKeeper, which is older than the one in Torc. */
final class DebianServer implements AutoCloseable {
    private static final Path LIBRARIES = Path.of("/usr/share/java");

    private final int port = FreePort.find();
    private final Process process;

    /** Skips the test if Debian's ZooKeeper is not installed. */
    DebianServer(Path directory) {
        this(directory, 500);
    }

    DebianServer(Path directory, int tickMillis) {
        Programs.require(LIBRARIES.resolve("zookeeper.jar"), "libzookeeper-java");
        try {
            Path settings = Files.writeString(
                    directory.resolve("zoo.cfg"), """
                    dataDir=%s
                    clientPort=%d
                    clientPortAddress=127.0.0.1
                    tickTime=%d
                    admin.enableServer=false
                    """.formatted(directory.resolve("data"), port, tickMillis));
            process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx64m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            classPath(),
                            "org.apache.zookeeper.server.ZooKeeperServerMain",
                            settings.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String classPath() {
        return Stream.of(
                        "zookeeper",
                        "zookeeper-jute",
                        "slf4j-api",
                        "slf4j-nop",
                        "metrics-core",
                        "snappy-java",
                        "netty-all")
                .map(name -> LIBRARIES.resolve(name + ".jar").toString())
                .collect(Collectors.joining(":"));
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Sends a signal to the process: {@code STOP} or {@code CONT}. */
    void signal(String name) {
        Signals.send(name, process.pid());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
