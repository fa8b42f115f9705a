package dev.torc.app.shield;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds patterns that were probably not meant so. */
final class PatternWarning {
    /** An escaped character, a set, or a wildcard. */
    private static final Pattern WILDCARD = Pattern.compile("(?s)(\\\\.)|\\[.*?]|[*?]");

    private static final Pattern NO_CACHE =
            Pattern.compile("(?i)(?<![a-z])(sess(ion)?|(red)?lock|queue|mutex)s?(?![a-z])");

    private static final String HARM =
            " The shield gives early misses and drops SETs, so it is only for values that the"
                    + " application can load again.";

    private PatternWarning() {}

    /** Returns what may be wrong with a pattern, or null. */
    static @Nullable String of(String pattern) {
        String fixed = WILDCARD.matcher(pattern).replaceAll("$1");
        if (!fixed.equals(pattern) && fixed.codePoints().noneMatch(Character::isLetter)) {
            return "'" + pattern + "' matches keys of every kind, also sessions, locks, counters and queues." + HARM;
        }
        if (NO_CACHE.matcher(pattern).find()) {
            return "'" + pattern + "' looks like sessions, locks or queues." + HARM;
        }
        return fixed.equals(pattern) ? "'" + pattern + "' has no *, so it matches one key only." : null;
    }
}
