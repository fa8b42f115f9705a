package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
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
 * reaches neither the journal nor any listener.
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
        boolean exists = call.findKey(key, Access.PEEK) != 0;
        long nowMs = shield.shield.nowMs();
        shield.holdOffIfInherited(call.db(), key, rule, nowMs);
        boolean isKept =
                (tags == null || admits(call, shield, key, rule, tags, nowMs)) && !shield.isHeldOff(key.hash(), nowMs);
        Verdict verdict = Verdict.KEPT;
        ShieldedKey known = shield.find(call.db(), key.hash());
        if (known != null) {
            verdict = known.loads.judge(known.loads.isOutdated(nowMs) ? Xxh3.hash(value, length) : 0, nowMs);
            isKept &= verdict == Verdict.KEPT;
            end(call, shield, known, isKept, nowMs);
        }
        if (!isKept) {
            rule.count(ActiveRule.Counter.DROPPED_SETS);
            drop(call, key, exists || verdict == Verdict.UNEXPECTED);
        }
        return isKept;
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
        if (shield == null || rule == null || admits(call, shield, key, rule, tags, shield.shield.nowMs())) {
            return true;
        }
        rule.count(ActiveRule.Counter.DROPPED_SETS);
        return false;
    }

    /** Only the value tells which tags concern a load. So an invalidation counts as a delete when the value comes. */
    private static boolean admits(
            Call call, PartitionShield shield, Key key, ActiveRule rule, Extension tags, long nowMs) {
        Partition partition = call.partition(key);
        Invalidations invalidations = call.keyspace().invalidations();
        long since = Invalidations.numberAt(call.nowMs() - rule.rule().withinMs());
        if (shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, nowMs)) {
            return !shield.shield.outdatedLoads().mayLackTags(nowMs)
                    && partition.tags().admits(key, tags, since);
        }
        if (rule.rule().isStrict() || shield.hasUncountedLoads(key.hash(), nowMs)) {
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
