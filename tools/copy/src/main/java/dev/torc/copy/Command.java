package dev.torc.copy;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A command that changes something.
 *
 * @param words name and arguments
 * @param keys keys that the command changes or reads; empty for commands without keys
 */
public record Command(int database, List<byte[]> words, List<DatabaseKey> keys) {
    public static String name(List<byte[]> words) {
        return word(words, 0);
    }

    /** Returns a word in upper case. */
    public static String word(List<byte[]> words, int index) {
        return new String(words.get(index), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }

    /** Returns whether an expiry time counts from the moment of the command. Redis before 7 sends such commands. */
    public boolean hasRelativeExpiry() {
        return switch (name()) {
            case "EXPIRE", "PEXPIRE", "SETEX", "PSETEX" -> true;
            case "SET" -> hasOption(3, "EX") || hasOption(3, "PX");
            case "RESTORE" -> !word(words, 2).equals("0") && !hasOption(4, "ABSTTL");
            default -> false;
        };
    }

    private boolean hasOption(int first, String option) {
        return IntStream.range(first, words.size()).anyMatch(i -> word(words, i).equals(option));
    }

    /** Returns the home slot of the first key. A command without keys has that of its channel, if it publishes. */
    int slot(Homes homes) {
        return !keys.isEmpty() ? keys.getFirst().home(homes) : words.size() > 1 ? Slots.of(words.get(1)) : 0;
    }

    public String name() {
        return name(words);
    }
}
