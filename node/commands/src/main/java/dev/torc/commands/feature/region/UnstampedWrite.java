package dev.torc.commands.feature.region;

import java.util.HashSet;
import java.util.Set;

/** What a command has done to a key in replicate mode, until {@link WriteStamps} gives it a stamp. */
final class UnstampedWrite {
    final byte[] key;

    /** Whether the value was stored, deleted or changed as a whole. */
    boolean isWhole;

    /** Whether a client has loaded the value from its database, under a lease. */
    boolean isLoad;

    /** Whether the expiry time was set. */
    boolean isExpiry;

    /** Whether tags and the like were set. */
    boolean isExtension;

    /** Type of the collection whose elements were changed. */
    int type;

    /** Names of elements that were added, changed or removed. */
    Set<String> elements = Set.of();

    UnstampedWrite(byte[] key) {
        this.key = key;
    }

    void addElement(String name) {
        if (elements.isEmpty()) {
            elements = new HashSet<>();
        }
        elements.add(name);
    }
}
