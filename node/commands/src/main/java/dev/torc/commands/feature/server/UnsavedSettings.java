package dev.torc.commands.feature.server;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.Setting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The settings that CONFIG SET has changed on this node alone, and that a restart would lose. Thread-safe. */
final class UnsavedSettings {
    private static final StateKey<ServerState, UnsavedSettings> KEY = new StateKey<>(UnsavedSettings::new);

    private final ServerState server;
    private final Set<Setting<?>> changed = ConcurrentHashMap.newKeySet();

    private UnsavedSettings(ServerState server) {
        this.server = server;
    }

    static UnsavedSettings of(ServerState server) {
        return server.states().get(KEY);
    }

    void add(List<String> namesAndValues) {
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            // torc up changes the managers' addresses this way, and stores them itself.
            if (server.settings().find(namesAndValues.get(i)) instanceof Setting<?> setting
                    && !setting.equals(server.settings().cluster.managers)) {
                changed.add(setting);
            }
        }
    }

    void clear() {
        changed.clear();
    }

    /** Returns their names, except where the cluster has stored the current value. */
    List<String> names() {
        Map<String, String> stored = StoredSettings.of(server).values();
        return changed.stream()
                .filter(setting -> !setting.exactText().equals(stored.get(setting.name())))
                .map(Setting::name)
                .sorted()
                .toList();
    }
}
