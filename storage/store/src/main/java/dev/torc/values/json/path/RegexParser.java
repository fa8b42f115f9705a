package dev.torc.values.json.path;

import static dev.torc.values.json.path.Regex.EDGE;

import dev.torc.values.json.JsonException;
import dev.torc.values.json.path.Condition.Relation;
import dev.torc.values.json.path.Regex.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Builds a {@link Regex} from a pattern. Redis takes the syntax of Rust's regex library, which includes the RFC's. It
 * has no back references and no look-around. A malformed pattern matches nothing, in Redis and in the RFC.
 */
final class RegexParser {
    static final int LENGTH_MAX = 16 * 1024;

    /** Maximum size of an automaton. A repetition such as {@code {3}} counts its part three times. */
    static final int STATES_MAX = 50_000;

    private static final int UNBOUNDED = -1;

    /** What it costs to learn that a pattern is malformed: an exception. */
    private static final int MALFORMED_STEPS = 256;

    /** The letters of the flags. A flag's bit is its position here. The last two change no outcome of ours. */
    private static final String FLAGS = "imsxRUu";

    /** A parsed part of the pattern. A repetition builds it several times. */
    private interface Part {
        /** Adds states that go on to another one, and returns the first. */
        int build(int next);
    }

    private final String pattern;
    private final Relation relation;
    private final Budget budget;
    private final List<State> states = new ArrayList<>();
    private int at;
    private int flags;
    private int size;

    RegexParser(String pattern, Relation relation, Budget budget) {
        this.pattern = pattern;
        this.relation = relation;
        this.budget = budget;
    }

    /** @throws JsonException if the pattern is beyond a limit */
    Regex regex() {
        if (pattern.length() > LENGTH_MAX) {
            throw new JsonException("regular expression is too long (expected: at most " + LENGTH_MAX + " characters)");
        }
        budget.spend(pattern.length());
        Part whole;
        try {
            whole = alternatives(0);
            require(at == pattern.length());
        } catch (IllegalArgumentException malformed) {
            budget.spend(MALFORMED_STEPS);
            whole = anchor((_, _) -> false);
        }
        if (relation == Relation.MATCH) {
            whole = sequence(List.of(start(false), whole, end(false)));
        }
        int first = whole.build(add(new State.Accept()));
        return new Regex(states, first, budget);
    }

    private Part alternatives(int nesting) {
        List<Part> choices = new ArrayList<>();
        do {
            List<Part> parts = new ArrayList<>();
            while (hasMore() && !isAt("|") && !isAt(")")) {
                parts.add(repeated(atom(nesting), nesting));
            }
            choices.add(sequence(parts));
        } while (take("|"));
        return next -> {
            int first = choices.getFirst().build(next);
            for (Part choice : choices.subList(1, choices.size())) {
                first = add(new State.Fork(first, choice.build(next)));
            }
            return first;
        };
    }

    private Part sequence(List<Part> parts) {
        return next -> {
            grow();
            int first = next;
            for (Part part : parts.reversed()) {
                first = part.build(first);
            }
            return first;
        };
    }

    /** Reads the quantifiers behind a part. Each repeats all that precedes it. */
    private Part repeated(Part part, int nesting) {
        if (!hasMore() || "*+?{".indexOf(pattern.charAt(at)) < 0) {
            return part;
        }
        checkNesting(nesting);
        int sign = next();
        int least = sign == '+' ? 1 : 0;
        int most = sign == '?' ? 1 : UNBOUNDED;
        if (sign == '{') {
            String[] bounds = until("}").split(",", -1);
            least = Integer.parseInt(bounds[0].strip());
            most = bounds[bounds.length - 1].isBlank()
                    ? UNBOUNDED
                    : Integer.parseInt(bounds[bounds.length - 1].strip());
            require(bounds.length <= 2 && least >= 0 && (most >= least || bounds[1].isBlank()));
        }
        // Whether a quantifier is lazy decides where a match ends, but not whether there is one.
        take("?");
        return repeated(repetition(part, least, most), nesting + 1);
    }

    private Part repetition(Part part, int least, int most) {
        return next -> {
            grow();
            int first = next;
            if (most == UNBOUNDED) {
                first = add(new State.Fork(next, next));
                states.set(first, new State.Fork(part.build(first), next));
            }
            for (int i = least; i < most; i++) {
                first = add(new State.Fork(part.build(first), next));
            }
            for (int i = 0; i < least; i++) {
                first = part.build(first);
            }
            return first;
        };
    }

