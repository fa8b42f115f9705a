package dev.torc.warm;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores how far each source has been read, so that an interrupted copy can go on. SCAN's cursors stay valid while the
 * server runs. The file's first line describes the copy. One line for each source follows: its address and its cursor,
 * or {@code done}.
 */
final class Cursors {
    static final String START = "0";
    static final String DONE = "done";
    private static final Pattern CURSOR = Pattern.compile("[0-9]{1,20}|" + DONE);

    private final @Nullable Path file;
    private final String job;
    private final Map<String, String> bySource = new LinkedHashMap<>();

    /**
     * @param file null to store nothing
     * @param job description of the copy in one line; it must be the same when the copy goes on
     * @throws IOException if the file belongs to another copy
     */
    Cursors(@Nullable Path file, String job) throws IOException {
        this.file = file;
        this.job = job;
        if (file != null && Files.exists(file)) {
            List<String> lines = TextFile.read(file).utf8().lines().toList();
            if (lines.isEmpty() || !lines.getFirst().equals(job)) {
                throw new IOException(file + " is of another copy (expected: '" + job + "'). Delete it to begin anew");
            }
            for (String line : lines.subList(1, lines.size())) {
                int space = line.lastIndexOf(' ');
                String cursor = line.substring(space + 1);
                if (space < 0 || !CURSOR.matcher(cursor).matches()) {
                    throw new IOException(file + ": '" + line + "' (expected: an address and a cursor)");
                }
                bySource.put(line.substring(0, space), cursor);
            }
        }
    }

    String of(String source) {
        return bySource.getOrDefault(source, START);
    }

    /** Stores a cursor. The target must have all keys before it. */
    void reached(String source, String cursor) throws IOException {
        bySource.put(source, cursor);
        if (file != null) {
            List<String> lines = new ArrayList<>(List.of(job));
            bySource.forEach((address, at) -> lines.add(address + " " + at));
            Path draft = Path.of(file + ".part");
            Files.write(draft, lines);
            Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Deletes the file, because the copy is complete. */
    void end() throws IOException {
        if (file != null) {
            Files.deleteIfExists(file);
        }
    }
}
