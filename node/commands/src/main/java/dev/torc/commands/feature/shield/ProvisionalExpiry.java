package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Extension;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;
import org.jspecify.annotations.Nullable;

/**
 * Makes values provisional by shortening their TTL. Replicas, restarts and slot migrations carry a TTL anyway, so they
 * need to know nothing of this. Commands call it with the key's partition locked.
 */
public final class ProvisionalExpiry {
    private ProvisionalExpiry() {}

    /** Returns the expiry time for a string or JSON document that a client stores. */
    public static long ofNewValue(Call call, Key key, long expireAtMs) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null ? null : shield.ruleOf(key);
        return shield == null || rule == null ? expireAtMs : limit(call, shield, key, rule, expireAtMs);
    }

    /** Sets or removes a key's TTL for a client, but never makes a provisional value final. Returns the record. */
    public static long set(Call call, Key key, long record, long expireAtMs) {
        Partition partition = call.partition(key);
        PartitionShield shield = PartitionShield.of(partition);
        ActiveRule rule =
                shield == null || !isProtected(record) || !Record.hasExpiry(record) ? null : shield.ruleOf(key);
        if (shield == null || rule == null) {
            return partition.setExpiry(call.db(), key, record, expireAtMs);
        }
        long presentMs = Record.expireAtMs(record, Record.layout(record));
        // A server that has just taken the key over can tell a provisional value only by its short TTL.
        boolean mayBeInherited = shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, shield.shield.nowMs())
                && presentMs - call.nowMs() <= rule.windowMs() + rule.history.longestMs();
        return partition.setExpiry(
                call.db(),
                key,
                record,
                limit(call, shield, key, rule, mayBeInherited ? earlier(expireAtMs, presentMs) : expireAtMs));
    }

    /** Shortens the TTL of a value that is already stored, if it is provisional. */
    public static void enforce(Call call, Key key) {
        long limitMs = ofNewValue(call, key, Record.NEVER);
        long record = limitMs == Record.NEVER ? 0 : call.findMetadata(key, Access.PEEK);
        if (record != 0
                && isProtected(record)
                && earlier(Record.expireAtMs(record, Record.layout(record)), limitMs) == limitMs) {
            call.partition(key).setExpiry(call.db(), key, record, limitMs);
        }
    }

    static boolean isProtected(long record) {
        return Record.type(record) == Record.STRING || Record.type(record) == JsonType.TYPE.number();
    }

    private static long limit(Call call, PartitionShield shield, Key key, ActiveRule rule, long expireAtMs) {
        long nowMs = shield.shield.nowMs();
        ShieldedKey known = shield.find(call.db(), key.hash());
        long endMs = Math.max(
                windowEndMs(call, shield, key, rule, known, nowMs), known == null ? 0 : known.value.expiresMs());
        return endMs < nowMs ? expireAtMs : earlier(expireAtMs, call.nowMs() + Math.max(1, endMs - nowMs));
    }

    private static long earlier(long expireAtMs, long limitMs) {
        return expireAtMs == Record.NEVER ? limitMs : Math.min(expireAtMs, limitMs);
    }

    /** Returns until when a key's values are provisional because it has changed, or may have. The time may be past. */
    static long windowEndMs(
            Call call, PartitionShield shield, Key key, ActiveRule rule, @Nullable ShieldedKey known, long nowMs) {
        boolean isLoad = known != null && known.value.wasMissed(rule, nowMs);
        long endMs = Math.max(
                shield.windowEndMs(call.db(), key, rule, isLoad, nowMs),
                shield.uncountedRaceUntilMs(key.hash(), nowMs));
        if (isLoad && shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, nowMs)) {
            // The previous owner has passed on only the changes that overtook a load.
            return Math.max(
                    endMs, shield.takenOverMs(call.db(), key.hash()) + Math.min(rule.windowMs(), ShieldRule.WITHIN_MS));
        }
        return endMs;
    }

    /** Returns until when a value with these tags is provisional, or 0. */
    static long windowEndMs(Call call, PartitionShield shield, Key key, ActiveRule rule, Extension tags, long nowMs) {
        int windowMs = rule.windowMs();
        long ageMs = call.keyspace().invalidations().ageMs(tags, windowMs);
        if (shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, nowMs)
                && shield.shield.outdatedLoads().mayLackTags(nowMs)) {
            ageMs = Math.min(ageMs, nowMs - shield.takenOverMs(call.db(), key.hash()));
        }
        return ageMs <= windowMs ? nowMs - ageMs + windowMs : 0;
    }
}
