package dev.torc.protocol.reply;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.Loans;
import dev.torc.memory.Memory;
import dev.torc.protocol.text.Numbers;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Writes replies in RESP2 or RESP3 to an {@link Output}. One per event loop, pointed at a connection when its turn
 * begins.
 *
 * <p>Text given as a {@code String} is written one byte a character (Latin-1, the way {@link Memory#toLatin1} reads
 * bytes): UTF-8 text has to come as bytes.
 *
 * <p>Replies that have no RESP2 form are written as Redis writes them: a null as {@code $-1}, a map of n as an array of
 * 2n, a set and a push as an array, a double and a big number as a bulk, a boolean as 1 or 0, a verbatim text as a
 * bulk.
 */
public final class Reply {
    /**
     * Pseudo-version for a client that speaks memcached's protocol. Bulks are written without a header, errors in
     * memcached's words.
     */
    public static final int MEMCACHED = 0;

    /** Room for any header in bytes: type, 20 digits, CRLF, and what {@link Digits} overwrites behind them. */
    private static final int LINE_ROOM = 40;

    /** Room for a count that is written later, in bytes: type, 10 digits, CRLF. */
    private static final int GAP = 13;

    /** Largest count that fits into the gap, including what {@link Digits} overwrites. */
    private static final long MAX_DEFERRED = 9_999_999_999L;

    private static final short CRLF = 0x0A0D;
    private static final byte[] QUEUED = {'+', 'Q', 'U', 'E', 'U', 'E', 'D', '\r', '\n'};
    private static final int OK = word("+OK\r");
    private static final int NULL_BULK = word("$-1\r");
    private static final int NULL_ARRAY = word("*-1\r");

    private static final int STEP = 32;

    private static final BufferPool NO_MEMORY = new BufferPool() {
        @Override
        public long acquire(int minBytes) {
            return 0;
        }

        @Override
        public int capacity(long address) {
            return 0;
        }

        @Override
        public void release(long address) {}
    };

    private final ErrorListener errors;
    private boolean hasMutedUncertainty;
    private Output output;
    private boolean resp3;
    private boolean memcached;

    /** Creates a writer without a connection. What is written before {@link #begin} is dropped. */
    public Reply(ErrorListener errors) {
        this.errors = errors;
        this.output = new Output(NO_MEMORY);
        this.output.close();
    }

    // ---- where to

    /** Points the writer at a connection. */
    public void begin(Output to, int protocol) {
        output = to;
        protocol(protocol);
    }

    /** Changes the protocol, as HELLO asks: 2 or 3, or {@link #MEMCACHED}. */
    public void protocol(int version) {
        resp3 = version == 3;
        memcached = version == MEMCACHED;
    }

    public boolean isResp3() {
        return resp3;
    }

    public Output output() {
        return output;
    }

    /** Returns the current position, for {@link #truncate} within the same command. */
    public long mark() {
        return output.mark();
    }

    /** Drops what was written since the mark, for example to replace half a reply by an error. */
    public void truncate(long mark) {
        output.truncate(mark);
    }

    // ---- simple replies

    public void ok() {
        Output o = room(8);
        long p = o.position;
        Memory.putInt(p, OK);
        Memory.putByte(p + 4, '\n');
        o.position = p + 5;
    }

    /** Writes {@code +QUEUED}. */
    public void queued() {
        Output o = room(QUEUED.length);
        Memory.copy(QUEUED, 0, o.position, QUEUED.length);
        o.position += QUEUED.length;
    }

    /** Writes {@code +text}: at most 1000 characters, without line breaks. */
    public void simple(String text) {
        line('+', text);
    }

    /** Writes {@code :value}. */
    public void integer(long value) {
        Output o = room(LINE_ROOM);
        long p = o.position;
        if (value >= 0) {
            o.position = Digits.line(p, ':', value);
            return;
        }
        Memory.putByte(p, ':');
        p = Digits.signed(p + 1, value);
        Memory.putShort(p, CRLF);
        o.position = p + 2;
    }

    /** Writes RESP2 {@code :1} or {@code :0}, RESP3 {@code #t} or {@code #f}. */
    public void bool(boolean value) {
        if (resp3) {
            fourBytes('#' | (value ? 't' : 'f') << 8 | CRLF << 16);
        } else {
            fourBytes(':' | (value ? '1' : '0') << 8 | CRLF << 16);
        }
    }

    /** Writes RESP2 {@code $-1}, RESP3 {@code _}. */
    public void nullValue() {
        nothing(NULL_BULK);
    }

    /** Writes RESP2 {@code *-1}, RESP3 {@code _}. */
    public void nullArray() {
        nothing(NULL_ARRAY);
    }

    /** Writes bytes that already are one or more whole replies in the connection's protocol. */
    public void encoded(byte[] reply) {
        output.write(reply, 0, reply.length);
    }

    // ---- strings

    /** Writes {@code $length} and the bytes. */
    public void bulk(long address, int length) {
        Output o = output;
        long p = o.position;
        if (length + LINE_ROOM > o.limit - p) {
            longBulk(address, length);
            return;
        }
        p = Digits.line(p, '$', length);
        copyApart(address, p, length);
        p += length;
        Memory.putShort(p, CRLF);
        o.position = p + 2;
    }

    /** Copies between ranges that do not overlap. A short value is copied here, because a call would cost more. */
    private static void copyApart(long from, long to, int length) {
        if (length <= STEP || length > 8 * STEP || CheckedMode.ON) {
            Memory.copy(from, to, length);
            return;
        }
        int last = length - STEP;
        for (int at = 0; at != last; at = Math.min(at + STEP, last)) {
            copyStep(from + at, to + at);
        }
        copyStep(from + last, to + last);
    }

    private static void copyStep(long from, long to) {
        Memory.putLong(to, Memory.peekLong(from));
        Memory.putLong(to + 8, Memory.peekLong(from + 8));
        Memory.putLong(to + 16, Memory.peekLong(from + 16));
        Memory.putLong(to + 24, Memory.peekLong(from + 24));
    }

    /**
     * Writes a bulk string that lies in a chunk of the store, whose lock the caller holds. A large one is sent from
     * there, without a copy.
     */
    public void storedBulk(long chunk, long address, int length) {
        if (length < Loans.BYTES_MIN) {
            bulk(address, length);
            return;
        }
        header('$', length);
        if (!output.borrow(chunk, address, length)) {
            output.write(address, length);
        }
        lineEnd();
    }

    public void bulk(byte[] value) {
        bulk(value, 0, value.length);
    }

    public void bulk(byte[] value, int offset, int length) {
        header('$', length);
        output.write(value, offset, length);
        lineEnd();
    }

    /**
     * Begins a bulk string of {@code length} bytes. The caller writes them to {@link #output} in parts and then calls
     * {@link #endBulk}.
     */
    public void beginBulk(long length) {
        if (!memcached) {
            header('$', length);
        }
    }

    public void endBulk() {
        if (!memcached) {
            lineEnd();
        }
    }

    public void bulk(String text) {
        header('$', text.length());
        characters(text);
        lineEnd();
    }

    public void bulkOrNull(@Nullable String text) {
        if (text == null) {
            nullValue();
        } else {
            bulk(text);
        }
    }

    /** Writes an integer as a bulk string, {@code $2 CRLF 42}. */
    public void bulkInteger(long value) {
        Output o = room(2 * LINE_ROOM);
        long p = Digits.line(o.position, '$', Numbers.length(value));
        p = Digits.signed(p, value);
        Memory.putShort(p, CRLF);
        o.position = p + 2;
    }

    /** Writes two unsigned integers as one bulk string with a hyphen between them: {@code $3 CRLF 4-2}. */
    public void bulkIntegers(long first, long second) {
        if (first < 0 || second < 0) {
            bulk(Long.toUnsignedString(first) + "-" + Long.toUnsignedString(second));
            return;
        }
        Output o = room(2 * LINE_ROOM);
        long p = Digits.line(o.position, '$', Numbers.length(first) + 1L + Numbers.length(second));
        p = Digits.signed(p, first);
        Memory.putByte(p, '-');
        p = Digits.signed(p + 1, second);
        Memory.putShort(p, CRLF);
        o.position = p + 2;
    }

    /** Writes RESP3 {@code ,text}, RESP2 a bulk string. The text is a number formatted as Redis does. */
    public void doubleText(String text) {
        if (resp3) {
            line(',', text);
        } else {
            bulk(text);
        }
    }

    /** Writes RESP3 {@code ,digits}, RESP2 a bulk string, with the text of {@link Numbers#putDouble}. */
    public void doubleValue(double value) {
        // The digits are written behind room for the header. Once their number is known, they are moved up to it.
        Output o = room(2 * LINE_ROOM);
        long p = o.position;
        long digits = p + LINE_ROOM;
        int length = Numbers.putDouble(digits, value);
        if (resp3) {
            Memory.putByte(p++, ',');
        } else {
            p = Digits.line(p, '$', length);
        }
        Memory.copy(digits, p, length);
        p += length;
        Memory.putShort(p, CRLF);
        o.position = p + 2;
    }

    /** Writes RESP3 {@code (digits}, RESP2 a bulk string. */
    public void bigNumber(String digits) {
        if (resp3) {
            line('(', digits);
        } else {
            bulk(digits);
        }
    }

    /**
     * Writes RESP3 {@code =length CRLF ext:text}, RESP2 a bulk string.
     *
     * @param format three characters: {@code txt} or {@code mkd}
     */
    public void verbatim(String format, byte[] text) {
        if (!resp3) {
            bulk(text);
            return;
        }
        if (format.length() != 3) {
            throw new IllegalArgumentException("verbatim format " + format + " (expected: 3 characters)");
        }
        header('=', text.length + 4);
        characters(format);
        characters(":");
        output.write(text, 0, text.length);
        lineEnd();
    }

    // ---- aggregates

    /** Begins an array of {@code n} elements, which must follow. */
    public void array(long n) {
        header('*', n);
    }

    /** Begins a map of {@code n} pairs. The caller then writes 2n replies, keys and values in turn. */
    public void map(long n) {
        header(resp3 ? '%' : '*', resp3 ? n : 2 * n);
    }

    /** Begins a set of {@code n} elements, which must follow. */
    public void set(long n) {
        header(resp3 ? '~' : '*', n);
    }

    /** Begins a push message of {@code n} elements, which must follow. */
    public void push(long n) {
        header(resp3 ? '>' : '*', n);
    }

    /** Begins {@code n} pairs of attributes, which describe the reply after them. RESP3 only. */
    public void attribute(long n) {
        if (!resp3) {
            throw new IllegalStateException("attributes need RESP3");
        }
        header('|', n);
    }

    /** Writes one pair of a map: a name and a bulk string. */
    public void field(String name, String value) {
        bulk(name);
        bulk(value);
    }

    /** Writes one pair of a map: a name and an integer. */
    public void field(String name, long value) {
        bulk(name);
        integer(value);
    }

    /** Writes a whole array of bulk strings. Null becomes {@link #nullArray}. */
    public void bulks(@Nullable Collection<byte[]> values) {
        if (values == null) {
            nullArray();
        } else {
            array(values.size());
            values.forEach(this::bulk);
        }
    }

    /** Writes a whole array of texts as bulk strings. */
    public void texts(Collection<String> values) {
        array(values.size());
        values.forEach(this::bulk);
    }

    // ---- aggregates whose count is known only when they are written

    /**
     * Begins an array, map or set of unknown length. {@link #endArray}, {@link #endMap} or {@link #endSet} writes its
     * count. They nest. The end moves the bytes behind the count in its chunk, so use this only if the count cannot be
     * known before.
     *
     * @return the mark to hand to the method that ends it
     */
    public long beginDeferred() {
        Output o = room(GAP);
        long mark = o.mark();
        o.position += GAP;
        return mark;
    }

    public void endArray(long begin, long n) {
        end(begin, '*', n);
    }

    public void endMap(long begin, long n) {
        end(begin, resp3 ? '%' : '*', resp3 ? n : 2 * n);
    }

    public void endSet(long begin, long n) {
        end(begin, resp3 ? '~' : '*', n);
    }

    // ---- errors

    public void error(ErrorReply error) {
        byte[] encoded = error.encoded(memcached);
        output.write(encoded, 0, encoded.length);
        wroteError(error.code());
    }

    /**
     * Writes an error.
     *
     * @param text as users see it, code first ({@code ERR no such user}); line breaks are replaced as Redis does
     */
    public void error(String text) {
        String line = ErrorReply.sanitized(text);
        if (memcached) {
            encoded(MemcachedErrors.reply(line));
        } else {
            line('-', line);
        }
        wroteError(ErrorReply.codeOf(line));
    }

    private void wroteError(String code) {
        errors.errorReplied(code);
        hasMutedUncertainty |= output.discarding() && ErrorKind.of(code) == ErrorKind.UNCERTAIN;
    }

    /** Returns whether an UNCERTAIN or PARTIAL error was discarded since the last call. */
    public boolean takeMutedUncertainty() {
        boolean wasMuted = hasMutedUncertainty;
        hasMutedUncertainty = false;
        return wasMuted;
    }

    /** Writes the error, or OK if it is null. */
    public void okOrError(@Nullable String error) {
        if (error == null) {
            ok();
        } else {
            error(error);
        }
    }

    // ---- parts

    private Output room(int bytes) {
        Output o = output;
        if (o.limit - o.position < bytes) {
            o.reserve(bytes);
        }
        return o;
    }

    private void header(int type, long n) {
        Output o = room(LINE_ROOM);
        o.position = Digits.line(o.position, type, n);
    }

    private void fourBytes(int bytes) {
        Output o = room(4);
        Memory.putInt(o.position, bytes);
        o.position += 4;
    }

    private void nothing(int resp2) {
        Output o = room(8);
        long p = o.position;
        if (resp3) {
            Memory.putByte(p, '_');
            Memory.putShort(p + 1, CRLF);
            o.position = p + 3;
        } else {
            Memory.putInt(p, resp2);
            Memory.putByte(p + 4, '\n');
            o.position = p + 5;
        }
    }

    private void line(int type, String text) {
        reserveAndPut(type);
        characters(text);
        lineEnd();
    }

    private void reserveAndPut(int type) {
        Output o = room(1);
        Memory.putByte(o.position++, type);
    }

    private void lineEnd() {
        Output o = room(2);
        Memory.putShort(o.position, CRLF);
        o.position += 2;
    }

    private void characters(String text) {
        int length = text.length();
        for (int from = 0; from < length; from += Output.MAX_RESERVE) {
            int n = Math.min(length - from, Output.MAX_RESERVE);
            Output o = room(n);
            long p = o.position;
            for (int i = 0; i < n; i++) {
                Memory.putByte(p + i, text.charAt(from + i));
            }
            o.position = p + n;
        }
    }

    private void longBulk(long address, int length) {
        header('$', length);
        output.write(address, length);
        lineEnd();
    }

    private void end(long begin, int type, long n) {
        if (n < 0 || n > MAX_DEFERRED) {
            throw new IllegalArgumentException("count " + n + " (expected: 0 to " + MAX_DEFERRED + ")");
        }
        output.closeGap(begin, GAP, type, n);
    }

    private static int word(String text) {
        int word = 0;
        for (int i = 0; i < 4; i++) {
            word |= text.charAt(i) << (8 * i);
        }
        return word;
    }
}
