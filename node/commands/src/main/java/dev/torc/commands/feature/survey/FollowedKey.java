package dev.torc.commands.feature.survey;

import org.jspecify.annotations.Nullable;

/**
 * Counts the open loads of one key, and says what a SET means. Guarded by the lock of the key's partition.
 *
 * <p>Nobody knows whose SET arrives. The shield then assumes the worst. This class assumes the best, so that its
 * figures promise no more than is there: a SET is late only if no miss since the delete can explain it.
 */
final class FollowedKey {
    /** A SET that comes later after a miss ends no load. */
    static final int LOAD_MS_MAX = 60_000;

    /** Most open loads that are counted. Further misses of a hot key then write once a millisecond at most. */
    private static final int LOADS_MAX = 1_000;

    enum Ending {
        /** The SET ends the first load since the key went missing. */
        FIRST,
        /** Another load has stored the key already. */
        DUPLICATE,
        /** The load began before a delete. */
        LATE,
        /** No load is open. */
        NONE
    }

    long missMs;

    /** Whether a reader was among the open loads. If not, all began with EXISTS. */
    boolean wasRead;

    /** Whether the next SET is one that stores only missing keys. */
    boolean isAdding;

    /** The key's kind, if the key may be a lock that is held now. */
    @Nullable KindFigures claimed;

    private int fresh;
    private int outdated;
    private boolean isStored;

    void clear() {
        fresh = 0;
        outdated = 0;
        isStored = false;
        wasRead = false;
        isAdding = false;
        claimed = null;
    }

    boolean isLoading(long nowMs) {
        return fresh + outdated > 0 && nowMs - missMs <= LOAD_MS_MAX;
    }

    void missed(boolean isRead, long nowMs) {
        if (fresh == LOADS_MAX && nowMs == missMs) {
            return;
        }
        if (!isLoading(nowMs)) {
            clear();
        }
        // A client that asks EXISTS and then reads makes one load.
        if (isRead && !wasRead) {
            fresh = 0;
        }
        if (isRead || !wasRead || fresh == 0) {
            fresh = Math.min(fresh + 1, LOADS_MAX);
        }
        wasRead |= isRead;
        isStored = false;
        claimed = null;
        missMs = nowMs;
    }

    void deleted() {
        outdated = Math.min(outdated + fresh, Short.MAX_VALUE);
        fresh = 0;
        isStored = false;
        claimed = null;
    }

    /** Ends a load, if one is open. */
    Ending end(long nowMs) {
        if (!isLoading(nowMs)) {
            return Ending.NONE;
        }
        if (fresh == 0) {
            outdated--;
            return Ending.LATE;
        }
        fresh--;
        Ending ending = isStored ? Ending.DUPLICATE : Ending.FIRST;
        isStored = true;
        return ending;
    }
}
