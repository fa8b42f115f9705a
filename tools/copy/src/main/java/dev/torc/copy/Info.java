package dev.torc.copy;

import dev.torc.nodes.NodeClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The fields of a server's reply to INFO. */
public record Info(Map<String, String> fields) {
    public static Info of(NodeClient server, String... sections) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String section : sections) { // before Redis 7, INFO takes only one section
            server.call("INFO", section).text().lines().forEach(line -> {
                int colon = line.indexOf(':');
                if (colon > 0) {
                    fields.put(
                            line.substring(0, colon), line.substring(colon + 1).strip());
                }
            });
        }
        return new Info(fields);
    }

    /** Returns an empty text for a missing field. */
    public String text(String name) {
        return fields.getOrDefault(name, "");
    }

    /** Returns 0 for a field that is missing or no number. */
    public long number(String name) {
        return text(name).matches("[0-9]{1,18}") ? Long.parseLong(text(name)) : 0;
    }

    /** Returns whether the section {@code server} is Torc's. */
    public boolean isTorc() {
        return fields.containsKey("torc_version");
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
