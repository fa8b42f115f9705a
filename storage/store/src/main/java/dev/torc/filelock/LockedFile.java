package dev.torc.filelock;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An open file that is locked against other processes, and against other owners in this process.
 *
 * <p>A process loses its lock when it closes any descriptor of the file. So this class refuses a second owner in this
 * process before it opens the file, and no other code may open and close a locked file.
 */
public final class LockedFile implements Closeable {
    /** The files that this process has locked, by their {@link #identity}. The class's monitor guards the map. */
    private static final Map<Object, LockedFile> LOCKED = new HashMap<>();

    private final Path path;
    private final Object identity;
    private final FileChannel channel;

    private LockedFile(Path path, Object identity, FileChannel channel) {
        this.path = path;
        this.identity = identity;
        this.channel = channel;
    }

    /**
     * Opens and locks a file, as {@link FileChannel#open} would. Without the option {@code WRITE}, readers in other
     * processes may lock it too.
     *
     * @return null if the file has another owner
     */
    public static synchronized @Nullable LockedFile tryOpen(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        if (LOCKED.containsKey(identity(path))) {
            return null;
        }
        FileChannel channel = FileChannel.open(path, options, attributes);
        LockedFile file = null;
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, !options.contains(StandardOpenOption.WRITE)) != null
                    && identity(path) instanceof Object identity) {
                file = new LockedFile(path, identity, channel);
                LOCKED.put(identity, file);
            }
            return file;
        } finally {
            if (file == null) {
                channel.close();
            }
        }
    }

    /** Returns a value that is equal for all names of one file, or null if there is no such file. */
    private static @Nullable Object identity(Path path) throws IOException {
        try {
            Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
            return key == null ? path.toRealPath() : key; // some file systems have no keys
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Returns the open file. Only {@link #close} may close it. */
    public FileChannel channel() {
        return channel;
    }

    /** Whether the name still leads to this file. If it does not, the lock keeps nobody out. */
    public boolean hasItsName() throws IOException {
        return identity.equals(identity(path));
    }

    @Override
    public void close() throws IOException {
        synchronized (LockedFile.class) {
            LOCKED.remove(identity, this);
            channel.close();
        }
    }
}
