package dev.torc.commands.feature.shield;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules of a server: those of its setting {@code shield}, and the stored ones that all nodes share. Any thread. */
public final class Shield {
    private static final StateKey<ServerState, Shield> KEY = new StateKey<>(Shield::new);

    private final ServerState server;
    private final long startMs;
    private volatile RuleSet rules = RuleSet.EMPTY;

    /** Guarded by this object's monitor. */
    private List<ShieldRule> stored = List.of();

    private Shield(ServerState server) {
        this.server = server;
        this.startMs = server.bootTimeMs();
        server.settings().memory.shield.onChange(() -> {
            update();
            return null;
        });
        update();
    }

    /** Returns the server's shield. The first call puts the setting's rules in force. */
    public static Shield of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the rules in force. */
    public List<ActiveRule> rules() {
        return rules.all();
    }

    /** Returns the rule of a key, or null. */
    public @Nullable ActiveRule ruleOf(long key, int length) {
        return rules.of(key, length);
    }

    /** Replaces the stored rules. One of them wins over the setting's rule with the same pattern. Takes no lock. */
    public synchronized void stored(List<ShieldRule> to) {
        stored = List.copyOf(to);
        update();
    }

    private synchronized void update() {
        Map<String, ActiveRule> known = new HashMap<>();
        rules.all().forEach(active -> known.put(active.rule().pattern(), active));
        Map<String, ActiveRule> next = new LinkedHashMap<>();
        Stream.concat(server.settings().memory.shield.value().stream(), stored.stream())
                .forEach(rule -> {
                    ActiveRule active = known.computeIfAbsent(rule.pattern(), _ -> new ActiveRule(rule));
                    active.rule(rule);
                    next.put(rule.pattern(), active);
                });
        rules = new RuleSet(List.copyOf(next.values()));

        Keyspace keyspace = server.keyspace();
        keyspace.invalidations().rememberFor(rules.longestMs());
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            if (next.isEmpty()) {
                partition.deleteListener(null);
            } else if (partition.deleteListener() == null) {
                partition.deleteListener(new PartitionShield(this, keyspace.partitions()));
            }
        }
    }

    RuleSet ruleSet() {
        return rules;
    }

    /** Returns milliseconds of a clock that cannot be set. It is above 0, which stands for "never". */
    long nowMs() {
        return server.bootTimeMs() - startMs + 1;
    }
}
