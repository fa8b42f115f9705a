package dev.torc.protocol.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Says when a shield rule does harm or nothing, in the same words for the log, the console and {@code torc shield}. */
public final class RuleWarnings {
    /** Fewer dropped SETs are not worth a warning. */
    private static final int DROPS_MIN = 100;

    private RuleWarnings() {}

    /** @param counters returns a counter by its name in SHIELD LIST */
    public static List<String> of(String pattern, boolean isAdaptive, ToLongFunction<String> counters) {
        long dropped = counters.applyAsLong("dropped-sets");
        long saved = counters.applyAsLong("saved-loads") + counters.applyAsLong("early-refreshes");
        long slow = counters.applyAsLong("slow-loads");
        long unprotected = counters.applyAsLong("unprotected-writes");
        String rule = "The shield rule '" + pattern + "' ";
        List<String> warnings = new ArrayList<>();
        if (!isAdaptive && dropped >= DROPS_MIN && dropped > saved) {
            warnings.add(rule + "costs more loads than it saves (dropped SETs: " + dropped + ", saved loads: " + saved
                    + "). Add it again without WITHIN and STRICT to bound its cost.");
        }
        if (!isAdaptive && slow > 0) {
            warnings.add(rule + "has loads that outlast its window, so stale values may be served (slow loads: " + slow
                    + "). Raise WITHIN, or add the rule again without options.");
        }
        if (unprotected > 0) {
            warnings.add(rule
                    + "matches hashes or other collections, but protects only strings and JSON documents (unprotected writes: "
                    + unprotected + "). Narrow the pattern, or cache these values as strings.");
        }
        return warnings;
    }
}
