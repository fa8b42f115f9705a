package dev.torc.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide values that replace a node's own. The node's values are kept for CONFIG REWRITE, and for when an
 * override is removed. Guarded by the monitor of the {@link Settings}.
 */
public final class ClusterOverrides {
    private static final int VALUE_BYTES_MAX = 16 << 10;
    private static final long MAXMEMORY_MIN = 1 << 20;

    /** @param own a detached copy of the setting from before it was overridden */
    private record Overridden(Setting<?> own, String clusterValue) {}

    private final Settings settings;
    private final Map<String, Overridden> byName = new TreeMap<>();

    ClusterOverrides(Settings settings) {
        this.settings = settings;
    }

    /**
     * Returns a copy of the settings as {@link #apply} would leave them.
     *
     * @throws InvalidValueException if a setting cannot have its value on all nodes
     */
    public Settings preview(Map<String, Optional<String>> changes) throws InvalidValueException {
        synchronized (settings) {
            Settings next = settings.copy();
            for (Map.Entry<String, Optional<String>> change : changes.entrySet()) {
                Setting<?> setting = new ClusterScope(next).require(change.getKey());
                Optional<String> value = change.getValue();
                if (value.isPresent()) {
                    parse(next, setting, value.get());
                } else if (byName.get(setting.name()) instanceof Overridden overridden) {
                    setting.copyFrom(overridden.own);
                }
            }
            return next;
        }
    }

    private static void parse(Settings next, Setting<?> setting, String value) throws InvalidValueException {
        if (value.length() > VALUE_BYTES_MAX) {
            throw new InvalidValueException(
                    setting.name() + " has " + value.length() + " bytes (expected: at most 16 KB)");
        }
        try {
            setting.set(value);
        } catch (InvalidValueException e) {
            throw new InvalidValueException("invalid value for " + setting.name() + ": " + e.reason());
        }
        long limit = next.memory.maxMemory.longValue();
        if (setting.equals(next.memory.maxMemory) && limit > 0 && limit < MAXMEMORY_MIN) {
            throw new InvalidValueException(
                    "maxmemory " + limit + " is in bytes, and would empty every shard (expected: 0, or at least 1mb)");
        }
    }

    /**
     * Applies changes together, because some are valid only in combination. A change that this node rejects does not
     * hold up the others.
     *
     * @param changes values by the settings' own names; an absent value restores the node's
     * @return the reason for each rejected change, by name
     */
    public Map<String, String> apply(Map<String, Optional<String>> changes) {
        synchronized (settings) {
            Map<String, String> rejected = new TreeMap<>();
            if (applyAll(changes) != null) {
                Set<String> pending = new TreeSet<>(changes.keySet());
                do {
                    changes.forEach((name, value) -> {
                        if (pending.contains(name)) {
                            rejected.compute(name, (_, _) -> applyAll(Map.of(name, value)));
                        }
                    });
                } while (pending.retainAll(rejected.keySet()));
            }
            return rejected;
        }
    }

    private @Nullable String applyAll(Map<String, Optional<String>> changes) {
        Settings before = settings.copy();
        try {
            if (settings.setFrom(preview(changes), changes.keySet()) instanceof String veto) {
                return veto;
            }
        } catch (InvalidValueException e) {
            return e.reason();
        }
        changes.forEach((name, value) -> byName.compute(
                name,
                (_, old) -> value.isEmpty()
                        ? null
                        : new Overridden(
                                old == null ? before.require(name) : old.own,
                                settings.require(name).text())));
        return null;
    }

    /** Makes a {@link ShardLimit} the default of {@code maxmemory}. A value that an operator has set stays in force. */
    public void defaultMaxMemory(long bytes) {
        synchronized (settings) {
            Settings next = withOwnValues();
            NumberSetting own = next.memory.maxMemory;
            if (own.isDefault()) {
                own.changeDefault(bytes);
            } else {
                own.compareWithDefault(bytes);
            }
            if (byName.get(own.name()) instanceof Overridden overridden) {
                overridden.own.copyFrom(own);
            } else if (settings.setFrom(next, List.of(own.name())) instanceof String veto) {
                throw new IllegalStateException(veto);
            }
        }
    }

    /**
     * Returns the settings that belong in the node's file.
     *
     * @throws SettingsException if the cluster's value would undo a CONFIG SET at the next start
     */
    Settings forRewrite() {
        byName.forEach((name, overridden) -> {
            if (!settings.require(name).text().equals(overridden.clusterValue)) {
                throw new SettingsException(
                        "the cluster-wide value of " + name + " would replace this node's at the next start");
            }
        });
        return byName.isEmpty() ? settings : withOwnValues();
    }

    private Settings withOwnValues() {
        Settings own = settings.copy();
        byName.forEach((name, overridden) -> own.require(name).copyFrom(overridden.own));
        return own;
    }
}
