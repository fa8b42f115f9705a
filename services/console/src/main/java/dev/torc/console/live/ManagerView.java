package dev.torc.console.live;

import java.util.Map;

/**
 * What a cluster's managers know and its nodes do not say.
 *
 * @param names of the shards, by the ids of their nodes
 * @param more for the picture, by name
 */
public record ManagerView(Map<String, String> names, Map<String, Object> more) {
    public static final ManagerView NONE = new ManagerView(Map.of(), Map.of());
}
