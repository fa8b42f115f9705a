package dev.torc.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds a way to start a server, in this order: the launcher in {@code TORC_HOME} (an unpacked archive or a checkout),
 * the jar that the system property {@code torc.server.jar} names, the artifact {@code torc-test-server}, {@code torc}
 * on the PATH, and the artifact {@code torc-app} on the tests' class path.
 */
final class ServerCommand {

    private ServerCommand() {}

    static List<String> find() {
        String home = System.getProperty("torc.home", System.getenv("TORC_HOME"));
        if (home != null) {
            return List.of(Path.of(home, "torc").toString());
        }

        String jar = System.getProperty("torc.server.jar");
        Path found = jar != null ? Path.of(jar) : BundledServer.jar();
        if (found != null) {
            return command("-jar", found.toString());
        }
        String path = System.getenv("PATH");
        for (String folder : path == null ? new String[0] : path.split(File.pathSeparator, -1)) {
            if (!folder.isEmpty() && Files.isExecutable(Path.of(folder, "torc"))) {
                return List.of(Path.of(folder, "torc").toString());
            }
        }
        if (!isOnClassPath()) {
            throw new IllegalStateException(
                    "There is no Torc server to start. Add dev.torc:torc-test-server to the test dependencies, or set TORC_HOME to an unpacked Torc archive");
        }
        return command(
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "dev.torc.app.Main");
    }

    private static List<String> command(String... program) {
        List<String> line = new ArrayList<>(List.of(
                JavaHomes.java(),
                "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:-UseG1GC", // JAVA_TOOL_OPTIONS may name another collector
                "-XX:-UseParallelGC",
                "-XX:-UseShenandoahGC",
                "-XX:-UseZGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m"));
        line.addAll(List.of(program));
        return line;
    }

    private static boolean isOnClassPath() {
        return ServerCommand.class.getClassLoader().getResource("dev/torc/app/Main.class") != null;
    }

    static List<String> line(List<String> command, int port, Path directory, String... settings) {
        List<String> line = new ArrayList<>(command);
        line.addAll(List.of("server", "--bind", "127.0.0.1", "--port", Integer.toString(port)));
        line.addAll(List.of("--dir", directory.toString(), "--maxmemory", "100mb", "--save", "", "--event-loops", "1"));
        line.addAll(List.of(settings));
        return line;
    }

    /** Returns a builder for a process that stops when this JVM is gone, and spends no CPU time on a JIT warm-up. */
    static ProcessBuilder process(List<String> line) {
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().put("TORC_SUPERVISED", "yes");
        builder.environment().put("TORC_REHEARSAL", "no");
        return builder;
    }
}
