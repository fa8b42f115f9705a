package dev.torc.commands.call;

import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Extension;
import dev.torc.store.Origin;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** Decides and records the {@link Origin} of what commands write. Each event loop has one object. */
public final class Origins {
    /** Maximum size of a value that may be a lock or a rate limit. Larger conditional writes are cache entries. */
    public static final int SMALL_BYTES = 512;

    private static final StateKey<Call, Origins> KEY = new StateKey<>(_ -> new Origins());

    private final Extension draft = new Extension();
    private final NativeBuffer draftBytes = NativeBuffer.permanent(Extension.BYTES_MAX);

    private Origins() {}

    /** Returns the origin of a string that replaces a key's value. Notes that a conditional write is no fill. */
    public static Origin ofString(Call call, boolean isConditional, int length) {
        if (isConditional) {
            TurnWrites.of(call).excludeFills();
        }
        return (isConditional || call.isConditional()) && length <= SMALL_BYTES ? Origin.CONDITIONAL : Origin.PLAIN;
    }

    /** Returns an extension, which may be 0, with another origin. The result is valid until the next call. */
    public static long extension(Call call, long extension, Origin origin) {
        if (extension == 0) {
            return origin.extension();
        }
        Origins own = call.states().get(KEY);
        return own.draft.read(extension).origin(origin).write(own.draftBytes.address());
    }

    /**
     * Sets a record's origin for a caller that replaces the value next, whose effect carries it. Returns the record.
     */
    public static long setWithValue(Call call, Key key, long record, Origin origin) {
        long extension = changed(call, record, origin);
        return extension == 0 ? record : call.partition(key).extensions().mark(call.db(), key, record, extension);
    }

    /** Marks a record as built, with an effect of its own unless it was built already. Returns the record. */
    static long built(Call call, Key key, long record) {
        long extension = changed(call, record, Origin.BUILT);
        return extension == 0 ? record : call.partition(key).extensions().number(call.db(), key, record, extension);
    }

    /** Returns the record's extension with an origin other than plain, or 0 if that changes nothing. */
    private static long changed(Call call, long record, Origin origin) {
        Origin before = Origin.of(record);
        long extension = before == origin ? 0 : extension(call, Record.extension(record), origin);
        return extension == 0 || Extension.originOf(extension) == before ? 0 : extension;
    }

    /** Closes the hash that the command has created as a counter or a lock, and marks it as built. */
    public static void builtHash(Call call) {
        call.closeCollections();
        long record = call.findMetadata(call.key(), Access.PEEK);
        if (record != 0) {
            built(call, call.key(), record);
        }
    }

    /**
     * Called before a key gets a TTL. A small hash or document that a script expires is a lock or a token bucket.
     * Returns the record.
     */
    public static long beforeExpiry(Call call, Key key, long record) {
        if (!call.inScript() || Origin.of(record) != Origin.PLAIN) {
            return record;
        }
        boolean isSmallHash = Record.plainType(record) == Record.HASH && Record.encoding(record) == Record.COMPACT;
        return (isSmallHash || Record.type(record) == Record.JSON) && Record.stringLength(record) <= SMALL_BYTES
                ? built(call, key, record)
                : record;
    }
}
