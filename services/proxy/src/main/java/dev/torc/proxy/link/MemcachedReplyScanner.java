package dev.torc.proxy.link;

import dev.torc.memory.Memory;
import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.ReplyScanner;

/**
 * Finds where memcached's replies end, in its text and its meta protocol. A reply is one line, with two exceptions.
 * {@code VA} has data behind its line. So has each {@code VALUE}, and the reply then goes on up to a line of another
 * kind.
 */
public final class MemcachedReplyScanner implements ReplyEnd {
    private static final int VALUE_LENGTH_WORD = 3;
    private static final int VA_LENGTH_WORD = 1;
    private static final int END_LINE = "END\r\n".length();

    /** Number of bytes of the reply that are parsed: whole values. */
    private int position;

    /** Number of bytes behind {@link #position} that are known to hold no line end. */
    private int searched;

    private long needed;

    @Override
    public int scan(long address, int length) throws MalformedReplyException {
        while (length >= needed) {
            int line = lineLength(address, length);
            if (line == 0) {
                return 0;
            }
            long at = address + position;
            boolean isValue = line > 3 && Memory.getByte(at) == 'V';
            boolean goesOn = isValue && Memory.getByte(at + 2) == 'L'; // the line begins with VALUE
            boolean hasData = goesOn || isValue && Memory.getByte(at + 2) == ' '; // the line begins with VA
            long end = (long) position + line;
            if (hasData) {
                end += number(at, line, goesOn ? VALUE_LENGTH_WORD : VA_LENGTH_WORD) + 2;
            }
            long least = end + (goesOn ? END_LINE : 0);
            if (least > REPLY_MAX) {
                throw new MalformedReplyException("a reply of more than " + REPLY_MAX + " bytes");
            }
            if (least > length) {
                needed = least;
                return 0;
            }
            if (Memory.getByte(address + end - 2) != '\r' || Memory.getByte(address + end - 1) != '\n') {
                throw new MalformedReplyException("a line or a value that does not end in CR LF");
            }
            position = goesOn ? (int) end : 0;
            searched = 0;
            needed = 0;
            if (!goesOn) {
                return (int) end;
            }
        }
        return 0;
    }

    @Override
    public long needed() {
        return needed;
    }

    /**
     * Returns the length of the line at {@link #position} with its end, or 0 if it is incomplete. A lone CR does not
     * end it, since keys may contain one.
     */
    private int lineLength(long address, int length) throws MalformedReplyException {
        long line = address + position;
        int there = length - position;
        int first = there == 0 ? 'A' : Memory.getByte(line);
        if ((first < 'A' || first > 'Z') && (first < '0' || first > '9')) {
            throw new MalformedReplyException(
                    String.format("it begins with 0x%02x (expected: a reply of memcached)", first & 0xFF));
        }
        for (int i = searched; i < there; i++) {
            if (Memory.getByte(line + i) == '\n') {
                searched = i;
                return i + 1;
            }
        }
        searched = there;
        if (searched > ReplyScanner.LINE_MAX) {
            throw new MalformedReplyException("a line of more than " + ReplyScanner.LINE_MAX + " bytes");
        }
        needed = length + 1L;
        return 0;
    }

    /** Returns the number that is a word of a line. The first word is 0. */
    private static long number(long line, int length, int word) throws MalformedReplyException {
        int at = 0;
        for (int blanks = 0; blanks < word && at < length; at++) {
            blanks += Memory.getByte(line + at) == ' ' ? 1 : 0;
        }
        long number = 0;
        int first = at;
        for (; at < length && Memory.getByte(line + at) > ' '; at++) {
            int digit = Memory.getByte(line + at) - '0';
            if (digit < 0 || digit > 9 || at - first >= 10) {
                throw new MalformedReplyException("a length that is no number");
            }
            number = number * 10 + digit;
        }
        if (at == first) {
            throw new MalformedReplyException("a value without a length");
        }
        return number;
    }
}
