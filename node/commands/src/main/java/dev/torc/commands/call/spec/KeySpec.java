package dev.torc.commands.call.spec;

import java.util.List;

/**
 * The positions of some of a command's keys, in Redis's terms: begin_search finds where the first key may be, find_keys
 * which arguments from there on are keys.
 *
 * @param flags the bits of {@link KeyFlag}
 */
public record KeySpec(BeginSearch begin, FindKeys find, int flags) {
    /** Finds where the search starts. */
    public sealed interface BeginSearch {}

    /** Starts at a fixed argument; the command's name is 0. */
    public record Index(int position) implements BeginSearch {}

    /**
     * Starts behind a keyword, in any case. The keyword is searched from argument {@code startFrom} on, or backwards if
     * that is negative.
     */
    public record Keyword(String keyword, int startFrom) implements BeginSearch {}

    /** Finds which arguments are keys. */
    public sealed interface FindKeys {}

    /**
     * Every {@code step}th argument up to {@code lastKey}, relative to the first key. A negative {@code lastKey} counts
     * from the end of the arguments, and a {@code limit} of n above 1 allows keys only in the first n-th of the rest.
     */
    public record Range(int lastKey, int step, int limit) implements FindKeys {}

    /**
     * As many keys as argument {@code countAt} says, from {@code firstKey} on. Both are relative to where the search
     * started.
     */
    public record KeyNum(int countAt, int firstKey, int step) implements FindKeys {}

    /** The positions of keys are unknown. */
    public record Unknown() implements BeginSearch, FindKeys {}

    public boolean has(KeyFlag flag) {
        return (flags & flag.bit()) != 0;
    }

    /** Returns the flags' names in the order of COMMAND INFO. */
    public List<String> flagNames() {
        return KeyFlag.names(flags);
    }

    /** Reads a {@code key} line of a spec file, without its first word. */
    static KeySpec parse(String line) {
        String[] words = line.split(" ", -1);
        int at = 0;
        BeginSearch begin = switch (words[at++]) {
            case "index" -> new Index(Integer.parseInt(words[at++]));
            case "keyword" -> new Keyword(words[at++], Integer.parseInt(words[at++]));
            case "unknown" -> new Unknown();
            default -> throw new IllegalArgumentException("unknown begin_search in: " + line);
        };
        FindKeys find = switch (words[at++]) {
            case "range" ->
                new Range(Integer.parseInt(words[at++]), Integer.parseInt(words[at++]), Integer.parseInt(words[at++]));
            case "keynum" ->
                new KeyNum(Integer.parseInt(words[at++]), Integer.parseInt(words[at++]), Integer.parseInt(words[at++]));
            case "unknown" -> new Unknown();
            default -> throw new IllegalArgumentException("unknown find_keys in: " + line);
        };
        int flags = 0;
        while (at < words.length) {
            flags |= KeyFlag.bitOf(words[at++]);
        }
        return new KeySpec(begin, find, flags);
    }
}
