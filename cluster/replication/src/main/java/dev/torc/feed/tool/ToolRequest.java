package dev.torc.feed.tool;

import dev.torc.store.hashing.SlotSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code TORC FEED}.
 *
 * @param slots null for all that the server has
 * @param from null if the tool has nothing yet
 * @param maxRate limit for a copy in bytes a second, or 0 for none
 * @param deadKeys whether the tool needs a DELETE for each key that an invalidation ends
 */
record ToolRequest(@Nullable SlotSet slots, @Nullable ToolPosition from, long maxRate, boolean deadKeys) {
    /** @throws IllegalArgumentException with a message for the client */
    static ToolRequest parse(List<String> arguments) {
        SlotSet slots = null;
        ToolPosition from = null;
        long maxRate = 0;
        boolean deadKeys = false;
        for (Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            switch (words.next().toUpperCase(Locale.ROOT)) {
                case "SLOTS" -> slots = SlotSet.parse(value(words));
                case "FROM" -> from = ToolPosition.parse(value(words));
                case "MAXRATE" -> maxRate = rate(value(words));
                case "DEADKEYS" -> deadKeys = true;
                default -> throw new IllegalArgumentException("syntax error");
            }
        }
        return new ToolRequest(slots, from, maxRate, deadKeys);
    }

    private static String value(Iterator<String> words) {
        if (!words.hasNext()) {
            throw new IllegalArgumentException("syntax error");
        }
        return words.next();
    }

    private static long rate(String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("MAXRATE (expected: bytes per second, or 0 for no limit)");
        }
        return Long.parseLong(text);
    }
}
