package dev.torc.follow;

import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.Template;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ListedRule;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.text.Glob;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the keys of rules that the cache does not shield. A plain client can store an old row under such a key after
 * the follower has deleted it.
 */
final class UnshieldedKeys {
    private static final String RISK = "a slow load can store a stale row after its invalidation.";

    private UnshieldedKeys() {}

    /**
     * Returns advice with the command that adds the missing rules. There is none if no rule is missing, if the cache
     * has no shield, or if it does not answer. The follower itself reports the last case.
     */
    static Optional<String> advice(List<Rule> rules, Cluster cluster) {
        List<Template> keys = rules.stream().flatMap(UnshieldedKeys::plainKeys).toList();
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        try (ClusterClient client = new ClusterClient(cluster, Duration.ZERO)) {
            List<ListedRule> shields = client.atSlot(0, ListedRule::allAt);
            return command(keys.stream().filter(key -> !isShielded(key, shields)), cluster)
                    .map(command -> "Some keys are not shielded, so " + RISK
                            + " Unless their clients use FETCH, run:\n  " + command);
        } catch (RefusedException e) {
            return command(keys.stream(), cluster)
                    .filter(_ -> e.error().startsWith("NOPERM"))
                    .map(command -> "This user may not run SHIELD LIST. Without the shield, " + RISK
                            + " If nobody has done so, run:\n  " + command);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Leaves out the keys in caches of the Java client and the starter, which load under leases. Also leaves out keys
     * without a word of their own, whose pattern would match keys of every kind.
     */
    private static Stream<Template> plainKeys(Rule rule) {
        return rule.keys().stream()
                .filter(key ->
                        !rule.tableTags().contains("cache:" + key.pattern().split(":", 2)[0]))
                .filter(key -> key.pattern().codePoints().anyMatch(Character::isLetter));
    }

    /** Tries the keys of two rows, so that {@code product:[0-9]*} counts for {@code product:{id}}. */
    private static boolean isShielded(Template key, List<ListedRule> shields) {
        return Stream.of("1", "907")
                .map(value -> String.valueOf(key.of(_ -> value)).getBytes(StandardCharsets.UTF_8))
                .allMatch(name -> shields.stream()
                        .anyMatch(shield ->
                                Glob.matches(shield.pattern().getBytes(StandardCharsets.ISO_8859_1), name, false)));
    }

    private static Optional<String> command(Stream<Template> keys, Cluster cluster) {
        String patterns = keys.map(Template::pattern)
                .distinct()
                .map(pattern -> " '" + VisibleText.of(pattern).replace("'", "'\\''") + "'")
                .collect(Collectors.joining());
        return patterns.isEmpty() ? Optional.empty() : Optional.of("torc shield" + patterns + " --server " + cluster);
    }
}