    private Part atom(int nesting) {
        int sign = next();
        require("*+?{".indexOf(sign) < 0);
        return switch (sign) {
            case '(' -> group(nesting + 1);
            case '[' -> characters(brackets());
            case '^' -> start(has('m'));
            case '$' -> end(has('m'));
            case '.' -> {
                boolean readsReturn = relation == Relation.CONTAINS && !has('R');
                yield has('s') ? read(_ -> true) : read(c -> c != '\n' && (c != '\r' || readsReturn));
            }
            case '\\' -> anchorOrEscape();
            default -> has('i') ? characters(literal(sign)) : read(c -> c == sign);
        };
    }

    private static void checkNesting(int nesting) {
        if (nesting > JsonPath.NESTING_MAX) {
            throw new JsonException(
                    "regular expression is nested too deeply (expected: at most " + JsonPath.NESTING_MAX + " levels)");
        }
    }

    private Part group(int nesting) {
        checkNesting(nesting);
        int outerFlags = flags;
        if (take("?P<") || take("?<")) {
            require(!isAt("=") && !isAt("!") && !until(">").isEmpty());
        } else if (take("?")) {
            readFlags();
            if (take(")")) {
                return sequence(List.of());
            }
            require(take(":"));
        }
        Part group = alternatives(nesting);
        require(take(")"));
        flags = outerFlags;
        return group;
    }

    private void readFlags() {
        boolean on = true;
        while (!isAt(")") && !isAt(":")) {
            on &= !take("-");
            int flag = FLAGS.indexOf(next());
            require(flag >= 0);
            if (!on && FLAGS.charAt(flag) == 'u') {
                throw unsupported("the flag -u");
            }
            flags = on ? flags | 1 << flag : flags & ~(1 << flag);
        }
    }

    private boolean has(char flag) {
        return (flags & 1 << FLAGS.indexOf(flag)) != 0;
    }

    private Part anchorOrEscape() {
        int sign = next();
        if ("bB<>".indexOf(sign) < 0) {
            return sign == 'A' ? start(false) : sign == 'z' ? end(false) : characters(escape(sign));
        }
        String kind = sign == 'b' && (isAt("{s") || isAt("{e")) ? argument(0) : Character.toString(sign);
        require(Set.of("b", "B", "<", ">", "start", "end", "start-half", "end-half")
                .contains(kind));
        IntPredicate word = new CharacterClass("\\w", false, budget);
        return anchor((before, behind) -> {
            boolean wordBefore = before != EDGE && word.test(before);
            boolean wordBehind = behind != EDGE && word.test(behind);
            return switch (kind) {
                case "b" -> wordBefore != wordBehind;
                case "B" -> wordBefore == wordBehind;
                case "<", "start" -> !wordBefore && wordBehind;
                case "start-half" -> !wordBefore;
                case "end-half" -> !wordBehind;
                default -> wordBefore && !wordBehind;
            };
        });
    }

    /** Reads the rest of an escape, and returns it in the JDK's syntax. */
    private String escape(int sign) {
        return switch (sign) {
            case 'd', 'D', 's', 'S', 'w', 'W', 'a', 'f', 'n', 'r', 't' -> "\\" + (char) sign;
            case 'v' -> literal(0x0b);
            case 'x', 'u', 'U' -> literal(Integer.parseInt(argument(sign == 'x' ? 2 : sign == 'u' ? 4 : 8), 16));
            case 'p', 'P' -> {
                String property = argument(1);
                String source = "\\" + (char) sign + (property.contains("=") ? "{" : "{Is") + property + "}";
                try {
                    IntPredicate _ = new CharacterClass(source, false, budget);
                } catch (IllegalArgumentException _) {
                    throw unsupported("the property '" + property + "'"); // Rust knows more names than Java
                }
                yield source;
            }
            default -> {
                require(!Character.isLetterOrDigit(sign));
                yield literal(sign);
            }
        };
    }

    /** Reads what stands in braces, or else a number of characters. */
    private String argument(int length) {
        if (take("{")) {
            return until("}");
        }
        require(at + length <= pattern.length());
        at += length;
        return pattern.substring(at - length, at);
    }

