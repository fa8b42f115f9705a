package dev.torc.manager;

import dev.torc.storage.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Detects that a manager's directory is a copy, because a copied file has another inode or creation time. A restored
 * snapshot of the whole file system looks unchanged; only the nodes can detect that.
 */
final class DirectoryIdentity {
    private static final String FILE = "identity";

    private DirectoryIdentity() {}

    /** Returns whether a directory has been copied since its identity was recorded. */
    static boolean hasChanged(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), of(directory));
    }

    static void record(Path directory) throws IOException {
        WholeFile.write(directory.resolve(FILE), of(directory));
    }

    private static byte[] of(Path directory) throws IOException {
        Path witness = directory.resolve("myid");
        return (Files.getAttribute(witness, "unix:ino") + " " + Files.getAttribute(witness, "creationTime") + "\n")
                .getBytes(StandardCharsets.US_ASCII);
    }
}
