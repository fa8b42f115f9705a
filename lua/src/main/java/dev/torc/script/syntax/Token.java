package dev.torc.script.syntax;

import java.util.HashMap;
import java.util.Map;

/** Kinds of tokens. A single character is its own kind. Other kinds have numbers above all characters. */
final class Token {
    static final int EOF = -1;
    static final int NAME = 256;
    static final int STRING = 257;
    static final int NUMBER = 258;

    static final int CONCAT = 259;
    static final int DOTS = 260;
    static final int EQUAL = 261;
    static final int AT_LEAST = 262;
    static final int AT_MOST = 263;
    static final int NOT_EQUAL = 264;

    static final int AND = 265;
    static final int BREAK = 266;
    static final int DO = 267;
    static final int ELSE = 268;
    static final int ELSEIF = 269;
    static final int END = 270;
    static final int FALSE = 271;
    static final int FOR = 272;
    static final int FUNCTION = 273;
    static final int IF = 274;
    static final int IN = 275;
    static final int LOCAL = 276;
    static final int NIL = 277;
    static final int NOT = 278;
    static final int OR = 279;
    static final int REPEAT = 280;
    static final int RETURN = 281;
    static final int THEN = 282;
    static final int TRUE = 283;
    static final int UNTIL = 284;
    static final int WHILE = 285;

    private static final String[] TEXTS = {
        "<name>", "<string>", "<number>", "..", "...", "==", ">=", "<=", "~=", "and", "break", "do", "else", "elseif",
        "end", "false", "for", "function", "if", "in", "local", "nil", "not", "or", "repeat", "return", "then", "true",
        "until", "while"
    };
    private static final Map<String, Integer> WORDS = new HashMap<>();

    static {
        for (int kind = AND; kind <= WHILE; kind++) {
            WORDS.put(TEXTS[kind - NAME], kind);
        }
    }

    private Token() {}

    /** Returns the kind of a word: that of a reserved word, or {@link #NAME}. */
    static int ofWord(String word) {
        return WORDS.getOrDefault(word, NAME);
    }

    /** Returns the name of a kind for error texts. */
    static String text(int kind) {
        if (kind == EOF) {
            return "<eof>";
        }
        if (kind >= NAME) {
            return TEXTS[kind - NAME];
        }
        return kind < ' ' || kind == 127 ? "char(" + kind + ")" : String.valueOf((char) kind);
    }
}
