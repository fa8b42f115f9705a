package dev.torc.protocol.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The fields of a reply to INFO or CLUSTER INFO, which has a line {@code name:value} for each. */
public record InfoReply(Map<String, String> fields) {
    public static InfoReply parse(String text) {
        return parse(text, ':');
    }

    /** @param separator what stands between a name and its value */
    public static InfoReply parse(String text, char separator) {
        Map<String, String> fields = new LinkedHashMap<>();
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

    /** Returns whether the section {@code server} is Torc's. */
    public boolean isTorc() {
        return fields.containsKey("torc_version");
    }

    /**
     * Returns a text that changes if a primary restarts, is replaced, or was a replica meanwhile. It needs the sections
     * {@code server} and {@code replication}.
     */
    public String term() {
        return text("run_id") + text("role") + text("master_replid2");
    }

    /** Returns the product and its version, such as {@code valkey 9.0.3}. */
    public String version() {
        for (String name : List.of("torc", "valkey", "redis")) {
            if (fields.containsKey(name + "_version")) {
                return name + " " + text(name + "_version");
            }
        }
        return "version unknown";
    }
}
