package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Extension;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The payload that DUMP returns and RESTORE takes: a type byte and a value as in an RDB file, the format's version (2
 * bytes), and the CRC-64 of all bytes before it (8 bytes).
 */
public final class DumpPayload {
    /** Size in bytes of the version and checksum that follow the value. Every payload is longer. */
    public static final int FOOTER_BYTES = 2 + Rdb.CHECKSUM_BYTES;

    private static final int ROOM_BEHIND = 2 * RdbWriter.ITEM_ROOM + Extension.BYTES_MAX + FOOTER_BYTES;

    /** Size of a module value's type and id in bytes. */
    private static final int MODULE_HEAD_BYTES = 2 + Long.BYTES;

    private DumpPayload() {}

    /** Returns the maximum size in bytes of the payload for a string or a collection. */
    public static long room(RdbWriter writer, int type, long value, int valueLength) {
        return writer.entryRoom(type, 0, value, valueLength) + ROOM_BEHIND;
    }

    /**
     * Writes the payload of a string or a collection at the writer's position.
     *
     * @param extension the record's extension, or 0 for none; it follows the value, where Redis ignores it
     */
    public static void write(RdbWriter writer, int type, int encoding, long value, int length, long extension) {
        long start = writer.position();
        int code = writer.typedValue(type, encoding, value, length);
        if (extension != 0) {
            writer.extension(extension);
        }
        writer.activeTimes(type); // releases look for the extension only in the first field
        writer.footer(start, Rdb.versionFor(code));
    }

    /**
     * Returns the uncompressed payload of a value, in a buffer that the caller closes.
     *
     * @param extension the record's extension, or 0 for none
     * @throws DamagedValueException if an opaque value is incomplete or damaged
     */
    public static NativeBuffer of(int type, int encoding, PackedValue value, long extension) {
        return of(new RdbWriter(false), type, encoding, value, extension);
    }

    /** Returns a payload like the other method of this name, compressed if the writer compresses. */
    public static NativeBuffer of(RdbWriter writer, int type, int encoding, PackedValue value, long extension) {
        if (Record.isOpaqueType(type)) {
            return ofOpaque(writer, value, extension);
        }
        NativeBuffer buffer = NativeBuffer.confined(room(writer, type, value.address(), value.length()));
        try {
            write(writer.to(buffer), type, encoding, value.address(), value.length(), extension);
            return buffer.prefix(writer.position() - buffer.address());
        } catch (RuntimeException e) {
            buffer.close();
            throw e;
        }
    }

    private static NativeBuffer ofOpaque(RdbWriter writer, PackedValue value, long extension) {
        try (ModuleWriter modules = new ModuleWriter(value.pages(), writer)) {
            OpaqueBytes encoded = modules.encode(value.bytes());
            NativeBuffer buffer = NativeBuffer.confined(1L + encoded.length() + ROOM_BEHIND);
            writer.to(buffer).oneByte(Rdb.TYPE_MODULE_2);
            writer.copy(encoded.address(0, encoded.length()), encoded.length());
            if (extension != 0) {
                writer.extension(extension);
            }
            writer.footer(buffer.address(), Rdb.VERSION);
            return buffer.prefix(writer.position() - buffer.address());
        }
    }

    /** Returns a copy of a payload with another version, and the checksum for it. */
    public static byte[] withVersion(byte[] payload, int version) {
        try (NativeBuffer buffer = NativeBuffer.copyOf(payload)) {
            long start = buffer.address();
            new RdbWriter(false).to(buffer).skip(payload.length - FOOTER_BYTES).footer(start, version);
            return buffer.toArray();
        }
    }

