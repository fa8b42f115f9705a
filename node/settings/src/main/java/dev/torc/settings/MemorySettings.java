package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

import java.util.List;

/** Memory for data: its limit, eviction, and expiry. */
public final class MemorySettings extends SettingGroup {
    private static final List<String> UNASKED_POLICY = List.of("volatile-cache");
    private static final List<String> REDIS_POLICY = List.of("noeviction");

    public final NumberSetting maxMemory = memory(
            used(
                    "maxmemory",
                    "Memory for data; 0: no limit. If unset, it is derived from the machine or container, up to 75%"),
            0,
            0,
            NumberSetting.UNBOUNDED);
    final NumberSetting capacity = memory(
            own(
                            "maxmemory-capacity",
                            "Data that this server can hold, which determines the default maxmemory; 0: derived from the machine or container")
                    .asImmutable(),
            0);

    /** Redis's policies in Redis's order, then Torc's own. */
    public final ChoiceSetting maxMemoryPolicy = choice(
            used(
                    "maxmemory-policy",
                    "Eviction policy. Torc's volatile-cache evicts cache entries and keeps queues, counters and locks."
                            + " It is the default if maxmemory is unset"),
            "noeviction",
            "volatile-lru",
            "volatile-lfu",
            "volatile-random",
            "volatile-ttl",
            "volatile-lrm",
            "allkeys-lru",
            "allkeys-lfu",
            "allkeys-random",
            "allkeys-lrm",
            "noeviction",
            "allkeys-tinylfu",
            "volatile-cache");

    public final PatternsSetting sparedKeys = add(
            new PatternsSetting(own("maxmemory-spared-keys", "Key patterns that are never evicted: lock:* queue:*")));

    public final ShieldSetting shield = add(new ShieldSetting(own(
            "shield",
            "Key patterns to protect from stampedes and stale values, each with optional WITHIN ms"
                    + " and STRICT: product:* page:* within 5000. They apply cluster-wide")));

    public final BooleanSetting hitCurve =
            flag(own("hit-curve", "Sample keys for INFO curve and SHIELD SUGGEST"), true);

    public final ChoiceSetting compression = choice(
            own(
                    "compression",
                    "Compress cold strings, hashes and JSON documents: 'auto' does once memory is nearly full, and 'yes' always. 'forced' is for tests only"),
            "auto",
            "auto",
            "no",
            "yes",
            "forced");

    public final TextSetting ssdDirectory =
            text(own("ssd-dir", "Directory on a local SSD for values evicted from RAM; keys stay in RAM")
                    .asImmutable());

    public final NumberSetting ssdSize =
            memory(own("ssd-size", "SSD capacity, reserved at startup").asImmutable(), 0);

    public final NumberSetting ssdDailyWrites = memory(
            own("ssd-daily-writes", "Maximum bytes written to the SSD per 24 hours, to limit wear; 0: no limit"), 0);

    public final NumberSetting ssdMinValue = memory(
            own("ssd-min-value", "Minimum string length for the SSD; shorter ones are evicted"), 512, 1, INT_MAX);

    public final NumberSetting maxMemorySamples =
            number(used("maxmemory-samples", "Keys sampled per eviction"), 5, 1, INT_MAX);
    public final NumberSetting lfuLogFactor =
            count(used("lfu-log-factor", "How slowly a key's frequency counter saturates"), 10);
    public final NumberSetting lfuDecayTime =
            count(used("lfu-decay-time", "Minutes per decrement of the frequency counter; 0: never"), 1);

    /** Whether {@link #oomScoreAdjValues} are absolute scores or are added to the process's own score. */
    public final ChoiceSetting oomScoreAdj;

    public final OomScoresSetting oomScoreAdjValues;

    private volatile long capacityBytes;

    /**
     * Returns how much data this node can hold, for its {@link ShardLimit}. It is 0 if the operator has chosen
     * {@code maxmemory}, or if an SSD takes what does not fit.
     */
    public long capacityBytes() {
        return maxMemory.isGiven() || !ssdDirectory.isDefault() ? 0 : capacityBytes;
    }

    /** Returns whether {@code maxmemory} is a limit that follows from the machine, which nobody has chosen. */
    public boolean isLimitDerived() {
        return capacityBytes != 0 && !maxMemory.isGiven() && maxMemory.isDefault();
    }

    /**
     * Sets a limit for data if the settings name none: a cache that fills the machine is killed by the system. A
     * {@code maxmemory} that was given holds, 0 included, and then Redis's default policy. Call it after the settings
     * were loaded.
     *
     * @param bytes 0 if the machine's memory is unknown: there is no limit then
     */
    public void limitByDefault(long bytes) {
        capacityBytes = bytes;
        if (bytes == 0) {
            return;
        }
        maxMemory.changeDefault(bytes);
        if (maxMemory.isDefault()) {
            maxMemoryPolicy.changeDefault(UNASKED_POLICY);
        }
    }

    /**
     * Makes a rewritten file name the policy if it names the limit, because the default policy depends on the limit.
     */
    void beforeRewrite() {
        boolean unasked = maxMemory.isDefault() && maxMemory.defaultValue() != 0;
        maxMemoryPolicy.compareWithDefault(unasked ? UNASKED_POLICY : REDIS_POLICY);
    }

    MemorySettings() {
        super("Memory, eviction and expiry");
        number(notNeeded("maxmemory-eviction-tenacity", "How long eviction may delay a command"), 10, 0, 100);
        number(
                notNeeded("active-expire-effort", "Effort for active expiry, which Torc adapts automatically"),
                1,
                1,
                10);
        flag(notNeeded("lazyfree-lazy-eviction", "Free evicted values in the background"), false);
        flag(notNeeded("lazyfree-lazy-expire", "Free expired values in the background"), false);
        flag(notNeeded("lazyfree-lazy-server-del", "Free overwritten values in the background"), false);
        flag(notNeeded("lazyfree-lazy-user-del", "Make DEL behave like UNLINK"), false);
        flag(notNeeded("lazyfree-lazy-user-flush", "Make FLUSHALL and FLUSHDB ASYNC by default"), false);
        flag(notNeeded("activerehashing", "Spend idle time on rehashing"), true);
        flag(notNeeded("activedefrag", "Active defragmentation, which is always on"), false);
        memory(
                notNeeded("active-defrag-ignore-bytes", "Minimum wasted bytes for defragmentation"),
                100 * MB,
                1,
                LONG_MAX);
        number(notNeeded("active-defrag-threshold-lower", "Fragmentation percentage at which it starts"), 10, 0, 1000);
        number(notNeeded("active-defrag-threshold-upper", "Fragmentation percentage for maximum effort"), 100, 0, 1000);
        number(notNeeded("active-defrag-cycle-min", "Minimum CPU percentage for defragmentation"), 1, 1, 99);
        number(notNeeded("active-defrag-cycle-max", "Maximum CPU percentage for defragmentation"), 25, 1, 99);
        number(notNeeded("active-defrag-max-scan-fields", "Fields defragmented per step"), 1000, 1, LONG_MAX);
        flag(notNeeded("jemalloc-bg-thread", "jemalloc's background thread"), true);
        flag(notNeeded("disable-thp", "Disable transparent huge pages").asImmutable(), true);
        oomScoreAdj = add(new ChoiceSetting(
                        used("oom-score-adj", "Adjust the process's OOM killer score"),
                        false,
                        "no",
                        "no",
                        "yes",
                        "relative",
                        "absolute")
                .withSynonym("relative", "yes"));
        oomScoreAdjValues = add(new OomScoresSetting(
                used("oom-score-adj-values", "OOM scores for a primary, replica and child process")));
    }
}
