package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.KeyLoads.Verdict;
import dev.torc.commands.feature.survey.LoadSurvey;
import dev.torc.store.Extension;
import dev.torc.store.Invalidations;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a string or a JSON document that a client stores is kept. Commands call it with the key's partition
 * locked.
 *
 * <p>A value that is not kept is as if it had been evicted at once: its client hears OK, and the key is missing. It
 * reaches neither the journal nor any listener. A value that is kept gets its TTL from {@link ProvisionalExpiry}.
 */
public final class ShieldedStores {
    private ShieldedStores() {}

    /**
     * Ends a load of the key, and returns whether the caller stores the value. If not, the key's record is gone.
     *
     * @param tags the tags that the value is to get, or null
     */
    public static boolean keeps(Call call, Key key, long value, int length, @Nullable Extension tags) {
        LoadSurvey.stored(call, key, length);
        PartitionShield shield = PartitionShield.of(call.partition(key));
        return shield == null || keeps(call, shield, key, value, length, tags);
    }

    private static boolean keeps(
            Call call, PartitionShield shield, Key key, long value, int length, @Nullable Extension tags) {
        ActiveRule rule = shield.ruleOf(key);
        if (rule == null) {
            return true;
        }
        // The look-up reports a value whose tag was invalidated while it was being refreshed.
        boolean exists = call.findMetadata(key, Access.PEEK) != 0;
        long nowMs = shield.shield.nowMs();
        shield.holdOffIfInherited(call.db(), key, rule, nowMs);
        boolean isKept = (tags == null || admits(call, shield, key, rule, tags, nowMs))
                && !shield.isHeldOff(call.db(), key, rule, nowMs);
        ShieldedKey known = shield.find(call.db(), key.hash());
        boolean isSurplus = known == null || known.loads.open(nowMs) == 0;
        isKept &= exists || !isSurplus || shield.uncountedRaceUntilMs(key.hash(), nowMs) == 0;
        long ofTagsMs = tags == null ? 0 : ProvisionalExpiry.windowEndMs(call, shield, key, rule, tags, nowMs);
        if (known == null
                && isKept
                && Math.max(ofTagsMs, shield.windowEndMs(call.db(), key, rule, false, nowMs)) != 0) {
            known = shield.open(call.db(), key.hash(), rule, nowMs);
        }
        boolean mayBeWrite = exists;
        if (known != null) {
            known.rule = rule;
            long digest = known.value.wasMissed(rule, nowMs) || !isSurplus ? Xxh3.hash(value, length) : 0;
            Verdict verdict = timeLoad(shield, known, nowMs) ? Verdict.LATE : known.loads.judge(digest, nowMs);
            mayBeWrite |= isSurplus && verdict != Verdict.KEPT;
            isKept &= verdict == Verdict.KEPT || rule.isAdaptive() && !known.budget.drops(exists, rule.history, nowMs);
            if (isKept && isSurplus && undoesWrite(call, known, digest, nowMs)) {
                known.value.dropped(nowMs);
                isKept = false;
            }
            if (isKept) {
                long endMs = Math.max(ofTagsMs, ProvisionalExpiry.windowEndMs(call, shield, key, rule, known, nowMs));
                store(call, shield, known, digest, endMs, nowMs);
            } else {
                end(call, shield, known, false, nowMs);
            }
        }
        if (!isKept) {
            shield.shield.report(rule, Counter.DROPPED_SETS);
            drop(call, key, mayBeWrite);
        }
        return isKept;
    }

    /**
     * Learns from the time that a SET's load has taken. If a change has overtaken a load that was slower than the
     * window, the window opens again.
     *
     * @return whether that makes the SET suspect
     */
    private static boolean timeLoad(PartitionShield shield, ShieldedKey known, long nowMs) {
        ActiveRule rule = known.rule;
        boolean hasOpenLoads = known.loads.open(nowMs) > 0;
        long overtakenMs = known.budget.overtakenAgeMs(hasOpenLoads, nowMs);
        boolean isTooSlow = overtakenMs > rule.windowMs();
        long loadMs = isTooSlow && !hasOpenLoads ? overtakenMs : known.budget.loadMs(nowMs);
        if (isTooSlow) {
            shield.changed(known.db, known.hash, rule, nowMs);
            known.budget.forgetOvertaken();
        }
        if (loadMs >= 0) {
            known.value.timed(loadMs);
            shield.shield.timedLoad(rule, loadMs);
        }
        return isTooSlow && !hasOpenLoads && rule.isAdaptive();
    }

    /** Returns whether a SET is probably that of a load for which a writer's SET has been mistaken. */
    private static boolean undoesWrite(Call call, ShieldedKey known, long digest, long nowMs) {
        boolean isLoader = known.loader != 0 && known.loader == Reader.idOf(call.client());
        return (isLoader || known.rule.rule().isStrict())
                && known.loads.isDoubted(nowMs)
                && known.value.isContestedBy(digest, known.rule, nowMs);
    }

