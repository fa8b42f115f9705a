package dev.torc.store.prefixes;

import dev.torc.memory.Memory;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads a key's name as parts. A part is a run of separators, and then a word or an identifier. So {@code user:17:name}
 * has the parts {@code user}, {@code :} with a number, and {@code :name}. It allocates nothing.
 *
 * <p>A word is never more than printable UTF-8. From the first other byte on, the rest of a name is one identifier.
 */
public final class NameParts {
    public enum Type {
        WORD,
        NUMBER,
        IDENTIFIER
    }

    /** The rest of a longer name is one identifier. */
    private static final int NAME_BYTES_MAX = 200;

    private static final int WORD_BYTES_MAX = 48;
    private static final int UUID_GROUP_BYTES = 8;

    /** How Java's serialization begins a string. Two bytes of length follow. */
    private static final byte[] SERIALIZED = {(byte) 0xAC, (byte) 0xED, 0, 5, 't'};

    /** Stands in a part's {@link #text} for a byte that a pattern matches by {@code ?}. */
    public static final byte ANY = 0;

    final byte[] name = new byte[NAME_BYTES_MAX];

    /** The part's text lies from here to {@link #textEnd}: its separators, and its word if it is one. */
    int start;

    int textEnd;
    Type type = Type.WORD;

    int wordStart;
    int end;

    /** The length of a serialized string's header, or 0. */
    int headerBytes;

    /** Whether the name has a byte that is not printable. */
    boolean isBinary;

    /** The bytes in {@link #name}, and how many of them are text. */
    private int copied;

    private int length;

    /** Whether an identifier follows the first {@link #length} bytes. */
    private boolean hasRest;

    /** Returns a text behind the header of a serialized string. */
    static byte[] serialized(int length, byte[] text) {
        return ByteBuffer.allocate(SERIALIZED.length + Short.BYTES + text.length)
                .put(SERIALIZED)
                .putShort((short) length)
                .put(text)
                .array();
    }

    public void begin(long address, int keyLength) {
        for (int i = 0; i < Math.min(keyLength, name.length); i++) {
            name[i] = Memory.getByte(address + i);
        }
        beginCopied(keyLength);
    }

    void begin(byte[] key) {
        System.arraycopy(key, 0, name, 0, Math.min(key.length, name.length));
        beginCopied(key.length);
    }

    private void beginCopied(int keyLength) {
        copied = Math.min(keyLength, name.length);
        headerBytes = skipSerialized();
        length = headerBytes;
        while (length < copied && characterBytes(length, copied) > 0) {
            length += characterBytes(length, copied);
        }
        isBinary = length < Math.min(copied, name.length - 3); // the copy may end within a character
        hasRest = length < keyLength;
        while (hasRest && length > 0 && isOfWord(length - 1)) {
            length--;
        }
        if (hasRest && !hasLetters()) {
            length = 0;
            headerBytes = 0;
        }
        end = 0;
    }

    /** Returns whether the name begins with text. The first bytes of a raw digest may be printable by chance. */
    private boolean hasLetters() {
        int run = 0;
        for (int i = 0; i < length && run < 3; i++) {
            run = name[i] >= 'a' && name[i] <= 'z' ? run + 1 : 0;
        }
        return run == 3;
    }

    /** Replaces the header of a serialized string, and returns its length; 0 if there is none. */
    private int skipSerialized() {
        int header = SERIALIZED.length + 2;
        if (copied < header || !Arrays.equals(name, 0, SERIALIZED.length, SERIALIZED, 0, SERIALIZED.length)) {
            return 0;
        }
        Arrays.fill(name, 0, header, ANY);
        return header;
    }

    /** Returns the bytes of the printable character at a place, or 0 if there is none. */
    private int characterBytes(int at, int limit) {
        int lead = name[at] & 0xFF;
        if (lead < 0x80) {
            return lead >= ' ' && lead <= '~' ? 1 : 0;
        }
        int bytes = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
        if (lead < 0xC2 || lead > 0xF4 || at + bytes > limit) {
            return 0;
        }
        int code = lead & 0x7F >> bytes;
        for (int i = at + 1; i < at + bytes; i++) {
            if ((name[i] & 0xC0) != 0x80) {
                return 0;
            }
            code = code << 6 | name[i] & 0x3F;
        }
        boolean isShortest = bytes == 2 || code >= (bytes == 3 ? 0x800 : 0x10000);
        int kind = Character.getType(code);
        boolean isMark = kind == Character.NON_SPACING_MARK || kind == Character.COMBINING_SPACING_MARK;
        return isShortest && (isMark || Character.isLetterOrDigit(code)) ? bytes : 0;
    }

    /** Moves to the next part. Returns false if there is none. */
    public boolean next() {
        start = end;
        while (end < length && !isOfWord(end)) {
            end++;
        }
        wordStart = end;
        if (end == length) {
            type = hasRest ? Type.IDENTIFIER : Type.WORD;
            textEnd = end;
            hasRest = false;
            return type == Type.IDENTIFIER || end > start;
        }
        end = endOfWord(wordStart);
        type = typeOfWord();
        textEnd = type == Type.WORD ? end : wordStart;
        // In a UUID or a date, more pieces follow. A real word ends the identifier, as in order_17_lock.
        while (type != Type.WORD && end < length && isJoiner(end) && !isRealWord(end + 1)) {
            end = endOfWord(end + 1);
            type = Type.IDENTIFIER;
        }
        return true;
    }

