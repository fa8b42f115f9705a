package dev.torc.client.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.lettuce.core.cluster.SlotHash;
import java.net.URLDecoder;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The placement rules of one database, which give some keys another slot than their hash slot. CLUSTER SLOTS has them
 * in the form that docs/format/topology.md describes. Immutable.
 */
final class PlacementRules {
    static final String FIELD = "placement";
    static final PlacementRules NONE = new PlacementRules("", 0);

    private static final Pattern IDENTIFIER = Pattern.compile("[0-9]|[0-9a-f]{8}|[0-9A-F]{8}");

    private final Map<String, Integer> keys = new HashMap<>();

    /** No prefix begins with another one. */
    private final NavigableMap<String, Integer> prefixes = new TreeMap<>();

    /** The slot of the names that begin with an identifier, if they have a rule. */
    private final @Nullable Integer ofIdentifiers;

    /** While the rules change: the next ones, which apply to a key once its slot other than the pivot is switched. */
    private final @Nullable PlacementRules next;

    private final int pivot;
    private final BitSet switched = new BitSet();

    PlacementRules(String text, int database) {
        String[] parts = text.split("/", -1);
        next = parts.length == 4 ? new PlacementRules(parts[1], database) : null;
        pivot = parts.length == 4 ? Integer.parseInt(parts[2]) : -1;
        if (parts.length == 4 && !parts[3].isEmpty()) {
            for (String range : parts[3].split(",", -1)) {
                String[] ends = range.split("-", -1);
                switched.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]) + 1);
            }
        }
        Map<String, Integer> sorted = new TreeMap<>();
        Integer identifiers = null;
        for (String group : parts[0].split(";", -1)) {
            String[] fields = group.split(",", -1);
            for (int i = 2; i < fields.length && Integer.parseInt(fields[0]) == database; i++) {
                String name = URLDecoder.decode(fields[i].substring(1), ISO_8859_1);
                int slot = Integer.parseInt(fields[1]);
                switch (fields[i].charAt(0)) {
                    case 'i' -> identifiers = slot;
                    case 'p' -> sorted.put(name, slot);
                    default -> keys.put(name, slot);
                }
            }
        }
        ofIdentifiers = identifiers;
        sorted.forEach((prefix, slot) -> {
            if (ofPrefix(prefix) == null) {
                prefixes.put(prefix, slot);
            }
        });
    }

    int slot(byte[] key) {
        int slot = ownSlot(key);
        int nextSlot = next == null ? slot : next.ownSlot(key);
        return switched.get(slot == pivot ? nextSlot : slot) ? nextSlot : slot;
    }

    /** Returns the slot of the rule that matches a key's name, or else its hash tag, or else the key's hash slot. */
    private int ownSlot(byte[] key) {
        if (keys.isEmpty() && prefixes.isEmpty() && ofIdentifiers == null) {
            return SlotHash.getSlot(key);
        }
        String name = new String(key, ISO_8859_1);
        Integer slot = match(name);
        int open = name.indexOf('{');
        int close = name.indexOf('}', open + 1);
        if (slot == null && open >= 0 && close > open + 1) {
            slot = match(name.substring(open + 1, close));
        }
        return slot != null ? slot : SlotHash.getSlot(key);
    }

    private @Nullable Integer match(String name) {
        if (ofIdentifiers != null && IDENTIFIER.matcher(name).lookingAt()) {
            return ofIdentifiers;
        }
        Integer slot = keys.get(name);
        return slot != null ? slot : ofPrefix(name);
    }

    private @Nullable Integer ofPrefix(String name) {
        Map.Entry<String, Integer> last = prefixes.floorEntry(name);
        return last != null && name.startsWith(last.getKey()) ? last.getValue() : null;
    }
}
