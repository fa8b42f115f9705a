package dev.torc.protocol.client;

import java.util.HashMap;
import java.util.Map;

/** The fields of a reply to INFO or CLUSTER INFO, which has a line {@code name:value} for each. */
public record InfoReply(Map<String, String> fields) {
    public static InfoReply parse(String text) {
        return parse(text, ':');
    }

    /** @param separator what stands between a name and its value */
    public static InfoReply parse(String text, char separator) {
        Map<String, String> fields = new HashMap<>();
        for (String line : text.lines().toList()) {
            int at = line.indexOf(separator);
            if (at > 0) {
                fields.put(line.substring(0, at), line.substring(at + 1).strip());
            }
        }
        return new InfoReply(fields);
    }

    /** Returns an empty text for a missing field. */
    public String text(String name) {
        return fields.getOrDefault(name, "");
    }

    /** Returns 0 for a field that is missing or no number. */
    public long number(String name) {
        try {
            return Long.parseLong(text(name));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
