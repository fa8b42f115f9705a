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
    private DirectoryIdentity() {}

    /** Returns whether a directory has been copied since the last call, and records its present identity. */
    static boolean hasChanged(Path directory) throws IOException {
        Path witness = directory.resolve("myid");
        Path record = directory.resolve("identity");
        byte[] identity = (Files.getAttribute(witness, "unix:ino") + " " + Files.getAttribute(witness, "creationTime")
                        + "\n")
                .getBytes(StandardCharsets.US_ASCII);
        boolean hasChanged = Files.exists(record) && !Arrays.equals(Files.readAllBytes(record), identity);
        WholeFile.write(record, identity);
        return hasChanged;
    }
}
