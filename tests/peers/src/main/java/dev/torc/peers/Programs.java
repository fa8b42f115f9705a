package dev.torc.peers;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;

/** Checks for programs that tests start, and that a machine may lack. */
public final class Programs {
    private Programs() {}

    /** Requires a program of Debian's on the PATH. */
    public static void require(String program, String debianPackage) {
        require(isInstalled(program), program + " is not installed (Debian's package " + debianPackage + ")");
    }

    /** Requires a program of conda-forge's on the PATH. */
    public static void requireFromConda(String program, String condaPackage) {
        require(isInstalled(program), program + " is not installed (conda-forge's package " + condaPackage + ")");
    }

    /** Requires a file of Debian's, such as a library. */
    public static void require(Path file, String debianPackage) {
        require(Files.isReadable(file), file + " is not installed (Debian's package " + debianPackage + ")");
    }

    /**
     * Skips the calling test if something that it needs is not there.
     *
     * @param lack says what is missing, and where to get it
     * @throws IllegalStateException instead of skipping in continuous integration, which sets {@code CI=true}; and in
     *     each quick run, which must pass with a JDK alone
     */
    public static void require(boolean present, String lack) {
        if (Boolean.getBoolean("torc.quick")) {
            throw new IllegalStateException("mark this test @Large, since it is skipped where " + lack);
        }
        if (!present && Boolean.parseBoolean(System.getenv("CI"))) {
            throw new IllegalStateException(lack + "; with CI=true no test is skipped for that");
        }
        Assumptions.assumeTrue(present, lack);
    }

    private static boolean isInstalled(String program) {
        String path = Objects.requireNonNull(System.getenv("PATH"));
        return Arrays.stream(path.split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
