package dev.torc.server;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.stats.BigKeys;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.protocol.text.Glob;
import dev.torc.server.session.ClientEviction;
import dev.torc.settings.DataTypeSettings;
import dev.torc.settings.MemorySettings;
import dev.torc.settings.Setting;
import dev.torc.settings.Settings;
import dev.torc.store.Keyspace;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.values.EncodingLimits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Applies settings at the start and after CONFIG SET, for parts that do not read settings themselves. */
final class ServerWiring {
    private final ServerState state;
    private final Settings settings;
    private final Keyspace keyspace;
    private final ClientEviction eviction;

    ServerWiring(ServerState state, ClientEviction eviction) {
        this.state = state;
        this.settings = state.settings();
        this.keyspace = state.keyspace();
        this.eviction = eviction;
    }

    void connect() {
        BigKeys.follow(state);
        boolean isNode = !settings.cluster.managers.value().isEmpty();
        settings.cluster.managers.onChange(
                () -> settings.cluster.managers.value().isEmpty() == isNode
                        ? "joining or leaving a cluster requires a restart"
                        : null);
        MemorySettings memory = settings.memory;
        follow(this::applyMaxMemory, List.of(memory.maxMemory));
        follow(
                this::applyPolicy,
                List.of(memory.maxMemoryPolicy, memory.maxMemorySamples, memory.lfuLogFactor, memory.lfuDecayTime));
        follow(this::applySparedKeys, List.of(memory.sparedKeys));
        follow(() -> keyspace.curve().turn(memory.hitCurve.value()), List.of(memory.hitCurve));
        DataTypeSettings types = settings.dataTypes;
        follow(
                this::applyEncodingLimits,
                List.of(
                        types.hashEntries,
                        types.hashValue,
                        types.listSize,
                        types.setIntegers,
                        types.setEntries,
                        types.setValue,
                        types.sortedSetEntries,
                        types.sortedSetValue));
        follow(
                () -> KeyWatch.of(state).publishEvents(settings.server.keyspaceEvents.value()),
                List.of(settings.server.keyspaceEvents));
        follow(KeyWatch.of(state)::keepLimit, List.of(settings.network.trackedKeysMax));
        follow(
                () -> LatencyMonitor.of(state).thresholdMs(settings.observability.latencyMonitorThreshold.longValue()),
                List.of(settings.observability.latencyMonitorThreshold));
        follow(
                eviction::settingsChanged,
                List.of(settings.network.networkMemory, settings.network.maxMemoryClients, memory.maxMemory));
    }

    /** Applies settings now, and after each CONFIG SET of one of them. */
    static void follow(Runnable apply, List<Setting<?>> settings) {
        apply.run();
        Setting.Listener listener = () -> {
            apply.run();
            return null;
        };
        settings.forEach(setting -> setting.onChange(listener));
    }

    private void applyMaxMemory() {
        keyspace.memory().maxmemory(settings.memory.maxMemory.longValue());
    }

    private void applyEncodingLimits() {
        DataTypeSettings types = settings.dataTypes;
        EncodingLimits limits = keyspace.encodingLimits();
        limits.hash(types.hashEntries.longValue(), types.hashValue.longValue());
        limits.list(types.listSize.longValue());
        limits.set(types.setIntegers.longValue(), types.setEntries.longValue(), types.setValue.longValue());
        limits.sortedSet(types.sortedSetEntries.longValue(), types.sortedSetValue.longValue());
    }

    private void applySparedKeys() {
        byte[][] patterns = settings.memory.sparedKeys.value().stream()
                .map(pattern -> pattern.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
        keyspace.memory()
                .spare(
                        patterns.length == 0
                                ? null
                                : (key, length) -> {
                                    for (byte[] pattern : patterns) {
                                        if (Glob.matches(pattern, key, length, false)) {
                                            return true;
                                        }
                                    }
                                    return false;
                                });
    }

    private void applyPolicy() {
        MemorySettings memory = settings.memory;
        keyspace.memory()
                .evictionPolicy(
                        Objects.requireNonNull(EvictionPolicy.byConfigName(memory.maxMemoryPolicy.choice())),
                        (int) memory.maxMemorySamples.longValue(),
                        (int) memory.lfuLogFactor.longValue(),
                        (int) memory.lfuDecayTime.longValue(),
                        state.wallMs());
    }
}