    /**
     * Returns the payload of the entry that a reader has just read, with its extension. The value's bytes are the same
     * as in the file, but a compact hash gets the names of its fields.
     *
     * @throws RdbFormatException if the payload would be longer than a command's argument can be
     */
    public static byte[] ofEntry(RdbReader entry) {
        long start = entry.valueStart();
        List<byte[]> names = List.of();
        if (entry.code() == Rdb.TYPE_HASH_SHARED) {
            entry.beginCollection();
            long before = entry.offset();
            names = entry.templates().names(entry);
            start += entry.offset() - before; // the template's id is left out
            entry.endCollection();
        } else if (entry.code() == Rdb.TYPE_HASH_SHARED_LISTPACK) {
            try (NativeBuffer values = NativeBuffer.copyOf(entry.value().toArray())) {
                PackedStrings all =
                        new PackedStrings().open(PackedStrings.Form.LISTPACK, values.address(), (int) values.size());
                names = entry.templates().withId(all, entry.offset());
            }
        }
        long length = entry.valueEnd() - start + RdbWriter.ITEM_ROOM + (long) Long.BYTES * entry.activeTimes();
        for (byte[] name : names) {
            length += RdbWriter.ITEM_ROOM + name.length;
        }
        if (length > Integer.MAX_VALUE - 64 - ROOM_BEHIND) {
            throw new RdbFormatException("a value of " + length + " bytes", entry.offset());
        }
        try (NativeBuffer buffer = NativeBuffer.confined(1 + length + ROOM_BEHIND)) {
            RdbWriter writer = new RdbWriter(false).to(buffer);
            if (names.isEmpty()) {
                writer.oneByte(entry.code());
            } else {
                writer.oneByte(
                        entry.code() == Rdb.TYPE_HASH_SHARED ? Rdb.TYPE_HASH_NAMED : Rdb.TYPE_HASH_NAMED_LISTPACK);
                writer.length(HashTemplates.NAMES_PLAIN);
                writer.length(names.size());
                names.forEach(writer::string);
            }
            writer.copy(start, entry.valueEnd() - start);
            if (entry.extension() != 0) {
                writer.extension(entry.extension());
            }
            if (entry.activeTimes() > 0) {
                writer.activeTimesHead(entry.activeTimes());
                for (int i = 0; i < entry.activeTimes(); i++) {
                    writer.word(entry.activeMs(i));
                }
            }
            writer.footer(buffer.address(), Math.max(entry.version(), Rdb.versionFor(entry.code())));
            return buffer.toArray(0, (int) (writer.position() - buffer.address()));
        }
    }

    /**
     * Returns the payload of FUNCTION DUMP.
     *
     * @param libraries the libraries' texts, with one character for each byte
     */
    public static byte[] ofFunctions(List<String> libraries) {
        long room = FOOTER_BYTES;
        for (String library : libraries) {
            room += library.length() + RdbWriter.ITEM_ROOM;
        }
        try (NativeBuffer buffer = NativeBuffer.confined(room)) {
            RdbWriter writer = new RdbWriter(false).to(buffer);
            libraries.forEach(writer::function);
            writer.footer(buffer.address(), Rdb.VERSION);
            return buffer.toArray(0, (int) (writer.position() - buffer.address()));
        }
    }

    /**
     * Returns the libraries in an intact payload of FUNCTION DUMP.
     *
     * @throws RdbFormatException if the payload contains anything else
     */
    public static List<String> functions(long payload, int length) {
        return new RdbReader().functions(payload, length - FOOTER_BYTES);
    }

    /** Returns the {@link Record} type that an unchecked payload's first bytes name, or 0 for none. */
    public static int type(long payload, int length) {
        return type(new MemoryRange().set(payload, length).toArray(payload, Math.min(length, MODULE_HEAD_BYTES)));
    }

    /** Returns the {@link Record} type that an unchecked payload's first bytes name, or 0 for none. */
    public static int type(byte[] payload) {
        if (payload.length >= MODULE_HEAD_BYTES && payload[0] == Rdb.TYPE_MODULE_2) {
            boolean hasId = payload[1] == (byte) Rdb.LENGTH_64;
            return hasId ? ModuleData.recordType(ByteBuffer.wrap(payload).getLong(2)) : 0;
        }
        return payload.length == 0 ? 0 : Rdb.recordType(Byte.toUnsignedInt(payload[0]));
    }

    /** Returns whether a payload's checksum is right, or was left out as Redis 8.10 may. The version may be any. */
    public static boolean isIntact(long payload, int length) {
        if (length < FOOTER_BYTES) {
            return false;
        }
        long footer = payload + length - FOOTER_BYTES;
        MemoryRange bytes = new MemoryRange().set(payload, length);
        long sum = bytes.getLong(footer + 2);
        int version = bytes.getShort(footer);
        return sum == 0 && version >= Rdb.VERSION_UNSUMMED && version < Rdb.VERSION_VALKEY
                || sum == Crc64.update(0, payload, length - Rdb.CHECKSUM_BYTES);
    }

    /**
     * Reads the value of an intact payload. Afterwards the reader has its type and value.
     *
     * @throws RdbFormatException if the payload is not a value, or its type is unknown to this version
     */
    public static void read(RdbReader reader, long payload, int length) {
        long footer = payload + length - FOOTER_BYTES;
        short version = new MemoryRange().set(payload, length).getShort(footer);
        reader.payload(payload, length - FOOTER_BYTES, Short.toUnsignedInt(version));
    }

    /** Returns the encoding version of a module's value, or -1 for any other payload. */
    public static int moduleVersion(byte[] payload) {
        int idAt = 2; // behind the type, and the prefix of a 64-bit length
        boolean isModule = payload.length >= idAt + Long.BYTES && payload[0] == Rdb.TYPE_MODULE_2;
        return isModule ? ModuleData.version(ByteBuffer.wrap(payload).getLong(idAt)) : -1;
    }
}
