package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.types.CollectionType;
import dev.torc.store.types.ValueType;

/** OBJECT: shows a value's encoding and its use. */
public final class ObjectCommand {
    /** The longest string that Redis embeds in its object. */
    private static final int EMBEDDED_MAX = 44;

    private static final long SHARED_INTEGERS = 10_000;

    private ObjectCommand() {}

    static void encoding(Call call) {
        long record = find(call);
        if (record != 0) {
            call.reply().bulk(encodingName(record));
        }
    }

    /** Returns Redis's name for the encoding of a value like this. */
    public static String encodingName(long record) {
        if (ValueType.ofRecord(record) instanceof CollectionType type) {
            return type.encodingName(Record.encoding(record) == Record.COMPACT);
        }
        long layout = Record.layout(record);
        int length = Record.stringLength(record);
        if (Record.encoding(record) == Record.RAW) {
            return "raw";
        }
        boolean mayBeInteger = Record.encoding(record) != Record.EMBEDDED
                && !Record.isAway(record)
                && length <= Numbers.MAX_LONG_LENGTH;
        if (mayBeInteger && Numbers.isLong(Record.valueAddress(record, layout), length)) {
            return "int";
        }
        return length <= EMBEDDED_MAX ? "embstr" : "raw";
    }

    static void referenceCount(Call call) {
        long record = find(call);
        if (record != 0) {
            call.reply().integer(referenceCount(call.keyspace(), record));
        }
    }

    /**
     * Returns the reference count that Redis reports: the greatest integer for 0 to 9999, which are shared objects
     * there, otherwise 1. Redis shares none if the eviction policy keeps a clock in each object. Torc looks at the
     * current policy, Redis at that of when the value was set.
     */
    public static int referenceCount(Keyspace keyspace, long record) {
        boolean shared = Record.encoding(record) != Record.COPIED
                && isSmallInteger(record)
                && !(keyspace.memory().maxmemory() != 0
                        && keyspace.memory().evictionPolicy().hasClockInValues());
        return shared ? Integer.MAX_VALUE : 1;
    }

    /** Returns the encoding that a copy of this record has. */
    static int encodingOfCopy(long record) {
        return isSmallInteger(record) ? Record.COPIED : Record.encoding(record);
    }

    private static boolean isSmallInteger(long record) {
        if (Record.type(record) != Record.STRING) {
            return false;
        }
        long layout = Record.layout(record);
        return encodingName(record).equals("int")
                && Long.compareUnsigned(
                                Numbers.parseLong(Record.valueAddress(record, layout), Record.valueLength(layout)),
                                SHARED_INTEGERS)
                        < 0;
    }

    /** OBJECT IDLETIME. The policy allkeys-tinylfu keeps no times: 0, since it is the default and clients ask. */
    static void idleTime(Call call) {
        long record = find(call);
        if (record == 0) {
            return;
        }
        EvictionPolicy policy = call.keyspace().memory().evictionPolicy();
        if (policy.countsFrequency() && policy != EvictionPolicy.ALLKEYS_TINYLFU) {
            call.reply().error(KeyErrors.IDLETIME_NEEDS_LRU);
            return;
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
            call.reply().error(KeyErrors.FREQ_NEEDS_LFU);
            return;
        }
        Key key = call.key();
        Partition partition = call.partition(key);
        int state = partition.evictionState(call.db(), key);
        call.reply().integer(partition.evictor().frequency(state, call.nowMs()));
    }

    /** Returns the record of the key, or 0 after a null reply. */
    private static long find(Call call) {
        long record = call.find(call.key(), Access.INSPECT);
        if (record == 0) {
            call.reply().nullValue();
        }
        return record;
    }
}
