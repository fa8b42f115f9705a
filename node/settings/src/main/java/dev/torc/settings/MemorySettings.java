package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

import java.util.List;

/** Memory for data: its limit, eviction, and expiry. */
public final class MemorySettings extends SettingGroup {
    private static final List<String> UNASKED_POLICY = List.of("allkeys-tinylfu");
    private static final List<String> REDIS_POLICY = List.of("noeviction");

    public final NumberSetting maxMemory = memory(
            used(
                    "maxmemory",
                    "Memory for data; 0: no limit. Not given: what the machine or container has beside all else, at most three quarters"),
            0,
            0,
            NumberSetting.UNBOUNDED);
    /** Redis's policies in Redis's order, then Torc's own. */
    public final ChoiceSetting maxMemoryPolicy = choice(
            used(
                    "maxmemory-policy",
                    "What is evicted when maxmemory is reached; allkeys-tinylfu is Torc's own, the best for a cache, and"
                            + " the default where maxmemory is not given"),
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
            "allkeys-tinylfu");

    public final PatternsSetting sparedKeys = add(new PatternsSetting(own(
            "maxmemory-spared-keys", "Patterns of keys that are never evicted, whatever the policy: lock:* queue:*")));

    public final ShieldSetting shield = add(new ShieldSetting(own(
            "shield",
            "Patterns of keys whose plain GET and SET are shielded from stampedes and late values, each perhaps with"
                    + " WITHIN ms and STRICT: product:* page:* within 5000. In a cluster they hold on all nodes")));

    public final BooleanSetting hitCurve =
            flag(own("hit-curve", "Sample keys for INFO curve, the hit ratio by memory, and for SHIELD SUGGEST"), true);

    public final ChoiceSetting compression = choice(
            own(
                    "compression",
                    "Compress cold strings in the background; 'forced' compresses every string, and is for tests only"),
            "no",
            "no",
            "yes",
            "forced");

    public final TextSetting ssdDirectory = text(
            own("ssd-dir", "Directory on a local SSD for values that find no room in memory; their keys stay in memory")
                    .asImmutable());

    public final NumberSetting ssdSize = memory(
            own("ssd-size", "Space that these values take there, reserved at the start")
                    .asImmutable(),
            0);

    public final NumberSetting ssdDailyWrites = memory(
            own("ssd-daily-writes", "Bytes written there in any 24 hours, so that the drive lasts; 0: no limit"), 0);

    public final NumberSetting ssdMinValue = memory(
            own("ssd-min-value", "Length of the shortest strings that go there; shorter ones are evicted"),
            512,
            1,
            INT_MAX);

    public final NumberSetting maxMemorySamples =
            number(used("maxmemory-samples", "Keys compared to find one to evict"), 5, 1, INT_MAX);
    public final NumberSetting lfuLogFactor =
            count(used("lfu-log-factor", "How slowly a key's frequency counter saturates"), 10);
    public final NumberSetting lfuDecayTime =
            count(used("lfu-decay-time", "Minutes after which that counter falls by one; 0: never"), 1);

    /** Whether {@link #oomScoreAdjValues} are absolute scores or are added to the process's own score. */
    public final ChoiceSetting oomScoreAdj;

    public final OomScoresSetting oomScoreAdjValues;

    /**
     * Sets a limit for data if the settings name none: a cache that fills the machine is killed by the system. A
     * {@code maxmemory} that was given holds, 0 included, and then Redis's default policy. Call it after the settings
     * were loaded.
     *
     * @param bytes 0 if the machine's memory is unknown: there is no limit then
     */
    public void limitByDefault(long bytes) {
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
        number(notNeeded("maxmemory-eviction-tenacity", "How long a command may be held up by eviction"), 10, 0, 100);
        number(
                notNeeded("active-expire-effort", "How eagerly expired keys are looked for: always as is needed"),
                1,
                1,
                10);
        flag(notNeeded("lazyfree-lazy-eviction", "Free evicted values in the background"), false);
        flag(notNeeded("lazyfree-lazy-expire", "Free expired values in the background"), false);
        flag(notNeeded("lazyfree-lazy-server-del", "Free overwritten values in the background"), false);
        flag(notNeeded("lazyfree-lazy-user-del", "Let DEL free as UNLINK does"), false);
        flag(notNeeded("lazyfree-lazy-user-flush", "Let FLUSHALL and FLUSHDB be ASYNC by default"), false);
        flag(notNeeded("activerehashing", "Spend idle time on rehashing"), true);
        flag(notNeeded("activedefrag", "Compact memory while running: always done here"), false);
        memory(notNeeded("active-defrag-ignore-bytes", "Waste below which that is not done"), 100 * MB, 1, LONG_MAX);
        number(notNeeded("active-defrag-threshold-lower", "Percentage of waste at which it starts"), 10, 0, 1000);
        number(notNeeded("active-defrag-threshold-upper", "Percentage of waste at which it does most"), 100, 0, 1000);
        number(notNeeded("active-defrag-cycle-min", "Percentage of a core it takes at least"), 1, 1, 99);
        number(notNeeded("active-defrag-cycle-max", "Percentage of a core it takes at most"), 25, 1, 99);
        number(notNeeded("active-defrag-max-scan-fields", "Fields of a key it walks at once"), 1000, 1, LONG_MAX);
        flag(notNeeded("jemalloc-bg-thread", "Let the C allocator purge in a thread"), true);
        flag(notNeeded("disable-thp", "Switch transparent huge pages off").asImmutable(), true);
        oomScoreAdj = add(new ChoiceSetting(
                        used("oom-score-adj", "Adjust the process's score for the system's out-of-memory killer"),
                        false,
                        "no",
                        "no",
                        "yes",
                        "relative",
                        "absolute")
                .withSynonym("relative", "yes"));
        oomScoreAdjValues = add(
                new OomScoresSetting(used("oom-score-adj-values", "Those scores: primary, replica, child process")));
    }
}
