package dev.torc.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the narrowest type that holds all sampled values of a field, and keeps different ones apart. */
final class FieldSample {
    private final Set<FieldType> candidates = EnumSet.allOf(FieldType.class);

    /** The decimal places of each number. A {@code TreeMap} takes 1.1 and 1.10 for one key, as SQL does. */
    private final Map<BigDecimal, Integer> places = new TreeMap<>();

    private boolean isEmpty = true;

    void add(JsonNode value, boolean isOfHash) {
        if (value.isNull()) {
            return;
        }
        isEmpty = false;
        candidates.removeIf(type -> !type.holds(value, isOfHash));
        if (candidates.contains(FieldType.DECIMAL)) {
            BigDecimal number = new BigDecimal(value.asText());
            if (places.computeIfAbsent(number, BigDecimal::scale) != number.scale()) {
                candidates.remove(FieldType.DECIMAL);
            }
        }
    }

    FieldType type() {
        return isEmpty ? FieldType.VARCHAR : candidates.iterator().next();
    }

    /** Returns the most decimal places that a number has. */
    int scale() {
        return places.values().stream().reduce(0, Math::max);
    }
}
