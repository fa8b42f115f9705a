package dev.torc.search.query;

import dev.torc.search.query.Token.Kind;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
import dev.torc.search.schema.SearchException;
import dev.torc.search.text.Tokenizer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a query into tokens, and gives parameters their values. As in Redis, the longest token wins, and punctuation
 * without a meaning only ends a word. So {@code a.b} is two words, and {@code a-1} is the words "a" and "-1".
 */
final class Lexer {
    private static final String SIGNS = "()[]{}|:;-~*%\"";
    private static final List<String> COMPARISONS = List.of("==", "!=", "<=", ">=", "<", ">");
    private static final String ARROW = "=>";
    private static final String ARGUMENT_ENDS = ",;=|()[]{}";

    private final String query;
    private final QueryOptions options;
    private int at;
    private @Nullable Token ahead;
    private int beforeAhead;
    private boolean isBehindField;
    private String lastText = "";

    /** The length of the query with the values of its parameters, except vectors. */
    private long length;

    Lexer(String query, QueryOptions options) {
        this.query = query;
        this.options = options;
        grow(query.length());
    }

    private void grow(int bytes) {
        length += bytes;
        if (length > QueryParser.LENGTH_MAX) {
            throw new SearchException("ERR query too long (expected: at most " + QueryParser.LENGTH_MAX + " bytes)");
        }
    }

    static boolean isComparison(Token token) {
        return token.kind() == Kind.SIGN && COMPARISONS.contains(token.text());
    }

    Token peek() {
        if (ahead == null) {
            beforeAhead = at;
            ahead = scan();
        }
        return ahead;
    }

    Token next() {
        Token token = peek();
        ahead = null;
        return token;
    }

    boolean accept(String sign) {
        boolean isThere = peek().is(sign);
        if (isThere) {
            next();
        }
        return isThere;
    }

    void expect(String sign) {
        if (!accept(sign)) {
            throw syntaxError(peek());
        }
    }

    Token expect(Kind kind) {
        if (peek().kind() != kind || peek().isPrefix()) {
            throw syntaxError(peek());
        }
        return next();
    }

    /** Returns whether the next token is a sign, and a bracket follows it. */
    boolean isAt(String sign, char bracket) {
        if (!peek().is(sign)) {
            return false;
        }
        int after = at;
        while (Tokenizer.isSpace(charAt(after))) {
            after++;
        }
        return charAt(after) == bracket;
    }

    /** Reads a number, a name or a parameter in a clause with arguments. Signs and points are part of it. */
    Token argument() {
        if (ahead != null) {
            at = beforeAhead;
            ahead = null;
        }
        while (Tokenizer.isSpace(charAt(at)) || charAt(at) == ',') {
            at++;
        }
        int start = at;
        while (at < query.length() && !Tokenizer.isSpace(charAt(at)) && ARGUMENT_ENDS.indexOf(charAt(at)) < 0) {
            at += Token.isEscape(query, at) ? 2 : 1;
        }
        if (at == start) {
            throw syntaxError(peek());
        }
        return switch (query.charAt(start)) {
            case '$' -> named(Kind.PARAMETER, start + 1, at, start, false);
            case '@' -> named(Kind.FIELD, start + 1, at, start, false);
            default -> named(Kind.WORD, start, at, start, false);
        };
    }

    /** Returns a parameter's value, or another token's text without escapes. */
    String value(Token token) {
        if (token.kind() != Kind.PARAMETER) {
            return token.plain();
        }
        String value = parameter(token.plain());
        grow(value.length());
        return value;
    }

    /** Returns a word or a tag without escapes, also if it is a parameter. */
    String term(Token token) {
        return token.kind() == Kind.PARAMETER ? Token.unescape(value(token)) : token.plain();
    }

    String parameter(String name) {
        String value = options.params().get(name);
        if (value == null) {
            throw new SearchException("No such parameter `" + Latin1.quoted(name) + "`");
        }
        return value;
    }

    /** Reads an argument that is a number. A parameter may have a sign before it. */
    double number() {
        Token token = argument();
        String text = token.text();
        boolean isSigned = token.kind() == Kind.WORD && (text.startsWith("-$") || text.startsWith("+$"));
        if (isSigned) {
            token = new Token(Kind.PARAMETER, text.substring(2), token.offset(), false);
        }
        String value = value(token);
        double number = token.kind() == Kind.FIELD ? Double.NaN : Numbers.parse(value);
        if (!Double.isNaN(number)) {
            return isSigned && text.startsWith("-") ? 0.0 - number : number;
        } else if (token.kind() == Kind.PARAMETER) {
            throw new SearchException("Invalid numeric value (" + Latin1.quoted(value) + ") for parameter `"
                    + Latin1.quoted(token.text()) + "`");
        }
        throw syntaxError(token);
    }

    SearchException syntaxError(Token token) {
        return error("Syntax error", token);
    }

