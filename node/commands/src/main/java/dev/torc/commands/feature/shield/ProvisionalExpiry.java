package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Extension;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.JsonType;

/**
 * Writes a value's deadline into its entry as the real expiry time, and the client's into a {@link ProvisionalMark}.
 * Whatever loses the mark therefore still expires the value in time. Commands call it with the key's partition locked.
 */
public final class ProvisionalExpiry {
    private static final StateKey<Call, ProvisionalExpiry> KEY = new StateKey<>(_ -> new ProvisionalExpiry());

    /** Stands for no TTL. It fits into {@link RecentChanges}. */
    private static final long ENDLESS_MS = 1L << 42;

    private final Extension draft = new Extension();
    private final NativeBuffer draftBytes = NativeBuffer.permanent(Extension.BYTES_MAX);

    private ProvisionalExpiry() {}

    /** Stores a client's string or JSON document, like {@link Partition#setExtended}. */
    public static void store(Call call, Key key, int type, long value, int length, long expireAtMs, long extension) {
        Partition partition = call.partition(key);
        long realMs = expireAtMs;
        long marked = 0;
        if (extension != 0 || PartitionShield.of(partition) != null) {
            realMs = limit(call, key, 0, extension, expireAtMs, true);
            // Only KEEPTTL and KEEPTAGS pass a mark on, which is the present record's.
            long kept = ProvisionalMark.isIn(extension) ? partition.findDeadOrAlive(call.db(), key) : 0;
            long freshMs = kept == 0 ? Extension.freshUntil(extension) : ProvisionalMark.freshUntilMs(kept);
            marked = marked(call, extension, freshMs, expireAtMs, realMs);
        }
        if (marked == 0) {
            partition.set(call.db(), key, type, 0, value, length, realMs, call.nowMs());
        } else {
            partition.setExtended(call.db(), key, type, 0, value, length, realMs, marked, call.nowMs());
        }
    }

    /** Sets or removes a key's TTL for a client, without extending its deadline. Returns the record. */
    public static long set(Call call, Key key, long record, long expireAtMs) {
        Partition partition = call.partition(key);
        if (PartitionShield.of(partition) == null && Record.extension(record) == 0) {
            return partition.setExpiry(call.db(), key, record, expireAtMs);
        }
        long realMs = isProtected(record) && Record.hasExpiry(record)
                ? limit(call, key, record, Record.extension(record), expireAtMs, false)
                : expireAtMs;
        return expire(call, key, record, expireAtMs, realMs);
    }

    /** Gives a value that was just stored or tagged its deadline, if it needs one. */
    public static void enforce(Call call, Key key) {
        long record = PartitionShield.of(call.partition(key)) == null ? 0 : call.findMetadata(key, Access.PEEK);
        if (record != 0 && isProtected(record)) {
            enforce(call, key, record);
        }
    }

    /** Like {@link #enforce(Call, Key)}, for a string or JSON document that was found. Returns its record. */
    public static long enforce(Call call, Key key, long record) {
        long clientMs = ProvisionalMark.clientExpireAtMs(record);
        long realMs = limit(call, key, record, Record.extension(record), clientMs, true);
        return realMs == clientMs || realMs == Record.expireAtMs(record)
                ? record
                : expire(call, key, record, clientMs, realMs);
    }

    private static long expire(Call call, Key key, long record, long clientMs, long realMs) {
        Partition partition = call.partition(key);
        boolean wasMarked = ProvisionalMark.isOn(record);
        long freshMs = ProvisionalMark.freshUntilMs(record);
        long changed = partition.setExpiry(call.db(), key, record, realMs);
        if (!wasMarked && clientMs == realMs) {
            return changed; // a void mark stays, because a value that is copied in pieces gets its deadline last
        }
        long extension = Record.extension(changed);
        long marked = marked(call, extension, freshMs, clientMs, realMs);
        return marked == extension ? changed : partition.extensions().number(call.db(), key, changed, marked);
    }

    /** Returns an extension with the right mark. The mark replaces a FRESH time that the value will not live to see. */
    private static long marked(Call call, long extension, long freshMs, long clientMs, long realMs) {
        boolean needsMark = clientMs != realMs;
        if (!needsMark && !ProvisionalMark.isIn(extension)) {
            return extension;
        }
        ProvisionalExpiry own = call.states().get(KEY);
        Extension draft = own.draft.read(extension).freshUntilMs(freshMs);
        return (needsMark ? draft.provisionalMark(clientMs, realMs) : draft).write(own.draftBytes.address());
    }

    static boolean isProtected(long record) {
        return Record.type(record) == Record.STRING || Record.type(record) == JsonType.TYPE.number();
    }

    static long ttlMs(Call call, long expireAtMs) {
        return expireAtMs == Record.NEVER ? ENDLESS_MS : Math.min(expireAtMs - call.nowMs(), ENDLESS_MS);
    }

    /** Returns the real expiry time for a client's. The record is 0 if the value is yet to be stored. */
    private static long limit(Call call, Key key, long record, long extension, long expireAtMs, boolean isNew) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null ? null : shield.ruleOf(key);
        // A placeholder or a value that is declared stale already makes its next reader load.
        if (shield == null || rule == null || Extension.freshUntil(extension) <= Extension.STALE) {
            return expireAtMs;
        }
        long nowMs = shield.shield.nowMs();
        long ttlMs = ttlMs(call, expireAtMs);
        ShieldedKey known = shield.findForStore(call.db(), key, rule, nowMs);
        boolean endsGuess = known != null && known.state.isUnverified() && ttlMs <= KeyState.SHORT_TTL_MS;
        long endMs = 0;
        if (known != null && !isNew && known.state.isLoading()) {
            endMs = shield.windowEndMs(call.db(), key, rule, true, nowMs);
        } else if (known != null) {
            boolean allowsGuess = Extension.freshUntil(extension) == Extension.ALWAYS;
            endMs = known.state.stored(rule, ttlMs, allowsGuess, known.graceMs(), nowMs);
        }
        if (endMs != 0 && record == 0) {
            rule.count(ActiveRule.Counter.PROVISIONAL_SETS);
        }
        long leftMs = endMs == 0 ? ENDLESS_MS : Math.max(1, endMs - nowMs);
        if (record != 0 && !endsGuess) {
            long presentMs = ttlMs(call, Record.expireAtMs(record));
            // Without a mark, only its short TTL gives away a value that is being verified or has changed owners.
            boolean mayLackMark = presentMs <= rule.windowMs() + rule.history.longestMs()
                    && (shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, nowMs)
                            || known != null && known.isRefreshing(record) && known.state.isForced());
            leftMs = mayLackMark || ProvisionalMark.isOn(record) ? Math.min(leftMs, presentMs) : leftMs;
        }
        return leftMs < ttlMs ? call.nowMs() + leftMs : expireAtMs;
    }
}
