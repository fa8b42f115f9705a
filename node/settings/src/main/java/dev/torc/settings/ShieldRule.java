package dev.torc.settings;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Names keys that the shield protects. In words it is {@code pattern [WITHIN ms] [STRICT]}.
 *
 * @param pattern a glob pattern, as KEYS has it, in Latin-1
 * @param withinMs the longest time from a miss to the SET of its load
 * @param isStrict whether each delete keeps its key out of the cache for {@code withinMs}. That also stops loads which
 *     began without a miss
 * @param isAdaptive whether the rule has no options. It then learns its window, and drops SETs only within a budget
 */
public record ShieldRule(String pattern, int withinMs, boolean isStrict, boolean isAdaptive) {
    public static final int WITHIN_MS = 2_000;
    public static final int WITHIN_MS_MIN = 10;
    public static final int WITHIN_MS_MAX = 600_000;
    public static final int PATTERN_MAX = 1_024;

    /** Most rules in one list. */
    public static final int RULES_MAX = 100;

    /**
     * Stands for {@code WITHIN 2000} in {@link #options}, where 2000 means no options. Format level 4 understands both.
     */
    private static final int EXPLICIT_DEFAULT = WITHIN_MS + 1;

    /** Creates a rule with options. */
    public ShieldRule(String pattern, int withinMs, boolean isStrict) {
        this(pattern, withinMs == EXPLICIT_DEFAULT && !isStrict ? WITHIN_MS : withinMs, isStrict, false);
    }

    public static ShieldRule adaptive(String pattern) {
        return new ShieldRule(pattern, WITHIN_MS, false, true);
    }

    /** Reads rules that follow each other. Of several with the same pattern, the last one counts. */
    public static List<ShieldRule> parse(List<String> words) throws InvalidValueException {
        List<ShieldRule> rules = new ArrayList<>();
        int at = 0;
        while (at < words.size()) {
            String word = words.get(at++);
            boolean isTime = word.equalsIgnoreCase("within");
            if (!isTime && !word.equalsIgnoreCase("strict")) {
                add(rules, word);
            } else if (rules.isEmpty()) {
                throw new InvalidValueException(word + " (expected: a pattern before it, like product:*)");
            } else {
                ShieldRule last = rules.removeLast();
                int withinMs = isTime ? time(at < words.size() ? words.get(at++) : "") : last.withinMs;
                rules.add(new ShieldRule(last.pattern, withinMs, last.isStrict || !isTime));
            }
        }
        return List.copyOf(rules);
    }

    private static void add(List<ShieldRule> rules, String pattern) throws InvalidValueException {
        if (!isPattern(pattern)) {
            throw new InvalidValueException(
                    "a pattern of length " + pattern.length() + " (expected: 1 to " + PATTERN_MAX + ")");
        }
        rules.removeIf(rule -> rule.pattern.equals(pattern));
        if (rules.size() == RULES_MAX) {
            throw new InvalidValueException("too many patterns (expected: at most " + RULES_MAX + ")");
        }
        rules.add(adaptive(pattern));
    }

    private static int time(String word) throws InvalidValueException {
        int ms = word.matches("[0-9]{1,9}") ? Integer.parseInt(word) : 0;
        if (!isTime(ms)) {
            throw new InvalidValueException(
                    "WITHIN '" + word + "' (expected: " + WITHIN_MS_MIN + " to " + WITHIN_MS_MAX + " milliseconds)");
        }
        return ms;
    }

    /** Returns the options as the number that files and managers keep: twice the time, plus 1 for STRICT. */
    public long options() {
        return isStrict ? 2L * withinMs + 1 : 2L * (withinMs == WITHIN_MS && !isAdaptive ? EXPLICIT_DEFAULT : withinMs);
    }

    /** Returns the rule with these {@link #options}, or null if no command could have made it. */
    public static @Nullable ShieldRule of(String pattern, long options) {
        if (options == 2L * WITHIN_MS && isPattern(pattern)) {
            return adaptive(pattern);
        }
        long withinMs = options / 2;

        return isPattern(pattern) && isTime(withinMs)
                ? new ShieldRule(pattern, (int) withinMs, options % 2 == 1)
                : null;
    }

    private static boolean isPattern(String text) {
        return !text.isEmpty() && text.length() <= PATTERN_MAX;
    }

    private static boolean isTime(long ms) {
        return ms >= WITHIN_MS_MIN && ms <= WITHIN_MS_MAX;
    }

    /** Returns the words that {@link #parse} turns into this rule. */
    public List<String> words() {
        List<String> words = new ArrayList<>(List.of(pattern));
        if (withinMs != WITHIN_MS || !(isAdaptive || isStrict)) {
            words.addAll(List.of("within", Integer.toString(withinMs)));
        }
        if (isStrict) {
            words.add("strict");
        }
        return words;
    }
}
