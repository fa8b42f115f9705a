package dev.torc.feed.tool;

import dev.torc.feed.Bookmark;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * How far a tool has come: a bookmark, a checksum of the feed's slots, and {@code owed} while deletes of dead keys are
 * still to come, as in {@code 3-4096-9f1c-77aa01f2-owed-2048}. A bookmark alone, from CLIENT POSITION, is good for any
 * slots.
 *
 * @param slots result of {@link #checksum}, or an empty string
 * @param owedFrom result of {@link PendingDeletes#firstAt}
 */
record ToolPosition(Bookmark bookmark, String slots, long owedFrom) {
    private static final Pattern TEXT =
            Pattern.compile("([0-9]+-[0-9]+-[0-9a-f]+)(?:-([0-9a-f]{1,8})(?:-owed-([0-9]+))?)?");

    /** Placement rules count too, because they decide which keys a part of the slots has. */
    static String checksum(SlotSet slots, Homes homes) {
        CRC32C sum = new CRC32C();
        String rules = slots.equals(SlotSet.ALL) ? "" : homes.text();
        sum.update((slots + rules).getBytes(StandardCharsets.US_ASCII));
        return Long.toHexString(sum.getValue());
    }

    /** @throws IllegalArgumentException with a message for the client */
    static ToolPosition parse(String text) {
        String refusal = "position (expected: one that a feed or CLIENT POSITION has told)";
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(refusal);
        }
        try {
            String slots = parts.group(2);
            String owed = parts.group(3);
            return new ToolPosition(
                    Bookmark.parse(parts.group(1)),
                    slots == null ? "" : slots,
                    owed == null ? PendingDeletes.NONE : Long.parseLong(owed));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(refusal, e);
        }
    }

    boolean isOwedDeletes() {
        return owedFrom != PendingDeletes.NONE;
    }

    boolean isFor(String checksum) {
        return slots.isEmpty() || slots.equals(checksum);
    }

    @Override
    public String toString() {
        return bookmark + "-" + slots + (isOwedDeletes() ? "-owed-" + owedFrom : "");
    }
}
