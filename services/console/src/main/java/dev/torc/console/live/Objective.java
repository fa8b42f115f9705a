package dev.torc.console.live;

import dev.torc.terminal.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How well nodes keep a promise of their setting {@code objectives}.
 *
 * @param target the promised share of good events, from 0 to 1
 * @param budgetLeft the share of the error budget that is left; negative if it is overdrawn
 */
record Objective(String name, double target, long events, long bad, double budgetLeft) {
    private static final String FIELD_PREFIX = "objective_";
    private static final Pattern VALUE =
            Pattern.compile("target=([0-9.]+),events=([0-9]+),bad=([0-9]+),budget_left=(-?[0-9.]+)");

    /** Adds up the objectives in the INFO fields of several nodes. */
    static List<Objective> of(List<Map<String, String>> infos) {
        Map<String, Objective> byName = new TreeMap<>();
        for (Map<String, String> info : infos) {
            info.forEach((field, value) -> {
                if (field.startsWith(FIELD_PREFIX)
                        && VALUE.matcher(value) instanceof Matcher parts
                        && parts.lookingAt()) {
                    String name = field.substring(FIELD_PREFIX.length()).replace('_', '-');
                    byName.merge(
                            name,
                            new Objective(
                                    name,
                                    share(parts.group(1)),
                                    Long.parseLong(parts.group(2)),
                                    Long.parseLong(parts.group(3)),
                                    share(parts.group(4))),
                            Objective::plus);
                }
            });
        }
        return List.copyOf(byName.values());
    }

    private static double share(String percent) {
        return new BigDecimal(percent).movePointLeft(2).doubleValue();
    }

    /** A node's budget grows with its events, so busy nodes weigh more. */
    private Objective plus(Objective other) {
        long all = events + other.events;
        double left = all == 0 ? 1 : (budgetLeft * events + other.budgetLeft * other.events) / all;
        return new Objective(name, Math.max(target, other.target), all, bad + other.bad, left);
    }

    Json toJson() {
        return new Json()
                .put("name", name)
                .put("target", target)
                .put("events", events)
                .put("bad", bad)
                .put("budgetLeft", budgetLeft);
    }
}
