package dev.torc.store.hashing;

import dev.torc.memory.Memory;
import java.util.regex.Pattern;

/**
 * Recognizes key names that begin with an identifier: a digit, or eight hexadecimal digits of one case, as in a UUID or
 * a digest. Such names have no common prefix, so a placement rule covers them as a class.
 */
public final class Identifiers {
    private static final int DIGEST_BYTES = 8;
    private static final Pattern START = Pattern.compile("[0-9]|[0-9a-f]{8}|[0-9A-F]{8}");
    private static final Pattern INCOMPLETE = Pattern.compile("[0-9a-f]*|[0-9A-F]*");

    private Identifiers() {}

    /** Whether a name begins with an identifier. Does not allocate. */
    public static boolean begin(long name, int length) {
        return length > 0
                && (isDigit(Memory.getByte(name))
                        || length >= DIGEST_BYTES && (isDigest(name, 'a') || isDigest(name, 'A')));
    }

    public static boolean begin(String name) {
        return START.matcher(name).lookingAt();
    }

    /** Whether any name with this prefix begins with an identifier. */
    public static boolean mayBegin(String prefix) {
        return begin(prefix) || INCOMPLETE.matcher(prefix).matches();
    }

    private static boolean isDigest(long name, char ten) {
        for (int i = 0; i < DIGEST_BYTES; i++) {
            int b = Memory.getByte(name + i);
            if (!isDigit(b) && (b < ten || b >= ten + 6)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isDigit(int b) {
        return b >= '0' && b <= '9';
    }
}
