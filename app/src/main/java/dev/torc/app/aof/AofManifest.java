package dev.torc.app.aof;

import dev.torc.protocol.text.QuotedWords;
import dev.torc.storage.FileNames;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The list of files in a multi-part AOF, which Redis 7 and later keep in {@code appendonlydir}. */
final class AofManifest {
    private AofManifest() {}

    /** Returns a directory's base and incremental files in the order in which they load. */
    static List<Path> parts(Path directory) throws IOException {
        Path manifest = find(directory);
        List<Path> parts = new ArrayList<>();
        for (String line :
                TextFile.read(manifest).latin1().lines().map(String::strip).toList()) {
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Map<String, String> fields = fields(line);
            String name = fields.getOrDefault("file", "");
            String type = fields.getOrDefault("type", "");
            if (!name.matches("[^/\\x00]+") || !type.matches("[bih]")) {
                throw new IOException(
                        manifest + " has the line '" + line + "' (expected: file NAME seq N type b, i or h)");
            }
            if (!type.equals("h")) { // history files await deletion
                Path part = directory.resolve(FileNames.path(name));
                if (!Files.isRegularFile(part) || parts.contains(part)) {
                    throw new IOException(part + " is missing, or appears twice in " + manifest);
                }
                parts.add(type.equals("b") ? 0 : parts.size(), part);
            }
        }
        if (parts.isEmpty()) {
            throw new IOException(manifest + " lists no files");
        }
        return parts;
    }

    private static Path find(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> manifests = files.filter(
                            file -> String.valueOf(file.getFileName()).matches("(?!temp-).*\\.manifest"))
                    .toList();
            if (manifests.size() != 1) {
                throw new IOException(directory + " has " + manifests.size()
                        + " manifests (expected: one, such as appendonly.aof.manifest)");
            }
            return manifests.getFirst();
        }
    }

    private static Map<String, String> fields(String line) {
        List<String> words = Objects.requireNonNullElse(QuotedWords.split(line), List.of());
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i + 1 < words.size(); i += 2) {
            fields.put(words.get(i), words.get(i + 1));
        }
        return fields;
    }
}
