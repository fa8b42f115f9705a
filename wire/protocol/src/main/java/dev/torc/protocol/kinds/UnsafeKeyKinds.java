package dev.torc.protocol.kinds;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells keys that an application cannot load again, by their names and by what clients do with them. In doubt it
 * objects: a missed suggestion costs some loads, and a wrong one may cost a session.
 */
final class UnsafeKeyKinds {
    /** A kind with a larger share of SETs without a miss holds data of its own. */
    private static final double WRITES_MAX = 0.1;

    /** Nearly all locks end by a delete. Of cached values, most expire. */
    private static final double RELEASES_MAX = 0.3;

    /** A smaller share of anything may come from loads that the server has lost sight of. */
    private static final double NOISE = 0.01;

    /** Matches where a word begins in camel case. */
    private static final Pattern HUMP = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    private record Name(Pattern words, String meaning) {
        /** @param words in which {@code <} and {@code >} stand for the beginning and the end of a word */
        Name(String words, String meaning) {
            this(Pattern.compile(words.replace("<", "(?<![a-z])").replace(">", "(?![a-z])")), meaning);
        }
    }

    private static final List<Name> NAMES = List.of(
            new Name("session|<(php)?sess(id)?>|<sid>|<carts?>|<baskets?>", "sessions"),
            new Name(
                    "<(red|shed|un)?lock(s|ed|ing)?>|mutex|semaphore|<leases?>|<leader>|framework/schedule|unique.?job",
                    "locks"),
            new Name("queue|sidekiq|celery|kombu|resque|<bull(mq)?>|<rq>|<horizon>|<unacked>|<asynq>", "queues"),
            new Name(
                    "rate.?limit|<limit(er|s)?>|throttl|<rl(flx)?>|rack.*attack|<timer>|<quotas?>|<attempts>|<counters?>",
                    "rate limits or counters"),
            new Name("idempoten|dedup", "idempotency keys"),
            new Name("token|<nonces?>|<t?otp>|csrf|<jwt>|oauth|captcha|(black|deny|block).?list|revoked", "tokens"));

    private UnsafeKeyKinds() {}

    /** Returns why a kind must not be shielded, or null. */
    static @Nullable String to(KeyKind kind) {
        String words = HUMP.matcher(kind.pattern()).replaceAll(" ").toLowerCase(Locale.ROOT);
        for (Name name : NAMES) {
            if (name.words.matcher(words).find()) {
                return "named like " + name.meaning;
            }
        }
        if (kind.count(KindCounter.OTHER_TYPES) > 0) {
            return "not strings";
        }
        if (kind.count(KindCounter.EDITS) > 0) {
            return "changed in place, like counters";
        }
        if (share(kind, KindCounter.CLAIMS) > NOISE || share(kind, KindCounter.RELEASES) > RELEASES_MAX) {
            return "taken by SET NX, like locks";
        }
        if (share(kind, KindCounter.WRITES_WITHOUT_MISS) > WRITES_MAX) {
            return "written without a miss, like sessions";
        }
        // Without writers, keys that never expire are still a cache: that of Spring has no TTL by default.
        boolean lasts = kind.count(KindCounter.WITHOUT_TTL) > kind.count(KindCounter.WITH_TTL);
        boolean isNeverLoaded = kind.count(KindCounter.LOADS) == 0;
        return lasts && (isNeverLoaded || hasWriters(kind)) ? "kept without a TTL, like data of their own" : null;
    }

    private static boolean hasWriters(KeyKind kind) {
        return share(kind, KindCounter.WRITES_WITHOUT_MISS) > NOISE;
    }

    private static double share(KeyKind kind, KindCounter sign) {
        long sets = kind.count(KindCounter.LOADS) + kind.count(KindCounter.WRITES_WITHOUT_MISS);
        return (double) kind.count(sign) / Math.max(sets, 1);
    }
}
