package dev.torc.search.query;

import dev.torc.search.text.Tokenizer;

/**
 * A piece of a query.
 *
 * @param text without the signs that tell its kind, but with its backslashes
 * @param offset where it begins in the query
 * @param isPrefix whether a star follows a word, a parameter or a quotation
 */
record Token(Kind kind, String text, int offset, boolean isPrefix) {
    enum Kind {
        WORD,
        /** {@code "text"} */
        QUOTATION,
        /** {@code $name} */
        PARAMETER,
        /** {@code @name} */
        FIELD,
        /** Punctuation that has a meaning. */
        SIGN,
        END
    }

    boolean is(String sign) {
        return kind == Kind.SIGN && text.equals(sign);
    }

    /** Returns whether the token can stand for a word or a tag. */
    boolean isTerm() {
        return kind == Kind.WORD || kind == Kind.PARAMETER || kind == Kind.QUOTATION;
    }

    /** Returns the text without the backslashes that escape punctuation and white space. */
    String plain() {
        return unescape(text);
    }

    static String unescape(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (isEscape(text, i)) {
                i++;
            }
            plain.append(text.charAt(i));
        }
        return plain.toString();
    }

    static boolean isEscape(String text, int at) {
        return text.charAt(at) == '\\' && at + 1 < text.length() && Tokenizer.isEscapable(text.charAt(at + 1));
    }
}
