package dev.torc.storage;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates or replaces a file, so that a crash or power failure leaves all of its old content or all of the new. */
public final class WholeFile {
    /** Ends the name of a file that is being written, or was when its writer failed. */
    private static final String UNFINISHED = ".part";

    /** Writes a file's bytes, and leaves the stream open. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private WholeFile() {}

    public static void write(Path file, byte[] content) throws IOException {
        replace(file, out -> out.write(content));
    }

    /** Writes a file that only its owner may read. */
    public static void writePrivate(Path file, Content content) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            replace(file, content, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            replace(file, content);
        }
    }

    private static void replace(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + UNFINISHED);
        Files.deleteIfExists(draft);
        writeThrough(draft, file, content, attributes);
    }

    /** Writes a draft, which must not exist yet, and gives it the file's name. A failure may leave the draft. */
    public static void writeThrough(Path draft, Path file, Content content, FileAttribute<?>... attributes)
            throws IOException {
        try (FileChannel channel = FileChannel.open(draft, Set.of(WRITE, CREATE_NEW), attributes)) {
            content.writeTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        syncName(file);
    }

    /** Makes a file's new name outlive a power failure. */
    public static void syncName(Path file) throws IOException {
        try (FileChannel names = FileChannel.open(file.resolveSibling("."))) {
            names.force(true);
        }
    }
}
