package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.DefinitionFormat;
import dev.torc.commands.call.DefinitionStore;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.protocol.text.QuotedWords;
import dev.torc.settings.ClusterScope;
import dev.torc.settings.InvalidValueException;
import dev.torc.settings.Setting;
import dev.torc.settings.Settings;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A cluster's settings, in a {@link DefinitionStore}. Each change has a new revision, so that setting the same value
 * again also undoes a local CONFIG SET. Thread-safe.
 */
public final class StoredSettings {
    private static final DefinitionFormat FORMAT =
            new DefinitionFormat.Text(Kind.SETTING, "setting ", text -> text.split(" ", 2)[0]);
    private static final StateKey<ServerState, StoredSettings> KEY = new StateKey<>(StoredSettings::new);

    private final ServerState server;
    private final DefinitionStore definitions;
    private final Map<String, String> rejections = new ConcurrentHashMap<>();

    private StoredSettings(ServerState server) {
        this.server = server;
        this.definitions =
                new DefinitionStore(server.keyspace(), FORMAT, name -> "ERR no room for " + name, this::apply);
    }

    public static StoredSettings of(ServerState server) {
        return server.states().get(KEY);
    }

    /** See {@link DefinitionStore#take}. The caller holds no partition's lock, because some settings need them all. */
    public void take(Map<Subject, String> changes) {
        definitions.take(changes);
    }

    SortedMap<String, String> values() {
        SortedMap<String, String> values = new TreeMap<>(definitions.all());
        values.replaceAll((_, text) -> valueIn(text));
        return values;
    }

    /**
     * Changes settings on all nodes, and replies when they have the change. For handlers within
     * {@link ClusterChange#around}.
     *
     * @param values by name or alias; an absent value removes the cluster's
     */
    void change(Call call, Map<String, Optional<String>> values) {
        ClusterChange.begin(
                call,
                changes -> edit(values, changes),
                result -> result instanceof Failure ? result : confirm(values.keySet()));
    }

    private ChangeResult edit(Map<String, Optional<String>> values, Map<Subject, String> changes) {
        try {
            Settings next = server.settings().overrides.preview(values);
            String revision = Long.toHexString(server.random().getAsLong());
            for (Map.Entry<String, Optional<String>> each : values.entrySet()) {
                Setting<?> setting = new ClusterScope(next).require(each.getKey());
                changes.put(
                        new Subject(Kind.SETTING, setting.name()),
                        each.getValue().isEmpty()
                                ? Definitions.NONE
                                : String.join(" ", setting.name(), revision, setting.exactText()));
            }
            return LocalRegion.faultOf(next.regions) instanceof String fault
                    ? failure("ERR " + fault)
                    : ChangeResult.ok();
        } catch (InvalidValueException e) {
            return failure("ERR " + e.reason());
        }
    }

    private ChangeResult confirm(Set<String> names) {
        for (String name : names) {
            if (server.settings().find(name) instanceof Setting<?> setting
                    && rejections.get(setting.name()) instanceof String reason) {
                return failure("PARTIAL the managers have the change, but this node rejects it: " + reason);
            }
        }
        return ChangeResult.ok();
    }

    private static Failure failure(String error) {
        return new Failure(error.replace('\r', ' ').replace('\n', ' '));
    }

    private void apply(Map<String, String> next) {
        Map<String, String> last = definitions.all();
        Map<String, Optional<String>> changes = new TreeMap<>();
        Stream.concat(last.keySet().stream(), next.keySet().stream())
                .filter(name -> !Objects.equals(last.get(name), next.get(name)))
                .forEach(name ->
                        changes.put(name, Optional.ofNullable(next.get(name)).map(StoredSettings::valueIn)));
        rejections.keySet().removeAll(changes.keySet());
        rejections.putAll(server.settings().overrides.apply(changes));
        changes.forEach((name, value) -> {
            if (rejections.get(name) instanceof String reason) {
                server.log().warn("This node rejects the cluster-wide setting {}: {}", name, reason);
            } else {
                server.log()
                        .info(
                                "Cluster-wide setting {}: {}",
                                name,
                                value.map(QuotedWords::quote).orElse("unset"));
            }
        });
    }

    private static String valueIn(String text) {
        return text.replaceFirst("\\S+ \\S+ ", "");
    }
}
