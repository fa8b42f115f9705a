package dev.torc.follow.debezium;

import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A Kafka Connect process with Debezium's connectors. */
final class KafkaConnect implements AutoCloseable {
    private static final Path JARS = Path.of("../../.torc/debezium").toAbsolutePath();

    private final Process process;
    private final Path log;

    /** @param connectors the properties of each. A later line replaces an earlier one of its name */
    KafkaConnect(String broker, Path folder, String... connectors) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                JARS.resolve("*").toString(),
                "org.apache.kafka.connect.cli.ConnectStandalone"));
        command.add(Files.writeString(folder.resolve("worker"), """
                        bootstrap.servers=%s
                        listeners=http://127.0.0.1:%d
                        plugin.discovery=service_load
                        offset.storage.file.filename=offsets
                        key.converter=org.apache.kafka.connect.storage.StringConverter
                        value.converter=org.apache.kafka.connect.storage.StringConverter
                        """.formatted(broker, FreePort.find()))
                .toString());
        for (int i = 0; i < connectors.length; i++) {
            String name = "connector-" + i;
            command.add(Files.writeString(folder.resolve(name), "name=" + name + "\n" + connectors[i])
                    .toString());
        }
        log = folder.resolve("connect.log");
        process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    static void require() {
        Programs.require(Files.isDirectory(JARS), "Debezium is not installed (scripts/install-programs)");
    }

    /** Returns the errors in its log. */
    String errors() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("ERROR") || line.contains("Exception"))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
