package dev.torc.script.syntax;

import java.util.function.LongConsumer;

/**
 * The heap memory of a compiled script, added up while its tokens are read. The figures lie above what the densest code
 * takes. Comments and white space become no code.
 */
public final class CodeSize {
    /** Bounds the time and the memory of compiling. A script of about a million tokens reaches it. */
    static final long BYTES_MAX = 128L << 20;

    private static final int BYTES_A_WORD = 145;
    private static final int BYTES_A_TABLE = 200;
    private static final int BYTES_A_SIGN = 60;

    private final LongConsumer request;
    private long bytes;

    /** @param request gets the bytes of each token, and may throw to end the compilation */
    public CodeSize(LongConsumer request) {
        this.request = request;
    }

    /** Counts a name or a string. */
    void word(int length) {
        add(BYTES_A_WORD + (long) length);
    }

    /** Counts any other token. */
    void sign(int kind) {
        add(kind == '{' ? BYTES_A_TABLE : BYTES_A_SIGN);
    }

    private void add(long more) {
        bytes += more;
        request.accept(more);
    }

    public long bytes() {
        return bytes;
    }

    /** Returns about how many bytes compiling takes, if a text of this length is all code. */
    public static long estimate(int sourceBytes) {
        return Math.min(BYTES_MAX, (long) sourceBytes * BYTES_A_SIGN);
    }
}
