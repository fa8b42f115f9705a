package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code dir}: where the server's files lie, always an absolute path. A relative path starts at the directory before,
 * as {@code chdir} does. Whoever uses the path checks that it exists and resolves its links.
 */
public final class DirectorySetting extends Setting<String> {
    /** @param workingDirectory an absolute path */
    DirectorySetting(Spec spec, String workingDirectory) {
        super(spec, workingDirectory);
    }

    @Override
    String parse(List<String> words) throws InvalidValueException {
        String given = words.getFirst();
        if (given.isEmpty()) {
            throw new InvalidValueException("No such file or directory");
        }
        return normal(given.startsWith("/") ? given : value() + "/" + given);
    }

    /** Normalizes a path but keeps {@code ..}: where that leads behind a link only the system knows. */
    private static String normal(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", "/", ""));
    }

    /** Stores the same directory by its path without links. */
    public void resolved(String path) {
        store(path);
    }

    @Override
    String text(String shown) {
        return shown;
    }

    @Override
    void rewrite(Rewriter rewriter) {
        rewriter.line(name(), QuotedWords.quote(value()), true);
    }
}
