package dev.torc.values.json.path;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.values.json.JsonException;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;

/** Reads the signs, names, strings and numbers of a path. Blanks may stand between them. */
final class Tokens {
    static final int END = -1;

    /** The signs that Redis allows in a name without quotes. */
    private static final String NAME_SIGNS = "_-:$/#%+^~`";

    /** An error quotes so many bytes on each side of its position. */
    private static final int QUOTED_BYTES = 40;

    private final byte[] text;
    private int at;

    Tokens(byte[] text) {
        if (text.length > JsonPath.LENGTH_MAX) {
            throw new JsonException(
                    "path of " + text.length + " bytes (expected: at most " + JsonPath.LENGTH_MAX + ")");
        }
        if (!isUtf8(text)) {
            throw new JsonException("path with invalid bytes (expected: UTF-8)");
        }
        this.text = text;
    }

    private static boolean isUtf8(byte[] text) {
        for (byte next : text) {
            if (next < 0) {
                return Arrays.equals(text, new String(text, UTF_8).getBytes(UTF_8));
            }
        }
        return true;
    }

    /** Returns a byte ahead of the position, or {@link #END}. It skips no blanks. */
    int ahead(int bytes) {
        return at + bytes < text.length ? text[at + bytes] & 0xff : END;
    }

    /** Skips blanks, and returns the first byte of the next token, or {@link #END}. */
    int peek() {
        int next = ahead(0);
        while (next == ' ' || next == '\t' || next == '\n' || next == '\r') {
            at++;
            next = ahead(0);
        }
        return next;
    }

    /** Passes a token if it comes next. */
    boolean take(String token) {
        peek();
        for (int i = 0; i < token.length(); i++) {
            if (ahead(i) != token.charAt(i)) {
                return false;
            }
        }
        at += token.length();
        return true;
    }

    void expect(String token) {
        if (!take(token)) {
            throw expected("'" + token + "'");
        }
    }

    /** Returns whether a name without quotes begins or goes on here, with no blank before it. */
    boolean isAtName() {
        int next = ahead(0);
        return next >= 0x80 || Character.isLetterOrDigit(next) || NAME_SIGNS.indexOf(next) >= 0;
    }

    byte[] name() {
        peek();
        int start = at;
        while (isAtName()) {
            at++;
        }
        if (at == start) {
            throw expected("a name, '*' or '['");
        }
        return Arrays.copyOfRange(text, start, at);
    }

    boolean isAtString() {
        return peek() == '"' || peek() == '\'';
    }

    /** Reads a string in single or double quotes, and returns its UTF-8. */
    byte[] string() {
        int quote = text[at++];
        ByteArrayOutputStream string = new ByteArrayOutputStream();
        for (int next = ahead(0); next != quote; next = ahead(0)) {
            if (next == END) {
                throw expected("a closing quote");
            }
            at++;
            if (next == '\\') {
                string.writeBytes(Character.toString(escaped(quote)).getBytes(UTF_8));
            } else {
                string.write(next);
            }
        }
        at++;
        return string.toByteArray();
    }

    private int escaped(int quote) {
        int sign = ahead(0);
        if (sign == 'u') {
            return codePoint();
        }
        int known = "\\/bfnrt".indexOf(sign);
        if (known < 0 && sign != quote) {
            throw expected("an escape of JSON; write a backslash as two");
        }
        at++;
        return known < 0 ? quote : "\\/\b\f\n\r\t".charAt(known);
    }

    private int codePoint() {
        char first = codeUnit();
        if (!Character.isSurrogate(first)) {
            return first;
        }
        if (ahead(0) == '\\' && ahead(1) == 'u') {
            at++;
            char second = codeUnit();
            if (Character.isSurrogatePair(first, second)) {
                return Character.toCodePoint(first, second);
            }
        }
        throw expected("a pair of surrogates");
    }

    /** Reads a {@code u} and four hexadecimal digits. */
    private char codeUnit() {
        int unit = 0;
        at++;
        for (int end = at + 4; at < end; at++) {
            if (!HexFormat.isHexDigit(ahead(0))) {
                throw expected("four hexadecimal digits");
            }
            unit = unit << 4 | HexFormat.fromHexDigit(ahead(0));
        }
        return (char) unit;
    }

    boolean isAtNumber() {
        return peek() == '-' || isDigit(peek());
    }

    long integer() {
        int start = at;
        skipInteger();
        try {
            return Long.parseLong(since(start));
        } catch (NumberFormatException e) {
            at = start;
            throw expected("an integer of 64 bits");
        }
    }

    /** Reads a number as a document would keep it: an integer of up to 64 bits exactly, any other as a double. */
    Number number() {
        int start = at;
        skipInteger();
        int integerEnd = at;
        if (skip(".")) {
            skipDigits();
        }
        if (skip("eE")) {
            skip("+-");
            skipDigits();
        }
        double real = Double.parseDouble(since(start));
        if (Double.isInfinite(real)) {
            at = start;
            throw expected("a number in the range of a double");
        }
        if (at == integerEnd) {
            BigInteger integer = new BigInteger(since(start));
            if (integer.bitLength() < Long.SIZE) {
                return integer.longValue();
            }
            if (integer.bitLength() == Long.SIZE && integer.signum() > 0) {
                return integer;
            }
        }
        return real;
    }

    private void skipInteger() {
        skip("-");
        if (!skip("0")) {
            skipDigits();
        }
    }

    private void skipDigits() {
        if (!isDigit(ahead(0))) {
            throw expected("a digit");
        }
        while (isDigit(ahead(0))) {
            at++;
        }
    }

    private boolean skip(String oneOf) {
        boolean found = oneOf.indexOf(ahead(0)) >= 0;
        if (found) {
            at++;
        }
        return found;
    }

    private static boolean isDigit(int next) {
        return next >= '0' && next <= '9';
    }

    private String since(int start) {
        return new String(text, start, at - start, US_ASCII);
    }

    /** Returns an error that points at the position, in the form of Redis's. */
    JsonException expected(String what) {
        String before = quoted(Math.max(0, at - QUOTED_BYTES), at);
        String behind = at == text.length ? " <<<<----" : " ---->>>> " + quoted(at, at + QUOTED_BYTES);
        return new JsonException(
                "Error occurred on position " + at + ", \"" + before + behind + "\", expected " + what + ".");
    }

    private String quoted(int from, int to) {
        return new String(text, from, Math.min(to, text.length) - from, UTF_8).replaceAll("\\p{Cntrl}", " ");
    }
}
