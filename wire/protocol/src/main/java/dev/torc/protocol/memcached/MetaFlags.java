package dev.torc.protocol.memcached;

import dev.torc.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * The flags of a meta command: letters, some followed by a value, as in {@code mg key v t T30}. The server decides what
 * a flag means for a command. Letters without a meaning for a command are allowed if another command knows them.
 */
public final class MetaFlags {
    /** Most flags in one request. */
    private static final int FLAGS_MAX = 20;

    private static final int OPAQUE_MAX = 32;
    private static final long KNOWN = maskOf("bcfhklqstuvxCDEFIJLMNOPRT");

    private final RequestLine words;
    private int first;
    private long given;

    /** The values of the given flags, by their letters from A to Z. */
    private final long[] values = new long[26];

    MetaFlags(RequestLine words) {
        this.words = words;
    }

    private static long maskOf(String letters) {
        long mask = 0;
        for (int i = 0; i < letters.length(); i++) {
            mask |= 1L << letters.charAt(i) - 'A';
        }
        return mask;
    }

    static boolean areTooMany(int words) {
        return words > FLAGS_MAX;
    }

    void clear() {
        given = 0;
        first = words.count();
    }

    /** Reads the words from the first flag on. Returns the error to reply, or null. */
    @Nullable String read(int from) {
        clear();
        first = from;
        for (int i = from; i < words.count(); i++) {
            int letter = letter(i - from);
            if (letter < 'A' || letter > 'z' || (KNOWN >>> letter - 'A' & 1) == 0) {
                return "CLIENT_ERROR invalid flag";
            }
            long bit = 1L << letter - 'A';
            if ((given & bit) != 0) {
                return "CLIENT_ERROR duplicate flag";
            }
            String error = readValue(letter, i);
            if (error != null) {
                return error;
            }
            given |= bit;
        }
        return null;
    }

    private @Nullable String readValue(int letter, int word) {
        String badToken = "CLIENT_ERROR bad token in command line format";
        String error = switch (letter) {
            case 'T', 'N', 'R' -> words.readSigned(word, 1) ? null : badToken;
            case 'C', 'E' -> words.readUnsigned(word, 1) ? null : badToken;
            case 'F' -> words.readUnsigned(word, 1) ? null : MemcachedRequest.BAD_FORMAT;
            case 'J' -> words.readUnsigned(word, 1) ? null : "CLIENT_ERROR invalid numeric initial value";
            case 'D' -> words.readUnsigned(word, 1) ? null : "CLIENT_ERROR invalid numeric delta value";
            case 'M' -> words.length(word) == 2 ? null : "CLIENT_ERROR incorrect length for M token";
            case 'O' -> words.length(word) <= OPAQUE_MAX ? null : "CLIENT_ERROR opaque token too long";
            default -> null;
        };
        if (error == null && letter <= 'Z') {
            values[letter - 'A'] = letter == 'M' ? Memory.getByte(words.address(word) + 1) : words.number();
        }
        return error;
    }

    private long value(char letter) {
        return has(letter) ? values[letter - 'A'] : 0;
    }

    public boolean has(char letter) {
        return (given >>> letter - 'A' & 1) != 0;
    }

    public int count() {
        return words.count() - first;
    }

    /** Returns the letter of flag {@code i}, in the order of the request. */
    public int letter(int i) {
        return Memory.getByte(words.address(first + i));
    }

    /** Returns the address of flag {@code i}, which begins with its letter. */
    public long address(int i) {
        return words.address(first + i);
    }

    /** Returns the length of flag {@code i} in bytes, its letter included. */
    public int length(int i) {
        return words.length(first + i);
    }

    /** Returns the value of {@code T}, the time to live in memcached's format; 0 means for ever. */
    public long exptime() {
        return value('T');
    }

    /** Returns the value of {@code N}, the time to live of an entry that the command creates on a miss. */
    public long vivify() {
        return value('N');
    }

    /**
     * Returns the value of {@code R} in seconds. If less time to live is left, one client is told to load the value
     * anew.
     */
    public long recache() {
        return value('R');
    }

    /** Returns the value of {@code F}, the client flags. */
    public int clientFlags() {
        return (int) value('F');
    }

    /** Returns the value of {@code C}, the unique number that the entry must have. */
    public long unique() {
        return value('C');
    }

    /** Returns the value of {@code E}, the unique number that the entry gets if the command changes it. */
    public long newUnique() {
        return value('E');
    }

    /** Returns the value of {@code J}, with which arithmetic creates a missing entry. */
    public long initial() {
        return value('J');
    }

    /** Returns the value of {@code D}, the amount that arithmetic adds or subtracts. */
    public long delta() {
        return has('D') ? value('D') : 1;
    }

    /** Returns the value of {@code M}, the mode as a letter, or 0 if the flag is missing. */
    public char mode() {
        return (char) value('M');
    }
}
