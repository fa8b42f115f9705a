package dev.torc.runner;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JVM that runs classes of one lane, one after another. */
final class TestJvm {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    private final Path scratch = Files.createTempDirectory("torc-test");
    private final Path socket = scratch.resolve("socket");
    private final Path outputFile = scratch.resolve("output");
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Lane lane;
    private final Size size;
    private final Process process;
    private final InputStream output;
    private @Nullable SocketChannel worker;
    private long cpuMs;

    TestJvm(Options options, Lane lane) throws IOException {
        this.lane = lane;
        TestModule module = lane.module();
        size = module.isLarge() ? Size.ALL : options.size();
        listener.bind(UnixDomainSocketAddress.of(socket));
        ProcessBuilder builder = new ProcessBuilder(command(options))
                .directory(module.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(outputFile.toFile());
        // Servers that tests start inherit the checked mode, and skip their JIT warm-up.
        builder.environment().put("TORC_CHECKED", "true");
        builder.environment().put("TORC_REHEARSAL", "no");
        process = builder.start();
        process.onExit().thenRun(this::stopListening);
        output = Files.newInputStream(outputFile);
    }

    private List<String> command(Options options) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + options.root().resolve("tests/jvm.options"));
        command.add("-XX:TieredStopAtLevel=" + lane.compiler());
        lane.module().properties().forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(options.jvmFlags());
        String classPath = lane.module().classPath() + File.pathSeparator + System.getProperty("java.class.path");
        command.addAll(List.of("-cp", classPath, "dev.torc.runner.Worker", socket.toString()));
        return command;
    }

    Lane lane() {
        return lane;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the JVM's standard output and error. Each read continues where the last one ended. */
    InputStream output() {
        return output;
    }

    /** Runs a class. If the JVM dies meanwhile, the class has failed. */
    Result run(Job job) throws InterruptedException {
        long startNs = System.nanoTime();
        Outcome outcome;
        try {
            if (worker == null) {
                worker = listener.accept();
            }
            Messages.send(worker, new Worker.Request(job.className(), job.methods(), size.tags));
            outcome = (Outcome) Messages.receive(worker);
        } catch (IOException _) {
            String failure = "its JVM exited with code " + awaitExit() + "; the log has the JVM's output";
            outcome = new Outcome(0, List.of(failure), List.of(), 0);
        }
        long cpuBeforeMs = cpuMs;
        cpuMs = CpuTime.ofTreeMs(process.toHandle());
        return new Result(job, outcome, (System.nanoTime() - startNs) / 1_000_000, Math.max(0, cpuMs - cpuBeforeMs));
    }

    /** Lets the JVM run its shutdown hooks and exit, then kills any process that it has left behind. */
    void stop() throws IOException, InterruptedException {
        try (SocketChannel channel = worker;
                output) {
            List<ProcessHandle> children = process.descendants().toList();
            if (channel != null && process.isAlive()) {
                Messages.send(channel, "exit");
            }
            awaitExit();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        for (Path file : List.of(socket, outputFile, scratch)) {
            Files.deleteIfExists(file);
        }
    }

    private int awaitExit() throws InterruptedException {
        if (!process.waitFor(EXIT_TIMEOUT)) {
            process.destroyForcibly();
        }
        return process.waitFor();
    }

    /** Ends the wait for a JVM that died before it connected. */
    private void stopListening() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
