package dev.torc.store.hashing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.PlacementRules.Group;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Looks keys up in the placement rules of one database, without allocating.
 *
 * <p>The entries are sorted, and names that a prefix covers are left out. The only entry that can match a key is
 * therefore the last one that is not greater than the key.
 */
final class RuleTable {
    static final int NO_RULE = -1;

    private record Entry(byte[] name, boolean isPrefix, int slot) {}

    private final Entry[] entries;
    private final int slotOfIdentifiers;

    RuleTable(List<Group> groups) {
        TreeMap<String, Entry> sorted = new TreeMap<>();
        for (Group group : groups) {
            group.names().keys().forEach(key -> sorted.put(key, entry(key, false, group)));
            group.names().prefixes().forEach(prefix -> sorted.put(prefix, entry(prefix, true, group)));
        }
        Entry[] kept = new Entry[sorted.size()];
        int count = 0;
        String covering = null;
        for (Map.Entry<String, Entry> each : sorted.entrySet()) {
            if (covering == null || !each.getKey().startsWith(covering)) {
                kept[count++] = each.getValue();
                covering = each.getValue().isPrefix ? each.getKey() : null;
            }
        }
        entries = Arrays.copyOf(kept, count);
        slotOfIdentifiers = groups.stream()
                .filter(group -> group.names().identifiers())
                .mapToInt(Group::slot)
                .findAny()
                .orElse(NO_RULE);
    }

    private static Entry entry(String name, boolean isPrefix, Group group) {
        return new Entry(name.getBytes(ISO_8859_1), isPrefix, group.slot());
    }

    /** Returns the slot of the rule that matches a key's name, or else its hash tag, or {@link #NO_RULE}. */
    int home(long key, int length) {
        int slot = match(key, length);
        if (slot != NO_RULE) {
            return slot;
        }
        int open = indexOf('{', key, 0, length);
        int close = indexOf('}', key, open + 1, length);
        return close < length && close > open + 1 ? match(key + open + 1, close - open - 1) : NO_RULE;
    }

    private static int indexOf(char wanted, long key, int from, int length) {
        int at = from;
        while (at < length && Memory.getByte(key + at) != wanted) {
            at++;
        }
        return at;
    }

    private int match(long name, int length) {
        int low = 0;
        int high = entries.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            Entry entry = entries[middle];
            int order = compare(entry, name, length);
            if (order == 0) {
                return entry.slot;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return slotOfIdentifiers != NO_RULE && Identifiers.begin(name, length) ? slotOfIdentifiers : NO_RULE;
    }

    /** Returns 0 if the entry matches the name. */
    private static int compare(Entry entry, long name, int length) {
        byte[] own = entry.name;
        for (int i = 0; i < Math.min(own.length, length); i++) {
            int order = (own[i] & 0xFF) - Memory.getUnsignedByte(name + i);
            if (order != 0) {
                return order;
            }
        }
        return entry.isPrefix && own.length <= length ? 0 : own.length - length;
    }

    /** Returns the slot of the empty prefix, or {@link #NO_RULE}. */
    int homeOfAll() {
        return entries.length == 1 && entries[0].isPrefix && entries[0].name.length == 0 ? entries[0].slot : NO_RULE;
    }
}
