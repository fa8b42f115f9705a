package dev.torc.store.eviction;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The values of {@code maxmemory-policy}: Redis's ten, and Torc's own two. */
public enum EvictionPolicy {
    /** Evicts nothing. Writes that need memory fail. */
    NOEVICTION(Family.RECENCY, false, false),
    /** Evicts the least recently used entry. */
    ALLKEYS_LRU(Family.RECENCY, true, false),
    /** Evicts the least recently modified entry. Reads do not count. */
    ALLKEYS_LRM(Family.RECENCY, true, false),
    /** Evicts the entry with the lowest frequency counter. */
    ALLKEYS_LFU(Family.FREQUENCY, true, false),
    ALLKEYS_RANDOM(Family.RECENCY, true, false),
    /** Evicts the entry with the fewest expected hits for each byte. */
    ALLKEYS_TINYLFU(Family.VALUE, true, false),
    /**
     * Evicts the least recently used entry that has an expiry time. All of Redis's volatile policies evict only such
     * entries.
     */
    VOLATILE_LRU(Family.RECENCY, true, true),
    VOLATILE_LRM(Family.RECENCY, true, true),
    VOLATILE_LFU(Family.FREQUENCY, true, true),
    VOLATILE_RANDOM(Family.RECENCY, true, true),
    /** Evicts the entry that expires first. */
    VOLATILE_TTL(Family.RECENCY, true, true),
    /**
     * Evicts cache entries like {@link #ALLKEYS_TINYLFU}, with or without an expiry time. State is never evicted, and
     * short-lived state only above its share of memory. Frameworks that check the name accept its prefix.
     */
    VOLATILE_CACHE(Family.VALUE, true, false);

    /** Families of policies that use the state bits in the same way. */
    enum Family {
        /** The bits are a time stamp of the last use: {@link RecencyStamps}. */
        RECENCY,
        /** The bits are Redis's logarithmic counter: {@link FrequencyCounter}. */
        FREQUENCY,
        /** The bits are a class, a number of uses and a time stamp: {@link TinyLfu}. */
        VALUE
    }

    private final Family family;
    private final boolean evicts;
    private final boolean volatileOnly;
    private final String configName = name().toLowerCase(Locale.ROOT).replace('_', '-');

    EvictionPolicy(Family family, boolean evicts, boolean volatileOnly) {
        this.family = family;
        this.evicts = evicts;
        this.volatileOnly = volatileOnly;
    }

    Family family() {
        return family;
    }

    /** Returns whether both policies read an entry's state bits in the same way. */
    public boolean readsBitsLike(EvictionPolicy other) {
        return family == other.family;
    }

    /** Returns whether entries are evicted at all. */
    public boolean evicts() {
        return evicts;
    }

    /** Returns whether only entries with an expiry time are evicted. */
    public boolean volatileOnly() {
        return volatileOnly;
    }

    /** Returns whether a key's class decides if it may be evicted. */
    public boolean keepsState() {
        return this == VOLATILE_CACHE;
    }

    /** Returns whether victims are ranked by {@link TinyLfu}. */
    public boolean usesTinyLfu() {
        return family == Family.VALUE;
    }

    /** Returns whether OBJECT FREQ works. Otherwise OBJECT IDLETIME does. */
    public boolean countsFrequency() {
        return family != Family.RECENCY;
    }

    /** Returns whether only a change of an entry counts as its use. */
    public boolean countsOnlyChanges() {
        return this == ALLKEYS_LRM || this == VOLATILE_LRM;
    }

    /** Returns whether the entry with the longest idle time is evicted. */
    public boolean evictsByIdleTime() {
        return this == ALLKEYS_LRU || this == VOLATILE_LRU || countsOnlyChanges();
    }

    /** Returns the name in redis.conf, such as {@code allkeys-lru}. */
    public String configName() {
        return configName;
    }

    /** Returns the policy with this redis.conf name, in upper or lower case, or null if there is none. */
    public static @Nullable EvictionPolicy byConfigName(String name) {
        for (EvictionPolicy policy : values()) {
            if (policy.configName.equalsIgnoreCase(name)) {
                return policy;
            }
        }
        return null;
    }
}
