package dev.torc.copy;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file that says how far a copy is, so that the same command can go on there. Its first line describes the copy. */
public final class StateFile {
    private final @Nullable Path file;
    private final String job;
    private final boolean existed;
    private final List<Matcher> lines = new ArrayList<>();

    /**
     * @param file null to store nothing
     * @param job description of the copy in one line; it must be the same when the copy goes on
     * @param form what each further line matches
     * @param expected the same for the user
     * @throws IOException if the file belongs to another copy, or a line has another form
     */
    public StateFile(@Nullable Path file, String job, Pattern form, String expected) throws IOException {
        this.file = file;
        this.job = job;
        this.existed = file != null && Files.exists(file);
        if (file == null || !existed) {
            return;
        }
        List<String> all = TextFile.read(file).utf8().lines().toList();
        if (all.isEmpty() || !all.getFirst().equals(job)) {
            throw new IOException(file + " is of another copy (expected: '" + job + "'). Delete it to begin anew");
        }
        for (String line : all.subList(1, all.size())) {
            lines.add(form.matcher(line));
            if (!lines.getLast().matches()) {
                throw new IOException(file + ": '" + line + "' (expected: " + expected + ")");
            }
        }
    }

    /** Returns whether an earlier run has left the file. */
    public boolean existed() {
        return existed;
    }

    /** Returns the lines that an earlier run has left. */
    public List<Matcher> lines() {
        return lines;
    }

    public void save(List<String> now) throws IOException {
        if (file != null) {
            Path draft = Path.of(file + ".part");
            Files.write(draft, Stream.concat(Stream.of(job), now.stream()).toList());
            Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    public void delete() throws IOException {
        if (file != null) {
            Files.deleteIfExists(file);
        }
    }
}
