package dev.torc.app.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of Lua code, and the translation of server errors about it.
 *
 * @param text with the line ends of the file, so that its digest is the one that applications compute
 */
record ScriptFile(Path path, byte[] text) {
    /** The line number in Redis's error texts. It may stand before the message, behind it, or both. */
    private static final Pattern LINE = Pattern.compile("user_script:([0-9]{1,9})(?::|\\.$)");

    private static final Pattern SURROUNDINGS =
            Pattern.compile("^ERR (?:Error compiling script \\(new function\\): )?(?:user_script:[0-9]+: )?"
                    + "|(?:,)? script: [0-9a-f]{40}, on @?user_script:[0-9]+\\.?$");

    static ScriptFile read(Path path) throws IOException {
        return new ScriptFile(path, TextFile.read(path).bytes());
    }

    /** Adds the file's name, and the line with its text, to a server's error that names a line. */
    String explain(String error) {
        Matcher line = LINE.matcher(error);
        if (!line.find()) {
            return error;
        }
        int number = Integer.parseInt(line.group(1));
        String message =
                path + ":" + number + ": " + SURROUNDINGS.matcher(error).replaceAll("");
        List<String> lines = new String(text, UTF_8).lines().toList();
        return number < 1 || number > lines.size()
                ? message
                : message + System.lineSeparator() + "    "
                        + lines.get(number - 1).strip();
    }
}
