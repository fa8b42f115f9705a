package dev.torc.console.live;

import java.util.List;
import java.util.Map;

/**
 * What a cluster's managers know and its nodes do not say.
 *
 * @param names of the shards, by the ids of their nodes
 * @param more for the picture, by name
 * @param notices the advice of {@code torc cluster status}
 */
public record ManagerView(Map<String, String> names, Map<String, Object> more, List<Notice> notices) {
    public static final ManagerView NONE = new ManagerView(Map.of(), Map.of(), List.of());

    /**
     * @param level note, warning or critical
     * @param showsConfiguration whether only users who may read the settings may see it
     */
    public record Notice(String level, String text, boolean showsConfiguration) {}

    /** Returns what remains true while the managers are slow to answer again. */
    public ManagerView outdated() {
        boolean wasUnanswered = more.isEmpty() && !notices.isEmpty();
        Notice unknown =
                new Notice("warning", "The managers have not answered yet, so the cluster's state is unknown.", false);
        return wasUnanswered ? this : new ManagerView(names, Map.of(), List.of(unknown));
    }

    boolean showsConfiguration() {
        return notices.stream().anyMatch(Notice::showsConfiguration);
    }

    List<Map<String, String>> advice(boolean mayReadSettings) {
        return notices.stream()
                .filter(notice -> mayReadSettings || !notice.showsConfiguration)
                .map(notice -> Map.of("level", notice.level, "text", notice.text))
                .toList();
    }
}
