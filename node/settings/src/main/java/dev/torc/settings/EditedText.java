package dev.torc.settings;

import java.nio.charset.StandardCharsets;

/** Undoes what editors and systems do to a file of settings: byte order marks, UTF-16 and unusual line ends. */
public final class EditedText {
    private static final String UTF_8_MARK = "\u00EF\u00BB\u00BF";
    private static final String UTF_16LE_MARK = "\u00FF\u00FE";
    private static final String UTF_16BE_MARK = "\u00FE\u00FF";

    private EditedText() {}

    /**
     * Returns a file's text, a byte a character. UTF-16 becomes UTF-8. Each line ends with a line feed, so that a
     * comment hides neither the lines below it nor the first line of the next file.
     */
    public static String of(byte[] file) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        if (text.startsWith(UTF_8_MARK)) {
            text = text.substring(UTF_8_MARK.length());
        } else if (text.startsWith(UTF_16LE_MARK) || text.startsWith(UTF_16BE_MARK)) {
            byte[] utf8 = new String(file, StandardCharsets.UTF_16).getBytes(StandardCharsets.UTF_8);
            text = new String(utf8, StandardCharsets.ISO_8859_1);
        }
        if (text.stripTrailing().indexOf('\n') < 0) {
            text = text.replace('\r', '\n');
        }
        return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    }
}
