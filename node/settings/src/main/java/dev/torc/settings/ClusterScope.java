package dev.torc.settings;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Says which settings can have a cluster-wide value, and which should be equal within a shard. */
public record ClusterScope(Settings settings) {
    /** Where an operator changes a setting that cannot be cluster-wide. */
    public static final String OWN_CONFIGURATION = "redis.conf, --node of torc up, or nodes.settings of the Helm chart";

    private static final Pattern PER_NODE = Pattern.compile(
            "bind.*|port|protected-mode|tls-.*|(cluster|replica)-announce.*|cluster-managers|replica-priority|cluster-replica-no-failover"
                    + "|journal-load-damaged");

    private static final Set<String> SIZED_BY_MACHINE =
            Set.of("network-memory", "repl-backlog-size", "maxclients", "ssd-daily-writes");

    private static final Pattern PER_DEPLOYMENT =
            Pattern.compile("maxmemory|region.*|masteruser|cluster-preferred-endpoint-type");

    private static final Set<String> EQUAL_AT_START =
            Set.of("appendonly", "databases", "cluster-databases", "cluster-whole-databases");

    /**
     * Returns the setting with this name or alias.
     *
     * @throws InvalidValueException with advice, if it does not exist or cannot be cluster-wide
     */
    public Setting<?> require(String name) throws InvalidValueException {
        Setting<?> setting = settings.find(name);
        if (setting == null) {
            String nearest = NearestName.of(ConfigText.lowerCase(name), settings.names());
            throw new InvalidValueException("there is no setting '" + name + "'"
                    + (nearest.isEmpty() ? "" : " (the nearest is '" + nearest + "')"));
        }
        if (refusal(setting) instanceof String reason) {
            throw new InvalidValueException(setting.name() + " " + reason);
        }
        return setting;
    }

    public boolean allows(String name) {
        return settings.find(name) instanceof Setting<?> setting && refusal(setting) == null;
    }

    /** Returns whether a cluster-wide value also suits a cluster with other machines or regions. */
    public static boolean isPortable(String name) {
        return !SIZED_BY_MACHINE.contains(name) && !PER_DEPLOYMENT.matcher(name).matches();
    }

    /** Returns the settings that would change a shard's behavior in a failover if they differed among its nodes. */
    public List<String> equalInShard() {
        return settings.all().stream()
                .filter(setting -> !setting.use().isWithoutEffect())
                .map(Setting::name)
                .filter(name -> EQUAL_AT_START.contains(name) || allows(name) && !SIZED_BY_MACHINE.contains(name))
                .toList();
    }

    private @Nullable String refusal(Setting<?> setting) {
        Spec spec = setting.spec();
        String onEachNode = "Set it on each node, in " + OWN_CONFIGURATION;
        if (spec.sensitive()) {
            return "is a secret, and would be stored as plain text. " + onEachNode
                    + ". ACL SETUSER changes a user's password on all nodes";
        }
        if (spec.immutable()) {
            return "cannot change while a node runs. " + onEachNode + ", and restart the nodes one at a time";
        }
        if (spec.secured() || spec.hidden() || PER_NODE.matcher(spec.name()).matches()) {
            return "is specific to a node. " + onEachNode;
        }
        return switch (spec.name()) {
            case "appendonly" -> "decides which files a node loads, even without the managers. " + onEachNode;
            case "shield" -> "has its own cluster-wide command: torc shield PATTERN";
            case "cluster-node-timeout" -> "has its own cluster-wide command: torc cluster node-timeout MS";
            default -> null;
        };
    }
}
