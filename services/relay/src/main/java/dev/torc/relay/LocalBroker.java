package dev.torc.relay;

import static org.apache.kafka.common.Uuid.randomUuid;

import dev.torc.nodes.Work;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A single Kafka broker on this machine, as a process of its own: for {@code torc regions try} and for tests. */
public final class LocalBroker implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final long START_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long LOOK_MS = 100;
    private static final int CONNECT_MS = 1_000;
    private static final long END_S = 15;
    private static final int LINES_SHOWN = 5;

    private final Process process;
    private final int port;

    private LocalBroker(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Starts a broker and waits until it answers.
     *
     * @param jars directory with the jars of {@code org.apache.kafka:kafka_2.13}
     * @param controllerPort a second port, which only the broker itself uses
     * @param directory for its data and its log; a broker before may have left its own there
     * @param more lines of the broker's settings, which replace those of the same names
     */
    public static LocalBroker start(Path jars, int port, int controllerPort, Path directory, String... more)
            throws IOException {
        Path data = Files.createDirectories(directory.resolve("data"));
        if (!Files.exists(data.resolve("meta.properties"))) {
            Files.write(
                    data.resolve("meta.properties"),
                    List.of("version=1", "cluster.id=" + randomUuid(), "node.id=1", "directory.id=" + randomUuid()));
        }
        Path settings = directory.resolve("server.properties");
        Files.write(settings, settings(port, controllerPort, data));
        Files.write(settings, List.of(more), StandardOpenOption.APPEND);
        Path log = directory.resolve("kafka.log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms64m",
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        classes() + File.pathSeparator + jars.resolve("*"),
                        BrokerProcess.class.getName(),
                        settings.toString())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        LocalBroker broker = new LocalBroker(process, port);
        try {
            broker.awaitStart(log);
            return broker;
        } catch (IOException e) {
            broker.close();
            throw e;
        }
    }

    private static List<String> settings(int port, int controllerPort, Path data) {
        return List.of(
                "process.roles=broker,controller",
                "node.id=1",
                "controller.quorum.voters=1@" + HOST + ":" + controllerPort,
                "listeners=BROKER://" + HOST + ":" + port + ",CONTROLLER://" + HOST + ":" + controllerPort,
                "controller.listener.names=CONTROLLER",
                "inter.broker.listener.name=BROKER",
                "listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "log.dirs=" + data,
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=4",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "group.initial.rebalance.delay.ms=0",
                "auto.create.topics.enable=false");
    }

    /** Returns where this class lies: {@link BrokerProcess} is all that the broker needs of it. */
    private static Path classes() throws IOException {
        try {
            return Path.of(LocalBroker.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private void awaitStart(Path log) throws IOException {
        long startNs = System.nanoTime();
        while (true) {
            if (!process.isAlive() || System.nanoTime() - startNs > START_NS) {
                List<String> lines = Files.readAllLines(log);
                throw new IOException("Kafka does not start: "
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size())));
            }
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(HOST, port), CONNECT_MS);
                return;
            } catch (IOException e) {
                Work.pause(LOOK_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Returns the broker's address as Kafka's clients take it. */
    public String address() {
        return HOST + ":" + port;
    }

    /** Returns the process's id; 0 if it has ended. */
    public long pid() {
        return process.isAlive() ? process.pid() : 0;
    }

    /** Ends the process at once, as a crash would. */
    public void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(END_S, TimeUnit.SECONDS)) {
                kill();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
