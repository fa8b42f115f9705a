package dev.torc.acceptance.failover;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Signals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One process of a cluster, run from the test's class path, which can be killed, stopped and started again. */
final class TorcJvm implements AutoCloseable {
    private static final List<String> FLAGS = List.of("-Xmx96m", "-Xss512k");

    /** Runs what {@code ./torc} has built, which starts with less work; for long runs. */
    private static final boolean AS_BUILT = Boolean.getBoolean("torc.built");

    private final Path log;
    private final List<String> flags;
    private Process process;

    TorcJvm(Path log, List<String> arguments) throws IOException {
        this(log, List.of(), arguments);
    }

    /**
     * Starts it.
     *
     * @param log what it says goes there
     * @param flags for the JVM
     */
    TorcJvm(Path log, List<String> flags, List<String> arguments) throws IOException {
        this.log = log;
        this.flags = flags;
        process = launch(arguments);
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    private Process launch(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (AS_BUILT) {
            command.add(Project.ROOT.resolve("torc").toString());
        } else {
            command.addAll(TestedTorc.command(
                    Stream.concat(FLAGS.stream(), flags.stream()).toList()));
        }
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("TORC_NO_BUILD", "1");
        builder.environment().put("TORC_JAVA_OPTS", String.join(" ", flags));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /** Starts it anew; the last process has ended. */
    void start(List<String> arguments) throws IOException {
        kill();
        process = launch(arguments);
    }

    long pid() {
        return process.pid();
    }

    boolean isRunning() {
        return process.isAlive();
    }

    /** kill -9; returns when it has taken effect. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** SIGSTOP: the process stands still, its connections stay open. */
    void pause() throws Exception {
        signal("STOP");
    }

    /** SIGCONT; if it was killed meanwhile, there is nothing to do. */
    void resume() throws Exception {
        if (process.isAlive()) {
            signal("CONT");
        }
    }

    private void signal(String name) throws Exception {
        Signals.send(name, process.pid());
    }

    @Override
    public void close() {
        kill();
    }
}
