package dev.torc.values.json;

import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import org.jspecify.annotations.Nullable;

/**
 * Turns a text of RFC 8259 into a stored {@link Document}. Its errors have the words of RedisJSON's. One thread can use
 * a parser for one text after another.
 */
public final class JsonParser {
    /** The letters that may follow a backslash, besides u, and the characters that they stand for. */
    static final String ESCAPES = "\"\\bfnrt/";

    static final String ESCAPED = "\"\\\b\f\n\r\t/";

    /** A document that edits have brought close to the limit can be larger when it is built anew, and must load. */
    static final int LOADED_MAX = 2 * Document.BYTES_MAX;

    private static final int END = -1;

    /** Room for the head of a value, and for a word that is written beyond its end. */
    private static final int SLACK = 32;

    /** So many digits always fit into an unsigned long. */
    private static final int DIGITS_MAX = 19;

    private static final int EXPONENT_MAX = 1_000_000_000;

    private final MemberNames names = new MemberNames();
    private @Nullable Pager pager;
    private int bytesMax;

    // The addresses of the text, of its next byte and of its end.
    private long text;
    private long at;
    private long end;

    // The addresses of the value, of its next byte and of its buffer's end.
    private long base;
    private long out;
    private long limit;

    /** The digits of the present number. They overflow if there are more than {@link #DIGITS_MAX}. */
    private long digits;

    /**
     * Builds a document in a buffer that has just begun a value.
     *
     * @throws JsonException if the text is no JSON, or is beyond a limit
     */
    public void parse(OpaqueBytes json, OpaqueBuffer value) {
        parse(json, value, Document.BYTES_MAX);
    }

    /** Parses the text of a document that a server has held before. */
    public void load(OpaqueBytes json, OpaqueBuffer value) {
        parse(json, value, LOADED_MAX);
    }

    private void parse(OpaqueBytes json, OpaqueBuffer value, int most) {
        if (json.length() > Document.TEXT_MAX) {
            throw Document.tooLarge();
        }
        bytesMax = most;
        text = json.address(0, json.length());
        at = text;
        end = text + json.length();
        value.addByte(Format.VERSION);
        follow(value, value.length());
        try {
            parseValue(value, 0);
        } finally {
            names.clear();
        }
        if (skipSpace() != END) {
            throw error("trailing characters");
        }
        checkSize(length());
        value.truncate(length());
        if (value.length() - Format.ROOT > Format.FLAT_MAX) {
            if (pager == null || !pager.uses(value)) {
                pager = new Pager(value);
            }
            pager.finishDocument(Format.ROOT);
            checkSize(value.length());
        }
    }

    private int length() {
        return (int) (out - base);
    }

    /** Goes on writing at an offset of a buffer that may have moved. */
    private void follow(OpaqueBuffer value, int offset) {
        base = value.address(0, value.length());
        out = base + offset;
        limit = base + value.length();
    }

    private void checkSize(int bytes) {
        if (bytes > bytesMax) {
            throw Document.tooLarge();
        }
    }

    /** Makes room for the rest of the text. No string is longer than its text, so strings need no further check. */
    private void reserve(OpaqueBuffer value) {
        if (limit - out < end - at + SLACK || out - base > bytesMax) {
            int length = length();
            checkSize(length);
            value.extend(length + (int) (end - at) + 8 * SLACK - value.length());
            follow(value, length);
        }
    }

    private int peek() {
        return at < end ? Memory.getUnsignedByte(at) : END;
    }

    /** Returns the next byte that is no white space, without passing it. */
    private int skipSpace() {
        int next = peek();
        return next > ' ' ? next : skipMoreSpace();
    }

    private int skipMoreSpace() {
        int next = peek();
        for (; next == ' ' || next == '\n' || next == '\t' || next == '\r'; next = peek()) {
            at++;
        }
        return next;
    }

    private void parseValue(OpaqueBuffer value, int depth) {
        reserve(value);
        int first = skipSpace();
        switch (first) {
            case '"' -> parseString();
            case '[', '{' -> parseContainer(value, first == '{', depth + 1);
            case 't' -> parseLiteral("true", Format.TRUE);
            case 'f' -> parseLiteral("false", Format.FALSE);
            case 'n' -> parseLiteral("null", Format.NULL);
            default -> {
                if (first != '-' && !isDigit(first)) {
                    throw error("expected value", "a value");
                }
                parseNumber();
            }
        }
    }

