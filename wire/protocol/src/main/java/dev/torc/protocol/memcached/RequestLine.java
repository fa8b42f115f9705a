package dev.torc.protocol.memcached;

import dev.torc.memory.Memory;
import dev.torc.protocol.text.QuotedWords;

/** Splits a command line at its blanks, and reads numbers as memcached does. A flyweight. */
final class RequestLine {
    /** Most words that are kept of a line. Only "get" may have more. */
    static final int MAX = 24;

    private final int[] from = new int[MAX];
    private final int[] to = new int[MAX];
    private long line;
    private int length;
    private int count;
    private long number;

    /** Reads a line, up to a zero byte if it has one. */
    void read(long address, int bytes) {
        line = address;
        length = bytes;
        count = 0;
        int at = 0;
        while (count < MAX) {
            at = skipBlanks(at);
            int end = endOfWord(at);
            if (end == at) {
                return;
            }
            from[count] = at;
            to[count++] = end;
            at = end;
        }
    }

    /** Returns the offset of the next word, or of the line's end. */
    int skipBlanks(int offset) {
        int at = offset;
        while (at < length && Memory.getByte(line + at) == ' ') {
            at++;
        }
        return at;
    }

    /** Returns the offset behind the word that begins at {@code offset}. */
    int endOfWord(int offset) {
        int at = offset;
        while (at < length) {
            int b = Memory.getByte(line + at);
            if (b == ' ' || b == 0) {
                break;
            }
            at++;
        }
        return at;
    }

    int count() {
        return count;
    }

    /** Returns a word's offset in the line. */
    int from(int word) {
        return from[word];
    }

    long address(int word) {
        return line + from[word];
    }

    int length(int word) {
        return to[word] - from[word];
    }

    boolean is(int word, String text) {
        return length(word) == text.length() && startsWith(word, text);
    }

    boolean startsWith(int word, String text) {
        if (length(word) < text.length()) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (Memory.getByte(address(word) + i) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    // ---- numbers

    /**
     * Whether a word, without its first {@code skip} bytes, is an unsigned number of 64 bits. If so, {@link #number}
     * returns it.
     */
    boolean readUnsigned(int word, int skip) {
        return readUnsigned(address(word) + skip, length(word) - skip);
    }

    /** Reads the number in an entry's value. Blanks may precede the digits, and anything may follow behind a blank. */
    boolean readUnsigned(long address, int bytes) {
        int at = 0;
        while (at < bytes && QuotedWords.isSpace(Memory.getByte(address + at))) {
            at++;
        }
        if (at < bytes && Memory.getByte(address + at) == '+') {
            at++;
        }
        int first = at;
        long value = 0;
        for (; at < bytes; at++) {
            int digit = Memory.getByte(address + at) - '0';
            if (digit < 0 || digit > 9) {
                break;
            }
            long tenth = Long.divideUnsigned(-1L, 10);
            int order = Long.compareUnsigned(value, tenth);
            if (order > 0 || order == 0 && digit > 5) {
                return false;
            }
            value = 10 * value + digit;
        }
        number = value;
        return at > first && (at == bytes || QuotedWords.isSpace(Memory.getByte(address + at)));
    }

    /** Whether a word, without its first {@code skip} bytes, is a signed number. If so, {@link #number} returns it. */
    boolean readSigned(int word, int skip) {
        long address = address(word) + skip;
        int bytes = length(word) - skip;
        boolean negative = bytes > 1 && Memory.getByte(address) == '-' && Memory.getByte(address + 1) != '+';
        if (!(negative ? readUnsigned(address + 1, bytes - 1) : readUnsigned(address, bytes)) || number < 0) {
            return false;
        }
        number = negative ? -number : number;
        return true;
    }

    long number() {
        return number;
    }
}
