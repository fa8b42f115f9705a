package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.CollectionView;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.CollectionType;
import dev.torc.store.types.ValueType;
import dev.torc.values.Collection;
import dev.torc.values.EncodingLimits;
import dev.torc.values.Kind;

/** OBJECT: shows a value's encoding and its use. */
public final class ObjectCommand {
    /** Most bytes of a key and its string that Redis keeps together in one object. */
    private static final int EMBEDDED_MAX = 41;

    private ObjectCommand() {}

    static void encoding(Call call) {
        long record = find(call);
        if (record != 0) {
            call.reply().bulk(encodingName(call, call.key(), record));
        }
    }

    /** Returns Redis's name for the encoding of a value like this. */
    public static String encodingName(Call call, Key key, long record) {
        if (ValueType.ofRecord(record) instanceof CollectionType type) {
            return encodingName(call, key, type, record);
        }
        int length = Record.stringLength(record);
        if (Record.encoding(record) == Record.RAW || Record.isOpaque(record)) {
            return "raw";
        }
        boolean mayBeInteger = Record.encoding(record) != Record.EMBEDDED
                && !Record.isOffloaded(record)
                && length <= Numbers.MAX_LONG_LENGTH;
        if (mayBeInteger && Numbers.isLong(call.values().address(record), length)) {
            return "int";
        }
        return key.length() + (long) length <= EMBEDDED_MAX ? "embstr" : "raw";
    }

    private static String encodingName(Call call, Key key, CollectionType type, long record) {
        if (Record.encoding(record) != Record.COMPACT) {
            return type.encodingName(false);
        }
        Collection value = new CollectionView().open(call.partition(key), record);
        EncodingLimits limits = call.keyspace().encodingLimits();
        if (type.kind() == Kind.SET && limits.isIntegerSet(value)) {
            return "intset";
        }
        // Earlier releases have stored lists of any length as compact ones.
        return type.encodingName(type.kind() != Kind.LIST || limits.listFits(value, 1));
    }

    /** TORC CLASS. */
    static void keyClass(Call call) {
        long record = call.findMetadata(call.key(), Access.PEEK);
        if (record == 0) {
            call.reply().nullValue();
            return;
        }
        call.reply()
                .bulk(
                        switch (call.keyspace().memory().classOf(record)) {
                            case CACHE_ENTRY -> "cache-entry";
                            case SHORT_LIVED -> "short-lived";
                            case STATE -> "state";
                        });
    }

    /** OBJECT REFCOUNT. No two keys share a value. */
    static void referenceCount(Call call) {
        if (find(call) != 0) {
            call.reply().integer(1);
        }
    }

    /** OBJECT IDLETIME. TinyLFU keeps no times: 0, since the default policy uses it and clients ask. */
    static void idleTime(Call call) {
        long record = find(call);
        if (record == 0) {
            return;
        }
        EvictionPolicy policy = call.keyspace().memory().evictionPolicy();
        if (policy.countsFrequency() && !policy.usesTinyLfu()) {
            throw new CommandException(KeyErrors.IDLETIME_NEEDS_LRU);
        }
        Key key = call.key();
        Partition partition = call.partition(key);
        int state = partition.evictionState(call.db(), key);
        call.reply().integer(partition.evictor().idleMs(state, call.nowMs()) / 1000);
    }

    static void frequency(Call call) {
        long record = find(call);
        if (record == 0) {
            return;
        }
        if (!call.keyspace().memory().evictionPolicy().countsFrequency()) {
            throw new CommandException(KeyErrors.FREQ_NEEDS_LFU);
        }
        Key key = call.key();
        Partition partition = call.partition(key);
        int state = partition.evictionState(call.db(), key);
        call.reply().integer(partition.evictor().frequency(state, call.nowMs()));
    }

    /** Returns the record of the key, or 0 after a null reply. */
    private static long find(Call call) {
        long record = call.findView(call.key(), Access.INSPECT);
        if (record == 0) {
            call.reply().nullValue();
        }
        return record;
    }
}
