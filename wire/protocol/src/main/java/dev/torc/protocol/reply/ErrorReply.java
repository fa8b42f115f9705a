package dev.torc.protocol.reply;

import java.nio.charset.StandardCharsets;

/** An error reply with a fixed text, encoded once. */
public final class ErrorReply {
    private final String code;
    private final String text;
    private final byte[] encoded;

    private ErrorReply(String text) {
        this.code = codeOf(text);
        this.text = text;
        this.encoded = ("-" + text + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Creates an error reply.
     *
     * @param text begins with the error's code, without the leading '-', and has no line break
     */
    public static ErrorReply of(String text) {
        return new ErrorReply(sanitized(text));
    }

    /** Returns the error's first word, for example {@code ERR}. */
    public String code() {
        return code;
    }

    /** Returns the whole text as users see it: with its code, without the leading '-' and the line end. */
    public String text() {
        return text;
    }

    @Override
    public String toString() {
        return text;
    }

    /** Returns the bytes on the wire, for a client of Redis's or memcached's protocol. Callers must not change them. */
    public byte[] encoded(boolean memcached) {
        return memcached ? MemcachedErrors.reply(text) : encoded;
    }

    /** Returns the error code as errorstats counts it: the first word if it ends within 31 characters, else ERR. */
    static String codeOf(String text) {
        int blank = text.indexOf(' ');
        return blank >= 0 && blank < 31 ? text.substring(0, blank) : "ERR";
    }

    /** Makes a text fit on one reply line: line breaks at its ends are cut off, those within become blanks. */
    static String sanitized(String text) {
        int begin = 0;
        int end = text.length();
        while (begin < end && isLineBreak(text.charAt(begin))) {
            begin++;
        }
        while (end > begin && isLineBreak(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(begin, end).replace('\r', ' ').replace('\n', ' ');
    }

    private static boolean isLineBreak(char c) {
        return c == '\r' || c == '\n';
    }
}
