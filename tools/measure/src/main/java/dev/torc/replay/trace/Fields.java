package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;
import dev.torc.replay.workload.TtlRange;

/**
 * Checks the fields that traces of all formats have: keys, sizes, times to live. Invalid ones cause an
 * {@link IllegalArgumentException}.
 */
final class Fields {
    private static final int MAX_KEY_BYTES = 16 * 1024;

    private Fields() {}

    static String key(String text) {
        if (text.isEmpty() || text.length() > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key of " + text.length() + " bytes (expected: 1 to " + MAX_KEY_BYTES + ")");
        }
        return text;
    }

    static int size(String text) {
        return (int) number("size", text, TraceRequest.MAX_SIZE);
    }

    static long ttlSeconds(String text) {
        return number("ttl", text, TtlRange.MAX_SECONDS);
    }

    static long number(String what, String text, long most) {
        // Tools for tables write 1200 as "1200.0". More zeros, as in "1.000", may mean a thousand.
        String digits = text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
        if (isNumber(digits)) {
            try {
                long value = Long.parseLong(digits);
                if (value <= most) {
                    return value;
                }
            } catch (NumberFormatException e) {
                // The number is too long. The exception below reports it.
            }
        }
        throw new IllegalArgumentException(what + " '" + text + "' (expected: a whole number from 0 to " + most + ")");
    }

    /** Whether the text consists of digits. */
    static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
