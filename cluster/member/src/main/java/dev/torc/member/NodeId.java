package dev.torc.member;

import dev.torc.server.NodeFolder;
import dev.torc.storage.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** A node's id of 40 hexadecimal digits. It is stored with the data, so a node keeps it at another address. */
final class NodeId {
    static final String FILE = NodeFolder.ID_FILE;

    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}");

    private NodeId() {}

    /**
     * Returns the id in a directory. Creates one if there is none.
     *
     * @throws IOException if the id cannot be read or written, or is invalid
     */
    static String of(Path directory, LongSupplier random) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            String id = String.format("%016x%016x", random.getAsLong(), random.getAsLong())
                    + String.format("%016x", random.getAsLong()).substring(0, 8);
            WholeFile.write(file, (id + "\n").getBytes(StandardCharsets.US_ASCII));
            return id;
        }
        String id = Files.readString(file, StandardCharsets.US_ASCII).strip();
        if (!ID.matcher(id).matches()) {
            throw new IOException(file + " (expected: 40 hexadecimal digits; delete it to join as a new node)");
        }
        return id;
    }
}
