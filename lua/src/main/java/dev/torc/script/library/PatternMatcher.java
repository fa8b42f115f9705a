package dev.torc.script.library;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Matches Lua's patterns. A pattern ends at its first zero byte. Positions count from 0. */
final class PatternMatcher {
    static final int FAILED = -1;

    @SuppressWarnings("OrphanedFormatString") // It is no format.
    private static final String NO_SET = "missing '[' after '%f' in pattern";

    private static final int MAX_CAPTURES = 32;
    /** Bytes of a set from which on comparing one character with it counts as an operation. */
    private static final int LONG_SET = 32;

    private static final int OPEN = -1;
    private static final int POSITION = -2;
    /** Bytes of Java's stack for each step of a pattern that may have to backtrack. */
    private static final int STACK_BYTES = 160;

    private final LuaState lua;
    private final byte[] text;
    private final byte[] pattern;
    private int level;
    private final int[] starts = new int[MAX_CAPTURES];
    private final int[] lengths = new int[MAX_CAPTURES];

    PatternMatcher(LuaState lua, LuaString text, LuaString pattern) {
        this.lua = lua;
        this.text = text.bytes();
        this.pattern = pattern.upToNul().bytes();
    }

    /**
     * Matches the pattern from {@code from} on with the text from {@code start} on. Returns the end of the match, or
     * {@link #FAILED}.
     */
    int match(int start, int from) {
        level = 0;
        return matchHere(start, from);
    }

    private int matchHere(int start, int from) {
        lua.step();
        lua.enter(STACK_BYTES);
        int result = matchRest(start, from);
        lua.leave(STACK_BYTES);
        return result;
    }

    private int matchRest(int start, int from) {
        int s = start;
        int p = from;
        while (p < pattern.length) {
            switch (pattern[p]) {
                case '(' -> {
                    return at(p + 1) == ')' ? open(s, p + 2, POSITION) : open(s, p + 1, OPEN);
                }
                case ')' -> {
                    return close(s, p + 1);
                }
                case '$' -> {
                    if (p + 1 == pattern.length) {
                        return s == text.length ? s : FAILED;
                    }
                }
                case '%' -> {
                    int next = at(p + 1);
                    if (next == 'b') {
                        s = balanced(s, p + 2);
                        if (s == FAILED) {
                            return FAILED;
                        }
                        p += 4;
                        continue;
                    }
                    if (next == 'f') {
                        p += 2;
                        if (at(p) != '[') {
                            throw new LuaError(NO_SET);
                        }
                        int end = classEnd(p);
                        int before = s == 0 ? 0 : text[s - 1] & 0xff;
                        int here = s == text.length ? 0 : text[s] & 0xff;
                        if (isInSet(before, p, end - 1) || !isInSet(here, p, end - 1)) {
                            return FAILED;
                        }
                        p = end;
                        continue;
                    }
                    if (next >= '0' && next <= '9') {
                        s = repeated(s, next);
                        if (s == FAILED) {
                            return FAILED;
                        }
                        p += 2;
                        continue;
                    }
                }
                default -> {}
            }
            int end = classEnd(p);
            boolean fits = fits(s, p, end);
            switch (at(end)) {
                case '?' -> {
                    if (fits) {
                        int result = matchHere(s + 1, end + 1);
                        if (result != FAILED) {
                            return result;
                        }
                    }
                    p = end + 1;
                }
                case '*' -> {
                    return longest(s, p, end);
                }
                case '+' -> {
                    return fits ? longest(s + 1, p, end) : FAILED;
                }
                case '-' -> {
                    return shortest(s, p, end);
                }
                default -> {
                    if (!fits) {
                        return FAILED;
                    }
                    s++;
                    p = end;
                }
            }
        }
        return s;
    }

    /** Returns a character of the pattern, or 0 after its end. */
    private int at(int p) {
        return p < pattern.length ? pattern[p] & 0xff : 0;
    }

    private int longest(int s, int p, int end) {
        int count = 0;
        boolean isLongSet = end - p > LONG_SET;
        while (fits(s + count, p, end)) {
            count++;
            if (isLongSet) {
                lua.poll();
            }
        }
        for (; count >= 0; count--) {
            int result = matchHere(s + count, end + 1);
            if (result != FAILED) {
                return result;
            }
        }
        return FAILED;
    }

    private int shortest(int start, int p, int end) {
        int s = start;
        while (true) {
            int result = matchHere(s, end + 1);
            if (result != FAILED) {
                return result;
            }
            if (!fits(s, p, end)) {
                return FAILED;
            }
            s++;
        }
    }

    private int open(int s, int p, int kind) {
        if (level >= MAX_CAPTURES) {
            throw new LuaError("too many captures");
        }
        starts[level] = s;
        lengths[level] = kind;
        level++;
        int result = matchHere(s, p);
        if (result == FAILED) {
            level--;
        }
        return result;
    }

