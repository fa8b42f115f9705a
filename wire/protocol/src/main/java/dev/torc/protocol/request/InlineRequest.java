package dev.torc.protocol.request;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.QuotedWords;

/**
 * Parses commands typed as a line of words, the way telnet and netcat send them. Words without quotes stay where they
 * are. Words with quotes are unescaped into an area of this object, by the rules of {@link QuotedWords}.
 */
final class InlineRequest {
    /**
     * Size of the area for unescaped words. Unescaping never lengthens a line, so one line of any allowed length fits.
     */
    private static final int AREA = RequestLimits.MAX_LINE + 1;

    private NativeBuffer area = NativeBuffer.EMPTY;
    private int used;

    /** The current line if it has quotes, and its current word. Both are reused, so that requests allocate nothing. */
    private final StringBuilder text = new StringBuilder();

    private final StringBuilder unescaped = new StringBuilder();

    /** Forgets the words of earlier requests. */
    void clear() {
        used = 0;
    }

    /** Whether a line of {@code length} bytes can be unescaped without overwriting words of earlier ones. */
    boolean hasRoom(int length) {
        return AREA - used >= length;
    }

    /**
     * Puts the words of a line behind the arguments of the commands before it.
     *
     * @param line the line, {@code length} bytes without its LF and without NUL bytes
     * @return how many words, or -1 if quotes are unbalanced
     */
    int split(long line, int length, Requests requests) {
        text.setLength(0);
        long end = line + length;
        int count = 0;
        long p = line;
        while (true) {
            while (p < end && QuotedWords.isSpace(Memory.getByte(p))) {
                p++;
            }
            if (p == end) {
                return count;
            }
            long word = p;
            while (p < end && !endsWord(Memory.getByte(p)) && !isQuote(Memory.getByte(p))) {
                p++;
            }
            requests.reserve(count + 1);
            int index = requests.arguments() + count;
            count++;
            if (p == end || !isQuote(Memory.getByte(p))) {
                requests.addresses[index] = word;
                requests.lengths[index] = (int) (p - word);
                continue;
            }
            int from = used;
            p = unescape(line, length, word);
            if (p < 0) {
                return -1;
            }
            requests.addresses[index] = area() + from;
            requests.lengths[index] = used - from;
        }
    }

    /**
     * Copies one word with quotes in it to the area.
     *
     * @return the address behind the word, or -1 if the word's quotes are unbalanced
     */
    private long unescape(long line, int length, long word) {
        for (int i = text.length(); i < length; i++) {
            text.append((char) Memory.getUnsignedByte(line + i));
        }
        unescaped.setLength(0);
        int end = QuotedWords.word(text, (int) (word - line), unescaped);
        long to = area();
        used += Memory.putLatin1(to + used, unescaped);
        return end < 0 ? -1 : line + end;
    }

    private long area() {
        if (area.size() == 0) {
            area = NativeBuffer.automatic(AREA);
        }
        return area.address();
    }

    private static boolean isQuote(byte c) {
        return c == '"' || c == '\'';
    }

    /**
     * Whether a byte ends a word. Unlike in {@link QuotedWords#isSpace}, a vertical tab or form feed belongs to the
     * word, as in Redis.
     */
    private static boolean endsWord(byte c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}
