package dev.torc.sync;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.torc.copy.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Translates the internal commands by which Redis replicates changes of search indexes, such as FT._CREATEIFNX, to the
 * public commands that any target understands.
 */
final class ReplicatedIndexCommand {
    private static final Pattern NAME = Pattern.compile("_?FT\\._([A-Z]+)IFN?X");

    /** The internal commands do nothing in these cases, while the public ones fail. */
    static final Predicate<String> IS_DONE = Pattern.compile(
                    "(?i)already exists|duplicate field|unknown index|no such index|index not found|does not exist")
            .asPredicate();

    private ReplicatedIndexCommand() {}

    static boolean matches(String name) {
        return name.endsWith("X") && NAME.matcher(name).matches();
    }

    static Command translate(Command command) {
        String verb = NAME.matcher(command.name()).replaceFirst("$1");
        boolean drops = verb.startsWith("DROP");
        // The documents of a dropped index are deleted by commands of their own.
        List<byte[]> words = new ArrayList<>(
                command.words().stream().limit(drops ? 2 : Long.MAX_VALUE).toList());
        words.set(0, ("FT." + (drops ? "DROPINDEX" : verb)).getBytes(US_ASCII));
        return new Command(0, words, List.of());
    }
}
