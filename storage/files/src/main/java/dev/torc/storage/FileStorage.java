package dev.torc.storage;

import dev.torc.filelock.LockedFile;
import dev.torc.memory.PageHeap;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A directory of the file system, locked against other processes through a file named {@value #LOCK} unless it is
 * shared.
 */
public final class FileStorage implements Storage {
    /** Name of the lock file. It stays when the directory is closed, and {@link #list} leaves it out. */
    public static final String LOCK = "torc.lock";

    /**
     * The JDK's option for reads and writes that bypass the page cache, or null. Its package is not part of the Java
     * standard, so it may be missing.
     */
    private static final @Nullable OpenOption DIRECT = directOption();

    private static final long READ_AHEAD_BYTES_MIN = 8 << 20;

    /** Number of reads that a disk gets at a time during a load. */
    private static final int READS_AT_ONCE = 8;

    private final Path directory;
    private final @Nullable LockedFile lockFile;

    private FileStorage(Path directory, @Nullable LockedFile lockFile) {
        this.directory = directory;
        this.lockFile = lockFile;
    }

    /**
     * Opens a directory, and creates it if it is missing. Its parent must exist: a missing parent may be a disk that is
     * not mounted.
     *
     * @throws DirectoryInUseException if this process or another one has opened it already
     */
    public static FileStorage open(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory);
        }
        return locked(directory, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    /**
     * Opens an existing directory for reading and changes nothing in it. Nobody can {@link #open} the directory
     * meanwhile.
     *
     * @throws DirectoryInUseException if this process or another one has opened it for writing
     */
    public static FileStorage openForReading(Path directory) throws IOException {
        // Without a lock file, no storage has ever opened this directory.
        return Files.exists(directory.resolve(LOCK))
                ? locked(directory, Set.of(StandardOpenOption.READ))
                : openShared(directory);
    }

    private static FileStorage locked(Path directory, Set<StandardOpenOption> options) throws IOException {
        LockedFile lockFile = LockedFile.tryOpen(directory.resolve(LOCK), options);
        if (lockFile == null) {
            throw new DirectoryInUseException(directory.toString());
        }
        return new FileStorage(directory, lockFile);
    }

    /** Opens an existing directory without a lock. Only for files whose names no other process uses. */
    public static FileStorage openShared(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw Files.exists(directory)
                    ? new NotDirectoryException(directory.toString())
                    : new NoSuchFileException(directory.toString(), null, "no such directory");
        }
        return new FileStorage(directory, null);
    }

    /** Adds the reason to the JDK's most frequent exceptions, whose message is only the file's name. */
    private static IOException explained(FileSystemException e) {
        return switch (e) {
            case NoSuchFileException _ -> new NoSuchFileException(e.getFile(), null, "no such file or directory");
            case AccessDeniedException _ -> new AccessDeniedException(e.getFile(), null, "permission denied");
            default -> e;
        };
    }

    /**
     * Fails if the directory's name now leads to another directory: new files there would be separated from the
     * existing ones.
     */
    private void requireSameDirectory() throws IOException {
        if (lockFile != null && !lockFile.hasItsName()) {
            throw new IOException("directory '" + directory + "' was removed or replaced (its " + LOCK + " is gone)");
        }
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.equals(LOCK))
                    .sorted()
                    .toList();
        } catch (FileSystemException e) {
            throw explained(e);
        }
    }

    @Override
    public StorageFile create(String name) throws IOException {
        requireSameDirectory();
        return open(name, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private ChannelFile open(String name, OpenOption... options) throws IOException {
        try {
            return new ChannelFile(FileChannel.open(directory.resolve(name), options));
        } catch (FileSystemException e) {
            throw explained(e);
        }
    }

    @Override
    public StorageFile createDirect(String name, long buffer, int bufferBytes) throws IOException {
        Path path = directory.resolve(name);
        ChannelFile plain = (ChannelFile) create(name);
        try {
            if (DIRECT != null && BLOCK % Files.getFileStore(path).getBlockSize() == 0) {
                FileChannel direct = FileChannel.open(path, StandardOpenOption.WRITE, DIRECT);
                DirectFile file = new DirectFile(direct, plain, buffer, bufferBytes);
                if (file.works()) {
                    return file;
                }
                direct.close();
            }
        } catch (IOException | UnsupportedOperationException e) {
            // Some file systems cannot write directly, and some of them say so only when asked.
        }
        return plain;
    }

    private static @Nullable OpenOption directOption() {
        try {
            Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
            return (OpenOption) options.getField("DIRECT").get(null);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    @Override
    public StorageFile open(String name) throws IOException {
        return open(name, StandardOpenOption.READ);
    }

    @Override
    public StorageFile openToLoad(String name, PageHeap pages) throws IOException {
        StorageFile plain = open(name);
        try {
            long size = plain.size();
            if (DIRECT == null || size < READ_AHEAD_BYTES_MIN) {
                return plain;
            }
            UncachedPieces disk = new UncachedPieces(directory.resolve(name), DIRECT);
            ExecutorService threads = Executors.newFixedThreadPool(
                    READS_AT_ONCE,
                    Thread.ofPlatform().name("torc-read-", 1).daemon().factory());
            int behind = Math.clamp(2L * Runtime.getRuntime().availableProcessors(), 4, 128);
            return new ReadAheadFile(plain, size, disk, threads, pages, behind);
        } catch (IOException | UnsupportedOperationException e) {
            return plain; // some file systems cannot be read directly
        }
    }

    @Override
    public long size(String name) throws IOException {
        return Files.size(directory.resolve(name));
    }

    @Override
    public long modifiedMs(String name) throws IOException {
        return Files.getLastModifiedTime(directory.resolve(name)).toMillis();
    }

    @Override
    public void truncate(String name, long size) throws IOException {
        try (FileChannel channel = FileChannel.open(directory.resolve(name), StandardOpenOption.WRITE)) {
            channel.truncate(size);
            channel.force(true);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(
                directory.resolve(from),
                directory.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void link(String name, String second) throws IOException {
        Path link = directory.resolve(second);
        try {
            Files.createLink(link, directory.resolve(name).toRealPath());
        } catch (UnsupportedOperationException | FileSystemException e) {
            if (Files.exists(link)) {
                throw new FileAlreadyExistsException(link.toString());
            }
            Path unfinished = directory.resolve(second + ".tmp");
            try {
                Files.copy(directory.resolve(name), unfinished, StandardCopyOption.REPLACE_EXISTING);
                sync(unfinished);
                Files.move(unfinished, link, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException failure) {
                Files.deleteIfExists(unfinished);
                throw failure;
            }
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(directory.resolve(name));
    }

    @Override
    public void syncDirectory() throws IOException {
        sync(directory);
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public String location() {
        return directory.toString();
    }

    @Override
    public void close() throws IOException {
        if (lockFile != null) {
            lockFile.close();
        }
    }
}
