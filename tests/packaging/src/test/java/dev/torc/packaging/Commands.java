package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs programs, and finds the project. */
final class Commands {
    static final Path ROOT = root();

    private static final int PATIENCE_S = 300;

    private Commands() {}

    private static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        return Files.exists(folder.resolve("torc"))
                ? folder
                : folder.resolve("../..").normalize();
    }

    /** Returns what a program printed. Fails if it did not end with 0. */
    static String run(String... command) throws Exception {
        return run(Map.of(), List.of(command));
    }

    static String run(Map<String, String> environment, List<String> command) throws Exception {
        return run(environment, command, true);
    }

    /** Returns what a program printed. Fails if it ended with 0. */
    static String fail(List<String> command) throws Exception {
        return run(Map.of(), command, false);
    }

    private static String run(Map<String, String> environment, List<String> command, boolean succeeds)
            throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // Such variables would lead helm to a real cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("KUBE") || name.startsWith("HELM_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue() == 0)
                .as("%s ended with %d: %s", command, process.exitValue(), said)
                .isEqualTo(succeeds);
        return said;
    }

    /** Writes a program {@code torc} that runs what {@code ./torc} has built, with flags for a short life. */
    static Path launcher(Path folder) throws IOException {
        Packages.requireJars();
        Path program = Files.writeString(folder.resolve("torc"), """
                #!/bin/sh
                TORC_NO_BUILD=1 TORC_JAVA_OPTS='-XX:TieredStopAtLevel=1 -Xmx96m' exec '%s' "$@"
                """.formatted(Packages.LAUNCHER));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program;
    }
}
