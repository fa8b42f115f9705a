package dev.torc.app.up;

import dev.torc.text.Digests;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a machine remembers of its secret and password files between starts, as SHA-256 digests. Its file has the line
 * "torc-rotation 1", and then one line per component.
 *
 * @param ignored lines that 1.2.0 took for comments, and that must not become values; later versions store none
 * @param retired admin passwords that the default user may still have
 */
record RotationHistory(Rotation secrets, Rotation passwords, List<String> ignored, List<String> retired) {
    static final RotationHistory NONE = new RotationHistory(Rotation.NONE, Rotation.NONE, List.of(), List.of());
    private static final String HEADER = "torc-rotation 1";

    static Optional<RotationHistory> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        List<String> lines = TextFile.read(file).utf8().lines().toList();
        if (lines.size() != 5 || !lines.getFirst().equals(HEADER)) {
            throw new IOException(
                    file + " is damaged. Delete it, with only one value in the secret and password files");
        }
        return Optional.of(new RotationHistory(
                Rotation.decode(lines.get(1)),
                Rotation.decode(lines.get(2)),
                digests(lines.get(3)),
                digests(lines.get(4))));
    }

    private static List<String> digests(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(",", -1));
    }

    void write(Path file) throws IOException {
        UpDirectory.write(
                file,
                String.join(
                        "\n",
                        HEADER,
                        secrets.encode(),
                        passwords.encode(),
                        String.join(",", ignored),
                        String.join(",", retired)));
    }

    /** Returns the digest by which ACL rules name a password too. */
    static String digest(String text) {
        return Digests.hex("SHA-256", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the digest that stands for a secret, which is that of its admin password. */
    static String digestOfSecret(String key) {
        return key.isBlank() ? "" : digest(new Secret(key).adminPassword());
    }
}
