package dev.torc.relay;

import dev.torc.relay.Event.Digests.Scope;
import dev.torc.store.hashing.SlotSet;
import org.jspecify.annotations.Nullable;

/** What a source has sent again in one partition, since its reader began. */
final class Answers {
    private SlotSet withKeys = SlotSet.NONE;
    private SlotSet withHistory = SlotSet.NONE;

    /** A reader that begins in the middle of a history has missed a part of it. */
    private boolean hasHistoryBegun;

    void hear(@Nullable Event event) {
        if (event instanceof Event.Retold retold) {
            hasHistoryBegun |= retold.equals(Event.Retold.BEGINNING);
        } else if (event instanceof Event.Digests answer && answer.rounds() < Event.ROUNDS) {
            SlotSet slots = answer.slots();
            boolean isWhole = answer.scope() == Scope.HISTORY && hasHistoryBegun;
            withKeys = withKeys.with(slots);
            withHistory = isWhole ? withHistory.with(slots) : withHistory;
        }
    }

    /** Returns the slots whose replicated keys have come. */
    SlotSet withKeys() {
        return withKeys;
    }

    /** Returns the slots whose replicated keys have come, and in which no invalidated value is left. */
    SlotSet withHistory() {
        return withHistory;
    }
}
