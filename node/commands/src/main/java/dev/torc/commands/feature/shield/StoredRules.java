package dev.torc.commands.feature.shield;

import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rules of SHIELD ADD. A single server keeps them as {@link Notes}, so that restarts and replicas have them. A
 * cluster has them among its {@link Definitions}, with the rules of its nodes' settings. Thread-safe.
 */
public final class StoredRules {
    /**
     * Changes a copy of the rules, which are there by pattern. Returns a reply as {@link Definitions.Edit} does. After
     * an error the copy is dropped.
     */
    interface Edit extends Function<Map<String, ShieldRule>, String> {}

    private final Keyspace keyspace;
    private final Shield shield;
    private final Map<String, ShieldRule> byPattern = new TreeMap<>();

    /** The rules of the nodes' settings, by the names of their definitions. */
    private final Map<String, ShieldRule> ofNodes = new HashMap<>();

    /** Whether the rules come from a cluster's definitions, so that the notes do not count. */
    private boolean areShared;

    StoredRules(Keyspace keyspace, Shield shield) {
        this.keyspace = keyspace;
        this.shield = shield;
    }

    /** Returns the rules in the order of their patterns. */
    public synchronized List<ShieldRule> all() {
        return List.copyOf(byPattern.values());
    }

    private synchronized Map<String, ShieldRule> copy() {
        return new TreeMap<>(byPattern);
    }

    /** Runs an edit, and adds the {@link ShieldRule#options} of each rule that it has changed. 0 stands for no rule. */
    private static String apply(Edit edit, Map<String, ShieldRule> before, Map<String, Long> changes) {
        Map<String, ShieldRule> after = new TreeMap<>(before);
        String reply = edit.apply(after);
        if (reply.startsWith("-")) {
            return reply;
        }
        if (after.size() > Math.max(before.size(), ShieldRule.RULES_MAX)) {
            return "-ERR too many rules (expected: at most " + ShieldRule.RULES_MAX + " stored ones)";
        }
        before.keySet().stream()
                .filter(pattern -> !after.containsKey(pattern))
                .forEach(pattern -> changes.put(pattern, 0L));
        after.values().stream()
                .filter(rule -> !rule.equals(before.get(rule.pattern())))
                .forEach(rule -> changes.put(rule.pattern(), rule.options()));
        return reply;
    }

    private static void put(Map<String, ShieldRule> rules, String name, @Nullable ShieldRule rule) {
        rules.compute(name, (_, _) -> rule);
    }

    // ---- a single server

    /** Takes over the notes of rules. */
    synchronized void noted(List<Notes.Note> notes) {
        if (areShared) {
            return;
        }
        byPattern.clear();
        for (Notes.Note note : notes) {
            String pattern = note.text().substring(Notes.SHIELD.length());
            put(byPattern, pattern, ShieldRule.of(pattern, note.number()));
        }
        shield.take(byPattern.values(), List.of());
    }

    /** Makes a change whole or not at all, and returns its reply. The caller has locked all partitions. */
    String changeHere(Edit edit) {
        Map<String, ShieldRule> before = copy();
        Map<String, Long> changes = new TreeMap<>();
        String reply = apply(edit, before, changes);
        if (changes.entrySet().stream().allMatch(change -> note(change.getKey(), change.getValue()))) {
            return reply;
        }
        for (String pattern : changes.keySet()) {
            ShieldRule old = before.get(pattern);
            note(pattern, old == null ? 0 : old.options());
        }
        return "-ERR no room for these rules among the metadata records (expected: fewer functions or waiting patterns)";
    }

    private boolean note(String pattern, long options) {
        return keyspace.note(0, Notes.SHIELD + pattern, options);
    }

    // ---- a cluster

    /** A change as a {@link Definitions.Edit}. */
    String changeInCluster(Edit edit, Map<Subject, String> definitions) {
        Map<String, Long> changes = new TreeMap<>();
        String reply = apply(edit, copy(), changes);
        changes.forEach((pattern, options) ->
                definitions.put(new Subject(Kind.RULE, pattern), options == 0 ? Definitions.NONE : options.toString()));
        return reply;
    }

    /** Takes over the definitions that have changed. From the first call on, the notes do not count. */
    public synchronized void take(Map<Subject, String> changes) {
        boolean isChanged = !areShared;
        if (!areShared) {
            byPattern.clear();
            areShared = true;
        }
        for (Map.Entry<Subject, String> change : changes.entrySet()) {
            String name = change.getKey().name();
            Kind kind = change.getKey().kind();
            if (kind == Kind.RULE || kind == Kind.NODE_RULE) {
                String pattern = kind == Kind.RULE ? name : name.substring(name.indexOf(' ') + 1);
                put(
                        kind == Kind.RULE ? byPattern : ofNodes,
                        name,
                        ShieldRule.of(pattern, optionsIn(change.getValue())));
                isChanged = true;
            }
        }
        if (isChanged) {
            shield.take(byPattern.values(), ofNodes.values());
        }
    }

    /** Returns the {@link ShieldRule#options} in a rule's definition, or 0 if it has none. */
    public static long optionsIn(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Returns the rules of the nodes' settings, by the names of their definitions. */
    public synchronized Map<String, ShieldRule> ofNodes() {
        return Map.copyOf(ofNodes);
    }
}
