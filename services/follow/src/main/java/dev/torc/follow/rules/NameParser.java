package dev.torc.follow.rules;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the values from which a template has made a name. It tries each part at each place only once. */
final class NameParser {
    private final List<Template.Part> parts;
    private final String name;
    private final int[] starts;
    private final BitSet deadEnds = new BitSet();
    private final List<Map<String, String>> rows = new ArrayList<>();

    private NameParser(Template template, String name) {
        this.parts = template.parts();
        this.name = name;
        this.starts = new int[parts.size() + 1];
    }

    static List<Map<String, String>> rows(Template template, String name) {
        NameParser parser = new NameParser(template, name);
        parser.match(0, 0);
        if (parser.hasEnough()) {
            return parser.rows;
        }
        // A column that stands twice must have the same value twice.
        Template plain = template.withFilteredAsColumns();
        return parser.rows.stream()
                .filter(row -> name.equals(plain.of(row::get)))
                .toList();
    }

    private boolean hasEnough() {
        return rows.size() > Template.READINGS_MAX;
    }

    private void match(int index, int at) {
        int state = state(index, at);
        if (deadEnds.get(state)) {
            return;
        }
        int before = rows.size();
        starts[index] = at;
        if (index == parts.size()) {
            if (at == name.length()) {
                rows.add(row());
            }
        } else if (parts.get(index) instanceof Template.Fixed fixed) {
            if (name.startsWith(fixed.text(), at)) {
                match(index + 1, at + fixed.text().length());
            }
        } else if (parts.get(index) instanceof Template.Column column) {
            for (int end = at; end >= 0 && !hasEnough(); end = next(column, end)) {
                match(index + 1, end);
            }
        } else if (parts.get(index) instanceof Template.Filtered filtered) {
            int last = filtered.digits() == 0 ? name.length() : Math.min(name.length(), at + filtered.digits());
            for (int end = at + filtered.digits(); end <= last && !hasEnough(); end++) {
                if (!deadEnds.get(state(index + 1, end)) && filtered.canBe(name.substring(at, end))) {
                    match(index + 1, end);
                }
            }
        }
        deadEnds.set(state, rows.size() == before);
    }

    private int state(int index, int at) {
        return index * (name.length() + 1) + at;
    }

    /** Returns the place behind a value's character, or -1 if the value cannot go on. */
    private int next(Template.Column column, int at) {
        if (at == name.length()) {
            return -1;
        }
        if (!column.isJson()) {
            return name.offsetByCodePoints(at, 1);
        }
        String character = jsonCharacter(at);
        return character == null ? -1 : at + SpringKey.escaped(character).length();
    }

    /** Returns the character that {@link SpringKey#escaped} has written at a place, or null. */
    private @Nullable String jsonCharacter(int at) {
        if (name.charAt(at) != '\\') {
            String character = Character.toString(name.codePointAt(at));
            return SpringKey.escaped(character).equals(character) ? character : null;
        }
        for (char c = 0; c <= '\\'; c++) {
            String escaped = SpringKey.escaped(String.valueOf(c));
            if (escaped.length() > 1 && name.startsWith(escaped, at)) {
                return String.valueOf(c);
            }
        }
        return null;
    }

    private Map<String, String> row() {
        Map<String, String> row = new HashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i) instanceof Template.Column column) {
                StringBuilder value = new StringBuilder();
                for (int at = starts[i]; at < starts[i + 1]; at = next(column, at)) {
                    value.append(column.isJson() ? jsonCharacter(at) : Character.toString(name.codePointAt(at)));
                }
                row.put(column.name(), value.toString());
            } else if (parts.get(i) instanceof Template.Filtered filtered) {
                row.put(filtered.name(), name.substring(starts[i], starts[i + 1]));
            }
        }
        return row;
    }
}
