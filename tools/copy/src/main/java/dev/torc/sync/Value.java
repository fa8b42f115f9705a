package dev.torc.sync;

/**
 * A short description of a key's value.
 *
 * @param type result of TYPE, which is {@code none} for a missing key
 * @param expireAtMs Unix milliseconds, or 0 for never
 * @param digest digest that does not depend on the order or encoding in which a server stores the value
 * @param fieldTimes digest of the times at which a hash's fields expire
 */
record Value(String type, long expireAtMs, String digest, String fieldTimes) {
    /** Tolerance for expiry times. Servers before Redis 7 tell only the remaining time. */
    private static final long CLOCKS_MS = 20;

    /** Describes the difference for users. The text is empty if there is none. */
    String differenceTo(Value other, boolean isExact) {
        if (!type.equals(other.type)) {
            return other.type.equals("none")
                    ? "missing at the target"
                    : type.equals("none") ? "only at the target" : type + " here, " + other.type + " there";
        }
        if (!digest.equals(other.digest)) {
            return "another " + type;
        }
        if (!fieldTimes.equals(other.fieldTimes)) {
            return "its fields expire at other times";
        }
        boolean bothEnd = expireAtMs > 0 && other.expireAtMs > 0;
        long apart = Math.abs(expireAtMs - other.expireAtMs);
        if (bothEnd ? apart > (isExact ? 0 : CLOCKS_MS) : apart > 0) {
            return bothEnd ? "expires " + apart + " ms apart" : "expires only on one side";
        }
        return "";
    }
}