    /** Reads a class up to its closing bracket, and returns it in the JDK's syntax. */
    private String brackets() {
        StringBuilder source = new StringBuilder(opening());
        int open = 1;
        while (open > 0) {
            require(hasMore());
            if (take("[:")) {
                source.append(asciiClass(until(":]")));
            } else if (take("[")) {
                source.append(opening());
                checkNesting(++open);
            } else if (take("]")) {
                source.append(']');
                open--;
            } else if (take("\\")) {
                source.append(escape(next()));
            } else if (isAt("--") || isAt("~~")) {
                throw new JsonException("regular expression with '--' or '~~' in a class (expected: '&&[^...]')");
            } else {
                source.appendCodePoint(next());
            }
        }
        return source.toString();
    }

    /** A closing bracket at the start of a class is one of its members. */
    private String opening() {
        return (take("^") ? "[^" : "[") + (take("]") ? "\\]" : "");
    }

    /** Translates a name such as {@code alpha} or {@code ^digit}. */
    private static String asciiClass(String name) {
        if (name.startsWith("^")) {
            return "[^" + asciiClass(name.replace("^", "")) + "]";
        }
        return switch (name) {
            case "ascii" -> "\\p{ASCII}";
            case "word" -> "[0-9A-Za-z_]";
            case "punct" -> "[!-/:-@\\[-`{-~]";
            case "alnum", "alpha", "blank", "cntrl", "digit", "graph", "lower", "print", "space", "upper", "xdigit" ->
                "[\\p{" + name + "}&&\\p{ASCII}]";
            // Any other text could end the class early, and give the JDK a pattern that backtracks.
            default -> throw unsupported("the class [:" + name + ":]");
        };
    }

    private static String literal(int codePoint) {
        return "\\x{" + Integer.toHexString(codePoint) + "}";
    }

    private Part characters(String source) {
        return read(new CharacterClass(source, has('i'), budget));
    }

    private Part read(IntPredicate accepts) {
        return next -> add(new State.Read(accepts, next));
    }

    private Part start(boolean ofLine) {
        boolean knowsReturn = has('R');
        return anchor((before, behind) ->
                before == EDGE || ofLine && (before == '\n' || knowsReturn && before == '\r' && behind != '\n'));
    }

    private Part end(boolean ofLine) {
        boolean knowsReturn = has('R');
        return anchor((before, behind) -> behind == EDGE
                || ofLine && (knowsReturn ? behind == '\r' || behind == '\n' && before != '\r' : behind == '\n'));
    }

    private Part anchor(Regex.Anchor anchor) {
        return next -> add(new State.Check(anchor, next));
    }

    private int add(State state) {
        grow();
        states.add(state);
        return states.size() - 1;
    }

    /** Counts a state, or a part that may have none: repeating an empty group takes time too. */
    private void grow() {
        budget.spend(1);
        if (++size > STATES_MAX) {
            throw new JsonException("regular expression repeats too much (expected: at most " + STATES_MAX
                    + " parts, with repetitions written out)");
        }
    }

    /** Skips blanks and comments if the flag {@code x} is set, and returns whether the pattern goes on. */
    private boolean hasMore() {
        boolean inComment = false;
        for (; has('x') && at < pattern.length(); at++) {
            char sign = pattern.charAt(at);
            inComment = sign == '#' || (inComment && sign != '\n');
            if (!inComment && !Character.isWhitespace(sign)) {
                break;
            }
        }
        return at < pattern.length();
    }

    private boolean isAt(String signs) {
        return pattern.startsWith(signs, at);
    }

    private boolean take(String signs) {
        boolean found = isAt(signs);
        if (found) {
            at += signs.length();
        }
        return found;
    }

    private int next() {
        require(at < pattern.length());
        int codePoint = pattern.codePointAt(at);
        at += Character.charCount(codePoint);
        return codePoint;
    }

    /** Returns the text up to a closing sign, and passes that too. */
    private String until(String closing) {
        int end = pattern.indexOf(closing, at);
        require(end >= 0);
        String text = pattern.substring(at, end);
        at = end + closing.length();
        return text;
    }

    /** Redis may accept such a pattern, so matching nothing would be a wrong answer. */
    private static JsonException unsupported(String what) {
        return new JsonException("regular expression with " + what + ", which Torc does not support");
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new IllegalArgumentException("malformed regular expression");
        }
    }
}
