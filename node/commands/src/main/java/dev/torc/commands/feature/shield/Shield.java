package dev.torc.commands.feature.shield;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.ActiveRule.Source;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules in force on a server: the {@link StoredRules}, those of its setting {@code shield}, and those of the other
 * nodes' settings. For one pattern the stored rule counts, or else the safest. So all nodes come to the same rules. Any
 * thread.
 */
public final class Shield {
    private static final StateKey<ServerState, Shield> KEY = new StateKey<>(Shield::new);

    final ServerState server;
    final GroupChanges groupChanges = new GroupChanges();

    private final Takeovers takeovers = new Takeovers(this::nowMs);
    private final OutdatedLoads outdatedLoads;
    private final long startMs;
    private final StoredRules store;
    private volatile RuleSet rules = RuleSet.EMPTY;
    private volatile int longestWindowMs;

    /** Guarded by this object's monitor. */
    private List<ShieldRule> stored = List.of();

    /** The rules in the settings of the cluster's nodes. Guarded by this object's monitor. */
    private List<ShieldRule> ofNodes = List.of();

    /** What removed rules have counted, so that no total ever falls. Guarded by this object's monitor. */
    private final long[] ofRemoved = new long[Counter.values().length];

    private Shield(ServerState server) {
        this.server = server;
        this.startMs = server.bootTimeMs();
        this.outdatedLoads = new OutdatedLoads(server, this);
        server.keyspace().passingNotes(outdatedLoads);
        server.settings().memory.shield.onChange(() -> {
            update();
            return null;
        });
        this.store = new StoredRules(server.keyspace(), this);
        store.definitions.open();
        update();
    }

    /** Returns the server's shield. The first call puts the rules in force. */
    public static Shield of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns whether any rule is in force. */
    public boolean isOn() {
        return longestWindowMs != 0;
    }

    /** Returns the rules in force. */
    public List<ActiveRule> rules() {
        return rules.all();
    }

    /** Returns the rule of a key, or null. */
    public @Nullable ActiveRule ruleOf(long key, int length) {
        return rules.of(key, length);
    }

    public StoredRules store() {
        return store;
    }

    /** Returns what all rules have counted since the server's start. */
    public synchronized long total(Counter figure) {
        return ofRemoved[figure.ordinal()]
                + rules.all().stream().mapToLong(rule -> rule.figure(figure)).sum();
    }

    /** Replaces the stored rules, and those of the nodes' settings. Takes no partition's lock. */
    synchronized void take(Collection<ShieldRule> storedNow, Collection<ShieldRule> ofNodesNow) {
        stored = List.copyOf(storedNow);
        ofNodes = List.copyOf(ofNodesNow);
        update();
    }

    private synchronized void update() {
        List<ShieldRule> own = server.settings().memory.shield.value();
        Map<String, ShieldRule> wanted = new TreeMap<>();
        Stream.concat(own.stream(), ofNodes.stream())
                .forEach(rule -> wanted.merge(rule.pattern(), rule, BinaryOperator.minBy(RuleSet.SAFEST_FIRST)));
        stored.forEach(rule -> wanted.put(rule.pattern(), rule));

        Map<String, ActiveRule> unwanted = new HashMap<>();
        rules.all().forEach(active -> unwanted.put(active.rule().pattern(), active));
        List<ActiveRule> next = new ArrayList<>();
        for (ShieldRule rule : wanted.values()) {
            ActiveRule active = Objects.requireNonNullElseGet(
                    unwanted.remove(rule.pattern()), () -> new ActiveRule(rule, this::nowMs));
            active.rule(
                    rule,
                    stored.contains(rule) ? Source.STORED : own.contains(rule) ? Source.SETTING : Source.OTHER_NODE);
            next.add(active);
        }
        rules = new RuleSet(next);
        for (Counter figure : Counter.values()) {
            unwanted.values().forEach(removed -> ofRemoved[figure.ordinal()] += removed.figure(figure));
        }

        Keyspace keyspace = server.keyspace();
        measureWindows();
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            if (next.isEmpty()) {
                partition.deleteListener(null);
            } else if (partition.deleteListener() == null) {
                partition.deleteListener(new PartitionShield(this, keyspace.partitions()));
            }
        }
    }

    public Takeovers takeovers() {
        return takeovers;
    }

    public OutdatedLoads outdatedLoads() {
        return outdatedLoads;
    }

    int longestWindowMs() {
        return longestWindowMs;
    }

    /** Notes how long a load has taken, also if that exceeds the window. */
    void timedLoad(ActiveRule rule, long ms, long nowMs) {
        if (ms > rule.windowMs()) {
            report(rule, Counter.SLOW_LOADS);
        } else {
            rule.history.loaded(ms, nowMs);
        }
        if (rule.isAdaptive() && rule.window.add(ms, nowMs)) {
            measureWindows();
        }
    }

    private synchronized void measureWindows() {
        longestWindowMs =
                rules.all().stream().mapToInt(ActiveRule::windowMs).max().orElse(0);
        server.keyspace().invalidations().rememberFor(longestWindowMs, this::nowMs);
    }

    /** Counts an event that may show a rule to be harmful or useless, and logs that now and then. */
    void report(ActiveRule rule, Counter event) {
        rule.count(event);
        rule.dueWarnings(nowMs()).forEach(server.log()::warn);
    }

    /** Returns milliseconds of a clock that cannot be set. It is above 0, which stands for "never". */
    long nowMs() {
        return server.bootTimeMs() - startMs + 1;
    }
}
