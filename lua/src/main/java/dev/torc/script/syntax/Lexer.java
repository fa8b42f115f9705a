package dev.torc.script.syntax;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.Values;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** Splits a script into tokens. The current one is in {@link #kind} and {@link #value}. */
final class Lexer {
    private static final int EOF = Token.EOF;
    private static final int LARGEST_BYTE = 255;

    private final String chunk;
    private final byte[] source;
    private final CodeSize size;
    private int position;
    /** The character at {@link #position}, or {@link Token#EOF}. */
    private int c;
    /** The last name, number or string as error texts show it. A string has its quotes. */
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();

    private int line = 1;

    int kind;
    /** The {@link LuaString} of a name or string, or the Double of a number. */
    @Nullable Object value;
    /** Line of the token before the current one. */
    int lastLine = 1;

    private boolean peeked;
    private int peekedKind;
    private @Nullable Object peekedValue;

    Lexer(String chunk, LuaString source, CodeSize size) {
        this.size = size;
        this.chunk = chunk;
        this.source = source.bytes();
        c = this.source.length == 0 ? EOF : this.source[0] & 0xff;
    }

    /**
     * Returns the line that reading has reached: the end of the current token, or of the next one if {@link #peek} was
     * called.
     */
    int line() {
        return line;
    }

    void next() {
        lastLine = line;
        if (peeked) {
            peeked = false;
            kind = peekedKind;
            value = peekedValue;
        } else {
            kind = read();
        }
        if ((kind == Token.NAME || kind == Token.STRING) && value instanceof LuaString word) {
            size.word(word.length());
        } else {
            size.sign(kind);
        }
        if (size.bytes() > CodeSize.BYTES_MAX) {
            throw error("chunk is too large (expected: about a million tokens at most)");
        }
    }

    /** Returns the kind of the next token. */
    int peek() {
        if (!peeked) {
            Object current = value;
            peekedKind = read();
            peekedValue = value;
            value = current;
            peeked = true;
        }
        return peekedKind;
    }

    /** Returns an error at the current token. */
    LuaError errorHere(String message) {
        return error(message, kind);
    }

    LuaError error(String message, int near) {
        String shown = switch (near) {
            case Token.NAME, Token.STRING, Token.NUMBER ->
                LuaString.wrap(text.toByteArray()).upToNul().toString();
            default -> Token.text(near);
        };
        return error(message + " near '" + shown + "'");
    }

    LuaError error(String message) {
        return new LuaError(LuaString.of(chunk + ":" + line + ": " + message), 0);
    }

    private int read() {
        while (true) {
            switch (c) {
                case '\n', '\r' -> newLine();
                case ' ', '\t', '\f', 11 -> advance();
                case '-' -> {
                    advance();
                    if (c != '-') {
                        return '-';
                    }
                    advance();
                    skipComment();
                }
                case '[' -> {
                    text.reset();
                    int level = bracketLevel();
                    if (level >= 0) {
                        readLong(level, true);
                        return Token.STRING;
                    }
                    if (level == -1) {
                        return '[';
                    }
                    throw error("invalid long string delimiter", Token.STRING);
                }
                case '=' -> {
                    return either('=', Token.EQUAL);
                }
                case '<' -> {
                    return either('<', Token.AT_MOST);
                }
                case '>' -> {
                    return either('>', Token.AT_LEAST);
                }
                case '~' -> {
                    return either('~', Token.NOT_EQUAL);
                }
                case '"', '\'' -> {
                    readQuoted(c);
                    return Token.STRING;
                }
                case '.' -> {
                    text.reset();
                    keep();
                    if (c == '.') {
                        keep();
                        if (c == '.') {
                            keep();
                            return Token.DOTS;
                        }
                        return Token.CONCAT;
                    }
                    if (!isDigit(c)) {
                        return '.';
                    }
                    return readNumber();
                }
                case EOF -> {
                    return EOF;
                }
                default -> {
                    if (isDigit(c)) {
                        text.reset();
                        return readNumber();
                    }
                    if (isLetter(c)) {
                        return readWord();
                    }
                    int single = c;
                    advance();
                    return single;
                }
            }
        }
    }

    private int either(int single, int withEqualSign) {
        advance();
        if (c != '=') {
            return single;
        }
        advance();
        return withEqualSign;
    }

    private int readWord() {
        text.reset();
        do {
            keep();
        } while (isLetter(c) || isDigit(c));
        LuaString word = LuaString.wrap(text.toByteArray());
        int found = Token.ofWord(word.toString());
        if (found == Token.NAME) {
            value = word;
        }
        return found;
    }

    /** Reads the rest of a number, including all letters that follow. So "3x" is an error, not two tokens. */
    private int readNumber() {
        while (isDigit(c) || c == '.') {
            keep();
        }
        if (c == 'e' || c == 'E') {
            keep();
            if (c == '+' || c == '-') {
                keep();
            }
        }
        while (isLetter(c) || isDigit(c)) {
            keep();
        }
        Double number = Values.parse(LuaString.wrap(text.toByteArray()));
        if (number == null) {
            throw error("malformed number", Token.NUMBER);
        }
        value = number;
        return Token.NUMBER;
    }

    private void skipComment() {
        if (c == '[') {
            text.reset();
            int level = bracketLevel();
            text.reset();
            if (level >= 0) {
                readLong(level, false);
                text.reset();
                return;
            }
        }
        while (c != '\n' && c != '\r' && c != EOF) {
            advance();
        }
    }

    /**
     * Reads "[==". Returns the number of equal signs if another bracket follows. Otherwise returns -1 for no equal
     * signs, and -2 for some.
     */
    private int bracketLevel() {
        int bracket = c;
        keep();
        int level = 0;
        while (c == '=') {
            keep();
            level++;
        }
        if (c == bracket) {
            return level;
        }
        return level == 0 ? -1 : -2;
    }

    private void readLong(int level, boolean isString) {
        keep();
        if (c == '\n' || c == '\r') {
            newLine();
        }
        while (true) {
            switch (c) {
                case EOF -> throw error(isString ? "unfinished long string" : "unfinished long comment", EOF);
                case '[' -> {
                    if (bracketLevel() == level && level == 0) {
                        throw error("nesting of [[...]] is deprecated", '[');
                    }
                }
                case ']' -> {
                    if (bracketLevel() == level) {
                        keep();
                        if (isString) {
                            byte[] all = text.toByteArray();
                            value = LuaString.wrap(all).slice(2 + level, all.length - 2 - level);
                        }
                        return;
                    }
                }
                case '\n', '\r' -> {
                    text.write('\n');
                    newLine();
                    if (!isString) {
                        text.reset();
                    }
                }
                default -> {
                    if (isString) {
                        keep();
                    } else {
                        advance();
                    }
                }
            }
        }
    }

    private void readQuoted(int quote) {
        text.reset();
        keep();
        while (c != quote) {
            switch (c) {
                case EOF -> throw error("unfinished string", EOF);
                case '\n', '\r' -> throw error("unfinished string", Token.STRING);
                case '\\' -> readEscape();
                default -> keep();
            }
        }
        keep();
        byte[] all = text.toByteArray();
        value = LuaString.wrap(all).slice(1, all.length - 1);
    }

    private void readEscape() {
        advance();
        switch (c) {
            case 'a' -> keepAs(7);
            case 'b' -> keepAs('\b');
            case 'f' -> keepAs('\f');
            case 'n' -> keepAs('\n');
            case 'r' -> keepAs('\r');
            case 't' -> keepAs('\t');
            case 'v' -> keepAs(11);
            case '\n', '\r' -> {
                text.write('\n');
                newLine();
            }
            case EOF -> {
                // The loop over the string reports this.
            }
            default -> {
                if (!isDigit(c)) {
                    keep();
                    return;
                }
                int code = 0;
                for (int i = 0; i < 3 && isDigit(c); i++) {
                    code = 10 * code + c - '0';
                    advance();
                }
                if (code > LARGEST_BYTE) {
                    throw error("escape sequence too large", Token.STRING);
                }
                text.write(code);
            }
        }
    }

    /** Skips one of the line ends "\n", "\r", "\r\n" and "\n\r". */
    private void newLine() {
        int first = c;
        advance();
        if ((c == '\n' || c == '\r') && c != first) {
            advance();
        }
        line++;
    }

    private void keep() {
        text.write(c);
        advance();
    }

    private void keepAs(int character) {
        text.write(character);
        advance();
    }

    private void advance() {
        position++;
        c = position < source.length ? source[position] & 0xff : EOF;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isLetter(int c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_';
    }
}
