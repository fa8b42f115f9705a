package dev.torc.server;

import dev.torc.filelock.LockedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * The folder of a cluster's node, which belongs to one process at a time: another one would write its snapshot over the
 * node's. Other servers may share a folder, as with Redis.
 */
public final class NodeFolder implements AutoCloseable {
    /** In every node's folder; the process that uses the folder has locked it. */
    public static final String ID_FILE = "cluster-node-id";

    private final LockedFile locked;

    private NodeFolder(LockedFile locked) {
        this.locked = locked;
    }

    /**
     * Takes the folder until {@link #close}. Its {@link #ID_FILE} must be there, and is not to be read meanwhile: that
     * would end the lock.
     *
     * @throws IOException if another process has the folder; the message says what to do
     */
    public static NodeFolder take(Path directory) throws IOException {
        LockedFile file = LockedFile.tryOpen(directory.resolve(ID_FILE), Set.of(StandardOpenOption.WRITE));
        if (file != null) {
            return new NodeFolder(file);
        }
        throw new IOException("directory " + directory
                + " is in use by a running node of a cluster (expected: a separate --dir for each server)");
    }

    /** @throws IOException if a node of a cluster uses the folder */
    static void requireFree(Path directory) throws IOException {
        if (Files.exists(directory.resolve(ID_FILE))) {
            take(directory).close();
        }
    }

    @Override
    public void close() throws IOException {
        locked.close();
    }
}
