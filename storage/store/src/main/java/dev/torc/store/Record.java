package dev.torc.store;

import dev.torc.memory.Loans;
import dev.torc.memory.Memory;
import dev.torc.store.compression.StoredForm;
import dev.torc.store.hashing.Hasher;
import dev.torc.values.Varints;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * The bytes of an entry, stored in a single allocation.
 *
 * <pre>
 * offset 0        1 byte    bits 0-2 type (1..7), bit 3 an extension follows, bits 4-5 encoding, bits 6-7 expiry field;
 *                           bits 0-3 all 0 mark a free chunk, type 0 with bit 3 a value with a trailer
 * offset 1        1..5      key length, varint (7 bits a byte, least significant first)
 *                 1..5      value length, varint
 *                 0, 5, 8   expiry: none, milliseconds since 2020 (until 2054), Unix milliseconds, or 8 free bytes
 *                 n         key
 *                 n         value
 *                 0, 8      trailer: the position on the SSD, or the end of a compressed {@link StoredForm}. Its low
 *                           bits have {@link #OFFLOADED}, and whether an extension follows
 *                 0, 2..255 the entry's {@link Extension}
 * </pre>
 *
 * A string that is on the SSD may also be in memory. If it is not, it is <em>offloaded</em>: the record has four bytes
 * with its length in place of the value.
 *
 * <p>An {@linkplain dev.torc.values.opaque opaque value} has the bits of a string with encoding 3. The number of its
 * type is the value's first byte, which stays in the record when the value is offloaded.
 *
 * <p>A compressed record has its type in the trailer. A compressed hash is always packed, however long it is.
 *
 * <p>Records of at least {@value #ROOMY} bytes always have an expiry field, so EXPIRE never copies a large value.
 */
public final class Record {
    /** Type of records that contain a string of bytes. */
    public static final int STRING = 1;

    /**
     * Encoding of a string that APPEND or SETRANGE has edited in place. OBJECT ENCODING returns raw for it, whatever it
     * contains.
     */
    public static final int RAW = 1;

    /**
     * Encoding of a string that INCRBYFLOAT has made. OBJECT ENCODING returns embstr for it, even if it looks like an
     * integer.
     */
    public static final int EMBEDDED = 2;

    /**
     * Replaces a string's encoding 0 in effects from {@link FormatLevel#ORIGINS} on, and says that its {@link Origin}
     * need not be {@linkplain Origin#assume assumed}. A record gets the encoding 0 for it, at older levels too.
     */
    public static final int KNOWN_ORIGIN = 3;

    public static final int LIST = 2;

    public static final int SET = 3;

    public static final int SORTED_SET = 4;

    public static final int HASH = 5;

    /** Type of records that contain a stream: see {@link dev.torc.values.stream}. */
    public static final int STREAM = 6;

    /** A hash of which some fields expire or did: see {@link dev.torc.values.Kind#EXPIRING_HASH}. */
    public static final int EXPIRING_HASH = 7;

    /** Types from this number up to 15 are {@linkplain dev.torc.values.opaque opaque}. Their encoding is 0. */
    public static final int FIRST_OPAQUE = 8;

    public static final int JSON = FIRST_OPAQUE;

    /** The highest type that this version knows. */
    public static final int LAST_OPAQUE = 9;

    /** Encoding of a collection that Redis would store in a compact form. */
    public static final int COMPACT = 0;

    /**
     * Encoding of a collection that was once too large for Redis's compact form. The bytes are the same as for
     * {@link #COMPACT}.
     */
    public static final int LARGE = 1;

    /** Stands for no expiry time. */
    public static final long NEVER = -1;

    /** Maximum length of a key in bytes (2^28 - 1). */
    public static final int KEY_MAX = (1 << 28) - 1;

    /** Maximum length of a value in bytes: 2^31 - 1 minus the room for a header. */
    public static final int VALUE_MAX = Integer.MAX_VALUE - (1 << 20);

    static final int ROOMY = 1024;
    private static final int TYPE = 7;
    private static final int EXTENDED = 8;

    /** The bits of the first byte that only collections have. */
    private static final int COLLECTION = 6;

    /** The first byte's encoding bits of an opaque value. */
    private static final int OPAQUE = 0x30;

    /** The first byte's type and extension bits of a string that is compressed or on the SSD. */
    private static final int WITH_TRAILER = 8;

    /** Bit of the position on the SSD: the value is not in memory. */
    private static final int OFFLOADED = 1;

    private static final int TRAILER_EXTENDED = 2;

    /** Bit of the position on the SSD: the value was read since it was written there. */
    private static final int READ_SINCE = 4;

    /** Where the trailer of a compressed record has the four bits of its type. */
    private static final int TRAILER_TYPE_SHIFT = 16;

    private static final int TRAILER_FLAGS = 7;

    private static final int TRAILER_BYTES = 8;

    private static final int EXPIRY_SHORT = 1;
    private static final int EXPIRY_LONG = 2;
    private static final int EXPIRY_ROOM = 3;
    private static final long SHORT_BASE_MS = 1_577_836_800_000L;
    private static final long SHORT_SPAN_MS = 1L << 40;

    private Record() {}

    // A layout packs what a record's header says: value length (31 bits), key length (28 bits), header length (5 bits).

    /** Returns the lengths in a record's header as one number. {@link #keyLength} and similar methods extract them. */
    public static long layout(long record) {
        long head = Memory.getLong(record);
        int key = (int) (head >>> 8) & 0xFF;
        int value = (int) (head >>> 16) & 0xFF;
        if ((key & 0x80) == 0) {
            int header = 3 + expiryBytes((int) head & 0xFF);
            if ((value & 0x80) == 0) {
                return pack(header, key, value);
            }
            int high = (int) (head >>> 24) & 0xFF;
            if ((high & 0x80) == 0) {
                return pack(header + 1, key, value & 0x7F | high << 7);
            }
        }
        return longLayout(record);
    }

    private static long longLayout(long record) {
        long at = record + 1;
        int key = Varints.get(at);
        at += Varints.size(key);
        int value = Varints.get(at);
        at += Varints.size(value);
        return pack((int) (at - record) + expiryBytes(Memory.getUnsignedByte(record)), key, value);
    }

    private static long pack(int header, int key, int value) {
        return (long) value << 33 | (long) key << 5 | header;
    }

    public static int keyLength(long layout) {
        return (int) (layout >>> 5) & KEY_MAX;
    }

    public static int valueLength(long layout) {
        return (int) (layout >>> 33);
    }

    public static long keyAddress(long record, long layout) {
        return record + (layout & 31);
    }

    public static long valueAddress(long record, long layout) {
        return record + (layout & 31) + keyLength(layout);
    }

    public static long valueAddress(long record) {
        return valueAddress(record, layout(record));
    }

    /** Returns the hash of a record's key. */
    static long hash(long record, Hasher hasher) {
        long layout = layout(record);
        return hasher.hash(keyAddress(record, layout), keyLength(layout));
    }

    public static byte[] keyToArray(long record) {
        long layout = layout(record);
        return Memory.toArray(keyAddress(record, layout), keyLength(layout));
    }

    /**
     * Returns a copy of the value's bytes as they lie in the record. {@link PackedValue} also reads all other values.
     */
    public static byte[] valueToArray(long record) {
        long layout = layout(record);
        return Memory.toArray(valueAddress(record, layout), valueLength(layout));
    }

    /** Returns the size in bytes from the record's start to its value's end. The record's chunk may be larger. */
    public static long size(long layout) {
        return (layout & 31) + keyLength(layout) + valueLength(layout);
    }

    /** Returns whether a record has an {@link Extension}. */
    public static boolean isExtended(long record) {
        int first = Memory.getByte(record);
        return (first & EXTENDED) != 0
                && ((first & TYPE) != 0 || (trailer(record, layout(record)) & TRAILER_EXTENDED) != 0);
    }

    /** Returns whether a record has an extension or a trailer. Most have neither. */
    static boolean hasMore(long record) {
        return (Memory.getByte(record) & EXTENDED) != 0;
    }

    /** Returns the address of a record's {@link Extension}, or 0 if it has none. */
    public static long extension(long record, long layout) {
        int first = Memory.getByte(record);
        if ((first & EXTENDED) == 0) {
            return 0;
        }
        if ((first & TYPE) != 0) {
            return record + size(layout);
        }
        return (trailer(record, layout) & TRAILER_EXTENDED) != 0 ? record + size(layout) + TRAILER_BYTES : 0;
    }

    public static long extension(long record) {
        return extension(record, layout(record));
    }

    /** Returns the size in bytes of a whole record, including its extension. */
    static long footprint(long record, long layout) {
        return size(layout) + (hasTrailer(record) ? TRAILER_BYTES : 0) + Extension.length(extension(record, layout));
    }

    /**
     * Adds an extension after the value of a record that has none yet. The record must have room for it.
     *
     * @param extension address of the extension, or 0 for none
     */
    static void extend(long record, long layout, long extension) {
        if (extension != 0 && hasTrailer(record)) {
            long trailer = record + size(layout);
            Memory.copy(extension, trailer + TRAILER_BYTES, Extension.length(extension));
            Memory.putLong(trailer, Memory.getLong(trailer) | TRAILER_EXTENDED);
        } else if (extension != 0) {
            Memory.copy(extension, record + size(layout), Extension.length(extension));
            Memory.putByte(record, Memory.getByte(record) | EXTENDED);
        }
    }

    static void removeExtension(long record) {
        if (hasTrailer(record)) {
            long trailer = record + size(layout(record));
            Memory.putLong(trailer, Memory.getLong(trailer) & ~TRAILER_EXTENDED);
        } else {
            Memory.putByte(record, Memory.getByte(record) & ~EXTENDED);
        }
    }

    // ---- compressed values

    public static boolean isCompressibleType(int type) {
        return type == STRING || type == HASH || type == EXPIRING_HASH || type == JSON;
    }

    /** Returns whether a record is compressed or on the SSD. */
    static boolean hasTrailer(long record) {
        return (Memory.getByte(record) & TYPE) == 0;
    }

    static long trailer(long record) {
        return trailer(record, layout(record));
    }

    /** Returns whether a record's value and trailer are a {@link StoredForm}. */
    public static boolean isCompressed(long record) {
        return hasTrailer(record) && trailer(record) < 0;
    }

    /** Returns the length of the value's bytes in the record, including the trailer if they are compressed. */
    public static int storedLength(long record) {
        return valueLength(layout(record)) + (isCompressed(record) ? StoredForm.TRAILER_BYTES : 0);
    }

    /** Turns a record whose value is a {@link StoredForm} into a compressed one with this trailer. */
    static void markCompressed(long record, int type, long trailer) {
        long layout = layout(record);
        boolean isExtended = isExtended(record);
        long end = record + footprint(record, layout);
        long lengthAt = record + 1 + Varints.size(keyLength(layout));
        long rest = lengthAt + Varints.size(valueLength(layout));
        long moved = Varints.put(lengthAt, valueLength(layout) - StoredForm.TRAILER_BYTES);
        if (moved != rest) {
            Memory.copy(rest, moved, end - rest);
        }
        Memory.putByte(record, Memory.getByte(record) & ~TYPE | WITH_TRAILER);
        Memory.putLong(
                record + size(layout(record)),
                trailer & ~TRAILER_FLAGS | (long) type << TRAILER_TYPE_SHIFT | (isExtended ? TRAILER_EXTENDED : 0));
    }

    // ---- values on the SSD

    /** Returns whether a record's value is on the SSD. It may be in memory, too. */
    static boolean isOnSsd(long record) {
        return hasTrailer(record) && trailer(record) >= 0;
    }

    /** Returns whether a record's value is on the SSD only. */
    public static boolean isOffloaded(long record) {
        return hasTrailer(record) && (trailer(record, layout(record)) & OFFLOADED) != 0;
    }

    private static long trailer(long record, long layout) {
        return Memory.getLong(record + size(layout));
    }

    /** Returns the position on the SSD of a value that {@link #isOnSsd}. */
    static long ssdPosition(long record) {
        return trailer(record, layout(record)) & ~TRAILER_FLAGS;
    }

    /** Returns whether a value that {@link #isOnSsd} was read since it was written there. */
    static boolean wasReadSince(long record) {
        return (trailer(record, layout(record)) & READ_SINCE) != 0;
    }

    /**
     * Returns the length of a string or an opaque value, even if offloaded, or of a collection's part in the record. A
     * compressed value counts with its plain length. Returns 0 for a missing key, whose record is 0.
     */
    public static int stringLength(long record) {
        if (record == 0) {
            return 0;
        }
        long layout = layout(record);
        long trailer = hasTrailer(record) ? trailer(record, layout) : 0;
        if (trailer < 0) {
            return StoredForm.plainLength(trailer);
        }
        return (trailer & OFFLOADED) != 0 ? Memory.getInt(record + size(layout) - Integer.BYTES) : valueLength(layout);
    }

    /** Returns the size in bytes that {@link #writeOnSsd} needs. */
    static long sizeOnSsd(long like, boolean isOffloaded, long expireAtMs) {
        return sizeFor(keyLength(layout(like)), lengthInRecord(like, isOffloaded), expireAtMs) + TRAILER_BYTES;
    }

    private static int lengthInRecord(long record, boolean isOffloaded) {
        return isOffloaded ? Integer.BYTES + (isOpaque(record) ? OpaqueBytes.BODY : 0) : stringLength(record);
    }

    /**
     * Writes a record without its extension for a value that is on the SSD.
     *
     * @param like the entry's present record
     * @param value address of the value, or 0 if it is offloaded
     */
    static void writeOnSsd(long record, long like, long value, long expireAtMs, long position, boolean wasRead) {
        boolean isOffloaded = value == 0;
        int length = lengthInRecord(like, isOffloaded);
        long old = layout(like);
        long layout =
                write(record, type(like), encoding(like), keyAddress(like, old), keyLength(old), length, expireAtMs);
        Memory.putByte(record, Memory.getByte(record) & ~TYPE | WITH_TRAILER);
        if (isOffloaded) {
            Memory.putInt(record + size(layout) - Integer.BYTES, stringLength(like));
        } else {
            Memory.copy(value, valueAddress(record, layout), length);
        }
        Memory.putLong(record + size(layout), position | (isOffloaded ? OFFLOADED : 0) | (wasRead ? READ_SINCE : 0));
    }

    /** Notes a new position of a value on the SSD, which was not read since. */
    static void moveOnSsd(long record, long position) {
        long trailer = record + size(layout(record));
        Memory.putLong(trailer, position | Memory.getLong(trailer) & (TRAILER_FLAGS & ~READ_SINCE));
    }

    /** Notes that a value on the SSD cannot be read. No value has this position. */
    static void lose(long record) {
        moveOnSsd(record, 0);
    }

    /** Forgets that a string in memory may be on the SSD too, because it changes. */
    static void forgetSsd(long record) {
        if (!isOnSsd(record)) {
            return;
        }
        long layout = layout(record);
        long extension = extension(record, layout);
        int first = Memory.getByte(record) & ~(TYPE | EXTENDED) | STRING;
        Memory.putByte(record, first);
        extend(record, layout, extension);
    }

    /**
     * Returns the record's type: {@link #STRING}, {@link #LIST}, {@link #SET}, {@link #SORTED_SET}, {@link #HASH},
     * {@link #STREAM}, {@link #EXPIRING_HASH}, or one from {@link #FIRST_OPAQUE} on.
     */
    public static int type(long record) {
        long trailer = hasTrailer(record) ? trailer(record) : 0;
        if (trailer < 0) {
            return (int) (trailer >>> TRAILER_TYPE_SHIFT) & 15;
        }
        return isOpaque(record) ? opaqueType(record) : typeInHeader(record);
    }

    /**
     * Returns the type like {@link #type}, but {@link #STRING} for an opaque or compressed value. Reads only the first
     * byte.
     */
    static int typeInHeader(long record) {
        return Math.max(Memory.getByte(record) & TYPE, STRING);
    }

    public static boolean isOpaque(long record) {
        return (Memory.getByte(record) & OPAQUE) == OPAQUE;
    }

    private static int opaqueType(long record) {
        return Memory.getByte(valueAddress(record, layout(record))) & 15;
    }

    /** Returns whether a record has a collection. Strings and opaque values are plain bytes. */
    public static boolean hasCollection(long record) {
        return (Memory.getByte(record) & COLLECTION) != 0 || isCompressed(record) && plainType(record) == HASH;
    }

    public static boolean isOpaqueType(int type) {
        return type >= FIRST_OPAQUE;
    }

    public static boolean isCollectionType(int type) {
        return type > STRING && type < FIRST_OPAQUE;
    }

    /** The type as users know it: a hash is a hash, whether its fields expire or not. */
    public static int plainType(long record) {
        int type = type(record);
        return type == EXPIRING_HASH ? HASH : type;
    }

    /** Returns the record's encoding, 0 to 2. Its meaning depends on the type. */
    public static int encoding(long record) {
        return isOpaque(record) ? 0 : Memory.getByte(record) >>> 4 & 3;
    }

    /** Returns the encoding that a record's SET effect has. */
    public static int effectEncoding(long record) {
        int encoding = encoding(record);
        return encoding == 0 && type(record) == STRING ? KNOWN_ORIGIN : encoding;
    }

    public static boolean hasExpiry(long record) {
        int field = Memory.getUnsignedByte(record) >>> 6;
        return field == EXPIRY_SHORT || field == EXPIRY_LONG;
    }

    /** Returns whether the entry has expired. */
    static boolean isExpired(long record, long nowMs) {
        return hasExpiry(record) && nowMs > expireAtMs(record, layout(record));
    }

    /** Returns the entry's expiry time in Unix milliseconds, or {@link #NEVER}. */
    public static long expireAtMs(long record, long layout) {
        int field = Memory.getUnsignedByte(record) >>> 6;
        long header = record + (layout & 31);
        return switch (field) {
            case EXPIRY_SHORT ->
                SHORT_BASE_MS
                        + (Memory.getInt(header - 5) & 0xFFFFFFFFL | (long) Memory.getUnsignedByte(header - 1) << 32);
            case EXPIRY_LONG -> Memory.getLong(header - 8);
            default -> NEVER;
        };
    }

    public static long expireAtMs(long record) {
        return expireAtMs(record, layout(record));
    }

    /** Returns the size in bytes of a record with this key, value and expiry time. */
    static long sizeFor(int keyLength, int valueLength, long expireAtMs) {
        long size = 1L + Varints.size(keyLength) + Varints.size(valueLength) + keyLength + valueLength;
        return size + expiryBytes(expiryField(size, expireAtMs) << 6);
    }

    /** Returns where a value of at least {@value #ROOMY} bytes begins in its record, whatever its expiry time. */
    public static long valueOffset(int keyLength, int valueLength) {
        return sizeFor(keyLength, valueLength, NEVER) - valueLength;
    }

    /**
     * Writes a record's header and key, and the first byte of an opaque value. The caller writes the value's bytes.
     *
     * @return the new record's layout
     */
    static long write(long record, int type, int encoding, long key, int keyLength, int valueLength, long expireAtMs) {
        long bare = 1L + Varints.size(keyLength) + Varints.size(valueLength) + keyLength + valueLength;
        int field = expiryField(bare, expireAtMs);
        Memory.putByte(record, (type >= FIRST_OPAQUE ? STRING | OPAQUE : type | bitsOf(encoding)) | field << 6);
        long at = Varints.put(record + 1, keyLength);
        at = Varints.put(at, valueLength);
        if (field == EXPIRY_SHORT) {
            long ms = expireAtMs - SHORT_BASE_MS;
            Memory.putInt(at, (int) ms);
            Memory.putByte(at + 4, (int) (ms >>> 32));
            at += 5;
        } else if (field != 0) {
            Memory.putLong(at, expireAtMs);
            at += 8;
        }
        Memory.copy(key, at, keyLength);
        if (type >= FIRST_OPAQUE) {
            Memory.putByte(at + keyLength, type);
        }
        return pack((int) (at - record), keyLength, valueLength);
    }

    private static int bitsOf(int encoding) {
        return encoding < KNOWN_ORIGIN ? encoding << 4 : 0;
    }

    /**
     * Sets or removes the expiry time in place. Returns false if the record has no suitable field, so that it must be
     * written anew.
     */
    static boolean setExpiryInPlace(long record, long layout, long expireAtMs) {
        int first = Memory.getUnsignedByte(record);
        int field = first >>> 6;
        long header = record + (layout & 31);
        boolean fitsShort = isShort(expireAtMs);
        if (field == EXPIRY_SHORT && fitsShort) {
            long ms = expireAtMs - SHORT_BASE_MS;
            Memory.putInt(header - 5, (int) ms);
            Memory.putByte(header - 1, (int) (ms >>> 32));
            return true;
        }
        if (field == EXPIRY_LONG || field == EXPIRY_ROOM) {
            Memory.putLong(header - 8, expireAtMs);
            Memory.putByte(record, first & 0x3F | (expireAtMs == NEVER ? EXPIRY_ROOM : EXPIRY_LONG) << 6);
            return true;
        }
        return field == 0 && expireAtMs == NEVER;
    }

    /** Whether a reply is being sent from the record's value, which must not change meanwhile ({@link Loans}). */
    static boolean isLent(long record) {
        return valueLength(layout(record)) >= Loans.BYTES_MIN && Loans.isLent(record);
    }

    /** Sets the encoding of a string or a collection. An opaque value stays as it is. */
    static void setEncoding(long record, int encoding) {
        if (!isOpaque(record)) {
            Memory.putByte(record, Memory.getByte(record) & ~OPAQUE | bitsOf(encoding));
        }
    }

    /**
     * Changes the value's length in place. Returns false if the length needs more or fewer bytes in the header, so that
     * the record must be written anew. The chunk must have room.
     */
    static boolean setValueLengthInPlace(long record, long layout, int valueLength) {
        if (Varints.size(valueLength) != Varints.size(valueLength(layout))) {
            return false;
        }
        long extension = extension(record, layout);
        Varints.put(record + 1 + Varints.size(keyLength(layout)), valueLength);
        if (extension != 0) {
            long moved = extension - valueLength(layout) + valueLength;
            Memory.copy(extension, moved, Extension.length(extension));
        }
        return true;
    }

    /** Cuts off the end of a collection's value in place. If the header gets shorter, key and value move up. */
    static void shortenValue(long record, int valueLength) {
        long layout = layout(record);
        long extension = extension(record, layout);
        long lengthAt = record + 1 + Varints.size(keyLength(layout));
        long rest = lengthAt + Varints.size(valueLength(layout));
        Memory.copy(rest, Varints.put(lengthAt, valueLength), valueAddress(record, layout) + valueLength - rest);
        extend(record, layout(record), extension);
    }

    private static int expiryField(long bareSize, long expireAtMs) {
        if (bareSize >= ROOMY) {
            return expireAtMs == NEVER ? EXPIRY_ROOM : EXPIRY_LONG;
        }
        return expireAtMs == NEVER ? 0 : isShort(expireAtMs) ? EXPIRY_SHORT : EXPIRY_LONG;
    }

    private static boolean isShort(long expireAtMs) {
        return expireAtMs >= SHORT_BASE_MS && expireAtMs < SHORT_BASE_MS + SHORT_SPAN_MS;
    }

    private static int expiryBytes(int firstByte) {
        // Returns 0 for field form 0, 5 for form 1, and 8 for forms 2 and 3, without a branch.
        return 0x08080500 >>> (firstByte >>> 6 << 3) & 0xFF;
    }
}
