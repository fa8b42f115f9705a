package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.ModuleReader;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.AccessHistory;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Extension;
import dev.torc.store.Origin;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import org.jspecify.annotations.Nullable;

/** DUMP and RESTORE: values in the format of RDB files. */
final class Dumps {
    private static final long NONE = -1;

    /**
     * How many times larger than its payload a packed collection may get: a small integer grows from a byte or two to
     * an element with an index entry.
     */
    private static final int COLLECTION_GROWTH_MAX = 8;

    /** How many bytes can be compressed in the time of visiting an entry. */
    private static final int BYTES_LIKE_AN_ENTRY = 50;

    /** A low estimate of the bytes that an entry takes in a payload. */
    private static final int PAYLOAD_BYTES_AN_ENTRY = 8;

    private Dumps() {}

    static void dump(Call call) {
        long record = call.findView(call.key());
        if (record == 0) {
            call.reply().nullValue();
            return;
        }
        int type = Record.type(record);
        int encoding = Record.encoding(record);
        long own = Record.extension(record);
        long extension = Origin.of(record) == Origin.EXPIRING_FIELDS && !Extension.hasClientData(own) ? 0 : own;
        if (type == Record.STRING) {
            long value = call.values().address(record);
            int length = Record.stringLength(record);
            // The payloads of counters and HyperLogLogs stay the same as Redis's, since RESTORE assumes their origin.
            boolean isAssumed = Origin.of(record) == Origin.BUILT
                    && !Extension.hasClientData(extension)
                    && Origin.assume(0, value, length, Record.expireAtMs(record)) != 0;
            reply(call, type, encoding, value, length, isAssumed ? 0 : extension);
            return;
        }
        if (Record.isOpaque(record)) {
            dumpOpaque(call, record, extension);
            return;
        }
        Collection collection = call.open(call.key(), type, record);
        long work = Math.max(collection.count(), collection.packedLength() / BYTES_LIKE_AN_ENTRY);
        byte[] attributes = Extension.toArray(extension); // the record may be gone when the payload is written
        call.finish(new Collection[] {collection}, work, copies -> {
            try (PackedValue value = new PackedValue(call.keyspace().pages());
                    NativeBuffer copy = attributes.length == 0 ? null : NativeBuffer.copyOf(attributes)) {
                value.of(copies[0]);
                reply(call, type, encoding, value.address(), value.length(), copy == null ? 0 : copy.address());
            }
        });
    }

    private static void dumpOpaque(Call call, long record, long extension) {
        try (PackedValue value = new PackedValue(call.keyspace().pages())) {
            if (value.of(call.partition(call.key()), record).bytes().isIncomplete()) {
                call.reply().nullValue(); // so a tool that copies all keys passes over it
                return;
            }
            try (NativeBuffer payload = DumpPayload.of(call.rdbWriter(), Record.type(record), 0, value, extension)) {
                call.reply().bulk(payload.address(), (int) payload.size());
            }
        } catch (DamagedValueException e) {
            throw new CommandException("ERR the value is damaged, so it has no payload: " + e.getMessage());
        }
    }

    private static void reply(Call call, int type, int encoding, long value, int length, long extension) {
        long room = DumpPayload.room(call.rdbWriter(), type, value, length);
        try (NativeBuffer large = room <= Call.SCRATCH_BYTES ? null : NativeBuffer.confined(room)) {
            RdbWriter writer = large == null
                    ? call.rdbWriter().to(call.scratch(), Call.SCRATCH_BYTES)
                    : call.rdbWriter().to(large);
            long start = writer.position();
            DumpPayload.write(writer, type, encoding, value, length, extension);
            call.reply().bulk(start, (int) (writer.position() - start));
        }
    }

    /** RESTORE's options. */
    private static final class Options {
        boolean replace;
        boolean absoluteTtl;
        long idleSeconds = NONE;
        long frequency = NONE;
        long expireAtMs = Record.NEVER;

        Options(Call call) {
            for (int i = 4; i < call.count(); i++) {
                boolean hasOperand = i + 1 < call.count();
                if (call.is(i, "replace")) {
                    replace = true;
                } else if (call.is(i, "absttl")) {
                    absoluteTtl = true;
                } else if (call.is(i, "idletime") && hasOperand && frequency == NONE) {
                    idleSeconds = call.requireInteger(++i);
                    if (idleSeconds < 0) {
                        throw new CommandException(KeyErrors.BAD_IDLETIME);
                    }
                } else if (call.is(i, "freq") && hasOperand && idleSeconds == NONE) {
                    frequency = call.requireInteger(++i);
                    if (frequency < 0 || frequency > 255) {
                        throw new CommandException(KeyErrors.BAD_FREQ);
                    }
                } else {
                    throw new CommandException(Errors.SYNTAX);
                }
            }
        }
    }

