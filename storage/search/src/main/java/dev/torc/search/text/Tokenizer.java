package dev.torc.search.text;

import dev.torc.search.schema.Field;
import dev.torc.search.schema.Field.Flag;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Splits the values of fields into words or tags. */
public final class Tokenizer {
    private Tokenizer() {}

    /** Returns whether a byte is white space in ASCII. */
    public static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /** Returns whether a byte is part of a word without a backslash: a letter, a digit, '_', or beyond ASCII. */
    public static boolean isLetter(char c) {
        return c > 0x7F || c == '_' || Character.isLetterOrDigit(c);
    }

    /** Returns whether a backslash makes a byte part of a query's word: white space and punctuation. */
    public static boolean isEscapable(char c) {
        return isSpace(c) || c == '_' || (!isLetter(c) && !isControl(c));
    }

    private static boolean isControl(char c) {
        return c < ' ' || c == 0x7F;
    }

    /**
     * Returns a text's words in lower case, without stop words. White space and punctuation end a word, unless a
     * backslash stands before them. Other control characters are dropped.
     */
    public static List<String> words(String text, Set<String> stopWords) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (int i = 0; i <= text.length(); i++) {
            char c = i < text.length() ? text.charAt(i) : ' ';
            if (isLetter(c)) {
                word.append(c);
            } else if (c == '\\') {
                if (i + 1 < text.length() && isEscapable(text.charAt(i + 1))) {
                    word.append(text.charAt(++i));
                }
            } else if (isEscapable(c) && !word.isEmpty()) {
                String lower = Latin1.lowerCase(word.toString());
                if (!stopWords.contains(lower)) {
                    words.add(lower);
                }
                word.setLength(0);
            }
        }
        return words;
    }

    /** Returns the tags in one value of a tag field. A value that is split loses the white space around each tag. */
    public static List<String> tags(String value, Field field) {
        int separator = ((FieldType.Tag) field.type()).separator();
        List<String> tags = new ArrayList<>();
        for (int from = 0; from <= value.length(); ) {
            int found = separator == FieldType.NO_SEPARATOR ? -1 : value.indexOf(separator, from);
            int to = found < 0 ? value.length() : found;
            String tag = separator == FieldType.NO_SEPARATOR ? value : trimmed(value, from, to);
            if (!tag.isEmpty() || field.has(Flag.INDEXEMPTY)) {
                tags.add(inCaseOf(field, tag));
            }
            from = to + 1;
        }
        return tags;
    }

    /** Returns a tag in lower case, unless its field is CASESENSITIVE. */
    public static String inCaseOf(Field field, String tag) {
        return field.has(Flag.CASESENSITIVE) ? tag : Latin1.lowerCase(tag);
    }

    private static String trimmed(String value, int from, int to) {
        while (from < to && isSpace(value.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(value.charAt(to - 1))) {
            to--;
        }
        return value.substring(from, to);
    }
}
