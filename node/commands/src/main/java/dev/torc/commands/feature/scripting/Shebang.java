package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandException;
import dev.torc.protocol.text.QuotedWords;
import dev.torc.script.value.LuaString;
import java.util.List;

/**
 * The first line of a script or library: {@code #!lua name=value ...}.
 *
 * @param engine text before the first blank, including {@code #!}
 * @param body the script from the end of that line on, so that errors count lines as the user does
 */
record Shebang(String engine, List<String> options, LuaString body) {
    static boolean isIn(LuaString source) {
        return source.length() >= 2 && source.at(0) == '#' && source.at(1) == '!';
    }

    /** @throws CommandException if the line does not end, or if its quotes are unbalanced */
    static Shebang of(LuaString source, String ifEndless, String ifUnbalanced) {
        int end = 0;
        while (end < source.length() && source.at(end) != '\n') {
            end++;
        }
        if (end == source.length()) {
            throw new CommandException(ifEndless);
        }
        List<String> words = QuotedWords.split(source.slice(0, end).toString());
        if (words == null) {
            throw new CommandException(ifUnbalanced);
        }
        return new Shebang(words.getFirst(), words.subList(1, words.size()), source.slice(end, source.length()));
    }
}
