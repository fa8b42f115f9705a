package dev.torc.acceptance.crash;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.launcher.Launcher;
import dev.torc.commands.call.ServerState;
import dev.torc.peers.TestProcess;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import dev.torc.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Starts the servers of the crash tests: processes to be killed, and servers in this JVM whose disk can fail. */
final class CrashServers {
    /** The servers live for seconds, so the optimizing compiler would only cost time. */
    private static final String FIRST_COMPILER = "-XX:TieredStopAtLevel=1";

    private CrashServers() {}

    /** Starts {@code ./torc server}, and waits until it has loaded its data. */
    static TestProcess start(Path directory, Path log, List<String> settings) throws IOException {
        return start(directory, log, settings, FIRST_COMPILER);
    }

    static TestProcess start(Path directory, Path log, List<String> settings, String jvmFlags) throws IOException {
        return serving(launch(launcher(jvmFlags), directory, log, settings));
    }

    static TestProcess serving(TestProcess server) {
        server.awaitServing();
        return server;
    }

    /** Starts the classes under test, so that nothing has to be built for the launcher. Does not wait. */
    static TestProcess withoutLauncher(Path directory, Path log, List<String> settings) throws IOException {
        return launch(Build.TODAY.command(List.of()), directory, log, settings);
    }

    /** Starts {@code ./torc server}, and does not wait. */
    static TestProcess launch(Path directory, Path log, List<String> settings) throws IOException {
        return launch(launcher(FIRST_COMPILER), directory, log, settings);
    }

    private static TestProcess launch(ProcessBuilder torc, Path directory, Path log, List<String> settings)
            throws IOException {
        TestProcess server = new TestProcess(log);
        List<String> line = torc.command();
        line.addAll(List.of("server", "--bind", TestProcess.HOST, "--port", Integer.toString(server.port)));
        line.addAll(List.of("--dir", directory.toString(), "--event-loops", "2", "--enable-debug-command", "yes"));
        line.addAll(settings);
        server.execute(torc);
        return server;
    }

    private static ProcessBuilder launcher(String jvmFlags) {
        ProcessBuilder launcher = Launcher.prepare(List.of());
        launcher.environment().put("TORC_JAVA_OPTS", jvmFlags);
        return launcher;
    }

    /**
     * Starts a server in this JVM.
     *
     * @param directory exists, and stays empty because the files are on the disk
     * @param clockMs how far the server's wall clock is ahead of the system's
     */
    static RunningServer onDisk(Path directory, Disk disk, long clockMs, String... lines) throws IOException {
        return RunningServer.plain(directory, new Around(disk, clockMs), "event-loops 2", String.join("\n", lines));
    }

    private record Around(Disk disk, long clockMs) implements TorcServer.Surroundings {
        @Override
        public Storage openStorage(Path directory, boolean alone) {
            return disk.open(directory);
        }

        @Override
        public ServerState.World world() {
            return new ShiftedWorld(clockMs);
        }
    }

    private record ShiftedWorld(long clockMs) implements ServerState.World {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis() + clockMs;
        }

        @Override
        public long random() {
            return ThreadLocalRandom.current().nextLong();
        }
    }
}