    private void parseLiteral(String literal, int tag) {
        for (int i = 0; i < literal.length(); i++, at++) {
            if (peek() != literal.charAt(i)) {
                throw error("expected ident", "a value");
            }
        }
        Memory.putByte(out++, tag);
    }

    private void parseContainer(OpaqueBuffer value, boolean isObject, int depth) {
        if (depth > Document.DEPTH_MAX) {
            throw error("recursion limit exceeded");
        }
        int closer = isObject ? '}' : ']';
        int start = length();
        int count = 0;
        out += Format.LONG_HEAD;
        at++;
        for (int next = skipSpace(); next != closer; next = skipSpace(), count++) {
            if (next == END || (count > 0 && next != ',')) {
                throw error("expected `,` or `" + (char) closer + "`", isObject ? "an object" : "a list");
            } else if (count > 0) {
                at++;
                if (skipSpace() == closer) {
                    throw error("trailing comma");
                }
            }
            if (isObject) {
                parseName(value);
            }
            parseValue(value, depth);
        }
        at++;
        follow(
                value,
                isObject
                        ? names.close(value, start, length(), count)
                        : Flat.close(value, start, length(), Format.ARRAY, count));
    }

    private void parseName(OpaqueBuffer value) {
        if (peek() != '"') {
            throw error("key must be a string", "a value");
        }
        reserve(value);
        int start = length();
        int length = parseString();
        names.push(start, out - length, length);
        if (skipSpace() != ':') {
            throw error("expected `:`", "an object");
        }
        at++;
    }

    /** Returns the string's length. */
    private int parseString() {
        long head = out++;
        at++;
        for (int next = copyPlain(); next != '"'; next = copyPlain()) {
            parseSpecial(next);
        }
        at++;
        int length = (int) (out - head - 1);
        if (length > Format.TINY_STRING_MAX) {
            out += Flat.stringHead(length) - 1;
            Memory.copy(head + 1, out - length, length);
        }
        Flat.putStringHead(head, length);
        return length;
    }

    /** Copies ASCII up to a quote, a backslash, a control character or another byte, and returns that. */
    private int copyPlain() {
        long from = at;
        long to = out;
        for (int plain = Long.BYTES; plain == Long.BYTES && from < end; from += plain, to += plain) {
            long word = Words.get(from, (int) (end - from));
            Memory.putLong(to, word);
            plain = Words.before(Words.escapes(word) | (word & Words.HIGH_BITS));
        }
        at = from;
        out = to;
        return peek();
    }

    private void parseSpecial(int first) {
        if (first < ' ') {
            throw error("control character (\\u0000-\\u001F) found while parsing a string", "a string");
        } else if (first == '\\') {
            at++;
            parseEscape();
            return;
        }
        do {
            long word = Words.get(at, (int) (end - at));
            int length = Words.sequenceLength(word);
            if (length == 0) {
                throw error("invalid unicode code point");
            }
            Memory.putLong(out, word);
            at += length;
            out += length;
        } while (peek() >= 0x80);
    }

    private void parseEscape() {
        if (peek() != 'u') {
            int known = ESCAPES.indexOf(peek());
            if (known < 0) {
                throw error("invalid escape", "a string");
            }
            at++;
            Memory.putByte(out++, ESCAPED.charAt(known));
            return;
        }
        char unit = parseUnit();
        int point = unit;
        if (Character.isHighSurrogate(unit)) {
            expectInPair('\\');
            at++;
            expectInPair('u');
            char low = parseUnit();
            point = Character.isLowSurrogate(low) ? Character.toCodePoint(unit, low) : unit;
        }
        if (point == unit && Character.isSurrogate(unit)) {
            throw errorBefore("lone leading surrogate in hex escape", at);
        }
        int length = Words.utf8Length(point);
        Memory.putByte(out++, length == 1 ? point : 0xF00 >> length | point >> 6 * (length - 1));
        for (int shift = 6 * (length - 2); shift >= 0; shift -= 6) {
            Memory.putByte(out++, 0x80 | (point >> shift & 0x3F));
        }
    }

    private void expectInPair(char expected) {
        if (peek() != expected) {
            throw error("unexpected end of hex escape", "a string");
        }
    }

