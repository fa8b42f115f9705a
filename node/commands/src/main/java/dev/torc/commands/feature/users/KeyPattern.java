package dev.torc.commands.feature.users;

import dev.torc.memory.Memory;
import dev.torc.protocol.text.Glob;
import dev.torc.store.prefixes.Prefix;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A pattern of keys that a user may read, write or both. */
record KeyPattern(byte[] glob, boolean reads, boolean writes) {
    /** Returns whether the pattern allows a use of a key. */
    boolean allows(long key, int length, boolean read, boolean write) {
        return (reads || !read) && (writes || !write) && Glob.matches(glob, key, length, false);
    }

    /** Returns whether the pattern allows writing every key that another pattern matches. */
    boolean writesAllMatches(long other, int length) {
        int prefix = prefixLength();
        if (prefix >= 0) {
            return writes && startsWith(other, length, glob, prefix);
        }
        byte[] text = Memory.toArray(other, length);
        return writes
                && (Arrays.equals(glob, text) || (literalLength(text) == length && allows(other, length, false, true)));
    }

    /** Returns whether the pattern allows writing every key that begins with a name and a colon. */
    boolean writesAllKeysOf(long name, int length) {
        int prefix = prefixLength();
        boolean endsWithColon = prefix == length + 1 && glob[length] == ':';
        return writes && prefix >= 0 && startsWith(name, length, glob, endsWithColon ? length : prefix);
    }

    /** Returns whether the pattern matches a name, or if it is a prefix, begins with it. */
    boolean covers(byte[] name, boolean isPrefix) {
        return Glob.matches(glob, name, false)
                || isPrefix
                        && literalLength(glob) >= name.length
                        && Arrays.equals(glob, 0, name.length, name, 0, name.length);
    }

    /** Returns whether the pattern allows reading every key that has a prefix. */
    boolean readsAll(Prefix prefix) {
        return reads
                && (matchesAll()
                        || (prefix.isWholeName() || endsInWildcard())
                                && prefix.starts().stream().allMatch(start -> Glob.matches(glob, start, false)));
    }

    /** Returns whether the pattern matches every continuation of a name that it matches. */
    private boolean endsInWildcard() {
        boolean isInClass = false;
        for (int at = 0; at < glob.length - 1; at++) {
            if (glob[at] == '\\' && ++at == glob.length - 1) {
                return false;
            }
            isInClass = glob[at] == '[' || isInClass && (glob[at] != ']' || "\\-".indexOf(glob[at - 1]) >= 0);
        }
        return !isInClass && glob.length > 0 && glob[glob.length - 1] == '*';
    }

    /** Returns the length of PREFIX if the pattern is {@code PREFIX*} without other wildcards, and otherwise -1. */
    private int prefixLength() {
        int literal = literalLength(glob);
        return literal == glob.length - 1 && glob[literal] == '*' ? literal : -1;
    }

    private static int literalLength(byte[] pattern) {
        int length = 0;
        while (length < pattern.length && "*?[\\".indexOf(pattern[length]) < 0) {
            length++;
        }
        return length;
    }

    static boolean startsWith(long text, int length, byte[] prefix, int prefixLength) {
        int same = 0;
        while (same < Math.min(length, prefixLength) && Memory.getByte(text + same) == prefix[same]) {
            same++;
        }
        return same == prefixLength;
    }

    boolean isEverything() {
        return reads && writes && matchesAll();
    }

    boolean matchesAll() {
        return glob.length == 1 && glob[0] == '*';
    }

    /** Returns the rule that creates this pattern. */
    String rule() {
        String name = new String(glob, StandardCharsets.ISO_8859_1);
        return reads && writes ? "~" + name : (reads ? "%R~" : "%W~") + name;
    }

    boolean isLike(KeyPattern other) {
        return Arrays.equals(glob, other.glob);
    }
}
