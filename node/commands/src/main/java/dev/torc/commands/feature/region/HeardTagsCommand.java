package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.store.Invalidations;
import dev.torc.store.Xxh3;

/** REGION INVALIDATE origin hash number [hash number …]: applies another region's invalidations of tags. */
final class HeardTagsCommand {
    private static final int FIRST = 3;

    private HeardTagsCommand() {}

    /** Locks as it goes. */
    static void run(Call call) {
        if (!arePairs(call)) {
            call.reply().error(RegionErrors.BAD_INVALIDATION);
            return;
        }
        long[] tags = new long[(call.count() - FIRST) / 2];
        long[] numbers = new long[tags.length];
        for (int i = 0; i < tags.length; i++) {
            tags[i] = call.integer(FIRST + 2 * i);
            numbers[i] = call.integer(FIRST + 2 * i + 1);
        }
        long origin = Xxh3.hash(call.address(2), call.length(2));
        call.keyspace().invalidations().follow(origin, tags, numbers, call.nowMs());
        call.reply().ok();
    }

    private static boolean arePairs(Call call) {
        boolean isValid = (call.count() - FIRST) % 2 == 0;
        for (int i = FIRST; isValid && i < call.count(); i += 2) {
            isValid = call.isInteger(i) && call.isInteger(i + 1) && Invalidations.isNumber(call.integer(i + 1));
        }
        return isValid;
    }
}
