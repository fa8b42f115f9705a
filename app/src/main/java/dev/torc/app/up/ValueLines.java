package dev.torc.app.up;

import dev.torc.text.TextFile;
import dev.torc.text.UnreadableTextException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The lines of {@code --secret-file} or {@code --password-file}. The first is the value, and a further line of a single
 * word is the second value of a rotation. Version 1.1 ignored all further lines, so files may have comments of any
 * form.
 */
record ValueLines(List<String> lines) {
    private static final Pattern COMMENT = Pattern.compile("(?s)\\s*((#|;|// ).*)?");
    private static final Pattern WORD = Pattern.compile("\\s*\\S+\\s*");

    static ValueLines read(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        try {
            for (TextFile.Line line : TextFile.read(file).lines()) {
                try {
                    lines.add(line.utf8());
                } catch (UnreadableTextException e) {
                    if (lines.isEmpty()) {
                        throw e;
                    }
                    lines.add("# a comment in another encoding");
                }
            }
        } catch (FileSystemException e) {
            throw new IOException("cannot read the password file " + file, e);
        }
        return new ValueLines(lines.isEmpty() ? List.of("") : lines);
    }

    /**
     * Returns one value or two.
     *
     * @param isKnown whether a line has been a value so far
     * @param isEligible whether a line may become one
     */
    List<String> values(Predicate<String> isKnown, Predicate<String> isEligible) {
        List<String> values = uncommented()
                .filter(line -> isEligible.test(line) && (line.equals(lines.getFirst()) || isWord(line)))
                .toList();
        List<String> known = lines.stream().filter(isKnown).distinct().toList();
        List<String> all =
                Stream.concat(known.stream(), values.stream()).distinct().toList();
        if (all.size() == 1 || all.size() == 2) {
            return all;
        }
        return known.isEmpty() ? List.of(lines.getFirst()) : known;
    }

    /** Returns the lines that are neither blank nor marked as comments. */
    Stream<String> uncommented() {
        return lines.stream().filter(line -> !COMMENT.matcher(line).matches());
    }

    static boolean isWord(String line) {
        return WORD.matcher(line).matches();
    }
}
