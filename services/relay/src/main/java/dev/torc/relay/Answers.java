package dev.torc.relay;

import dev.torc.relay.Event.Digests.Scope;
import dev.torc.store.hashing.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * What a source has sent again in one partition, since its reader began.
 *
 * <p>A released relay sends only keys. The shards that wait for its history forget their tagged values instead, and ask
 * for the keys once more.
 */
final class Answers {
    private SlotSet withKeys = SlotSet.NONE;
    private SlotSet withHistory = SlotSet.NONE;
    private SlotSet ofReleasedRelay = SlotSet.NONE;
    private SlotSet forgotten = SlotSet.NONE;

    /** A reader that begins in the middle of a history has missed a part of it. */
    private boolean hasHistoryBegun;

    void hear(@Nullable Event event) {
        if (event instanceof Event.Retold retold) {
            hasHistoryBegun |= retold.equals(Event.Retold.BEGINNING);
        } else if (event instanceof Event.Digests answer && answer.rounds() < Event.ROUNDS) {
            SlotSet slots = answer.slots();
            boolean isWhole = answer.scope() == Scope.HISTORY && hasHistoryBegun;
            withKeys = withKeys.with(slots);
            withHistory = withHistory.with(isWhole ? slots : slots.within(forgotten));
            ofReleasedRelay = answer.scope() == Scope.RELEASED ? ofReleasedRelay.with(slots) : ofReleasedRelay;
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

    /** Returns the slots whose history will not come, and whose tagged values are still here. */
    SlotSet withoutHistory() {
        return ofReleasedRelay.without(forgotten);
    }

    /** Notes that the tagged values of some slots are gone. */
    void forgot(SlotSet slots) {
        forgotten = forgotten.with(slots);
    }
}
