package dev.torc.search.schema;

import java.util.List;
import java.util.Locale;

/** A cursor over a command's arguments. Each {@code option} names what is being read, for the error. */
public final class Words {
    private final List<String> words;
    private int position;

    public Words(List<String> words) {
        this.words = words;
    }

    /** Returns Redis's error for a wrong argument of an option. */
    public static SearchException bad(String option, String why) {
        return new SearchException("Bad arguments for " + option + ": " + why);
    }

    public boolean hasNext() {
        return position < words.size();
    }

    /** Returns the index of the next word. */
    public int position() {
        return position;
    }

    /** Returns the next word without passing it. There must be one. */
    public String peek() {
        return words.get(position);
    }

    /** Passes the next word if it is a keyword, in any case. */
    public boolean accept(String keyword) {
        boolean isThere = hasNext() && peek().equalsIgnoreCase(keyword);
        if (isThere) {
            position++;
        }
        return isThere;
    }

    public String next(String option) {
        if (!hasNext()) {
            throw bad(option, "Expected an argument, but none provided");
        }
        return words.get(position++);
    }

    /** Returns the next word in upper case, for a switch. A long word is cut off. There must be one. */
    public String keyword() {
        return Latin1.quoted(words.get(position++)).toUpperCase(Locale.ROOT);
    }

    /** Reads an integer from {@code min} to {@code max}. */
    public long integer(String option, long min, long max) {
        Long value = Numbers.parseInteger(next(option));
        if (value == null) {
            throw bad(option, "Could not convert argument to expected type");
        } else if (value < min || value > max) {
            throw bad(option, "Value is outside acceptable bounds (expected: " + min + " to " + max + ")");
        }
        return value;
    }

    /** Reads a number, which may be infinite. */
    public double number(String option) {
        double value = Numbers.parse(next(option));
        if (Double.isNaN(value)) {
            throw bad(option, "Could not convert argument to expected type");
        }
        return value;
    }

    /** Reads a count of at most {@code max}, and then so many words. */
    public List<String> counted(String option, int max) {
        int count = (int) integer(option, 0, max);
        if (count > words.size() - position) {
            throw bad(option, "Expected an argument, but none provided");
        }
        position += count;
        return List.copyOf(words.subList(position - count, position));
    }

    /** Reads one of an enum's names, in any case. */
    public <T extends Enum<T>> T oneOf(String option, Class<T> choices) {
        String word = next(option);
        for (T choice : choices.getEnumConstants()) {
            if (choice.name().equalsIgnoreCase(word)) {
                return choice;
            }
        }
        throw bad(option, "Unknown argument");
    }
}
