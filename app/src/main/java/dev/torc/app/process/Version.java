package dev.torc.app.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The version of this build, from the jar's manifest. */
public final class Version {
    private static final String COMMIT = readCommit();

    private Version() {}

    /**
     * Returns the commit that was built, with {@code -dirty} if it had local changes, or {@code unknown} without git.
     */
    public static String commit() {
        return COMMIT;
    }

    private static String readCommit() {
        try (InputStream file = Version.class.getResourceAsStream("commit.txt")) {
            return file == null ? "unknown" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the version, or {@code development} if the classes are not in a jar. */
    public static String current() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
