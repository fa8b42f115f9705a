package dev.torc.replay.workload;

import dev.torc.terminal.UsageException;
import java.util.SplittableRandom;

/** A range of times to live in seconds. All of them are equally likely. 0 stands for none. */
public record TtlRange(long leastSeconds, long mostSeconds) {
    /** Longest time to live, a hundred years. */
    public static final long MAX_SECONDS = 100L * 366 * 24 * 3600;

    /**
     * Parses {@code 60} or {@code 60-3600}.
     *
     * @throws UsageException if the text is wrong; the message has it and the rule
     */
    public static TtlRange parse(String text) {
        String[] bounds = text.split("-", -1);
        try {
            long least = Long.parseLong(bounds[0]);
            long most = Long.parseLong(bounds[bounds.length - 1]);
            if (bounds.length <= 2 && least >= 0 && least <= most && most <= MAX_SECONDS) {
                return new TtlRange(least, most);
            }
        } catch (NumberFormatException e) {
            // The check below also reports text that is no number.
        }
        throw new UsageException(
                "ttl '" + text + "' (expected: SECONDS or SECONDS-SECONDS, each 0 to " + MAX_SECONDS + ")");
    }

    long next(SplittableRandom random) {
        return random.nextLong(leastSeconds, mostSeconds + 1);
    }
}
