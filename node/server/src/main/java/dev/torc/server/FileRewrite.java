package dev.torc.server;

import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import dev.torc.storage.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** Replaces a configuration file, which has passwords and must be whole after a crash. */
final class FileRewrite {
    private FileRewrite() {}

    /**
     * Writes a new file and gives it the name. A file that is mounted into a container cannot be renamed over, nor one
     * in a folder that is not this user's: such a file is written in place. The file keeps its group, but other users
     * lose their access, unless this user may not change its permissions.
     *
     * @param text one byte a character
     */
    static synchronized void replace(Path name, String text) throws IOException {
        Path file = Files.exists(name) ? name.toRealPath() : name; // a symbolic link stays one
        Path temporary = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid() + ".tmp");
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        PosixFileAttributes old = Files.exists(file) ? Files.readAttributes(file, PosixFileAttributes.class) : null;
        Set<PosixFilePermission> permissions = old == null ? Set.of(OWNER_READ, OWNER_WRITE) : withoutOthers(old);
        if (!permissions.contains(OWNER_WRITE) && !Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        WholeFile.Content content = out -> {
            if (old != null) {
                copyRights(old, permissions, temporary);
            }
            out.write(bytes);
        };
        try {
            // Only who may read the old file may read the new one at any time.
            WholeFile.writeThrough(temporary, file, content, PosixFilePermissions.asFileAttribute(permissions));
        } catch (FileSystemException e) {
            Files.deleteIfExists(temporary);
            if (!Files.isRegularFile(file) || !Files.isWritable(file)) {
                throw e;
            }
            restrict(file, permissions);
            writeInPlace(file, bytes);
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    private static Set<PosixFilePermission> withoutOthers(PosixFileAttributes old) {
        Set<PosixFilePermission> permissions = new HashSet<>(old.permissions());
        permissions.removeAll(PosixFilePermissions.fromString("------rwx"));
        return permissions;
    }

    private static void restrict(Path file, Set<PosixFilePermission> permissions) throws IOException {
        try {
            Files.setPosixFilePermissions(file, permissions);
        } catch (FileSystemException e) {
            // Only the owner may, and that user has chosen to let this one write.
        }
    }

    /** Gives a new file the old one's owner and group, and the permissions that the umask has taken from it. */
    private static void copyRights(PosixFileAttributes old, Set<PosixFilePermission> permissions, Path to)
            throws IOException {
        try {
            Files.setAttribute(to, "posix:group", old.group());
            Files.setPosixFilePermissions(to, permissions);
            Files.setOwner(to, old.owner());
        } catch (FileSystemException e) {
            // Only root may give a file away. If this user is not in that group either, the umask stays in force.
        }
    }

    /**
     * Writes over a file. Empty lines cover the rest of a longer old text until the file is cut, so that no old line
     * counts again after a crash. If the disk is full, the old text comes back.
     */
    private static void writeInPlace(Path file, byte[] text) throws IOException {
        byte[] old = Files.readAllBytes(file);
        byte[] covering = Arrays.copyOf(text, Math.max(text.length, old.length));
        Arrays.fill(covering, text.length, covering.length, (byte) '\n');
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            try {
                write(channel, covering, text.length);
            } catch (IOException e) {
                write(channel, old, old.length);
                throw e;
            }
        }
    }

    private static void write(FileChannel channel, byte[] bytes, int length) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            channel.write(rest, rest.position());
        }
        channel.truncate(length);
        channel.force(true);
    }
}
