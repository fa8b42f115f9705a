package dev.torc.settings;

import dev.torc.protocol.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Arguments as redis-server takes them: {@code [file] [-] [--name value…]…}. Options become lines that are read after
 * the file, so they win. As in Redis, the word behind an option's name is its value, even if it begins with dashes.
 *
 * @param file the path of the settings' file as given; null without one
 * @param readsStandardInput whether {@code -} was given: more settings come from standard input, after the file's
 * @param options the options as lines of a file, a byte a character
 * @param memcached the words of {@linkplain MemcachedOptions memcached's options}, which stand before all others
 */
public record CommandLine(@Nullable String file, boolean readsStandardInput, String options, List<String> memcached) {
    /** {@code --port=7000}, as most programs take it. No setting has such a character in its name. */
    private static final Pattern JOINED = Pattern.compile("--([A-Za-z0-9-]+)=(.*)", Pattern.DOTALL);

    /** @param arguments those after the server's name, as the JVM hands them over */
    public static CommandLine parse(List<String> arguments) {
        String file = null;
        boolean readsStandardInput = false;
        StringBuilder options = new StringBuilder();
        List<String> memcached = new ArrayList<>();
        boolean hasValue = true; // whether the option before has a value, or there is none before
        int last = arguments.size() - 1;
        for (int i = 0; i <= last; i++) {
            String argument = latin1(arguments.get(i));
            if (i == 0 && !argument.startsWith("-")) {
                file = arguments.getFirst();
            } else if (argument.equals("-") && (i == 0 || i == last)) {
                readsStandardInput = true;
            } else if (hasValue && argument.startsWith("--")) {
                if (!options.isEmpty()) {
                    options.append('\n');
                }
                Matcher joined = JOINED.matcher(argument);
                if (joined.matches()) {
                    options.append(joined.group(1)).append(' ').append(QuotedWords.quote(joined.group(2)));
                    hasValue = true;
                    continue;
                }
                options.append(argument, 2, argument.length()).append(' ');
                List<String> words = QuotedWords.split(argument);
                hasValue = words == null || words.size() != 1;
                boolean nextIsOption = i == last || arguments.get(i + 1).startsWith("--");
                if (!hasValue && nextIsOption && ConfigText.lowerCase(argument).equals("--save")) {
                    options.append("\"\""); // "--save" alone has meant "never" since before Redis 7
                    hasValue = true;
                }
            } else if (options.isEmpty() && (!memcached.isEmpty() || MemcachedOptions.isShort(argument))) {
                memcached.add(argument);
            } else {
                options.append(QuotedWords.quote(argument)).append(' ');
                hasValue = true;
            }
        }
        return new CommandLine(file, readsStandardInput, options.toString(), List.copyOf(memcached));
    }

    /** Returns the argument's bytes, one a character. */
    private static String latin1(String argument) {
        return new String(argument.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
