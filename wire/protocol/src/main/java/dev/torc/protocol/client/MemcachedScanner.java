package dev.torc.protocol.client;

import dev.torc.memory.Memory;
import java.nio.charset.StandardCharsets;

/**
 * Finds where memcached's replies end, in its text and its meta protocol. {@code VA} and {@code VALUE} have data behind
 * their line. After {@code VALUE} and {@code STAT}, the reply goes on up to a line of another kind. Any other reply is
 * one line.
 *
 * <p>A reply's type is an error, a string, or null: for a lone END, NOT_FOUND, NOT_STORED and EXISTS.
 */
public final class MemcachedScanner implements ReplyEnds {
    /** The beginning of the current line, enough for a VALUE with the longest key. */
    private final byte[] line = new byte[512];

    private int lineLength;
    private byte previous;

    /** Bytes of data that are still to come, with their CRLF. */
    private long dataLeft;

    private boolean inList;
    private boolean isComplete;
    private RespType type = RespType.NULL;
    private String lastError = "";

    @Override
    public int scan(long address, int length) throws MalformedReplyException {
        isComplete = false;
        int at = 0;
        while (at < length && !isComplete) {
            if (dataLeft > 2) {
                int skipped = (int) Math.min(dataLeft - 2, length - at);
                at += skipped;
                dataLeft -= skipped;
            } else if (dataLeft > 0) {
                requireLineEnd(Memory.getByte(address + at++) == (dataLeft == 2 ? '\r' : '\n'));
                isComplete = --dataLeft == 0 && !inList;
            } else {
                addToLine(Memory.getByte(address + at++));
            }
        }
        return at;
    }

    private void addToLine(byte b) throws MalformedReplyException {
        if (lineLength == 0 && (b < 'A' || b > 'Z') && (b < '0' || b > '9')) {
            throw new MalformedReplyException(
                    String.format("it begins with 0x%02x (expected: a reply of memcached)", b & 0xFF));
        }
        if (b == '\n') { // a lone CR ends no line, since keys may contain one
            requireLineEnd(previous == '\r');
            endLine();
            lineLength = 0;
        } else if (lineLength == LINE_MAX) {
            throw new MalformedReplyException("a line of more than " + LINE_MAX + " bytes");
        } else {
            line[Math.min(lineLength++, line.length - 1)] = b;
            previous = b;
        }
    }

    private static void requireLineEnd(boolean isThere) throws MalformedReplyException {
        if (!isThere) {
            throw new MalformedReplyException("a line or a value that does not end in CR LF");
        }
    }

    private void endLine() throws MalformedReplyException {
        boolean isValue = starts("VALUE ");
        type = RespType.STRING;
        if (isValue || starts("VA ")) {
            dataLeft = number(isValue ? 3 : 1) + 2;
        } else if (starts("END") && !inList || starts("NOT_") || starts("EXISTS")) {
            type = RespType.NULL;
        } else if (starts("ERROR") || starts("CLIENT_ERROR") || starts("SERVER_ERROR")) {
            type = RespType.ERROR;
            lastError = new String(line, 0, Math.min(lineLength - 1, ERROR_MAX), StandardCharsets.ISO_8859_1);
        }
        inList = isValue || starts("STAT ");
        isComplete = dataLeft == 0 && !inList;
    }

    /** Whether the complete line begins with a text. A shorter line differs at its CR. */
    private boolean starts(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (line[i] != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number that is a word of the line. The first word is 0. */
    private long number(int word) throws MalformedReplyException {
        int end = Math.min(lineLength, line.length);
        int at = 0;
        for (int blanks = 0; blanks < word && at < end; at++) {
            blanks += line[at] == ' ' ? 1 : 0;
        }
        long number = 0;
        int first = at;
        for (; at < end && line[at] > ' '; at++) {
            int digit = line[at] - '0';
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

    @Override
    public boolean isComplete() {
        return isComplete;
    }

    @Override
    public long missing() {
        return Math.max(1, dataLeft);
    }

    @Override
    public RespType type() {
        return type;
    }

    @Override
    public String lastError() {
        return lastError;
    }
}
