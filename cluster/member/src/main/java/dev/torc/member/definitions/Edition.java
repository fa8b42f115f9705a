package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Subject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** One version of a cluster's definitions. Its maps never change. Editions with the same base share that map. */
record Edition(int version, Head head, Map<Subject, String> base) {
    /** What a node has before it knows anything. */
    static final Edition NONE = of(Map.of());

    /** Returns definitions that do not come from the managers. */
    static Edition of(Map<Subject, String> entries) {
        return new Edition(-1, Head.first("none"), entries);
    }

    /** Returns a definition's text, or {@link Definitions#NONE}. */
    String get(Subject key) {
        String changed = head.changes().get(key);
        return changed != null ? changed : base.getOrDefault(key, Definitions.NONE);
    }

    Map<Subject, String> all() {
        return merged(base, head.changes());
    }

    static Map<Subject, String> merged(Map<Subject, String> entries, Map<Subject, String> changes) {
        Map<Subject, String> all = new LinkedHashMap<>(entries);
        all.putAll(changes);
        all.values().removeIf(Definitions.NONE::equals);
        return all;
    }

    /** Returns what turns another edition into this one. */
    @SuppressWarnings("ReferenceEquality") // equal bases in different maps are compared entry by entry
    Map<Subject, String> changesSince(Edition other) {
        Set<Subject> keys = new HashSet<>(head.changes().keySet());
        keys.addAll(other.head.changes().keySet());
        if (base != other.base) {
            keys.addAll(base.keySet());
            keys.addAll(other.base.keySet());
        }
        Map<Subject, String> changes = new LinkedHashMap<>();
        for (Subject key : keys) {
            if (!get(key).equals(other.get(key))) {
                changes.put(key, get(key));
            }
        }
        return changes;
    }

    boolean isSameAs(Edition other) {
        return version == other.version && head.writers().equals(other.head.writers());
    }
}
