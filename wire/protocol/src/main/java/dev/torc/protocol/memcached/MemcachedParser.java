package dev.torc.protocol.memcached;

import dev.torc.memory.Memory;

/**
 * Finds the requests in the bytes of one connection. The parser remembers how far it has read, so requests may arrive
 * in pieces of any size, and the work is linear in the bytes.
 *
 * <p>Data that is too large for an entry is skipped as it arrives, not kept.
 */
public final class MemcachedParser {
    /** What the parser found at the beginning of the input. */
    public enum Outcome {
        /** A whole request. It may have an {@link MemcachedRequest#error}. */
        REQUEST,
        /** A storage request whose data does not end in CRLF. It must not be executed. */
        BAD_DATA,
        /** A storage request whose data is too long. It must not be executed, and its data is skipped. */
        TOO_LARGE,
        /** Part of a request. {@link #needed} says how many bytes it takes to go on. */
        INCOMPLETE,
        /** Bytes that no client of memcached sends. The connection must be closed. */
        HOSTILE
    }

    /**
     * The first byte of each request of the binary protocol. The lines in its values must not be taken for requests.
     */
    public static final byte BINARY = (byte) 0x80;

    /** Longest line in bytes, except for a "get" of many keys. */
    private static final int LINE_MAX = 2048;

    /** Longest line of a "get" in bytes. */
    private static final int GET_LINE_MAX = 4 << 20;

    /** Bytes that memcached counts for an entry beside its key, value and flags. */
    private static final int ENTRY_BYTES = 59;

    private int searched;
    private int consumed;
    private long needed;
    private long skipping;

    /** Bytes of too large data that the last input began with. */
    private int skipped;

    /**
     * Parses the input from the first byte that is not consumed.
     *
     * @param itemMax limit for an entry's key and value together, {@value #ENTRY_BYTES} bytes of overhead included
     */
    public Outcome parse(MemcachedRequest request, long input, int length, long itemMax) {
        skipped = (int) Math.min(skipping, length);
        consumed = skipped;
        if (skipping > 0) {
            skipping -= skipped;
            if (consumed == length) {
                needed = 1;
                return Outcome.INCOMPLETE;
            }
        }
        long from = input + consumed;
        int left = length - consumed;
        if (left > 0 && Memory.getByte(from) == BINARY) {
            return Outcome.HOSTILE;
        }
        int end = endOfLine(from, left);
        if (end < 0) {
            searched = left;
            needed = left + 1L;
            return left > LINE_MAX && (left > GET_LINE_MAX || !beginsWithGet(from))
                    ? Outcome.HOSTILE
                    : Outcome.INCOMPLETE;
        }
        int lineLength = end > 1 && Memory.getByte(from + end - 1) == '\r' ? end - 1 : end;
        request.read(from, lineLength);
        if (request.isHttp()) {
            return Outcome.HOSTILE;
        }
        if (request.dataLength() < 0) {
            take(end + 1);
            return Outcome.REQUEST;
        }
        return parseData(request, from, end + 1, left, itemMax);
    }

    private Outcome parseData(MemcachedRequest request, long from, int lineBytes, int left, long itemMax) {
        int dataLength = request.dataLength();
        int flagsLength = request.verb() == Verb.META_SET ? request.flags().clientFlags() : request.clientFlags();
        long bytes = (long) dataLength + request.keyLength() + (flagsLength == 0 ? 0 : 4) + ENTRY_BYTES;
        if (bytes > itemMax) {
            take(lineBytes);
            skipping = dataLength + 2L;
            return Outcome.TOO_LARGE;
        }
        long all = lineBytes + dataLength + 2L;
        if (left < all) {
            searched = lineBytes - 1;
            needed = all;
            return Outcome.INCOMPLETE;
        }
        long data = from + lineBytes;
        take((int) all);
        request.data(data);
        boolean ends = Memory.getByte(data + dataLength) == '\r' && Memory.getByte(data + dataLength + 1) == '\n';
        return ends || request.error() != null ? Outcome.REQUEST : Outcome.BAD_DATA;
    }

    /** Takes back the last request, which was not executed. The next input must begin where the last one did. */
    public void again() {
        consumed = 0;
        skipping = skipped;
    }

    private void take(int bytes) {
        consumed += bytes;
        searched = 0;
    }

    private int endOfLine(long from, int left) {
        for (int i = searched; i < left; i++) {
            if (Memory.getByte(from + i) == '\n') {
                return i;
            }
        }
        return -1;
    }

    private static boolean beginsWithGet(long from) {
        long at = from;
        while (at < from + 100 && Memory.getByte(at) == ' ') {
            at++;
        }
        boolean get = Memory.getByte(at) == 'g' && Memory.getByte(at + 1) == 'e' && Memory.getByte(at + 2) == 't';
        int next = Memory.getByte(at + 3);
        return get && (next == ' ' || next == 's' && Memory.getByte(at + 4) == ' ');
    }

    /** Returns how many bytes of the input are finished. The next input must begin with the byte after them. */
    public int consumed() {
        return consumed;
    }

    /**
     * After INCOMPLETE, returns how many bytes beyond {@link #consumed} must be there before parsing again makes sense.
     */
    public long needed() {
        return needed;
    }
}