    /** Returns an error in Redis's form. For a sign, that names the last word before it. */
    SearchException error(String what, Token token) {
        String near = token.kind() == Kind.SIGN || token.kind() == Kind.END ? lastText : token.text();
        return new SearchException(what + " at offset " + token.offset() + " near " + Latin1.quoted(near));
    }

    private char charAt(int index) {
        return index < query.length() ? query.charAt(index) : 0;
    }

    private Token scan() {
        for (; at < query.length(); at++) {
            Token token = scanTerm();
            if (token == null) {
                token = scanSign();
            }
            if (token != null) {
                isBehindField = token.kind() == Kind.FIELD;
                return token;
            }
        }
        return new Token(Kind.END, "", at, false);
    }

    private @Nullable Token scanTerm() {
        int start = at;
        char first = charAt(start);
        if (first == 'w' && charAt(start + 1) == '\'' && quotationEnd(start + 1) > 0) {
            throw SearchException.unsupported("wildcard patterns (w'...')");
        } else if (first == '*'
                && (wordEnd(start + 1) > start + 1 || charAt(start + 1) == '$' || quotationEnd(start + 1) > 0)) {
            throw SearchException.unsupported("suffix and infix patterns (*word)");
        }
        int end = quotationEnd(start);
        if (end > 0) {
            return quotation(end);
        } else if (first == '@' || first == '$') {
            end = wordEnd(start + 1);
            while (first == '@' && end > start + 1 && charAt(end) == '.' && wordEnd(end + 1) > end + 1) {
                end = wordEnd(end + 1);
            }
            return end == start + 1 ? null : term(first == '@' ? Kind.FIELD : Kind.PARAMETER, start + 1, end, end);
        }
        end = Math.max(wordEnd(start), numberEnd(start));
        return end == start ? null : term(Kind.WORD, start, end, end);
    }

    /**
     * Reads a quotation. One that begins within a word comes from marks that lack their backslash. Redis reads it as a
     * phrase only if it has double quotes and no sign.
     */
    private Token quotation(int end) {
        int start = at;
        if (start > 0 && Tokenizer.isLetter(charAt(start - 1))) {
            boolean hasSign = query.substring(start + 1, end - 1).chars().anyMatch(c -> (SIGNS + "@$").indexOf(c) >= 0);
            if (hasSign || charAt(start) == '\'') {
                throw syntaxError(new Token(Kind.SIGN, "", start, false));
            }
        }
        return term(Kind.QUOTATION, start + 1, end - 1, end);
    }

    private Token term(Kind kind, int from, int to, int end) {
        int start = at;
        boolean isPrefix = kind != Kind.FIELD && charAt(end) == '*';
        at = isPrefix ? end + 1 : end;
        return named(kind, from, to, start, isPrefix);
    }

    private Token named(Kind kind, int from, int to, int start, boolean isPrefix) {
        lastText = query.substring(from, to);
        return new Token(kind, lastText, start, isPrefix);
    }

    private @Nullable Token scanSign() {
        if (query.startsWith(ARROW, at)) {
            return sign(ARROW);
        }
        for (String comparison : COMPARISONS) {
            if (isBehindField && options.dialect() > 1 && query.startsWith(comparison, at)) {
                return sign(comparison);
            }
        }
        return SIGNS.indexOf(charAt(at)) < 0 ? null : sign(String.valueOf(charAt(at)));
    }

    private Token sign(String text) {
        at += text.length();
        return new Token(Kind.SIGN, text, at - text.length(), false);
    }

    /** Returns the offset behind a quotation, or 0 if none begins here. */
    private int quotationEnd(int from) {
        char quote = charAt(from);
        if (quote == '"' || (quote == '\'' && options.dialect() > 1)) {
            for (int i = from + 1; i < query.length(); i += charAt(i) == '\\' ? 2 : 1) {
                if (charAt(i) == quote) {
                    return i + 1;
                }
            }
        }
        return 0;
    }

    private int wordEnd(int from) {
        int end = from;
        while (end < query.length() && (Tokenizer.isLetter(charAt(end)) || Token.isEscape(query, end))) {
            end += charAt(end) == '\\' ? 2 : 1;
        }
        return end;
    }

    private int numberEnd(int from) {
        int end = digitsEnd(from, charAt(from) == '-' ? 1 : 0);
        if (end > from && charAt(end) == '.') {
            end = digitsEnd(end, 1);
        }
        if (end > from && (charAt(end) == 'e' || charAt(end) == 'E')) {
            end = digitsEnd(end, charAt(end + 1) == '-' || charAt(end + 1) == '+' ? 2 : 1);
        }
        return end;
    }

    /** Returns the end of the digits that follow some other bytes, or {@code from} if there are no digits. */
    private int digitsEnd(int from, int skipped) {
        int end = from + skipped;
        while (charAt(end) >= '0' && charAt(end) <= '9') {
            end++;
        }
        return end == from + skipped ? from : end;
    }
}
