package dev.torc.interleavings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the lock-free code of our own with jcstress: it runs two threads against each other some million times, in each
 * way of compiling them. {@code -Dtorc.jcstress.mode=default} (or {@code tough}) plays for longer.
 */
@Large
class InterleavingsTest {
    private static final String MODE = System.getProperty("torc.jcstress.mode", "quick");

    /** The short form compiles both threads alike. The long forms also try each pair of compilers. */
    private static final boolean IS_SHORT = MODE.equals("quick");

    private static final String FLAGS = "--enable-native-access=ALL-UNNAMED -XX:+UseSerialGC";

    @Test
    void noInterleavingBreaksLockRingOrMailbox(@TempDir Path directory) throws Exception {
        Process jcstress = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        "org.openjdk.jcstress.Main",
                        "-m",
                        MODE,
                        "-iters",
                        IS_SHORT ? "2" : "5",
                        "-sc",
                        Boolean.toString(!IS_SHORT),
                        "-t",
                        "dev.torc",
                        "-jvmArgs",
                        FLAGS))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(jcstress.getInputStream().readAllBytes(), UTF_8);

        assertThat(jcstress.waitFor()).as(output).isZero();
        assertThat(output).contains("3 matching test results");
    }
}
