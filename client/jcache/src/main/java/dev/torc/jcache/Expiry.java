package dev.torc.jcache;

import java.io.Closeable;
import java.util.function.Supplier;
import javax.cache.expiry.Duration;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** The expiry policy of a cache. What a policy throws counts as its default, as the specification has it. */
record Expiry(ExpiryPolicy policy) {
    /** Whether new and changed entries live for the same time, so that nobody has to know which an entry is. */
    boolean isSameForUpdate() {
        return policy.getClass() == ModifiedExpiryPolicy.class || policy.getClass() == EternalExpiryPolicy.class;
    }

    Duration forCreation() {
        Duration duration = ask(policy::getExpiryForCreation);
        return duration == null ? Duration.ETERNAL : duration;
    }

    /** The new time to live. Null: the entry keeps its time. */
    @Nullable Duration forUpdate() {
        return ask(policy::getExpiryForUpdate);
    }

    /** The new time to live. Null: the entry keeps its time. */
    @Nullable Duration forAccess() {
        return ask(policy::getExpiryForAccess);
    }

    private static @Nullable Duration ask(Supplier<Duration> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            return null;
        }
    }

    void close() {
        Customizations.close(policy instanceof Closeable closeable ? closeable : null);
    }
}
