package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.storage.WholeFile;
import dev.torc.topology.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A node's copy of the definitions, for a start while the managers are away. One file has the head, another the base.
 * Each begins with a version and a checksum, four bytes each. Not thread-safe.
 */
final class StoredEdition {
    static final String FILE = "cluster-definitions";

    private static final int HEADER = 8;

    private final Path directory;
    private final Logger log;
    private String storedBase = "";
    private boolean failed;

    StoredEdition(Path directory, Logger log) {
        this.directory = directory;
        this.log = log;
    }

    /** Returns the copy, or null if there is no readable one. */
    @Nullable Edition read() {
        if (!Files.exists(directory.resolve(FILE))) {
            return null;
        }
        try {
            byte[] file = readFile(FILE);
            Head head = Head.decode(Arrays.copyOfRange(file, HEADER, file.length));
            byte[] base = readFile(FILE + "." + head.base());
            Map<Subject, String> entries =
                    Entries.decode(new String(base, HEADER, base.length - HEADER, StandardCharsets.ISO_8859_1));
            return new Edition(ByteBuffer.wrap(file).getInt(), head, entries);
        } catch (IOException | MalformedException e) {
            log.warn("{} is ignored: {}", directory.resolve(FILE), e.toString());
            return null;
        }
    }

    private byte[] readFile(String name) throws IOException {
        byte[] file = Files.readAllBytes(directory.resolve(name));
        if (file.length < HEADER || ByteBuffer.wrap(file).getInt(Integer.BYTES) != checksum(file)) {
            throw new IOException(name + " is damaged");
        }
        return file;
    }

    private static int checksum(byte[] file) {
        CRC32C sum = new CRC32C();
        sum.update(file, 0, Integer.BYTES);
        sum.update(file, HEADER, file.length - HEADER);
        return (int) sum.getValue();
    }

    /** Replaces the copy. If that fails, deletes the old one, which would let deleted users in. */
    void write(Edition edition) {
        String base = FILE + "." + edition.head().base();
        try {
            if (!base.equals(storedBase)) {
                writeFile(
                        base, edition.version(), Entries.encode(edition.base()).getBytes(StandardCharsets.ISO_8859_1));
            }
            writeFile(FILE, edition.version(), edition.head().encode());
            if (!base.equals(storedBase)) {
                deleteBasesBut(base);
            }
            storedBase = base;
            failed = false;
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) { // a server that ends has not confirmed this edition
                giveUp(e);
            }
        }
    }

    private void giveUp(IOException cause) {
        if (!failed) {
            log.warn("{} cannot be written, so the next start needs the managers: {}", FILE, cause.toString());
        }
        failed = true;
        try {
            Files.deleteIfExists(directory.resolve(FILE));
        } catch (IOException e) {
            log.error("{} has outdated users and cannot be deleted: {}", FILE, e.toString());
        }
    }

    private void writeFile(String name, int version, byte[] content) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(HEADER + content.length);
        file.putInt(version).putInt(0).put(content);
        file.putInt(Integer.BYTES, checksum(file.array()));
        WholeFile.writePrivate(directory.resolve(name), out -> out.write(file.array())); // it has passwords' hashes
    }

    private void deleteBasesBut(String kept) throws IOException {
        try (DirectoryStream<Path> bases = Files.newDirectoryStream(directory, FILE + ".*")) {
            for (Path base : bases) {
                if (!base.endsWith(kept)) {
                    Files.delete(base);
                }
            }
        }
    }
}
