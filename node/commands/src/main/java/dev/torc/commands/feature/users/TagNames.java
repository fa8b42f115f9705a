package dev.torc.commands.feature.users;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.memory.Memory;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Checks the tags in a command against key patterns. Tags are global, so whoever can name one can delete every key that
 * has it. A user therefore attaches and invalidates only tags that are named like keys which that user may write.
 */
final class TagNames {
    /** The Java client gives the keys {@code NAME:*} the tag {@code cache:NAME}, so it belongs to their owner. */
    private static final byte[] OF_CACHE = "cache:".getBytes(StandardCharsets.US_ASCII);

    private static final int FIRST = 2;

    private TagNames() {}

    /** Returns the position of the first tag that no pattern allows, or -1. */
    static int firstDenied(CommandSpec spec, Arguments arguments, List<KeyPattern> patterns) {
        int count = arguments.count();
        if (spec.has(Trait.NAMES_TAGS)) {
            boolean endsWithOption = spec.has(Trait.INVALIDATES)
                    && count > FIRST + 1
                    && arguments.text(count - 1).equals("REGIONS");
            return firstDenied(arguments, FIRST, endsWithOption ? count - 1 : count, patterns);
        }
        for (int i = -spec.arity(); spec.has(Trait.TAGS_OPTION) && i + 2 < count; i++) {
            if (arguments.is(i, "tags") && arguments.isInteger(i + 1)) {
                int first = i + 2;
                int denied = firstDenied(
                        arguments, first, first + Math.clamp(arguments.integer(i + 1), 0, count - first), patterns);
                if (denied >= 0) {
                    return denied;
                }
            }
        }
        return -1;
    }

    private static int firstDenied(Arguments arguments, int from, int to, List<KeyPattern> patterns) {
        for (int i = from; i < to; i++) {
            if (!allows(patterns, arguments.address(i), arguments.length(i))) {
                return i;
            }
        }
        return -1;
    }

    private static boolean allows(List<KeyPattern> patterns, long tag, int length) {
        boolean isOfCache = length > OF_CACHE.length && KeyPattern.startsWith(tag, length, OF_CACHE, OF_CACHE.length);
        for (int i = OF_CACHE.length; isOfCache && i < length; i++) {
            isOfCache = Memory.getByte(tag + i) != ':'; // no cache has a colon in its name
        }
        for (int p = 0; p < patterns.size(); p++) {
            KeyPattern pattern = patterns.get(p);
            if (isOfCache
                    ? pattern.writesAllKeysOf(tag + OF_CACHE.length, length - OF_CACHE.length)
                    : pattern.allows(tag, length, false, true)) {
                return true;
            }
        }
        return false;
    }
}
