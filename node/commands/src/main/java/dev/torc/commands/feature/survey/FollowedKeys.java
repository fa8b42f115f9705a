package dev.torc.commands.feature.survey;

import org.jspecify.annotations.Nullable;

/** A table of fixed size. A key has one of {@value #WAYS} places, and the one that missed longest ago gives way. */
final class FollowedKeys {
    private static final int WAYS = 4;

    private final long[] ids;
    private final @Nullable FollowedKey[] keys;

    /** @param size a power of two */
    FollowedKeys(int size) {
        this.ids = new long[Math.max(size, WAYS)];
        this.keys = new FollowedKey[ids.length];
    }

    @Nullable FollowedKey find(long id) {
        int first = firstPlace(id);
        for (int i = first; i < first + WAYS; i++) {
            if (ids[i] == id) {
                return keys[i];
            }
        }
        return null;
    }

    /** Adds a key that the table does not have. */
    FollowedKey add(long id) {
        int first = firstPlace(id);
        int place = first;
        long oldestMs = Long.MAX_VALUE;
        for (int i = first; i < first + WAYS; i++) {
            long missMs = keys[i] instanceof FollowedKey other ? other.missMs : Long.MIN_VALUE;
            if (missMs < oldestMs) {
                place = i;
                oldestMs = missMs;
            }
        }
        FollowedKey key = keys[place] instanceof FollowedKey old ? old : new FollowedKey();
        key.clear();
        keys[place] = key;
        ids[place] = id;
        return key;
    }

    private int firstPlace(long id) {
        return (int) id * WAYS & ids.length - 1;
    }
}
