package dev.torc.protocol.memcached;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * One request as it lies in memory: its command line, and where its data is. A flyweight, whose addresses are valid as
 * long as the bytes stay in place.
 *
 * <p>A request with an invalid line has an {@link #error}, in memcached's words. It must not be executed.
 */
public final class MemcachedRequest {
    /** Longest key in bytes. */
    public static final int KEY_MAX = 250;

    public static final String BAD_FORMAT = "CLIENT_ERROR bad command line format";
    private static final String ERROR = "ERROR";
    private static final String BAD_EXPTIME = "CLIENT_ERROR invalid exptime argument";
    private static final String BAD_DELETE = BAD_FORMAT + ".  Usage: delete <key> [noreply]";
    private static final String BAD_KEY = "CLIENT_ERROR error decoding key";

    private final RequestLine words = new RequestLine();
    private final MetaFlags flags = new MetaFlags(words);

    /** Memory for a key that was sent in base64. */
    private final NativeBuffer decoded = NativeBuffer.permanent(KEY_MAX);

    private Verb verb = Verb.UNKNOWN;
    private @Nullable String error;
    private boolean noReply;
    private long line;
    private int lineLength;
    private long key;
    private int keyLength;
    private int keysFrom;
    private int keyEnd;
    private long exptime;
    private int clientFlags;
    private long number;
    private int dataLength;
    private long data;

    /** Reads a command line, given without its line end. */
    public void read(long address, int length) {
        line = address;
        lineLength = length;
        words.read(address, length);
        verb = words.count() == 0 ? Verb.UNKNOWN : Verb.of(words.address(0), words.length(0));
        error = null;
        noReply = false;
        key = 0;
        keyLength = 0;
        dataLength = -1;
        data = 0;
        if (verb.isMeta()) {
            readMeta();
        } else if (verb.hasSeveralKeys()) {
            readKeys();
        } else {
            readText();
        }
    }

    // ---- the text commands

    /** Reads the keys of get and gets, or the time and the keys of gat and gats. */
    private void readKeys() {
        if (words.count() < 2) {
            error = ERROR;
            return;
        }
        if (touches() && !readExptime(1)) {
            error = BAD_EXPTIME;
            return;
        }
        int first = touches() ? 2 : 1;
        keysFrom = words.count() > first ? words.from(first) : lineLength;
        keyEnd = keysFrom;
        while (nextKey()) {
            if (keyLength > KEY_MAX) {
                error = BAD_FORMAT;
                return;
            }
        }
        firstKey();
    }

    /** Goes back to the first key of a request that may have several. */
    public void firstKey() {
        seekKey(keysFrom);
    }

    /** Goes on to the next key of a request that may have several. Returns false if there is none. */
    public boolean nextKey() {
        int from = words.skipBlanks(keyEnd);
        keyEnd = words.endOfWord(from);
        key = line + from;
        keyLength = keyEnd - from;
        return keyLength > 0;
    }

    /** Returns where the current key begins in the line, which is never 0. */
    public int keyOffset() {
        return (int) (key - line);
    }

    /** Goes to the key that {@link #keyOffset} has named. */
    public void seekKey(int offset) {
        keyEnd = offset;
        nextKey();
    }

    /** Whether a request has more keys than the current one. */
    public boolean hasNextKey() {
        int from = words.skipBlanks(keyEnd);
        return words.endOfWord(from) > from;
    }

    private void readText() {
        int count = words.count();
        boolean countIsRight = switch (verb) {
            case SET, ADD, REPLACE, APPEND, PREPEND -> count == 5 || count == 6;
            case CAS -> count == 6 || count == 7;
            case INCR, DECR, TOUCH -> count == 3 || count == 4;
            case DELETE -> count >= 2 && count <= 4;
            case FLUSH_ALL -> count <= 3;
            case VERBOSITY, CACHE_MEMLIMIT -> count == 2 || count == 3;
            case STATS, VERSION, SHUTDOWN, QUIT -> true;
            default -> false;
        };
        if (!countIsRight) {
            error = ERROR;
            return;
        }
        boolean alwaysReplies = verb == Verb.STATS || verb == Verb.VERSION;
        noReply = count > 1 && !alwaysReplies && words.is(count - 1, "noreply");
        if (verb.hasKey()) {
            key = words.address(1);
            keyLength = words.length(1);
        }
        error = keyLength > KEY_MAX ? BAD_FORMAT : readArguments(count);
    }

    private @Nullable String readArguments(int count) {
        switch (verb) {
            case SET, ADD, REPLACE, APPEND, PREPEND, CAS -> {
                return readStorage();
            }
            case INCR, DECR -> {
                if (!words.readUnsigned(2, 0)) {
                    return "CLIENT_ERROR invalid numeric delta argument";
                }
                number = words.number();
            }
            case TOUCH -> {
                return readExptime(2) ? null : BAD_EXPTIME;
            }
            case DELETE -> {
                // Old clients send "delete key 0", with a time behind the key. 0 is still allowed.
                boolean zero = count > 2 && words.is(2, "0");
                return count == 2 || count == 3 && (zero || noReply) || zero && noReply ? null : BAD_DELETE;
            }
            case FLUSH_ALL -> {
                exptime = 0;
                boolean hasDelay = count > (noReply ? 2 : 1);
                return !hasDelay || readExptime(1) ? null : BAD_EXPTIME;
            }
            case VERBOSITY -> {
                return words.readUnsigned(1, 0) ? null : BAD_FORMAT;
            }
            case CACHE_MEMLIMIT -> {
                if (!words.readSigned(1, 0) || words.number() < 0) {
                    return ERROR;
                }
                number = words.number();
            }
            default -> {}
        }
        return null;
    }

    /** Reads a storage command: {@code key flags exptime bytes [unique]}. Returns the error, or null. */
    private @Nullable String readStorage() {
        if (!words.readUnsigned(2, 0)) {
            return BAD_FORMAT;
        }
        clientFlags = (int) words.number();
        if (!readExptime(3) || !readDataLength(4)) {
            return BAD_FORMAT;
        }
        if (verb == Verb.CAS) {
            if (!words.readUnsigned(5, 0)) {
                dataLength = -1;
                return BAD_FORMAT;
            }
            number = words.number();
        }
        return null;
    }

    /** Reads the expiry time. Returns false if it is invalid. */
    private boolean readExptime(int word) {
        boolean valid = words.readSigned(word, 0);
        exptime = valid ? words.number() : exptime;
        return valid;
    }

    /** Reads the length of the data. Returns false if it is invalid: then no data is expected behind the line. */
    private boolean readDataLength(int word) {
        boolean valid = words.readSigned(word, 0) && words.number() >= 0 && words.number() < Integer.MAX_VALUE - 2;
        dataLength = valid ? (int) words.number() : -1;
        return valid;
    }

    // ---- the meta commands

    private void readMeta() {
        flags.clear();
        if (verb == Verb.META_NOOP) {
            return;
        }
        int count = words.count();
        if (count == 1) {
            error = verb == Verb.META_DEBUG ? BAD_FORMAT : ERROR;
            return;
        }
        key = words.address(1);
        keyLength = words.length(1);
        int firstFlag = verb == Verb.META_SET ? 3 : 2;
        if (keyLength > KEY_MAX || verb == Verb.META_SET && count == 2) {
            error = BAD_FORMAT;
        } else if (verb == Verb.META_DEBUG) {
            flags.read(firstFlag); // unknown letters too
            error = flags.has('b') && !decodeKey() ? BAD_FORMAT : null;
        } else if (MetaFlags.areTooMany(count - firstFlag)) {
            error = verb == Verb.META_SET
                    ? "CLIENT_ERROR options flags too long"
                    : "CLIENT_ERROR options flags are too long";
        } else if (verb == Verb.META_SET && !readDataLength(2)) {
            error = BAD_FORMAT;
        } else {
            error = flags.read(firstFlag);
            if (error == null && flags.has('b') && !decodeKey()) {
                error = BAD_KEY;
            }
            boolean says = verb == Verb.META_GET || verb == Verb.META_SET;
            if (error != null && !says) {
                error = "CLIENT_ERROR invalid or duplicate flag";
            }
        }
    }

    /** Decodes a key from padded base64. Returns false if it is none. */
    private boolean decodeKey() {
        if (keyLength % 4 != 0) {
            return false;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(Memory.toArray(key, keyLength));
            decoded.put(0, bytes);
            key = decoded.address();
            keyLength = bytes.length;
            return keyLength > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    // ---- what it says

    public Verb verb() {
        return verb;
    }

    /** Returns the error to reply, without line end, or null if the line is correct. */
    public @Nullable String error() {
        return error;
    }

    /** Whether the request changes nothing: neither the entry nor its time to live nor its unique number. */
    public boolean isReading() {
        return switch (verb) {
            case GET, META_DEBUG -> true;
            case META_GET -> !flags.has('c') && !flags.has('N') && !flags.has('T');
            default -> false;
        };
    }

    /** Whether the client wants no reply, not even an error. */
    public boolean noReply() {
        return noReply;
    }

    public long lineAddress() {
        return line;
    }

    public int lineLength() {
        return lineLength;
    }

    /** Longest line in bytes that {@link #putLineOfKey} writes. */
    public static final int KEY_LINE_MAX = 512;

    /** Writes a request line for the current key alone. Returns its length in bytes. */
    public int putLineOfKey(long to) {
        long at = to;
        for (int word = 0; word < (touches() ? 2 : 1); word++) {
            int length = Math.min(words.length(word), KEY_LINE_MAX - KEY_MAX - 10);
            Memory.copy(words.address(word), at, length);
            Memory.putByte(at + length, ' ');
            at += length + 1;
        }
        Memory.copy(key, at, keyLength);
        return (int) (at - to) + keyLength;
    }

    private boolean touches() {
        return verb == Verb.GAT || verb == Verb.GATS;
    }

    /**
     * Returns the address of the current key, decoded if it was sent in base64. {@link #nextKey} moves on to the next
     * one.
     */
    public long keyAddress() {
        return key;
    }

    /** Returns the length of the current key in bytes, or 0 if there is no key. */
    public int keyLength() {
        return keyLength;
    }

    /** Returns a word of the line, or an empty string if there are fewer. The command's name is word 0. */
    public String word(int i) {
        return words.count() <= i ? "" : Memory.toLatin1(words.address(i), words.length(i));
    }

    public MetaFlags flags() {
        return flags;
    }

    /** Returns the client flags: 32 bits that memcached stores with an entry and does not interpret. */
    public int clientFlags() {
        return clientFlags;
    }

    /**
     * Returns the expiry time: 0 for never, negative for at once, up to 30 days as seconds from now, beyond that as
     * Unix seconds.
     */
    public long exptime() {
        return exptime;
    }

    /** Returns the amount of incr and decr, or the unique number that cas compares. */
    public long number() {
        return number;
    }

    /** Returns how many bytes of data follow the line, without their CRLF, or -1 if there are none. */
    public int dataLength() {
        return dataLength;
    }

    public long dataAddress() {
        return data;
    }

    void data(long address) {
        data = address;
    }

    /** Whether the line's last word shows that a web browser is talking. */
    boolean isHttp() {
        return verb == Verb.UNKNOWN && words.count() > 0 && words.startsWith(words.count() - 1, "HTTP/");
    }

    /** Whether a value is a number that incr and decr can change. If so, {@link #valueNumber} returns it. */
    public boolean readValue(long address, int length) {
        return words.readUnsigned(address, length);
    }

    /** Returns the number that {@link #readValue} found, unsigned. */
    public long valueNumber() {
        return words.number();
    }
}
