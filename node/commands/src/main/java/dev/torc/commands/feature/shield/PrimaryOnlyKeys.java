package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.store.hashing.Key;

/** Finds the reads that need the primary's shield, because only a primary sees loads end and lets readers wait. */
public final class PrimaryOnlyKeys {
    private PrimaryOnlyKeys() {}

    /** Returns whether a key is shielded, and either missing or old enough for a refresh. Its partition is locked. */
    public static boolean include(Call call, Key key) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        if (shield == null || shield.ruleOf(key) == null) {
            return false;
        }
        long record = call.partition(key).findDeadOrAlive(call.db(), key);
        long refreshMs = (long) (shield.shield.longestWindowMs() / ShieldedReads.EARLY_SHARE_MAX);
        return record == 0
                || call.keyspace().notes().hasPatterns()
                || call.partition(key).hasExpiredPart(record, call.nowMs() + refreshMs + 1);
    }
}
