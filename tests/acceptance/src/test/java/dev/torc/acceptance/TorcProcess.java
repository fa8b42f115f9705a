package dev.torc.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Directories;
import dev.torc.peers.Patience;
import dev.torc.peers.TestProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A server, manager, proxy or tool. It keeps its directory and port over restarts, also with another version. */
public final class TorcProcess extends TestProcess {
    public final Path folder;
    private final List<String> arguments = new ArrayList<>();
    private List<String> jvmFlags = List.of();

    /** Creates a process with a directory and a log in {@code home}. It does not run yet. */
    public TorcProcess(Path home, String name) throws IOException {
        this(home.resolve(name + ".log"), Files.createDirectories(home.resolve(name)));
    }

    private TorcProcess(Path log, Path folder) {
        super(log);
        this.folder = folder;
    }

    /** Creates a server with a journal, which does not run yet. */
    public static TorcProcess server(Path home, String name, String... settings) throws IOException {
        TorcProcess server = new TorcProcess(home, name);
        return server.with("server", "--bind", HOST, "--port", Integer.toString(server.port))
                .with("--dir", server.folder.toString(), "--maxmemory", "100mb", "--event-loops", "1")
                .with("--admin-port", "0", "--appendonly", "yes", "--save", "")
                .with(settings);
    }

    /** Starts today's version with a complete command line, and does not wait. */
    public static TorcProcess launched(Path log, List<String> arguments) throws IOException {
        TorcProcess process = new TorcProcess(log, log.getParent());
        process.restart(arguments);
        return process;
    }

    /** Runs a command to its end, and fails if it does. */
    public static void run(Path home, Build build, String... arguments) throws Exception {
        try (TorcProcess tool = new TorcProcess(home, "tool").with(arguments)) {
            tool.launch(build);
            assertThat(tool.awaitExit()).as(tool.log()).isZero();
        }
    }

    /** Waits for a state of processes. An exception counts as "not yet". */
    public static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(Patience.FOR_PROCESSES)
                .pollInterval(50, TimeUnit.MILLISECONDS)
                .ignoreExceptions();
    }

    /** Adds arguments for every later start. */
    public TorcProcess with(String... more) {
        arguments.addAll(List.of(more));
        return this;
    }

    public TorcProcess withJvmFlags(List<String> flags) {
        jvmFlags = flags;
        return this;
    }

    /** Kills the process, and starts today's version with further arguments for this start. Does not wait. */
    public void restart(List<String> more) throws IOException {
        restart(Build.TODAY, more);
    }

    public void restart(Build build, List<String> more) throws IOException {
        ProcessBuilder command = build.command(jvmFlags);
        command.command().addAll(arguments);
        command.command().addAll(more);
        execute(command);
    }

    /** Like {@link #restart}, with clocks in libfaketime's notation. */
    public void restartWithClock(String clock) throws IOException {
        // The faketime program would fork, so that signals miss the server.
        Process library = new ProcessBuilder("faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD").start();
        ProcessBuilder command = Build.TODAY.command(jvmFlags);
        command.command().addAll(arguments);
        command.environment()
                .put("LD_PRELOAD", new String(library.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        command.environment().put("FAKETIME", clock);
        command.environment().put("FAKETIME_FORCE_MONOTONIC_FIX", "1"); // or else timed waits never end
        execute(command);
    }

    /** Stops the process gracefully, and starts a version. Does not wait. */
    public void launch(Build build, String... more) throws IOException, InterruptedException {
        stop();
        restart(build, List.of(more));
    }

    /** Like {@link #launch}, and waits until clients are served. */
    public TorcProcess start(Build build, String... more) throws IOException, InterruptedException {
        launch(build, more);
        awaitServing();
        return this;
    }

    /** Stops the server and deletes its journal, as a downgrade requires. */
    public void dropJournal() throws IOException, InterruptedException {
        stop();
        Directories.delete(folder.resolve("appendonlydir"));
    }
}
