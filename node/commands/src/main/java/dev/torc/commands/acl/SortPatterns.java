package dev.torc.commands.acl;

import dev.torc.commands.spec.Arguments;
import dev.torc.commands.spec.CommandSpec;
import dev.torc.memory.Memory;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the options of SORT that read keys which no argument names. They need the right to read all keys. */
final class SortPatterns {
    private SortPatterns() {}

    /** Returns the name of the first such option, or null if there is none or the command is another one. */
    static @Nullable String first(CommandSpec spec, Arguments arguments) {
        if (!spec.name().equals("sort") && !spec.name().equals("sort_ro")) {
            return null;
        }
        for (int i = 2; i + 1 < arguments.count(); i++) {
            if (arguments.is(i, "get")) {
                return "GET";
            }
            boolean by = arguments.is(i, "by");
            if (by && hasStar(arguments.address(i + 1), arguments.length(i + 1))) {
                return "BY";
            }
            if (by || arguments.is(i, "store")) {
                i++;
            }
        }
        return null;
    }

    private static boolean hasStar(long address, int length) {
        return IntStream.range(0, length).anyMatch(i -> Memory.getByte(address + i) == '*');
    }
}
