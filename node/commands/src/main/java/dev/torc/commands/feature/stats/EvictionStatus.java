package dev.torc.commands.feature.stats;

import dev.torc.store.ClassUsage;
import dev.torc.store.KeyClass;
import dev.torc.store.Keyspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Whether keys that eviction spares endanger the cache or the writes. INFO, the log, metrics, {@code torc cluster
 * status} and the console all show this verdict.
 *
 * @param usage null unless the policy keeps state
 */
public record EvictionStatus(@Nullable ClassUsage usage, boolean isOutOfMemory) {
    /** In the order of severity. */
    public enum Level {
        OK,
        SHORT_LIVED_HIGH,
        STATE_HIGH,
        OUT_OF_MEMORY;

        /** Returns the value of INFO's {@code eviction_status}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Fraction of {@code maxmemory}. */
    private static final double STATE_HIGH = 0.5;

    /** Fraction of the share. Eviction keeps the class close to its share, so 100% would flap. */
    private static final double SHORT_LIVED_HIGH = 0.9;

    public static EvictionStatus of(Keyspace keyspace, long nowMs) {
        return new EvictionStatus(
                keyspace.memory().evictionPolicy().keepsState() ? new ClassUsage(keyspace) : null,
                keyspace.memory().isExhausted(nowMs));
    }

    public Level level() {
        if (isOutOfMemory) {
            return Level.OUT_OF_MEMORY;
        }
        return isHigh(KeyClass.STATE)
                ? Level.STATE_HIGH
                : isHigh(KeyClass.SHORT_LIVED) ? Level.SHORT_LIVED_HIGH : Level.OK;
    }

    /** Whether a class uses so much memory that its largest keys are named. */
    boolean isHigh(KeyClass keyClass) {
        if (usage == null || usage.shortLivedShareBytes() == 0) {
            return false;
        }
        return switch (keyClass) {
            case CACHE_ENTRY -> false;
            case SHORT_LIVED -> usage.bytes(keyClass) >= SHORT_LIVED_HIGH * usage.shortLivedShareBytes();
            case STATE -> usage.stateRatio() >= STATE_HIGH;
        };
    }

    /** Returns what is wrong, without key names, or an empty string. */
    public String warning() {
        List<String> sentences = new ArrayList<>();
        if (isOutOfMemory) {
            sentences.add("Writes get OOM because memory is full and nothing can be evicted.");
        }
        if (usage != null && isHigh(KeyClass.STATE)) {
            sentences.add("Queues and other state use " + Math.round(100 * usage.stateRatio())
                    + "% of maxmemory and are never evicted."
                    + (isOutOfMemory ? "" : " They displace the cache, and writes get OOM when only state is left."));
        }
        if (usage != null && isHigh(KeyClass.SHORT_LIVED)) {
            sentences.add("Locks, rate limits and other short-lived state use "
                    + Math.round(100.0 * usage.bytes(KeyClass.SHORT_LIVED) / usage.shortLivedShareBytes())
                    + "% of their share of memory. Above it they are evicted like cache entries.");
        }
        return String.join(" ", sentences);
    }

    /** Returns what to do about the {@link #warning}. */
    public String remedy() {
        if (level() == Level.SHORT_LIVED_HIGH) {
            return "If these keys are a cache, protect the real locks with maxmemory-spared-keys. Otherwise add memory.";
        }
        return usage == null
                ? "Delete keys (TORC BIGKEYS lists the largest), add memory, or set maxmemory-policy volatile-cache."
                : level() == Level.OUT_OF_MEMORY
                        ? "Add memory or delete some of these keys. Workers that write before they take a job are stalled too."
                        : "Consume or delete these keys, give them a TTL if they are a cache, or add memory.";
    }
}
