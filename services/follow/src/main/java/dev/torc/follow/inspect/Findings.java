package dev.torc.follow.inspect;

import dev.torc.terminal.Json;
import dev.torc.terminal.VisibleText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the inspector has found for one rule. Each sampled key is counted once. */
public final class Findings {
    private static final int EXAMPLES_MAX = 5;

    private record Example(String key, Verdict.Different difference) {}

    private final String table;
    private final boolean isOfAll;
    private final Inspector.Options options;
    private final Map<String, Integer> reasons = new TreeMap<>();
    private final List<Example> examples = new ArrayList<>();
    private int right;
    private int tooOld;
    private int changed;
    private InvalidationWait.@Nullable End waited;
    private boolean sawWrites = true;

    Findings(String table, boolean isOfAll, Inspector.Options options) {
        this.table = table;
        this.isOfAll = isOfAll;
        this.options = options;
    }

    /** Counts a final verdict. */
    void add(byte[] key, Verdict verdict) {
        switch (verdict) {
            case Verdict.Right _ -> right++;
            case Verdict.Changed _ -> changed++;
            case Verdict.NotComparable(String reason) -> reasons.merge(reason, 1, Integer::sum);
            case Verdict.Different difference -> {
                if (tooOld++ < EXAMPLES_MAX) {
                    examples.add(new Example(new String(key, StandardCharsets.UTF_8), difference));
                }
            }
        }
    }

    void waited(InvalidationWait.End end, boolean seesWrites) {
        waited = end;
        sawWrites = seesWrites;
    }

    public int right() {
        return right;
    }

    public int tooOld() {
        return tooOld;
    }

    public int changed() {
        return changed;
    }

    public int notComparable() {
        return reasons.values().stream().mapToInt(Integer::intValue).sum();
    }

    public int sampled() {
        return right + tooOld + changed + notComparable();
    }

    /** Returns the report for people. A terminal obeys nothing in it. */
    public List<String> lines(boolean withValues) {
        List<String> lines = new ArrayList<>();
        lines.add(table + ": " + sampled() + " sampled, " + right + " correct, " + tooOld + " stale, " + changed
                + " changed meanwhile, " + notComparable() + " not comparable");
        if (!isOfAll) {
            lines.add("  The scan has seen only a part of the cache.");
        }
        if (waited != null) {
            lines.add("  " + sentence(waited));
        }
        if (!sawWrites) {
            lines.add(
                    "  A server refuses CLIENT TRACKING, so a value that changed and changed back may count as stale.");
        }
        for (Example example : examples) {
            Verdict.Different how = example.difference;
            lines.add("  stale: " + example.key + ": " + how.what()
                    + (withValues ? " (cache: " + how.cached() + ", database: " + how.stored() + ")" : ""));
        }
        reasons.forEach((reason, count) -> lines.add("  " + count + " not comparable: " + reason));
        return lines.stream().map(VisibleText::of).toList();
    }

    private String sentence(InvalidationWait.End end) {
        String watermark = options.source() == null ? "watermark" : "watermark " + options.source();
        String grace = "Differences had a grace of " + options.grace().toMillis() + " ms, since ";
        return switch (end) {
            case FIGURE -> "Differences were read again after the " + watermark + " had passed them.";
            case NO_FIGURE -> grace + "the cache shows no " + watermark + ".";
            case STALLED_FIGURE -> grace + "the " + watermark + " is stalled or lagging.";
        };
    }

    public Json json(boolean withValues) {
        List<Json> old = new ArrayList<>();
        for (Example example : examples) {
            Verdict.Different how = example.difference;
            Json json = new Json().put("key", example.key).put("difference", how.what());
            old.add(withValues ? json.put("cache", how.cached()).put("database", how.stored()) : json);
        }
        return new Json()
                .put("table", table)
                .put("sampled", sampled())
                .put("right", right)
                .put("too_old", tooOld)
                .put("changed_meanwhile", changed)
                .put("not_comparable", notComparable())
                .put("reasons", reasons)
                .put("waited", waited == null ? "not" : waited.name().toLowerCase(Locale.ROOT))
                .put("scanned_all", isOfAll)
                .put("tracked_writes", sawWrites)
                .put("examples", old);
    }
}