    /** Passes a u and four hexadecimal digits. */
    private char parseUnit() {
        int unit = 0;
        at++;
        for (int i = 0; i < 4; i++, at++) {
            int digit = Character.digit(peek(), 16);
            if (digit < 0) {
                throw error("invalid escape", "a string");
            }
            unit = unit << 4 | digit;
        }
        return (char) unit;
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    private void parseNumber() {
        long start = at;
        boolean isNegative = peek() == '-';
        at += isNegative ? 1 : 0;
        boolean beginsWithZero = peek() == '0';
        digits = 0;
        int count = parseDigits();
        if (beginsWithZero && count > 1) {
            throw errorBefore("invalid number", at - count + 2);
        }
        int next = peek();
        if (next == '.' || (next | ' ') == 'e' || !putInteger(isNegative, count)) {
            parseReal(start, isNegative, beginsWithZero ? 0 : count);
        }
    }

    /** Adds one digit or more to {@link #digits}, and returns their number. */
    private int parseDigits() {
        long from = at;
        long sum = digits;
        for (; from < end && isDigit(Memory.getByte(from)); from++) {
            sum = 10 * sum + (Memory.getByte(from) - '0');
        }
        int count = (int) (from - at);
        if (count == 0) {
            throw error("invalid number", "a value");
        }
        digits = sum;
        at = from;
        return count;
    }

    /** Writes the digits that were just passed as an integer. Returns false for -0, and beyond 64 bits. */
    private boolean putInteger(boolean isNegative, int count) {
        // Of the numbers with 20 digits that begin with 1, those that overflow come out below 2^63.
        boolean fits =
                count <= DIGITS_MAX || (count == DIGITS_MAX + 1 && Memory.getByte(at - count) == '1' && digits < 0);
        if (!fits || (isNegative && -digits >= 0)) {
            return false;
        }
        out = isNegative || digits >= 0
                ? Flat.putInteger(out, isNegative ? -digits : digits)
                : Flat.put(out, Format.UNSIGNED, digits, Long.BYTES);
        return true;
    }

    /** Goes on after the digits before the point, of which there were so many without a leading zero. */
    private void parseReal(long start, boolean isNegative, int wholeDigits) {
        int count = wholeDigits;
        int exponent = 0;
        if (peek() == '.') {
            long fraction = ++at;
            exponent = -parseDigits();
            while (count == 0 && fraction < at && Memory.getByte(fraction) == '0') {
                fraction++;
            }
            count += (int) (at - fraction);
        }
        if ((peek() | ' ') == 'e') {
            at++;
            exponent += parseExponent();
        }
        long decimalEnd = count <= DIGITS_MAX ? Flat.putDecimal(out, isNegative, digits, exponent) : 0;
        if (decimalEnd != 0) {
            out = decimalEnd;
            return;
        }
        double magnitude = count <= DIGITS_MAX ? Reals.nearest(digits, exponent) : Double.NaN;
        double real = Double.isNaN(magnitude)
                ? Double.parseDouble(Memory.toLatin1(start, (int) (at - start)))
                : isNegative ? -magnitude : magnitude;
        if (Double.isInfinite(real)) {
            throw errorBefore("number out of range", at);
        }
        out = Flat.putReal(out, real);
    }

    private int parseExponent() {
        int sign = peek();
        at += sign == '-' || sign == '+' ? 1 : 0;
        if (!isDigit(peek())) {
            throw error("invalid number", "a value");
        }
        long exponent = 0;
        for (; isDigit(peek()); at++) {
            exponent = Math.min(EXPONENT_MAX, 10 * exponent + (peek() - '0'));
        }
        return (int) (sign == '-' ? -exponent : exponent);
    }

    /** Returns an error about the next byte, or about the text's end within something. */
    private JsonException error(String problem, String within) {
        return at < end ? error(problem) : errorBefore("EOF while parsing " + within, end);
    }

    private JsonException error(String problem) {
        return errorBefore(problem, at + 1);
    }

    private JsonException errorBefore(String problem, long position) {
        int line = 1;
        long lineStart = text;
        for (long next = text; next < position; next++) {
            if (Memory.getByte(next) == '\n') {
                line++;
                lineStart = next + 1;
            }
        }
        return new JsonException(problem + " at line " + line + " column " + (position - lineStart));
    }
}
