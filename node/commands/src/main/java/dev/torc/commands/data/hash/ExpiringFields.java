package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.events.ChangedFields;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.Kind;

/** What commands on fields that expire have in common. */
final class ExpiringFields {
    private ExpiringFields() {}

    /**
     * Returns a hash whose fields may expire, with the fields of one that nobody has changed since it was opened.
     * Before the command ends, {@link #store} makes it the key's value.
     */
    static Collection of(Call call, Collection hash) {
        if (hash.kind() == Kind.EXPIRING_HASH) {
            return hash;
        }
        if (hash.isEmpty()) {
            return call.open(call.key(), Record.EXPIRING_HASH, 0);
        }
        Collection copy = call.newCollection().begin(Record.EXPIRING_HASH);
        copy.putAll(hash);
        return copy;
    }

    /**
     * Sets the expiry time of the field in argument {@code i}, and returns what {@link #of} does.
     *
     * @param entry the field's entry in {@code hash}
     */
    static Collection expireAt(Call call, Collection hash, long entry, int i, double expireAtMs) {
        Collection expiring = of(call, hash);
        long found = hash.kind() == Kind.EXPIRING_HASH ? entry : expiring.find(call.address(i), call.length(i));
        expiring.expireAt(found, call.address(i), call.length(i), expireAtMs);
        return expiring;
    }

    /**
     * Makes a copy the key's value; what was changed in place is already there.
     *
     * @param opened the hash that the command has opened
     * @param changed what {@link #of} has returned for it
     */
    static void store(Call call, Collection opened, Collection changed) {
        if (opened.kind() == changed.kind() || opened.isEmpty()) {
            return;
        }
        Key key = call.key();
        long record = call.findMetadata(key, Access.PEEK);
        boolean isLarge = Record.encoding(record) == Record.LARGE
                || changed.exceeds(call.keyspace().encodingLimits());
        int encoding = isLarge ? Record.LARGE : Record.COMPACT;
        call.partition(key).replaceCollection(call.db(), key, record, encoding, changed, call.nowMs());
    }

    /** Returns when a field expires, Unix milliseconds, or {@link Record#NEVER}. */
    static long expireAtMs(Collection hash, long entry) {
        return hash.kind() != Kind.EXPIRING_HASH || hash.score(entry) == Kind.NEVER
                ? Record.NEVER
                : (long) hash.score(entry);
    }

    /** Publishes that fields were deleted, and the hash with its last one. */
    static void tellDeleted(Call call, Collection hash, ChangedFields fields) {
        fields.tell(call, "hdel");
        if (hash.isEmpty()) {
            KeyWatch.of(call.server()).tell(call, KeyspaceEventsSetting.GENERIC, "del", call.key());
        }
    }
}
