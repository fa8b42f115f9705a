package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;
import dev.torc.store.Extension;
import dev.torc.store.Record;
import dev.torc.values.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads an RDB file item by item, from windows of memory that each hold a part of it. If a window ends within an item,
 * {@link #next} returns {@link Item#NEED_MORE}, and the next window must start at that item. Strings are not copied:
 * {@link #key} and {@link #value} point into the window. Allocates nothing per item.
 *
 * <pre>
 * reader.window(address, length, 0, false);
 * for (Item item = reader.next(); item != Item.END; item = reader.next()) {
 *     if (item == Item.NEED_MORE) {
 *         reader.window(address of what stands at reader.offset(), more bytes, reader.offset(), …);
 *     } …
 * }
 * </pre>
 *
 * Invalid lengths are refused at once. Others are used only if the window has that many bytes.
 */
public final class RdbReader extends RdbInput {
    /** The kind of item that {@link #next} has read. */
    public enum Item {
        /** The window ends within an item, which starts at {@link RdbReader#offset}. */
        NEED_MORE,
        /** A field about the file: {@link RdbReader#key} and {@link RdbReader#value}. */
        AUX,
        /** A library of functions. {@link RdbReader#value} is its text. */
        FUNCTION,
        /** The entries that follow belong to {@link RdbReader#db}. */
        SELECT_DB,
        /** The database's number of entries, {@link RdbReader#size}. It is only a hint. */
        RESIZE_DB,
        /** The definitions of Redis's search indexes, which are passed over. {@link RdbReader#size} is their number. */
        SEARCH_INDEXES,
        /** A key with its value. */
        ENTRY,
        /** Nothing for the caller: a module's data, the number of keys in a slot, or field names that hashes share. */
        PASSED,
        /** The end of the file. The caller compares {@link RdbReader#checksum} with its own sum. */
        END
    }

    /** Means that an entry has no expiry time, idle time or frequency. */
    public static final int NONE = -1;

    private static final byte[] EXTENSION = Rdb.EXTENSION.getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HIDDEN = Rdb.HIDDEN.getBytes(StandardCharsets.US_ASCII);

    private static final String MAGIC = "REDIS";
    private static final String MAGIC_VALKEY = "VALKEY";

    private boolean last;
    private boolean endsWithItem;

    /** Where the entry's value ends. The field {@link Rdb#ACTIVE} may follow. */
    private long valueEnd;

    private long activeTimesAt;
    private int activeTimes;
    private int version;

    private int db;
    private long size;
    private int type;
    private int code;
    private long collection;
    private long module;
    private long moduleBytes;
    private long valueBytes;
    private long behind;
    private long expireAtMs;
    private long idleSeconds;
    private int frequency;
    private long extension;
    private boolean isHidden;
    private long checksum;
    private final RdbString key = new RdbString();
    private final RdbString value = new RdbString();
    private final RdbString field = new RdbString();
    private @Nullable HashTemplates templates;

    /** Creates a reader that starts with the file's header. */
    public RdbReader() {}

    /**
     * Continues in the middle of a file, between two items. Entries belong to {@code fileDb} until the next
     * {@link Item#SELECT_DB}.
     *
     * @param ahead a reader of the same file that has passed all which this one will read; the caller is its thread
     */
    public void resume(RdbReader ahead, int fileVersion, int fileDb) {
        templates = ahead.templates();
        version = fileVersion;
        db = fileDb;
    }

    /**
     * Sets the bytes to read from.
     *
     * @param offset position of the window in the file: where the last item ended
     * @param isLast whether the file ends with this window
     */
    public void window(long address, long length, long offset, boolean isLast) {
        at = address;
        end = address + length;
        base = offset - address;
        last = isLast;
        endsWithItem = isLast;
    }

    /** Sets a window that another reader has passed through, and that ends where one of its items ends. */
    public void items(long address, long length, long offset) {
        window(address, length, offset, false);
        endsWithItem = true;
    }

    /**
     * Reads the next item.
     *
     * @throws RdbFormatException if the bytes are not RDB, or have something that this version cannot load
     */
    public Item next() {
        starved = false;
        if (version == 0) {
            readHeader();
        }
        long start = at;
        Item item = starved ? Item.NEED_MORE : readItem();
        if (!starved) {
            return item;
        }
        at = start;
        if (last) {
            throw new RdbFormatException(
                    "the file ends, after " + (end + base) + " bytes, within what starts", offset());
        }
        return Item.NEED_MORE;
    }

    private void readHeader() {
        if (!has(Rdb.HEADER_BYTES)) {
            return;
        }
        String header = Memory.toLatin1(at, Rdb.HEADER_BYTES);
        if (header.startsWith(Rdb.MAGIC_BASE)) {
            readBaseHeader(header.substring(Rdb.MAGIC_BASE.length()));
            return;
        }
        boolean isValkey = header.startsWith(MAGIC_VALKEY);
        if (!isValkey && !header.startsWith(MAGIC)) {
            throw new RdbFormatException("no RDB file: its first bytes are neither REDIS nor VALKEY", offset());
        }
        int digits = (isValkey ? MAGIC_VALKEY : MAGIC).length();
        int number = 0;
        for (int i = digits; i < Rdb.HEADER_BYTES; i++) {
            int digit = Memory.getByte(at + i) - '0';
            if (digit < 0 || digit > 9) {
                throw new RdbFormatException("RDB version is no number", offset() + i);
            }
            number = number * 10 + digit;
        }
        if (number < 1 || isValkey != (number >= Rdb.VERSION_VALKEY)) {
            throw RdbFormatException.expected(
                    "RDB version",
                    number,
                    isValkey ? Rdb.VERSION_VALKEY + " or more" : "1 to " + (Rdb.VERSION_VALKEY - 1),
                    offset() + digits);
        }
        version = number;
        at += Rdb.HEADER_BYTES;
    }

    private void readBaseHeader(String digits) {
        if (!digits.equals("0000" + Rdb.VERSION_BASE)) {
            throw new RdbFormatException(
                    "version of a journal's base " + digits.replaceAll("\\D", "?") + " (expected: " + Rdb.VERSION_BASE
                            + ")",
                    offset());
        }
        version = Rdb.VERSION;
        at += Rdb.HEADER_BYTES;
    }

    private Item readItem() {
        long start = offset();
        int first = unsignedByte();
        if (starved) {
            return Item.NEED_MORE;
        }
        if (first == Rdb.HASH_TEMPLATE && version < Rdb.VERSION_VALKEY) {
            templates().add(this);
            return Item.PASSED;
        }
        if (first == Rdb.KEY_META && version >= Rdb.VERSION_VALKEY) {
            throw new RdbFormatException(
                    "slots that Valkey was still importing (let the migration end and save again)", start);
        }
        return switch (first) {
            case Rdb.AUX -> {
                string(key, Record.KEY_MAX);
                string(value, Record.VALUE_MAX);
                long found = starved ? 0 : extensionIn(value);
                boolean hides = !starved && isNamed(HIDDEN) && value.isPlain() && value.length() == Long.BYTES;
                if (found == 0 && !hides) {
                    yield Item.AUX;
                }
                long hiddenExpiry = hides ? Memory.getLong(value.address()) : NONE;
                readEntry(unsignedByte(), start);
                extension = found;
                isHidden = hides;
                expireAtMs = hides ? hiddenExpiry : expireAtMs;
                yield Item.ENTRY;
            }
            case Rdb.FUNCTION2 -> {
                string(value, Record.VALUE_MAX);
                yield Item.FUNCTION;
            }
            case Rdb.SELECT_DB -> {
                long selected = length();
                if (selected > Integer.MAX_VALUE) {
                    throw RdbFormatException.expected("database", selected, "a small number", start);
                }
                if (!starved) {
                    db = (int) selected;
                }
                yield Item.SELECT_DB;
            }
            case Rdb.RESIZE_DB -> {
                size = length();
                length(); // how many of them expire
                yield Item.RESIZE_DB;
            }
            case Rdb.SLOT_INFO -> {
                passNumbers(3);
                yield Item.PASSED;
            }
            case Rdb.MODULE_AUX -> {
                size = ModuleData.passAux(this, value);
                yield size > 0 ? Item.SEARCH_INDEXES : Item.PASSED;
            }
            case Rdb.EOF -> {
                checksum = hasChecksum() ? fixedLong() : 0;
                yield Item.END;
            }
            default -> {
                readEntry(first, start);
                extension = 0;
                isHidden = false;
                yield Item.ENTRY;
            }
        };
    }

    /** Returns the address of the {@link Extension} in a field, or 0 if it is another field. */
    private long extensionIn(RdbString field) {
        return isNamed(EXTENSION) && field.isPlain() && Extension.isWellFormed(field.address(), field.length())
                ? field.address()
                : 0;
    }

    private boolean isNamed(byte[] name) {
        return key.isPlain()
                && key.length() == name.length
                && Arrays.equals(Memory.toArray(key.address(), key.length()), name);
    }

    private void readEntry(int first, long start) {
        expireAtMs = NONE;
        idleSeconds = NONE;
        frequency = NONE;
        int current = first;
        long codeOffset = start;
        while ((current >= Rdb.IDLE || isKeyMeta(current)) && !starved) {
            switch (current) {
                case Rdb.EXPIRE_MS -> expireAtMs = fixedLong();
                case Rdb.EXPIRE_SECONDS -> expireAtMs = fixedInt() * 1000L;
                case Rdb.IDLE -> idleSeconds = length();
                case Rdb.FREQUENCY -> frequency = unsignedByte();
                case Rdb.KEY_META -> passKeyMeta();
                default -> throw new RdbFormatException("an expiry, idle time or frequency without a key", start);
            }
            codeOffset = offset();
            current = unsignedByte();
        }
        if (starved) {
            return;
        }
        valueType(current);
        string(key, Record.KEY_MAX);
        if (!isReadable() && (!starved || last)) {
            String name = starved ? "" : " of the key '" + new String(key.toArray(), StandardCharsets.UTF_8) + "'";
            throw RdbFormatException.unsupported(Rdb.name(code) + name, codeOffset);
        }
        if (!starved) {
            readValue();
            readActiveTimes();
        }
    }

    /** Reads the field {@link Rdb#ACTIVE}, if it follows a stream. */
    private void readActiveTimes() {
        boolean mayFollow = code == Rdb.TYPE_STREAM_2 && (at < end || !endsWithItem);
        if (!mayFollow || !has(1) || Memory.getUnsignedByte(at) != Rdb.AUX) {
            return;
        }
        int name = Rdb.ACTIVE.length();
        if (has(2)
                && Memory.getByte(at + 1) == name
                && has(2 + name)
                && Memory.toLatin1(at + 2, name).equals(Rdb.ACTIVE)) {
            at += 2 + name;
            int length = (int) Math.min(length(), Record.VALUE_MAX);
            activeTimesAt = bytes(length);
            activeTimes = starved ? 0 : length / Long.BYTES;
        }
    }

    /** Returns for how many consumers the field {@link Rdb#ACTIVE} behind the entry's stream has a time. */
    int activeTimes() {
        return activeTimes;
    }

    /** Returns the time of one of the {@link #activeTimes}. */
    long activeMs(int consumer) {
        return Memory.getLong(activeTimesAt + (long) Long.BYTES * Objects.checkIndex(consumer, activeTimes));
    }

    private boolean isKeyMeta(int opcode) {
        return opcode == Rdb.KEY_META && version < Rdb.VERSION_VALKEY;
    }

    private void passKeyMeta() {
        for (long left = length(); left > 0 && !starved; left--) {
            bytes(Integer.BYTES);
            ModuleData.pass(this, value);
        }
    }

    private void valueType(int typeCode) {
        boolean isValkeys = version >= Rdb.VERSION_VALKEY && typeCode > Rdb.TYPE_STREAM_3;
        code = isValkeys ? typeCode + Rdb.VALKEY : typeCode;
        type = Rdb.recordType(code);
    }

    /** Returns whether the reader can find the end of the current value. */
    private boolean isReadable() {
        return type != 0 || code == Rdb.TYPE_MODULE_2 || code == Rdb.TYPE_ARRAY;
    }

    /** Reads a string, or skips a collection. {@link CollectionReader} can then read the collection. */
    private void readValue() {
        collection = at;
        activeTimes = 0;
        stringBytes = 0;
        passValue();
        valueBytes = stringBytes;
        valueEnd = at;
    }

    private void passValue() {
        switch (code) {
            case Rdb.TYPE_STRING -> string(value, Record.VALUE_MAX);
            case Rdb.TYPE_LIST_QUICKLIST -> pass(1, 0);
            case Rdb.TYPE_STREAM_ROWS -> pass(2, 0);
            case Rdb.TYPE_SORTED_SET -> {
                for (long left = length(); left > 0 && !starved; left--) {
                    string(value, Record.VALUE_MAX);
                    score();
                }
            }
            case Rdb.TYPE_LIST_QUICKLIST_2 -> {
                for (long left = length(); left > 0 && !starved; left--) {
                    length();
                    string(value, Record.VALUE_MAX);
                }
            }
            case Rdb.TYPE_STREAM, Rdb.TYPE_STREAM_2, Rdb.TYPE_STREAM_3 -> passStream();
            case Rdb.TYPE_STREAM_4, Rdb.TYPE_STREAM_5 -> {
                passStream();
                passProducers();
            }
            case Rdb.TYPE_HASH_EXPIRING, Rdb.TYPE_HASH_EXPIRING_FIRST -> {
                bytes(code == Rdb.TYPE_HASH_EXPIRING ? Long.BYTES : 0);
                for (long left = length(); left > 0 && !starved; left--) {
                    number();
                    string(value, Record.VALUE_MAX);
                    string(value, Record.VALUE_MAX);
                }
            }
            case Rdb.TYPE_HASH_EXPIRING_LISTPACK -> {
                bytes(Long.BYTES);
                string(value, Record.VALUE_MAX);
            }
            case Rdb.TYPE_HASH_EXPIRING_VALKEY -> pass(2, Long.BYTES);
            case Rdb.TYPE_MODULE_2 -> {
                module = number();
                moduleBytes = ModuleData.pass(this, value);
                type = ModuleData.recordType(module);
            }
            case Rdb.TYPE_ARRAY -> passArray();
            case Rdb.TYPE_HASH_NAMED_LISTPACK, Rdb.TYPE_HASH_SHARED_LISTPACK -> {
                templates().names(this);
                string(value, Record.VALUE_MAX);
            }
            case Rdb.TYPE_HASH_NAMED, Rdb.TYPE_HASH_SHARED -> {
                for (int left = templates().names(this).size(); left > 0; left--) {
                    string(value, Record.VALUE_MAX);
                }
            }
            default -> {
                Kind kind = Rdb.plainKind(code);
                if (kind == null) {
                    string(value, Record.VALUE_MAX); // a packed collection
                } else {
                    pass(kind.hasValue() ? 2 : 1, kind.isScored() ? Double.BYTES : 0);
                }
            }
        }
    }

    HashTemplates templates() {
        if (templates == null) {
            templates = new HashTemplates();
        }
        return templates;
    }

    /** Skips an array: each element has an index and is text, a whole number or a binary one. */
    private void passArray() {
        long elements = length();
        passNumbers((int) Math.min(number(), 1)); // where ARINSERT goes on, if anybody has used it
        for (; elements > 0 && !starved; elements--) {
            number();
            long kind = number();
            if (kind == 1 || kind == 2) {
                bytes(Long.BYTES);
            } else {
                string(value, Record.VALUE_MAX);
            }
        }
    }

    /** Skips a stream. {@link StreamPieces} describes its layout. */
    private void passStream() {
        pass(2, 0);
        boolean isFirst = code == Rdb.TYPE_STREAM;
        passNumbers(isFirst ? 3 : 8);
        for (long groups = length(); groups > 0 && !starved; groups--) {
            string(value, Record.VALUE_MAX);
            passNumbers(isFirst ? 2 : 3);
            for (long pending = length(); pending > 0 && !starved; pending--) {
                bytes(3 * Long.BYTES);
                number();
            }
            for (long consumers = length(); consumers > 0 && !starved; consumers--) {
                string(value, Record.VALUE_MAX);
                bytes(code >= Rdb.TYPE_STREAM_3 ? 2 * Long.BYTES : Long.BYTES);
                pass(0, 2 * Long.BYTES);
            }
            if (code == Rdb.TYPE_STREAM_5) {
                pass(0, 2 * Long.BYTES);
            }
        }
    }

    /** Skips the ids by which Redis 8.6 recognises messages that a producer sends again. */
    private void passProducers() {
        passNumbers(2);
        for (long producers = length(); producers > 0 && !starved; producers--) {
            string(value, Record.VALUE_MAX);
            for (long ids = length(); ids > 0 && !starved; ids--) {
                string(value, Record.VALUE_MAX);
                passNumbers(2);
            }
        }
        passNumbers(2);
    }

    private void passNumbers(int count) {
        for (int i = 0; i < count; i++) {
            number();
        }
    }

    private void pass(int strings, int bytes) {
        for (long left = length(); left > 0 && !starved; left--) {
            for (int i = 0; i < strings; i++) {
                string(value, Record.VALUE_MAX);
            }
            if (has(bytes)) {
                at += bytes;
            }
        }
    }

    /** Goes back to the start of the current entry's collection, and returns its offset in the file. */
    long beginCollection() {
        behind = at;
        at = collection;
        return offset();
    }

    /** Goes to the end of the current entry. */
    void endCollection() {
        at = behind;
    }

    /** Returns the address in the window at which the entry's value begins. */
    long valueStart() {
        return collection;
    }

    /** Returns the address in the window at which the entry's value ends. */
    long valueEnd() {
        return valueEnd;
    }

    /** Describes a value that Torc cannot store. */
    String unsupportedKind() {
        return code == Rdb.TYPE_ARRAY ? "an array" : "a value of the module " + ModuleData.name(module);
    }

    /** Returns the {@link Rdb} code of the value's type. */
    int code() {
        return code;
    }

    /** Reads a sorted set's score: text after one byte with its length, or a binary number. */
    double score() {
        if (code != Rdb.TYPE_SORTED_SET) {
            return Double.longBitsToDouble(fixedLong());
        }
        int length = unsignedByte();
        return switch (length) {
            case 253 -> Double.NaN;
            case 254 -> Double.POSITIVE_INFINITY;
            case 255 -> Double.NEGATIVE_INFINITY;
            default -> {
                if (!has(length)) {
                    yield 0;
                }
                at += length;
                yield ScoreText.parse(at - length, length);
            }
        };
    }

    /** Reads the libraries in a payload of FUNCTION DUMP, given without its footer. */
    List<String> functions(long address, int length) {
        window(address, length, 0, true);
        starved = false;
        List<String> libraries = new ArrayList<>();
        while (at < end) {
            int first = unsignedByte();
            if (first != Rdb.FUNCTION2) {
                throw RdbFormatException.expected("opcode", first, "that of a function library", 0);
            }
            string(value, Record.VALUE_MAX);
            if (starved) {
                throw new RdbFormatException("the payload ends within a library", 0);
            }
            libraries.add(new String(value.toArray(), StandardCharsets.ISO_8859_1));
        }
        return libraries;
    }

    /**
     * Reads a payload of DUMP, given without its footer: a type, a value, and possibly an {@link Extension}. Other
     * bytes after the value are ignored.
     *
     * @param payloadVersion version of the format, from the footer
     */
    void payload(long address, int length, int payloadVersion) {
        window(address, length, 0, true);
        starved = false;
        version = payloadVersion;
        int first = unsignedByte();
        if (isKeyMeta(first)) {
            passKeyMeta();
            first = unsignedByte();
        }
        if (!starved) {
            // Torc writes all its types under its one version, although Redis 7.0 lacks some.
            boolean isOwn = Rdb.plainKind(first) != null
                    || first == Rdb.TYPE_HASH_EXPIRING_LISTPACK
                    || first == Rdb.TYPE_MODULE_2;
            // Nobody checks a stream's rows, so clients must not send any.
            if (first == Rdb.TYPE_STREAM_ROWS || payloadVersion <= Rdb.VERSION && !Rdb.isValue(first) && !isOwn) {
                throw RdbFormatException.expected("value type", first, "0 to 5, 9 to 19", 0);
            }
            valueType(first);
            if (!isReadable()) {
                throw RdbFormatException.unsupported(Rdb.name(code), 0);
            }
            readValue();
            if (!starved && first == Rdb.TYPE_MODULE_2 && type == 0 && payloadVersion <= Rdb.VERSION) {
                throw RdbFormatException.expected("value type", first, "that of a module which Torc has", 0);
            }
        }
        if (starved) {
            throw new RdbFormatException("the payload ends within what starts", 0);
        }
        extension = 0;
        readActiveTimes();
        if (at < end && unsignedByte() == Rdb.AUX) {
            string(key, Record.KEY_MAX);
            string(field, Record.VALUE_MAX);
            extension = starved ? 0 : extensionIn(field);
            readActiveTimes();
        }
    }

    // ---- the current item

    /** Returns the file's version, or 0 before the header was read. */
    public int version() {
        return version;
    }

    /** Returns whether the file ends with a checksum. Its 8 bytes are not part of the sum. */
    public boolean hasChecksum() {
        return version >= Rdb.VERSION_CHECKSUM;
    }

    /** Returns the database to which the following entries belong. */
    public int db() {
        return db;
    }

    /**
     * Returns the database's number of entries, after {@link Item#RESIZE_DB}, or that of {@link Item#SEARCH_INDEXES}.
     */
    public long size() {
        return size;
    }

    /** Returns whether the entry belongs to the hidden database ({@link dev.torc.store.Keyspace#hidden}). */
    public boolean isHidden() {
        return isHidden;
    }

    /** Returns the entry's type as in {@link Record}, or 0 for a value that Torc cannot store. */
    public int type() {
        return type;
    }

    /** Returns the length of all strings of the entry's module value, once decompressed. */
    public long moduleBytes() {
        return moduleBytes;
    }

    /** Returns the approximate plain length of the entry's value, whatever its type. */
    public long valueBytes() {
        return Math.max(valueBytes, valueEnd - collection);
    }

    /** Returns the entry's expiry time in Unix milliseconds, or {@link #NONE}. */
    public long expireAtMs() {
        return expireAtMs;
    }

    /** Returns the seconds since the entry was last used, or {@link #NONE}. */
    public long idleSeconds() {
        return idleSeconds;
    }

    /** Returns the entry's LFU counter, 0 to 255, or {@link #NONE}. */
    public int frequency() {
        return frequency;
    }

    /** Returns the address of the entry's {@link Extension} in the window, or 0 if it has none. */
    public long extension() {
        return extension;
    }

    /**
     * Returns the checksum at the end of the file, or 0 if the file was written without one. Valid after
     * {@link Item#END}.
     */
    public long checksum() {
        return checksum;
    }

    public RdbString key() {
        return key;
    }

    /**
     * Returns the entry's value if it is a string. {@link CollectionReader} and {@link ModuleReader} read the others.
     */
    public RdbString value() {
        return value;
    }
}