    /** @param windowEndMs until when a change makes values provisional */
    private static void store(
            Call call, PartitionShield shield, ShieldedKey known, long digest, long windowEndMs, long nowMs) {
        ActiveRule rule = known.rule;
        ProvisionalValue value = known.value;
        boolean isContested = value.isContestedBy(digest, rule, nowMs);
        boolean isRefresh = known.isRefreshing;
        long endMs = isContested ? nowMs + rule.windowMs() : value.expiresMsIfRepeated(digest);
        end(call, shield, known, true, nowMs);
        value.stored(digest, isRefresh, rule.history);
        if (windowEndMs > nowMs) {
            value.holdUntil(windowEndMs, isRefresh, rule.history);
            if (!isRefresh) {
                rule.history.storedAfterChange();
            }

            // The interval grows with the time from the change to the start of this load.
            long sinceChangeMs = nowMs - rule.history.usualMs() - (windowEndMs - rule.windowMs());
            value.reloadAt(nowMs + Math.max(rule.history.tooShortMs(), isContested ? 0 : 2 * sinceChangeMs));
        } else if (endMs > nowMs) {
            value.holdContested(endMs, rule);
        }
        if (value.expiresMs() != 0) {
            rule.count(Counter.PROVISIONAL_SETS);
        }
    }

    /** @param mayBeWrite whether the SET may be a writer's. Other regions must then forget their value all the same */
    private static void drop(Call call, Key key, boolean mayBeWrite) {
        call.partition(key).drop(call.db(), key);
        Declaration.of(call).valueDropped(mayBeWrite);
        if (!call.mayWait()) {
            DroppedKeys.of(call).add(call.db(), key);
        }
    }

    /**
     * Returns the record that a command sees which stores only missing keys, like SET NX. A value that is being
     * refreshed counts as missing, because its reader was told so. If a record stays, the client's load has ended.
     */
    public static long filter(Call call, Key key, long record) {
        long seen = seenByAdding(call, key, record);
        LoadSurvey.adding(call, key, seen != 0);
        return seen;
    }

    private static long seenByAdding(Call call, Key key, long record) {
        PartitionShield shield = record == 0 ? null : PartitionShield.of(call.partition(key));
        ShieldedKey known = shield == null ? null : shield.find(call.db(), key.hash());
        if (shield == null || known == null) {
            return record;
        }
        long nowMs = shield.shield.nowMs();
        if (known.isRefreshing(record) && known.loads.open(nowMs) > 0) {
            return 0;
        }
        // With more SETs than misses after a change, the stored value may be the stale one.
        boolean isSuspect = known.loads.open(nowMs) == 0 && known.loads.outdatedUntilMs(nowMs) >= nowMs;
        if (isSuspect && (!known.rule.isAdaptive() || known.budget.drops(true, known.rule.history, nowMs))) {
            return 0;
        }
        end(call, shield, known, true, nowMs);
        return record;
    }

    private static void end(Call call, PartitionShield shield, ShieldedKey known, boolean hasValue, long nowMs) {
        shield.beforeEnd(known, nowMs);
        known.checkForHoldUp(Reader.find(call.client()), nowMs);
        known.ended(Reader.idOf(call.client()), hasValue, nowMs);
    }

    /** Notes that a client has changed a part of a value. A refresh that is under way would undo the change. */
    public static void changedInPart(Call call, Key key) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ShieldedKey known = shield == null ? null : shield.find(call.db(), key.hash());
        if (shield != null && known != null && known.loads.open(shield.shield.nowMs()) > 0) {
            call.partition(key).outdate(call.db(), key);
        }
    }

    // ---- tags

    /** Returns whether a stored value may get tags: none was invalidated since its load may have begun. */
    public static boolean admits(Call call, Key key, Extension tags) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null ? null : shield.ruleOf(key);
        if (shield == null || rule == null) {
            return true;
        }
        long nowMs = shield.shield.nowMs();
        if (!admits(call, shield, key, rule, tags, nowMs)) {
            shield.shield.report(rule, Counter.DROPPED_SETS);
            return false;
        }
        long endMs = ProvisionalExpiry.windowEndMs(call, shield, key, rule, tags, nowMs);
        if (endMs != 0) {
            shield.open(call.db(), key.hash(), rule, nowMs).value.holdUntil(endMs, false, rule.history);
        }
        return true;
    }

    /** Only the value tells which tags concern a load. So an invalidation counts as a delete when the value comes. */
    private static boolean admits(
            Call call, PartitionShield shield, Key key, ActiveRule rule, Extension tags, long nowMs) {
        Partition partition = call.partition(key);
        Invalidations invalidations = call.keyspace().invalidations();
        long since = invalidations.numberBefore(rule.windowMs());
        if (!rule.isAdaptive() && shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, nowMs)) {
            return !shield.shield.outdatedLoads().mayLackTags(nowMs)
                    && partition.tags().admits(key, tags, since);
        }
        if (rule.rule().isStrict() || !rule.isAdaptive() && shield.hasUncountedLoads(key.hash(), nowMs)) {
            return partition.tags().admits(key, tags, since);
        }
        ShieldedKey known = shield.find(call.db(), key.hash());
        if (known == null
                || nowMs > known.loads.lastUntilMs()
                || partition.tags().admits(key, tags, Math.max(since, known.invalidation))) {
            return true;
        }
        known.deleted(nowMs);
        known.invalidation = invalidations.last();
        return false;
    }
}
