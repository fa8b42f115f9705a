package dev.torc.values.json.path;

import dev.torc.values.json.JsonException;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A set of characters in a regular expression. The JDK's matcher knows Unicode, and decides for one at a time. */
final class CharacterClass implements IntPredicate {
    /** The JDK recurses once for each member of a class. */
    static final int LENGTH_MAX = 512;

    private static final int COMPILE_STEPS = 32;
    private static final int REMEMBERED = 256;

    private final Matcher matcher;
    private final Budget budget;
    private final int testSteps;
    private final BitSet known = new BitSet(REMEMBERED);
    private final BitSet members = new BitSet(REMEMBERED);

    /**
     * @param source a pattern in the JDK's syntax that matches one character
     * @throws IllegalArgumentException if the source is malformed
     */
    CharacterClass(String source, boolean ignoresCase, Budget budget) {
        if (source.length() > LENGTH_MAX) {
            throw new JsonException(
                    "regular expression with too long a class (expected: at most " + LENGTH_MAX + " characters)");
        }
        budget.spend(COMPILE_STEPS + source.length());
        int flags = Pattern.UNICODE_CHARACTER_CLASS | (ignoresCase ? Pattern.CASE_INSENSITIVE : 0);
        this.matcher = Pattern.compile(source, flags).matcher("");
        this.budget = budget;
        this.testSteps = 1 + source.length() / 8;
    }

    @Override
    public boolean test(int codePoint) {
        if (codePoint >= REMEMBERED) {
            return ask(codePoint);
        }
        if (!known.get(codePoint)) {
            known.set(codePoint);
            members.set(codePoint, ask(codePoint));
        }
        return members.get(codePoint);
    }

    private boolean ask(int codePoint) {
        budget.spend(testSteps);
        return matcher.reset(Character.toString(codePoint)).matches();
    }
}
