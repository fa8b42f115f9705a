package dev.torc.app.process;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces an argument {@code @FILE} by the words in that file. The rules are picocli's: blanks separate words, quotes
 * join them, {@code #} begins a comment, and {@code @@} stands for {@code @}. An argument that names no file stays.
 * picocli's own reader knows neither byte order marks nor UTF-16.
 */
public final class ArgumentFiles {
    private ArgumentFiles() {}

    /** @throws IOException if a file is not text */
    public static String[] expanded(String... arguments) throws IOException {
        List<String> words = new ArrayList<>();
        for (String argument : arguments) {
            add(argument, words, new HashSet<>());
        }
        return words.toArray(String[]::new);
    }

    /** @param open files that were read for this argument; each counts once, so a file may name itself */
    private static void add(String argument, List<String> words, Set<Path> open) throws IOException {
        if (argument.length() < 2 || argument.charAt(0) != '@' || argument.charAt(1) == '@') {
            words.add(argument.startsWith("@@") ? argument.substring(1) : argument);
            return;
        }
        Path file = Path.of(argument.substring(1));
        if (!Files.isReadable(file)) {
            words.add(argument);
        } else if (open.add(file.toAbsolutePath().normalize())) {
            StreamTokenizer tokens =
                    new StreamTokenizer(new StringReader(TextFile.read(file).utf8()));
            tokens.resetSyntax();
            tokens.wordChars(' ' + 1, 255);
            tokens.whitespaceChars(0, ' ');
            tokens.quoteChar('"');
            tokens.quoteChar('\'');
            tokens.commentChar('#');
            while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
                add(tokens.sval, words, open);
            }
        }
    }
}
