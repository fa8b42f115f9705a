package dev.torc.tier;

import dev.torc.filelock.LockedFile;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file with reserved space on an SSD. Reads and writes bypass the system's page cache where the file system allows
 * it. The file is locked, so two servers never share it.
 *
 * <p>It calls the system's functions itself. Java would close the file for all threads when one of them is interrupted.
 */
public final class FileDrive implements Drive {
    /** Name of the file. */
    public static final String NAME = "values.torc";

    private static final int READ_WRITE = 2;

    /** Error number of a call that a signal has interrupted. */
    private static final int INTERRUPTED = 4;

    /** Flag of Linux for direct access. On other systems it has no meaning and is left out. */
    private static final int DIRECT = !Platform.HAS_LINUX_CALLS ? 0 : Platform.IS_ARM_64 ? 0x10000 : 0x4000;

    private static final MemorySegment PREAD = NativeCall.function("pread");
    private static final MemorySegment PWRITE = NativeCall.function("pwrite");

    private final LockedFile file;
    private final int descriptor;

    /**
     * Descriptor for direct access, or -1. It stays open even if it does not work: closing any descriptor of a file
     * drops the process's lock on it.
     */
    private final int directDescriptor;

    private final boolean direct;
    private final long bytes;
    private final long droppedBytes;
    private final boolean reserved;

    private FileDrive(LockedFile file, Path path, long bytes, long droppedBytes) throws IOException {
        this.file = file;
        this.bytes = bytes;
        this.droppedBytes = droppedBytes;
        this.directDescriptor = DIRECT == 0 ? -1 : open(path, READ_WRITE | DIRECT);
        this.direct = directDescriptor >= 0 && works(directDescriptor);
        this.descriptor = direct ? directDescriptor : open(path, READ_WRITE);
        if (descriptor < 0) {
            throw new IOException("'" + path + "' cannot be opened");
        }
        this.reserved = reserve();
        if (!reserved) {
            file.channel().write(ByteBuffer.allocate(1), bytes - 1);
        }
    }

    /**
     * Makes the file anew and reserves its space.
     *
     * @param directory existing directory
     * @param bytes size of the file, a multiple of {@link Drive#BLOCK}
     * @throws IOException if the directory is missing, in use or too small; the message says what to do
     */
    public static FileDrive open(Path directory, long bytes) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NotDirectoryException("'" + directory + "' (expected: an existing directory on an SSD)");
        }
        Path path = directory.resolve(NAME);
        LockedFile file = LockedFile.tryOpen(
                path,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        if (file == null) {
            throw new IOException("'" + path + "' is in use by another server (expected: a directory for each server)");
        }
        try {
            long dropped = file.channel().size();
            file.channel().truncate(0);
            long free = Files.getFileStore(path).getUsableSpace();
            if (free < bytes) {
                throw new IOException("'" + directory + "' has " + free + " free bytes (expected: at least " + bytes
                        + ", or a smaller ssd-size)");
            }
            return new FileDrive(file, path, bytes, dropped);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static int open(Path path, int flags) {
        try (Arena arena = Arena.ofConfined()) {
            long name = arena.allocateFrom(path.toString()).address();
            return (int) NativeCall.callWithoutErrno(NativeCall.function("open"), name, flags, 0, 0, 0);
        }
    }

    /** Tries a write and a read. Some file systems open a file for direct access and then refuse it. */
    private static boolean works(int opened) {
        try (Arena arena = Arena.ofConfined()) {
            long block = arena.allocate(BLOCK, BLOCK).address();
            Memory.fill(block, BLOCK, 0);
            move(PWRITE, opened, block, BLOCK, 0);
            move(PREAD, opened, block, BLOCK, 0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void close(int descriptor) {
        NativeCall.callWithoutErrno(NativeCall.function("close"), descriptor, 0, 0, 0, 0);
    }

    /** Reserves the file's space. Otherwise other files could take it, or this one could take theirs. */
    private boolean reserve() {
        MemorySegment fallocate = NativeCall.functionIfPresent("fallocate");
        return Platform.HAS_LINUX_CALLS
                && !fallocate.equals(MemorySegment.NULL)
                && (int) NativeCall.callWithoutErrno(fallocate, descriptor, 0, 0, bytes, 0) == 0;
    }

    /** Whether reads and writes bypass the system's page cache. */
    public boolean isDirect() {
        return direct;
    }

    /** Whether the file system has reserved the space. */
    public boolean isReserved() {
        return reserved;
    }

    /** Returns the size of the file that an earlier process has left and {@link #open} has emptied. */
    public long droppedBytes() {
        return droppedBytes;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void read(long offset, long address, int length) throws IOException {
        move(PREAD, descriptor, address, length, offset);
    }

    @Override
    public @Nullable ReadQueue openQueue(int signal) {
        return direct ? LinuxReadQueue.open(descriptor, signal) : null;
    }

    @Override
    public void write(long offset, long address, int length) throws IOException {
        move(PWRITE, descriptor, address, length, offset);
    }

    /** Reads or writes all of a range. */
    private static void move(MemorySegment how, int descriptor, long address, int length, long offset)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(ValueLayout.JAVA_INT);
            long done = 0;
            while (done < length) {
                long moved =
                        NativeCall.call(how, errno, descriptor, address + done, length - done, offset + done, 0, 0);
                if (moved < 0 && errno.get(ValueLayout.JAVA_INT, 0) == INTERRUPTED) {
                    continue;
                }
                if (moved <= 0) {
                    throw new IOException(
                            (how.equals(PREAD) ? "reading " : "writing ") + length + " bytes at " + offset + " failed"
                                    + (moved == 0
                                            ? ": the file ends before"
                                            : ", error " + errno.get(ValueLayout.JAVA_INT, 0)));
                }
                done += moved;
            }
        }
    }

    @Override
    public void close() throws IOException {
        close(descriptor);
        if (!direct && directDescriptor >= 0) {
            close(directDescriptor);
        }
        file.close();
    }
}
