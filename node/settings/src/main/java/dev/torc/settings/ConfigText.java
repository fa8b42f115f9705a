package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the lines and values of redis.conf. */
final class ConfigText {

    private ConfigText() {}

    /** Returns the lines of a text, without the blanks around each. */
    static List<String> lines(String text) {
        return Stream.of(text.split("\n", -1)).map(ConfigText::trim).toList();
    }

    static boolean isBlankOrComment(String line) {
        return line.isEmpty() || line.charAt(0) == '#';
    }

    /** Returns words as a line of a file. Only those that need it are quoted. */
    static String join(List<String> words) {
        return words.stream()
                .map(word -> isPlain(word) ? word : QuotedWords.quote(word))
                .collect(Collectors.joining(" "));
    }

    /** Returns the value of a setting that takes many words. {@link Setting#load} splits a single word once more. */
    static String joinValue(List<String> words) {
        if (words.isEmpty()) {
            return QuotedWords.quote("");
        }
        return words.size() == 1 ? join(List.of(join(words))) : join(words);
    }

    private static boolean isPlain(String word) {
        return !word.isEmpty() && word.chars().allMatch(c -> c > ' ' && c <= '~' && c != '"' && c != '\'');
    }

    /**
     * Splits the value of CONFIG SET into words. Every space separates, so two spaces in a row have an empty word
     * between.
     */
    static List<String> splitAtSpaces(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    /** Turns ASCII letters into lower case, as the C locale does. */
    static String lowerCase(String text) {
        StringBuilder lower = new StringBuilder(text);
        for (int i = 0; i < lower.length(); i++) {
            char c = lower.charAt(i);
            if (c >= 'A' && c <= 'Z') {
                lower.setCharAt(i, (char) (c + ('a' - 'A')));
            }
        }
        return lower.toString();
    }

    private static String trim(String line) {
        int start = 0;
        int end = line.length();
        while (start < end && " \t\r\n".indexOf(line.charAt(start)) >= 0) {
            start++;
        }
        while (end > start && " \t\r\n".indexOf(line.charAt(end - 1)) >= 0) {
            end--;
        }
        return line.substring(start, end);
    }
}
