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
    private long exptime;
    private long vivify;
    private long recache;
    private int clientFlags;
    private long unique;
    private long newUnique;
    private long initial;
    private long delta;
    private char mode;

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
        exptime = 0;
        clientFlags = 0;
        initial = 0;
        delta = 1;
        mode = 0;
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
            given |= bit;
            String error = readValue(letter, i);
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    private @Nullable String readValue(int letter, int word) {
        String badToken = "CLIENT_ERROR bad token in command line format";
        switch (letter) {
            case 'T', 'N', 'R' -> {
                if (!words.readSigned(word, 1)) {
                    return badToken;
                }
                long seconds = words.number();
                if (letter == 'T') {
                    exptime = seconds;
                } else if (letter == 'N') {
                    vivify = seconds;
                } else {
                    recache = seconds;
                }
            }
            case 'C' -> {
                if (!words.readUnsigned(word, 1)) {
                    return badToken;
                }
                unique = words.number();
            }
            case 'E' -> {
                if (!words.readUnsigned(word, 1)) {
                    return badToken;
                }
                newUnique = words.number();
            }
            case 'F' -> {
                if (!words.readUnsigned(word, 1)) {
                    return MemcachedRequest.BAD_FORMAT;
                }
                clientFlags = (int) words.number();
            }
            case 'J' -> {
                if (!words.readUnsigned(word, 1)) {
                    return "CLIENT_ERROR invalid numeric initial value";
                }
                initial = words.number();
            }
            case 'D' -> {
                if (!words.readUnsigned(word, 1)) {
                    return "CLIENT_ERROR invalid numeric delta value";
                }
                delta = words.number();
            }
            case 'M' -> {
                if (words.length(word) != 2) {
                    return "CLIENT_ERROR incorrect length for M token";
                }
                mode = (char) Memory.getByte(words.address(word) + 1);
            }
            case 'O' -> {
                if (words.length(word) > OPAQUE_MAX) {
                    return "CLIENT_ERROR opaque token too long";
                }
            }
            default -> {}
        }
        return null;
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
        return exptime;
    }

    /** Returns the value of {@code N}, the time to live of an entry that the command creates on a miss. */
    public long vivify() {
        return vivify;
    }

    /**
     * Returns the value of {@code R} in seconds. If less time to live is left, one client is told to load the value
     * anew.
     */
    public long recache() {
        return recache;
    }

    /** Returns the value of {@code F}, the client flags. */
    public int clientFlags() {
        return clientFlags;
    }

    /** Returns the value of {@code C}, the unique number that the entry must have. */
    public long unique() {
        return unique;
    }

    /** Returns the value of {@code E}, the unique number that the entry gets if the command changes it. */
    public long newUnique() {
        return newUnique;
    }

    /** Returns the value of {@code J}, with which arithmetic creates a missing entry. */
    public long initial() {
        return initial;
    }

    /** Returns the value of {@code D}, the amount that arithmetic adds or subtracts. */
    public long delta() {
        return delta;
    }

    /** Returns the value of {@code M}, the mode as a letter, or 0 if the flag is missing. */
    public char mode() {
        return mode;
    }
}
