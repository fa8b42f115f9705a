package dev.torc.text;

import java.util.Locale;

/** Writes a count with its noun, for people: "1 key", "2 keys". */
public final class Plural {
    private Plural() {}

    /** Returns the count in plain digits, as logs have them, and a noun whose plural adds an s. */
    public static String of(long count, String noun) {
        return of(count, noun, noun + "s");
    }

    /** Returns the count in plain digits, and the words that agree with it. */
    public static String of(long count, String one, String many) {
        return count + " " + (count == 1 ? one : many);
    }

    /** Returns the count with commas between thousands, and a noun whose plural adds an s: "2,000 keys". */
    public static String grouped(long count, String noun) {
        return grouped(count, noun, noun + "s");
    }

    /** Returns the count with commas between thousands, and the words that agree with it. */
    public static String grouped(long count, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : many);
    }
}
