package dev.torc.store.prefixes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Finds a key's prefix. It depends only on the name, so all nodes and tools agree on it. Reading allocates nothing. For
 * one thread at a time.
 *
 * <p>A prefix ends at the last colon before the first identifier. The last word of a name counts as an identifier too.
 * Without such a colon, it ends behind the last lowercase word before the identifier. A name that is a single word is
 * its own prefix.
 *
 * <pre>
 * user:17:name   user:alice      user:*
 * shop:cart:17                   shop:cart:*
 * celery-task-meta-9f3a07c1      celery-task-meta-*
 * celery                         celery
 * 9f3a07c1                       *
 * </pre>
 */
public final class PrefixReader {
    /** The longest prefix, including its star. */
    static final int MAX_BYTES = 96;

    private static final int MAX_NAMESPACE_BYTES = 32;

    /** The prefix that was read last, in printable UTF-8. */
    final byte[] text = new byte[MAX_BYTES];

    int length;
    boolean isSerialized;

    private final NameParts parts = new NameParts();

    public Prefix prefixOf(int db, byte[] key) {
        parts.begin(key);
        read();
        return prefix(db);
    }

    public Prefix prefixOf(int db, long key, int keyLength) {
        read(key, keyLength);
        return prefix(db);
    }

    /** Returns false if a key's prefix is only the star. */
    public boolean hasPrefix(long key, int keyLength) {
        read(key, keyLength);
        return length != 1 || text[0] != '*';
    }

    /** Returns the bit that stands for the last key in {@link PrefixTotals.Sums#saw}. */
    public long keyBit() {
        return parts.nameBit();
    }

    private Prefix prefix(int db) {
        return new Prefix(db, new String(text, 0, length, StandardCharsets.UTF_8), isSerialized);
    }

    void read(long key, int keyLength) {
        parts.begin(key, keyLength);
        read();
    }

    private void read() {
        int from = parts.headerBytes;
        int afterColon = 0;
        int afterWords = from;
        int words = 0;
        boolean followsWord = false;
        boolean isOneWord = false;
        while (parts.next() && parts.wordStart - from < MAX_BYTES) {
            if (words == 0) {
                afterWords = parts.wordStart;
            } else {
                afterColon = Math.max(afterColon, afterColon(followsWord));
                if (followsWord && (words == 1 || parts.wordStart > parts.start)) {
                    afterWords = Math.min(parts.start + 1, parts.wordStart);
                }
            }
            boolean isWord = parts.type == NameParts.Type.WORD;
            isOneWord = isWord && parts.wordStart == from;
            if (!isWord && !isNumberedName(words)) {
                break;
            }
            if (!parts.isDjangoVersion()) {
                followsWord = words++ == 0 || isLowercaseWord();
            }
        }
        int end = isOneWord ? parts.textEnd : afterColon > 0 ? afterColon : afterWords;
        length = end - from;
        System.arraycopy(parts.name, from, text, 0, length);
        isSerialized = from > 0 && length > 0;
        if (!isOneWord) {
            text[length++] = '*';
        }
    }

    /** Returns the position behind the part's last colon, or 0. A binary identifier may contain colons by chance. */
    private int afterColon(boolean followsWord) {
        int last = !parts.isBinary ? parts.wordStart : followsWord ? Math.min(parts.start + 1, parts.wordStart) : 0;
        for (int at = last; at > parts.start; at--) {
            if (parts.name[at - 1] == ':') {
                return at;
            }
        }
        return 0;
    }

    /**
     * Whether the part's identifier belongs to an application's name, as in {@code app-12:}, {@code db0:} or
     * {@code prod:ec2:}. If such parts are identifiers after all, their many small prefixes are merged.
     */
    private boolean isNumberedName(int words) {
        int bytes = parts.end - parts.wordStart;
        if (bytes == 0 || !parts.isFollowedBy(':')) {
            return false;
        }
        if (parts.type != NameParts.Type.NUMBER) {
            return bytes <= MAX_NAMESPACE_BYTES && !parts.isDigest() && (words == 0 || parts.isWordWithNumber());
        }
        if (words == 0 || bytes > 2) {
            return false;
        }
        byte before = parts.name[parts.wordStart - 1];
        return isOfWord(before) || before == '-' || before == '_';
    }

    /** Shorter words and those with capitals or digits are often pieces of a Base64 token. */
    private boolean isLowercaseWord() {
        for (int at = parts.wordStart; at < parts.end; at++) {
            if (parts.name[at] >= 0 && parts.name[at] < 'a') {
                return false;
            }
        }
        return parts.end - parts.wordStart >= 3;
    }

    /** Shortens a prefix in place to the next one that includes it, and returns the new length. The last is a star. */
    static int shorten(byte[] prefix, int length) {
        int end = prefix[length - 1] == '*' ? length - 1 : 0;
        boolean endsInColon = end > 0 && prefix[end - 1] == ':';
        while (end > 0 && !isOfWord(prefix[end - 1])) {
            end--;
        }
        int colon = endsInColon ? end : 0;
        while (colon > 0 && prefix[colon - 1] != ':') {
            colon--;
        }
        boolean isNumbered = endsInColon && end > 0 && isDigit(prefix[end - 1]);
        while (end > 0 && (isNumbered ? isDigit(prefix[end - 1]) : isOfWord(prefix[end - 1]))) {
            end--;
        }
        end = colon > 0 ? colon : end;
        prefix[end] = '*';
        return end + 1;
    }

    static String shorten(String prefix) {
        byte[] bytes = prefix.getBytes(StandardCharsets.UTF_8);
        return new String(Arrays.copyOf(bytes, shorten(bytes, bytes.length)), StandardCharsets.UTF_8);
    }

    private static boolean isOfWord(byte b) {
        return b < 0 || Character.isLetterOrDigit(b);
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }
}
