package dev.torc.commands.feature.shield;

import dev.torc.commands.call.DefinitionFormat;
import dev.torc.commands.call.DefinitionStore;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules of SHIELD ADD, in a {@link DefinitionStore}, and those in the settings of a cluster's nodes. Thread-safe.
 */
public final class StoredRules {
    public static final DefinitionFormat FORMAT = new DefinitionFormat.Numeric(Kind.RULE, Notes.SHIELD);

    private static final String NO_ROOM =
            "ERR no room for these rules among the metadata records (expected: fewer functions)";

    final DefinitionStore definitions;
    private final Shield shield;

    /** The rules of the nodes' settings, by the names of their definitions. */
    private final Map<String, ShieldRule> ofNodes = new ConcurrentHashMap<>();

    private volatile Map<String, ShieldRule> byPattern = Map.of();

    StoredRules(Keyspace keyspace, Shield shield) {
        this.shield = shield;
        this.definitions = new DefinitionStore(keyspace, FORMAT, _ -> NO_ROOM, this::enforce);
    }

    /** Returns the rules in the order of their patterns. */
    public List<ShieldRule> all() {
        return List.copyOf(byPattern.values());
    }

    /** Returns the rules of the nodes' settings, by the names of their definitions. */
    public Map<String, ShieldRule> ofNodes() {
        return Map.copyOf(ofNodes);
    }

    /** SHIELD ADD as a {@link Definitions.Edit}. */
    ChangeResult add(List<ShieldRule> rules, Map<Subject, String> changes) {
        Map<String, ShieldRule> before = byPattern;
        Map<String, ShieldRule> after = new TreeMap<>(before);
        rules.forEach(rule -> after.put(rule.pattern(), rule));
        if (after.size() > Math.max(before.size(), ShieldRule.RULES_MAX)) {
            return new Failure("ERR too many rules (expected: at most " + ShieldRule.RULES_MAX + " stored ones)");
        }
        after.values().stream()
                .filter(rule -> !rule.equals(before.get(rule.pattern())))
                .forEach(rule -> changes.put(new Subject(Kind.RULE, rule.pattern()), Long.toString(rule.options())));
        return ChangeResult.ok();
    }

    /** SHIELD REMOVE as a {@link Definitions.Edit}. */
    ChangeResult remove(List<String> patterns, Map<Subject, String> changes) {
        patterns.stream()
                .filter(byPattern::containsKey)
                .forEach(pattern -> changes.put(new Subject(Kind.RULE, pattern), Definitions.NONE));
        return new ChangeResult.Count(changes.size());
    }

    /** See {@link DefinitionStore#take}. */
    public synchronized void take(Map<Subject, String> changes) {
        Map<String, ShieldRule> before = ofNodes();
        changes.forEach((subject, text) -> {
            if (subject.kind() == Kind.NODE_RULE) {
                ofNodes.compute(subject.name(), (name, _) -> parse(name.substring(name.indexOf(' ') + 1), text));
            }
        });
        definitions.take(changes);
        if (!ofNodes.equals(before)) {
            shield.take(byPattern.values(), ofNodes.values());
        }
    }

    private void enforce(Map<String, String> texts) {
        Map<String, ShieldRule> rules = new TreeMap<>();
        texts.forEach((pattern, text) -> rules.compute(pattern, (_, _) -> parse(pattern, text)));
        byPattern = rules;
        shield.take(rules.values(), ofNodes.values());
    }

    private static @Nullable ShieldRule parse(String pattern, String text) {
        return ShieldRule.of(pattern, FORMAT.note(pattern, text).number());
    }
}
