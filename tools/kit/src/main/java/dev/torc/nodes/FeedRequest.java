package dev.torc.nodes;

import dev.torc.store.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a tool asks of a server's feed. Begin with {@link #ALL}. */
public record FeedRequest(@Nullable SlotSet slots, @Nullable String position, long bytesPerSecond, boolean deadKeys) {
    /** All slots of the server with a copy first, at full speed. The feed ends when the server gains or loses slots. */
    public static final FeedRequest ALL = new FeedRequest(null, null, 0, false);

    /** Asks for these slots only. The server must have all of them. */
    public FeedRequest of(SlotSet wanted) {
        return new FeedRequest(wanted, position, bytesPerSecond, deadKeys);
    }

    /**
     * Asks to go on where an earlier feed of the same slots has ended. If the server cannot, a copy comes.
     *
     * @param reached from {@link FeedListener#reached} or CLIENT POSITION; null for a copy
     */
    public FeedRequest from(@Nullable String reached) {
        return new FeedRequest(slots, reached, bytesPerSecond, deadKeys);
    }

    /** Limits the bytes a second of a copy's entries; 0 for no limit. Later changes are never slowed down. */
    public FeedRequest atMost(long rate) {
        return new FeedRequest(slots, position, rate, deadKeys);
    }

    /**
     * Asks for a DELETE of each key that an INVALIDATE ends, so that the tool can ignore the INVALIDATE. They follow
     * soon after it, perhaps after the end of a copy. Until then the feed is at least one byte behind, and
     * {@link FeedReader#wholeOffset} stays before the INVALIDATE. A replica cannot tell these keys: its feed ends with
     * READONLY at the first invalidation.
     */
    public FeedRequest withDeadKeys() {
        return new FeedRequest(slots, position, bytesPerSecond, true);
    }

    List<String> words() {
        List<String> words = new ArrayList<>(List.of("TORC", "FEED", "MAXRATE", Long.toString(bytesPerSecond)));
        if (slots != null) {
            words.addAll(List.of("SLOTS", slots.toString()));
        }
        if (position != null) {
            words.addAll(List.of("FROM", position));
        }
        if (deadKeys) {
            words.add("DEADKEYS");
        }
        return words;
    }
}