    public Type type() {
        return type;
    }

    /** Returns the part's separators, and its word if it is one. */
    public byte[] text() {
        return Arrays.copyOfRange(name, start, textEnd);
    }

    public boolean hasText(byte[] text) {
        return Arrays.equals(text, 0, text.length, name, start, textEnd);
    }

    boolean isFollowedBy(char separator) {
        return end < length && name[end] == separator;
    }

    /** Whether the part's word is hexadecimal, and too long to be so by chance. */
    boolean isDigest() {
        return end - wordStart >= UUID_GROUP_BYTES && isHex(wordStart, end);
    }

    /** Whether the part's word has letters and at most one number of up to two digits, like ec2 or oauth2client. */
    boolean isWordWithNumber() {
        int from = skip(wordStart, false);
        int to = skip(from, true);
        return to - from <= 2 && to - from < end - wordStart && skip(to, false) == end;
    }

    /** Returns one of 64 bits, which is the same whenever this name is read. */
    long nameBit() {
        long hash = 0;
        for (int i = 0; i < copied; i++) {
            hash = (Long.rotateLeft(hash, 23) ^ name[i]) * 0x9E3779B97F4A7C15L;
        }
        return 1L << ((hash ^ hash >>> 32) * 0xD6E8FEB86659FD93L >>> 58);
    }

    /** Whether the part is the number in {@code :1:}, with which Django begins its keys. */
    boolean isDjangoVersion() {
        return wordStart == 1 && name[0] == ':' && end - wordStart <= 2 && skip(wordStart, true) == end;
    }

    /** Takes the part's word for an identifier, with all words that are joined to it. */
    public void widen() {
        while (end < length && isJoiner(end)) {
            end = endOfWord(end + 1);
        }
        textEnd = wordStart;
        type = Type.IDENTIFIER;
    }

    /** Judges the word of this part. It leaves a number at its end for the next part, as in product17. */
    private Type typeOfWord() {
        int letters = skip(wordStart, false) - wordStart;
        int bytes = end - wordStart;
        if (bytes > UUID_GROUP_BYTES && letters > 0 && isUuid(end - UUID_GROUP_BYTES)) {
            end -= UUID_GROUP_BYTES; // ASP.NET puts no separator behind its instance name
            return Type.WORD;
        }
        if (skip(wordStart, true) == end) {
            return isDjangoVersion() ? Type.WORD : Type.NUMBER;
        }
        if (letters == bytes) {
            return isRandom(wordStart, end) ? Type.IDENTIFIER : Type.WORD;
        }
        boolean endsInNumber = skip(wordStart + letters, true) == end;
        if (endsInNumber && letters == 1 && bytes == 2) {
            return Type.WORD; // a version, like v2
        }
        if (endsInNumber && !isHex(wordStart, end) && !isRandom(wordStart, wordStart + letters)) {
            end = wordStart + letters;
            return Type.WORD;
        }
        return letters > 0 && bytes <= 5 && !isHex(wordStart, end) ? Type.WORD : Type.IDENTIFIER; // like i18n
    }

    /** Returns whether letters are a digest or a token rather than a word. */
    private boolean isRandom(int from, int to) {
        int capitals = 0;
        for (int i = from; i < to; i++) {
            capitals += name[i] >= 'A' && name[i] <= 'Z' ? 1 : 0;
        }
        int bytes = to - from;
        return bytes > WORD_BYTES_MAX || bytes >= 8 && isHex(from, to) || bytes >= 16 && capitals * 4 > bytes;
    }

    /** Looks at the first three groups. */
    private boolean isUuid(int from) {
        int dash = from + UUID_GROUP_BYTES;
        return dash + 10 < length
                && name[dash] == '-'
                && name[dash + 5] == '-'
                && name[dash + 10] == '-'
                && isHex(from, dash)
                && isHex(dash + 1, dash + 5)
                && isHex(dash + 6, dash + 10);
    }

    private boolean isRealWord(int from) {
        int to = endOfWord(from);
        boolean isLowerCase = true;
        for (int i = from; i < to; i++) {
            isLowerCase &= name[i] >= 'a' && name[i] <= 'z';
        }
        return isLowerCase && to - from >= 4 && !isHex(from, to);
    }

    private boolean isHex(int from, int to) {
        for (int i = from; i < to; i++) {
            if (Character.digit(name[i] & 0xFF, 16) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns where a run of digits, or of letters, ends in this part. */
    private int skip(int from, boolean digits) {
        int at = from;
        while (at < end && (name[at] >= '0' && name[at] <= '9') == digits) {
            at++;
        }
        return at;
    }

    private int endOfWord(int from) {
        int at = from;
        while (at < length && isOfWord(at)) {
            at++;
        }
        return at;
    }

    private boolean isOfWord(int at) {
        return name[at] < 0 || Character.isLetterOrDigit(name[at]);
    }

    private boolean isJoiner(int at) {
        return "-_+=%@".indexOf(name[at]) >= 0;
    }
}