    private int close(int s, int p) {
        int capture = level - 1;
        while (capture >= 0 && lengths[capture] != OPEN) {
            capture--;
        }
        if (capture < 0) {
            throw new LuaError("invalid pattern capture");
        }
        lengths[capture] = s - starts[capture];
        int result = matchHere(s, p);
        if (result == FAILED) {
            lengths[capture] = OPEN;
        }
        return result;
    }

    private int balanced(int s, int p) {
        if (p + 1 >= pattern.length) {
            throw new LuaError("unbalanced pattern");
        }
        if (s == text.length || text[s] != pattern[p]) {
            return FAILED;
        }
        int depth = 1;
        for (int i = s + 1; i < text.length; i++) {
            if (text[i] == pattern[p + 1]) {
                if (--depth == 0) {
                    lua.stepOver(i - s);
                    return i + 1;
                }
            } else if (text[i] == pattern[p]) {
                depth++;
            }
        }
        lua.stepOver(text.length - s);
        return FAILED;
    }

    private int repeated(int s, int digit) {
        int capture = digit - '1';
        if (capture < 0 || capture >= level || lengths[capture] == OPEN) {
            throw new LuaError("invalid capture index");
        }
        // Captures of a position have this impossible length.
        int length = lengths[capture];
        if (length < 0 || text.length - s < length) {
            return FAILED;
        }
        int from = starts[capture];
        return Arrays.equals(text, from, from + length, text, s, s + length) ? s + length : FAILED;
    }

    private int classEnd(int start) {
        int p = start;
        int c = at(p++);
        if (c == '%') {
            if (p >= pattern.length) {
                throw new LuaError("malformed pattern (ends with '%')");
            }
            return p + 1;
        }
        if (c != '[') {
            return p;
        }
        if (at(p) == '^') {
            p++;
        }
        do {
            if (p >= pattern.length) {
                throw new LuaError("malformed pattern (missing ']')");
            }
            if (at(p++) == '%' && p < pattern.length) {
                p++;
            }
        } while (at(p) != ']');
        return p + 1;
    }

    private boolean fits(int s, int p, int end) {
        if (s >= text.length) {
            return false;
        }
        int c = text[s] & 0xff;
        return switch (pattern[p]) {
            case '.' -> true;
            case '%' -> isInClass(c, at(p + 1));
            case '[' -> isInSet(c, p, end - 1);
            default -> (pattern[p] & 0xff) == c;
        };
    }

    /** Returns whether {@code c} is in the set between the "[" at {@code start} and the "]" at {@code end}. */
    private boolean isInSet(int c, int start, int end) {
        int p = start + 1;
        boolean included = true;
        if (at(p) == '^') {
            included = false;
            p++;
        }
        for (; p < end; p++) {
            if (pattern[p] == '%') {
                p++;
                if (isInClass(c, at(p))) {
                    return included;
                }
            } else if (at(p + 1) == '-' && p + 2 < end) {
                if (at(p) <= c && c <= at(p + 2)) {
                    return included;
                }
                p += 2;
            } else if (at(p) == c) {
                return included;
            }
        }
        return !included;
    }

    private static boolean isInClass(int c, int name) {
        boolean lower = c >= 'a' && c <= 'z';
        boolean upper = c >= 'A' && c <= 'Z';
        boolean digit = c >= '0' && c <= '9';
        boolean printable = c > ' ' && c < 127;
        boolean result;
        switch (name | 0x20) {
            case 'a' -> result = lower || upper;
            case 'c' -> result = c < ' ' || c == 127;
            case 'd' -> result = digit;
            case 'l' -> result = lower;
            case 'p' -> result = printable && !lower && !upper && !digit;
            case 's' -> result = c == ' ' || c >= 9 && c <= 13;
            case 'u' -> result = upper;
            case 'w' -> result = lower || upper || digit;
            case 'x' -> result = digit || c >= 'a' && c <= 'f' || c >= 'A' && c <= 'F';
            case 'z' -> result = c == 0;
            default -> {
                return name == c;
            }
        }
        return name >= 'a' == result;
    }

    /** Without captures, the whole match from {@code start} to {@code end} is the only one. */
    @Nullable Object[] captures(int start, int end) {
        @Nullable Object[] all = new Object[level == 0 ? 1 : level];
        for (int i = 0; i < all.length; i++) {
            all[i] = capture(i, start, end);
        }
        return all;
    }

    int captureCount() {
        return level;
    }

    /** Returns a capture, counted from 0. If the pattern has none, the first one is the whole match. */
    Object capture(int index, int start, int end) {
        if (index >= level) {
            if (index != 0) {
                throw new LuaError("invalid capture index");
            }
            return slice(start, end);
        }
        return switch (lengths[index]) {
            case OPEN -> throw new LuaError("unfinished capture");
            case POSITION -> LuaNumber.of(starts[index] + 1);
            default -> slice(starts[index], starts[index] + lengths[index]);
        };
    }

    private LuaString slice(int start, int end) {
        lua.allocate(end - start + 32L);
        return LuaString.wrap(Arrays.copyOfRange(text, start, end));
    }
}
