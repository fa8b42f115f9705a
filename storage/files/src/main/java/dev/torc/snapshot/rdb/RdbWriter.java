package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.AccessHistory;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.notes.Notes;
import dev.torc.values.Bytes;
import dev.torc.values.Kind;
import dev.torc.values.opaque.OpaqueBytes;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the parts of an RDB file. Integers are written as integers, and strings are compressed where Redis would. It
 * throws an IndexOutOfBoundsException before it would write beyond its target; {@link #entryRoom} tells how much is
 * needed. Allocates nothing per entry.
 */
public final class RdbWriter {
    /** Name of the field that holds a {@link Notes.Note}: database, number and text, separated by spaces. */
    public static final String NOTE = "torc-note";

    /** Maximum size in bytes of any item except an entry, without its strings. */
    public static final int ITEM_ROOM = 32;

    private static final long LONG_AGO_MS = 1;

    /**
     * Maximum size in bytes of what surrounds a key and a value: three opcodes with operands of up to 9 bytes, the
     * type, and two strings' heads of up to 19 bytes.
     */
    private static final int ENTRY_OVERHEAD = 3 * 10 + 1 + 2 * 19;

    /** Maximum length of a text that may be stored as an integer. */
    private static final int INTEGER_TEXT_MAX = 11;

    /** Minimum length of a string that is compressed. The compression must save at least {@link #SAVED_MIN} bytes. */
    private static final int COMPRESSED_FROM = 21;

    private static final int SAVED_MIN = 4;

    private final @Nullable Compressor lzf;
    private final CollectionWriter collections;
    private final MemoryRange target = new MemoryRange();
    private long at;

    /** @param compress {@code rdbcompression}; strings are compressed to the same bytes as by Redis */
    public RdbWriter(boolean compress) {
        this(compress ? new Lzf() : null);
    }

    private RdbWriter(@Nullable Compressor lzf) {
        this.collections = new CollectionWriter(this);
        this.lzf = lzf;
    }

    /** Returns a writer that compresses faster, to other bytes than Redis. */
    public static RdbWriter forFile(boolean compress) {
        return new RdbWriter(compress ? new AdaptiveLzf() : null);
    }

    /** Returns the maximum size of an entry in bytes. */
    public long entryRoom(int type, int keyLength, long value, int valueLength) {
        long valueRoom = type == Record.STRING ? valueLength : collections.room(Kind.of(type), value, valueLength);
        return ENTRY_OVERHEAD + (long) keyLength + valueRoom;
    }

    /** Selects the target: memory of {@code room} bytes. The next byte is written at its start. */
    public RdbWriter to(long address, long room) {
        target.set(address, room);
        at = address;
        return this;
    }

    public RdbWriter to(NativeBuffer buffer) {
        return to(buffer.address(), buffer.size());
    }

    /** Returns the address at which the next byte is written. */
    public long position() {
        return at;
    }

    /** Writes the start of the file, with the format's version. */
    public void header() {
        text("REDIS00" + Rdb.VERSION);
    }

    private void text(String ascii) {
        byte[] bytes = ascii.getBytes(StandardCharsets.ISO_8859_1);
        target.copy(bytes, 0, at, bytes.length);
        at += bytes.length;
    }

    /** Writes a field about the file. Name and value must be shorter than 64 bytes. */
    public void aux(String name, String value) {
        target.putByte(at++, Rdb.AUX);
        shortText(name);
        shortText(value);
    }

    private void shortText(String ascii) {
        if (ascii.length() >= 64) {
            throw new IllegalArgumentException("aux field, " + ascii + " (expected: shorter than 64 bytes)");
        }
        long start = at;
        text(ascii);
        if (!integer(start, ascii.length(), start)) {
            target.copy(start, start + 1, ascii.length());
            target.putByte(start, ascii.length());
            at = start + 1 + ascii.length();
        }
    }

    /**
     * Writes an {@link Extension} as a field that Redis skips. It belongs to the entry that follows, or in DUMP to the
     * value before it. Takes up to two {@link #ITEM_ROOM}s and {@link Extension#BYTES_MAX} bytes.
     */
    public void extension(long extension) {
        if (!ProvisionalMark.isIn(extension)) {
            extensionField(extension);
        } else if (Extension.hasClientData(extension)) { // RDB has no format level, so it gets only the deadline
            try (NativeBuffer rest = NativeBuffer.confined(Extension.BYTES_MAX)) {
                extensionField(
                        new Extension().read(extension).withoutProvisionalMark().write(rest.address()));
            }
        }
    }

    private void extensionField(long extension) {
        target.putByte(at++, Rdb.AUX);
        shortText(Rdb.EXTENSION);
        int length = Extension.length(extension);
        length(length);
        copy(extension, length);
    }

    /**
     * Begins an entry of the hidden database. Takes up to two {@link #ITEM_ROOM}s.
     *
     * @param expireAtMs the entry's expiry time in Unix milliseconds, or {@link dev.torc.store.Record#NEVER}
     */
    public void hidden(long expireAtMs) {
        target.putByte(at++, Rdb.AUX);
        shortText(Rdb.HIDDEN);
        length(Long.BYTES);
        word(expireAtMs);
        expireAt(LONG_AGO_MS);
    }

    /**
     * Writes a {@link Notes.Note}. A library of functions is written in Redis's form. Takes up to {@link #ITEM_ROOM}
     * bytes and the text's length.
     */
    public void note(Notes.Note note) {
        if (note.text().startsWith(Notes.FUNCTION)) {
            function(note.text().substring(Notes.FUNCTION.length()));
            return;
        }
        target.putByte(at++, Rdb.AUX);
        shortText(NOTE);
        String value = note.db() + " " + note.number() + " " + note.text();
        length(value.length());
        text(value);
    }

    /** Writes a library of functions, whose text has one character for each byte. */
    void function(String library) {
        target.putByte(at++, Rdb.FUNCTION2);
        length(library.length());
        text(library);
    }

    /** Writes the database to which the following entries belong. */
    public void selectDb(int db) {
        target.putByte(at++, Rdb.SELECT_DB);
        length(db);
    }

    /** Writes how many entries the database has, and how many of them expire. */
    public void resizeDb(long size, long expiring) {
        target.putByte(at++, Rdb.RESIZE_DB);
        length(size);
        length(expiring);
    }

    /**
     * Writes what stands before an entry, except its database. Takes up to six {@link #ITEM_ROOM}s and
     * {@link Extension#BYTES_MAX} bytes.
     *
     * @param history the entry's {@link AccessHistory}
     */
    public void attributes(int db, long extension, long expireAtMs, int history) {
        if (extension != 0) {
            extension(extension);
        }
        if (db == Keyspace.HIDDEN) {
            hidden(expireAtMs);
        } else if (expireAtMs != Record.NEVER) {
            expireAt(expireAtMs);
        }
        if (AccessHistory.idleSeconds(history) >= 0) {
            idle(AccessHistory.idleSeconds(history));
        } else if (AccessHistory.frequency(history) >= 0) {
            frequency(AccessHistory.frequency(history));
        }
    }

    /** Writes the expiry time of the entry that follows, in Unix milliseconds. */
    public void expireAt(long ms) {
        target.putByte(at++, Rdb.EXPIRE_MS);
        word(ms);
    }

    /** Writes the seconds since the last use of the entry that follows. */
    public void idle(long seconds) {
        target.putByte(at++, Rdb.IDLE);
        length(seconds);
    }

    /** Writes the LFU counter of the entry that follows, 0 to 255. */
    public void frequency(int count) {
        target.putByte(at++, Rdb.FREQUENCY);
        target.putByte(at++, count);
    }

    /**
     * Writes an entry.
     *
     * @param type type of the record
     * @param encoding encoding of the record
     * @param value address of the record's value
     */
    public void entry(int type, int encoding, long key, int keyLength, long value, int valueLength) {
        long code = at++;
        string(key, keyLength);
        target.putByte(code, value(type, encoding, value, valueLength));
        activeTimes(type);
    }

    /** Writes an entry whose value a {@link ModuleWriter} has encoded. */
    public void moduleEntry(long key, int keyLength, OpaqueBytes encoded) {
        oneByte(Rdb.TYPE_MODULE_2);
        string(key, keyLength);
        copy(encoded.address(0, encoded.length()), encoded.length());
    }

    /** Writes the type's code and the value, as DUMP has them. Returns the code. */
    int typedValue(int type, int encoding, long value, int length) {
        long head = at++;
        int code = value(type, encoding, value, length);
        target.putByte(head, code);
        return code;
    }

    /** Makes streams have at least this type, for a reader that is known to have it. */
    RdbWriter oldestStream(int code) {
        collections.oldestStream(code);
        return this;
    }

    /** Writes the field {@link Rdb#ACTIVE}, if the last value is a stream that needs it. */
    void activeTimes(int type) {
        if (type == Record.STREAM) {
            collections.activeTimes();
        }
    }

    /** Begins the field {@link Rdb#ACTIVE}. The caller writes the times. */
    void activeTimesHead(int consumers) {
        target.putByte(at++, Rdb.AUX);
        shortText(Rdb.ACTIVE);
        length((long) Long.BYTES * consumers);
    }

    /** Ends a payload of DUMP that began at {@code start} with a version and the checksum. */
    void footer(long start, int version) {
        target.putShort(at, version);
        at += Short.BYTES;
        checksum(Crc64.update(0, start, at - start));
    }

    /** Leaves bytes of the target as they are. */
    RdbWriter skip(long bytes) {
        at += bytes;
        return this;
    }

    void oneByte(int value) {
        target.putByte(at++, value);
    }

    /** Writes a value, which follows its key in the file. Returns the code of its type, which stands before the key. */
    private int value(int type, int encoding, long value, int length) {
        if (type == Record.STRING) {
            string(value, length);
            return Rdb.TYPE_STRING;
        }
        return collections.write(type, encoding, value, length);
    }

    /** Writes the type and the key's length. The caller then writes the key's bytes and the value. */
    public void entryHead(int type, int keyLength) {
        if (Record.isCollectionType(type)) {
            oneByte(Rdb.plainCode(Kind.of(type)));
        } else {
            oneByte(type == Record.STRING ? Rdb.TYPE_STRING : Rdb.TYPE_MODULE_2);
        }
        length(keyLength);
    }

    /** Writes the head of a stream's entry, with the code that {@link StreamPieces#begin} has returned. */
    public void streamHead(int code, int keyLength) {
        target.putByte(at++, code);
        length(keyLength);
    }

    /** Returns whether a collection's last entry is written first. Redis loads sorted sets faster so. */
    public static boolean isBackwards(Kind kind) {
        return kind == Kind.SORTED_SET;
    }

    /** Writes a sorted set's score, which follows its member. */
    public void score(double score) {
        word(Double.doubleToRawLongBits(score));
    }

    /** Unix milliseconds; before the fields of a hash when the first of them expires. */
    public void time(long ms) {
        word(ms);
    }

    /**
     * When the field behind it expires.
     *
     * @param earliestMs what {@link #time} wrote before the fields
     */
    public void fieldTime(double expireAtMs, long earliestMs) {
        length(expireAtMs == Kind.NEVER ? 0 : (long) expireAtMs - earliestMs + 1);
    }

    /** Writes the lengths of a compressed string. The caller writes its {@code stored} bytes. */
    public void compressedHead(int stored, int length) {
        target.putByte(at++, Rdb.LZF);
        length(stored);
        length(length);
    }

    /**
     * Compresses a string to separate memory. The writer's position does not change.
     *
     * @param room size of that memory in bytes
     * @return the compressed length, or 0 if compression does not fit or saves too little
     */
    public int compress(long string, int length, long to, int room) {
        return lzf == null ? 0 : lzf.compress(string, length, to, Math.min(room, length - SAVED_MIN));
    }

    /** Writes the end mark. The checksum must follow. */
    public void end() {
        target.putByte(at++, Rdb.EOF);
    }

    /** Writes the checksum of all bytes before it, or 0 for none. */
    public void checksum(long sum) {
        word(sum);
    }

    /** Writes an unsigned number of 64 bits. */
    void number(long value) {
        if (value < 0) {
            oneByte(Rdb.LENGTH_64);
            word(Long.reverseBytes(value));
        } else {
            length(value);
        }
    }

    /** Writes 8 bytes in the machine's byte order. */
    void word(long value) {
        target.putLong(at, value);
        at += Long.BYTES;
    }

    /** Copies bytes that were encoded elsewhere. */
    void copy(long from, long bytes) {
        target.copy(from, at, bytes);
        at += bytes;
    }

    /** Writes a length, or the number of a collection's elements. */
    public void length(long length) {
        if (length < 1 << 6) {
            target.putByte(at++, (int) length);
        } else if (length < 1 << 14) {
            target.putByte(at++, (int) (length >>> 8) | 0x40);
            target.putByte(at++, (int) length);
        } else if (length < 1L << 32) {
            target.putByte(at, Rdb.LENGTH_32);
            target.putInt(at + 1, Integer.reverseBytes((int) length));
            at += 5;
        } else {
            oneByte(Rdb.LENGTH_64);
            word(Long.reverseBytes(length));
        }
    }

    /** Writes a string as it is. */
    void string(byte[] bytes) {
        length(bytes.length);
        target.copy(bytes, 0, at, bytes.length);
        at += bytes.length;
    }

    /** Writes a string, as an integer or compressed if that is shorter. */
    public void string(long address, int length) {
        if (integer(address, length, at)) {
            return;
        }
        if (lzf != null && length >= COMPRESSED_FROM && compressed(address, length)) {
            return;
        }
        length(length);
        copy(address, length);
    }

    /**
     * Writes a string to {@code to} as an integer of up to 32 bits. Returns false if the string is not exactly the
     * integer's decimal form.
     */
    private boolean integer(long address, int length, long to) {
        if (length > INTEGER_TEXT_MAX || !Bytes.isInteger(address, length)) {
            return false;
        }
        long value = Bytes.integer(address, length);
        if (value != (int) value) {
            return false;
        }
        at = to;
        if (value == (byte) value) {
            target.putByte(at, Rdb.INT_8);
            target.putByte(at + 1, (int) value);
            at += 2;
        } else if (value == (short) value) {
            target.putByte(at, Rdb.INT_16);
            target.putShort(at + 1, (int) value);
            at += 3;
        } else {
            target.putByte(at, Rdb.INT_32);
            target.putInt(at + 1, (int) value);
            at += 5;
        }
        return true;
    }

    private boolean compressed(long address, int length) {
        // The compressed length stands before the bytes, but the width of its field is known only afterwards.
        long body = at + 1 + lengthBytes(length) * 2L;
        int room = length - SAVED_MIN;
        int stored = compress(address, length, target.require(body, room), room);
        if (stored == 0) {
            return false;
        }
        compressedHead(stored, length);
        copy(body, stored);
        return true;
    }

    private static int lengthBytes(int length) {
        return length < 1 << 6 ? 1 : length < 1 << 14 ? 2 : 5;
    }
}
