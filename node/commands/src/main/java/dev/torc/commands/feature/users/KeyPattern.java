package dev.torc.commands.feature.users;

import dev.torc.protocol.text.Glob;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A pattern of keys that a user may read, write or both. */
record KeyPattern(byte[] glob, boolean reads, boolean writes) {
    /** Returns whether the pattern allows a use of a key. */
    boolean allows(long key, int length, boolean read, boolean write) {
        return (reads || !read) && (writes || !write) && Glob.matches(glob, key, length, false);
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
