package dev.torc.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.Set;

/** Finds the narrowest type that holds all sampled values of a field. */
final class FieldSample {
    private final Set<FieldType> candidates = EnumSet.allOf(FieldType.class);
    private boolean isEmpty = true;

    void add(JsonNode value, boolean isOfHash) {
        if (value.isNull()) {
            return;
        }
        isEmpty = false;
        candidates.removeIf(type -> !type.holds(value, isOfHash));
    }

    FieldType type() {
        return isEmpty ? FieldType.VARCHAR : candidates.iterator().next();
    }
}
