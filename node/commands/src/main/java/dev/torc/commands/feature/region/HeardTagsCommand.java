package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.store.Invalidations;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.Xxh3;

/**
 * Applies another region's invalidations of tags. An invalidation whose number lies too far in the future ends all
 * values that have the tag now. This server does not learn that number.
 */
final class HeardTagsCommand {
    private HeardTagsCommand() {}

    /** REGION INVALIDATE origin hash number [hash number …]. Locks as it goes. */
    static void invalidate(Call call) {
        int first = 3;
        long[] tags = new long[countPairs(call, first)];
        long[] numbers = new long[tags.length];
        for (int i = 0; i < tags.length; i++) {
            tags[i] = call.integer(first + 2 * i);
            numbers[i] = number(call, first + 2 * i + 1);
        }
        long origin = Xxh3.hash(call.address(2), call.length(2));
        call.keyspace().invalidations().follow(origin, tags, numbers, call.nowMs());
        call.reply().ok();
    }

    /** REGION RETOLD hash number [hash number …]: ends only values with lower numbers. All partitions are locked. */
    static void retold(Call call) {
        int first = 2;
        TagHistory history = new TagHistory(call.keyspace());
        for (int i = 0, count = countPairs(call, first); i < count; i++) {
            long number = number(call, first + 2 * i + 1);
            history.apply(
                    call.integer(first + 2 * i),
                    number != 0 ? number : call.keyspace().invalidations().next(call.nowMs()));
        }
        call.reply().ok();
    }

    private static int countPairs(Call call, int first) {
        boolean isValid = (call.count() - first) % 2 == 0;
        for (int i = first; isValid && i < call.count(); i += 2) {
            isValid = call.isInteger(i) && call.isInteger(i + 1) && Invalidations.isNumber(call.integer(i + 1));
        }
        if (!isValid) {
            throw new CommandException(RegionErrors.BAD_INVALIDATION);
        }
        return (call.count() - first) / 2;
    }

    /** Returns the number in an argument, or 0 if it is unknown or cannot be right. */
    private static long number(Call call, int i) {
        if (RegionClock.isNumberTooFarAhead(call.integer(i), call.nowMs())) {
            LocalRegion.of(call.server()).figures().refused.increment();
            return 0;
        }
        return call.integer(i);
    }
}