    static void restore(Call call) {
        Options options = new Options(call);
        if (!options.replace && call.findMetadata(call.key(), Access.WRITE) != 0) {
            throw new CommandException(KeyErrors.BUSY_KEY);
        }
        long ttl = call.requireInteger(2);
        if (ttl < 0) {
            throw new CommandException(KeyErrors.BAD_TTL);
        }
        if (!call.isRepeated() && !DumpPayload.isIntact(call.address(3), call.length(3))) {
            throw new CommandException(KeyErrors.BAD_DUMP);
        }
        if (!options.absoluteTtl && ttl > Long.MAX_VALUE - call.nowMs()) {
            throw new CommandException(Errors.badExpireTime(call.spec().fullName()));
        }
        options.expireAtMs = ttl == 0 ? Record.NEVER : options.absoluteTtl ? ttl : ttl + call.nowMs();
        try {
            RdbReader reader = new RdbReader();
            DumpPayload.read(reader, call.address(3), call.length(3));
            if (reader.type() == Record.STRING) {
                restoreString(call, reader, options);
            } else if (Record.isOpaqueType(reader.type())) {
                try (ModuleReader modules = new ModuleReader(call.keyspace().pages())) {
                    OpaqueBytes value = modules.read(reader);
                    store(call, null, value.address(0, value.length()), value.length(), reader, options);
                }
            } else {
                long entries = call.length(3) / PAYLOAD_BYTES_AN_ENTRY;
                CollectionBuffer value = call.build(new Collection[0], entries, none -> collection(call, reader));
                if (value == null) {
                    return;
                }
                store(call, value, 0, 0, reader, options);
            }
            call.reply().ok();
        } catch (RdbFormatException e) {
            throw refusal(e);
        }
    }

    private static CommandException refusal(RdbFormatException why) {
        return why.isUnsupported()
                ? new CommandException("ERR Bad data format, " + why.getMessage())
                : new CommandException(KeyErrors.BAD_DATA_FORMAT);
    }

    /** Builds a payload's collection. */
    private static CollectionBuffer collection(Call call, RdbReader reader) {
        CollectionBuffer buffer = call.newCollection();
        try (CollectionReader collections = new CollectionReader(call.keyspace().pages(), buffer)) {
            if (collections.read(reader).isEmpty()) {
                throw new RdbFormatException("empty collection", 0);
            }
            return buffer;
        } catch (RdbFormatException e) {
            throw refusal(e);
        }
    }

    private static void restoreString(Call call, RdbReader reader, Options options) {
        int length = reader.value().length();
        if (reader.value().isPlain()) {
            store(call, null, reader.value().address(), length, reader, options);
        } else {
            try (NativeBuffer large = length <= Call.SCRATCH_BYTES ? null : NativeBuffer.confined(length)) {
                long value = large == null ? call.scratch() : large.address();
                reader.value().copyTo(value);
                store(call, null, value, length, reader, options);
            }
        }
    }

    /** @param collection the value; null to store the string or opaque value at {@code value} */
    private static void store(
            Call call,
            @Nullable CollectionBuffer collection,
            long value,
            int length,
            RdbReader payload,
            Options options) {
        Key key = call.key();
        long expireAtMs = options.expireAtMs;
        Partition partition = call.partition(key);
        int db = call.db();
        if (expireAtMs != Record.NEVER && expireAtMs <= call.nowMs()) {
            // The new value has expired already. The old one is deleted all the same.
            if (options.replace) {
                partition.delete(db, key);
            }
            return;
        }
        long told = payload.type() == Record.STRING
                ? Origin.assume(payload.extension(), value, length, expireAtMs)
                : payload.extension();
        try (NativeBuffer adopted = adopted(call, told)) {
            long extension = adopted == null ? told : adopted.address();
            if (collection == null) {
                partition.setExtended(db, key, payload.type(), 0, value, length, expireAtMs, extension, call.nowMs());
            } else {
                collection.store(db, key, partition, expireAtMs, extension, call.nowMs());
            }
        }
        if (options.idleSeconds != NONE) {
            AccessHistory.restore(partition, db, key, AccessHistory.ofIdleSeconds(options.idleSeconds), call.nowMs());
        } else if (options.frequency != NONE) {
            AccessHistory.restore(partition, db, key, AccessHistory.ofFrequency((int) options.frequency), call.nowMs());
        }
    }

    /** Returns a payload's extension with a number of this server, or null if it may keep its own. */
    private static @Nullable NativeBuffer adopted(Call call, long told) {
        if (told == 0) {
            return null;
        }
        Extension extension = new Extension().read(told);
        boolean isChanged = call.keyspace().invalidations().adopt(extension, call.nowMs());
        return isChanged ? NativeBuffer.copyOf(extension.toArray()) : null;
    }

    /** Returns how many bytes a payload's value has beyond the payload, once decompressed. */
    static long memoryNeed(Call call) {
        if (call.count() < 4 || !DumpPayload.isIntact(call.address(3), call.length(3))) {
            return 0;
        }
        try {
            RdbReader reader = new RdbReader();
            DumpPayload.read(reader, call.address(3), call.length(3));
            if (Record.isOpaqueType(reader.type())) {
                return Math.max(0, reader.moduleBytes() - call.length(3));
            }
            int factor = reader.type() == Record.STRING ? 1 : COLLECTION_GROWTH_MAX;
            return Math.max(0, (long) factor * reader.value().length() - call.length(3));
        } catch (RdbFormatException refused) {
            return 0;
        }
    }
}
