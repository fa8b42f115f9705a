package dev.torc.app.cache;

import dev.torc.terminal.Json;
import dev.torc.terminal.UsageException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rules for the values of one cache, in all services that use it. Stored as text that clients read: {@code expire=10m
 * refresh=8m near=10000}. For missing fields, the code of each service decides.
 *
 * @param expire time to live of a value, for example 10m
 * @param refresh age from which a value is loaded again in the background
 * @param near how many values each process keeps in its memory
 */
record Policy(
        @Nullable String expire,
        @Nullable String refresh,
        @Nullable Integer near) {
    static final Policy NONE = new Policy(null, null, null);

    private static final Pattern TIME = Pattern.compile("([0-9]{1,12})(ms|s|m|h|d)");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    /** @throws UsageException if a field is invalid */
    Policy {
        long expireMs = expire == null ? Long.MAX_VALUE : millis(expire);
        if (refresh != null && millis(refresh) >= expireMs) {
            throw new UsageException(
                    "a value is loaded again after " + refresh + " and gone after " + expire + " (expected: less)");
        }
        if (near != null && near < 0) {
            throw new UsageException(near + " values in each process (expected: 0 or more)");
        }
    }

    /** @throws UsageException if the text is not a policy */
    static Policy parse(String text) {
        Map<String, String> fields = new TreeMap<>();
        for (String field : text.toLowerCase(Locale.ROOT).strip().split("\\s+", -1)) {
            if (!field.isEmpty()) {
                int equals = field.indexOf('=');
                fields.put(field.substring(0, Math.max(0, equals)), field.substring(equals + 1));
            }
        }
        String near = fields.remove("near");
        Policy policy = new Policy(
                fields.remove("expire"), fields.remove("refresh"), near == null ? null : Integer.valueOf(near));
        if (!fields.isEmpty()) {
            throw new UsageException("'" + text + "' (expected: expire=10m refresh=8m near=10000)");
        }
        return policy;
    }

    /**
     * Returns a time such as {@code 10m} in milliseconds.
     *
     * @throws UsageException if the text is not a time
     */
    static long millis(String time) {
        Matcher parts = TIME.matcher(time);
        if (!parts.matches() || Long.parseLong(parts.group(1)) == 0) {
            throw new UsageException("'" + time + "' is not a duration (expected: 500ms, 30s, 10m, 8h or 7d)");
        }
        try {
            return Math.multiplyExact(Long.parseLong(parts.group(1)), MILLIS.getOrDefault(parts.group(2), 1L));
        } catch (ArithmeticException e) {
            throw new UsageException("'" + time + "' is too long (expected: below 2^63 ms)", e);
        }
    }

    /** Returns the policy's fields as JSON output shows them, with times in milliseconds. */
    Json json(String cache) {
        Json json = new Json().put("cache", cache);
        if (expire != null) {
            json.put("ttlMillis", millis(expire));
        }
        if (refresh != null) {
            json.put("freshMillis", millis(refresh));
        }
        if (near != null) {
            json.put("near", near);
        }
        return json;
    }

    @Override
    public String toString() {
        return (field("expire", expire) + field("refresh", refresh) + field("near", near)).strip();
    }

    private static String field(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + "=" + value;
    }
}
