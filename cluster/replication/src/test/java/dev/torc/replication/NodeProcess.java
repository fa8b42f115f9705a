package dev.torc.replication;

import dev.torc.peers.TestProcess;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A server process that can be killed and restarted. */
final class NodeProcess extends TestProcess {
    private final Path home;
    private final List<String> lines;

    NodeProcess(Path directory, String name, String... lines) throws IOException {
        super(directory.resolve(name + ".log"));
        home = Files.createDirectories(directory.resolve(name));
        this.lines = List.of(lines);
        start();
    }

    /** Runs the server. The arguments are its directory, followed by lines of redis.conf. */
    public static void main(String[] arguments) throws Exception {
        String[] lines = Arrays.copyOfRange(arguments, 1, arguments.length);
        TorcServer server = RunningServer.create(Path.of(arguments[0]), new Node.WithReplication(), lines);
        server.start();
        server.awaitEnd();
    }

    void start(String... more) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.startsWith("--") || flag.startsWith("-XX"))
                .forEach(command::add);
        command.addAll(List.of("-Xmx256m", "-cp", System.getProperty("java.class.path"), NodeProcess.class.getName()));
        command.addAll(List.of(home.toString(), "port " + port, "repl-timeout 20"));
        command.addAll(lines);
        command.addAll(Arrays.asList(more));
        execute(new ProcessBuilder(command));
        awaitServing();
    }

    TestClient newClient() throws IOException {
        return new TestClient(port);
    }

    String ask(String command) throws IOException {
        try (TestClient client = newClient()) {
            return client.ask(command);
        }
    }

    boolean hasStoredItsReplicas() {
        return Files.exists(home.resolve("replicas-" + port));
    }
}
