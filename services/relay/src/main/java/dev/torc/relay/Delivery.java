package dev.torc.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.nodes.ClusterClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.Event.Forget.Reason;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns the events of other regions into commands, and runs these in the own cluster. */
final class Delivery {
    private static final int SLOTS_AT_ONCE = 64;

    /** Begins a node's error if it has forgotten a key in place of applying its event. */
    private static final String FORGOTTEN = "FORGOTTEN ";

    /** One INVALIDATE MATCH of another region. */
    private record Pattern(String origin, String latin1, long asOfMs, KeyScope scope) {}

    private final Nodes nodes;
    private final Traffic traffic;

    Delivery(Nodes nodes, Traffic traffic) {
        this.nodes = nodes;
        this.traffic = traffic;
    }

    /**
     * Applies the events of some entries. Within a partition, no event overtakes one without a key, or is overtaken by
     * it, unless both are patterns.
     *
     * @return the errors for the events that must come again, by their index
     * @throws IOException if a node does not answer; some events may be applied
     */
    Map<Integer, String> apply(List<EventLog.Entry> entries) throws IOException {
        Map<Integer, String> refusals = new HashMap<>();
        for (List<Integer> phase : phases(entries)) {
            Map<Integer, Event.Key> keys = new LinkedHashMap<>();
            Map<Pattern, SlotSet> patterns = new LinkedHashMap<>();
            for (int i : phase) {
                String origin = entries.get(i).partition().source();
                switch (entries.get(i).event()) {
                    case Event.Key key -> keys.put(i, key);
                    case Event.Match match ->
                        patterns.merge(
                                new Pattern(
                                        origin, new String(match.pattern(), ISO_8859_1), match.asOfMs(), match.scope()),
                                match.slots(),
                                SlotSet::with);
                    case Event.Tags tags -> {
                        merge(keys, refusals);
                        note(i, refusal(invalidate(tags.tags(), "INVALIDATE", origin)), refusals);
                    }
                    case Event.Retold tags -> {
                        merge(keys, refusals);
                        note(i, refusal(invalidate(tags.tags(), "RETOLD")), refusals);
                    }
                    case Event.Living living -> {
                        merge(keys, refusals);
                        SlotWalks.retain(nodes, origin, living);
                    }
                    case Event.Forget slots -> {
                        merge(keys, refusals);
                        note(i, forget(slots), refusals);
                    }
                    case Event.Clock _, Event.Digests _ -> {}
                    case null -> {}
                }
            }
            merge(keys, refusals);
            for (Map.Entry<Pattern, SlotSet> pattern : patterns.entrySet()) {
                follow(pattern.getKey(), pattern.getValue());
            }
        }
        return refusals;
    }

    /**
     * Groups the indexes of entries, so that a phase has either patterns or other events. Each partition has its own
     * part of a pattern. These parts meet in one phase, and so cost one walk.
     */
    private static Collection<List<Integer>> phases(List<EventLog.Entry> entries) {
        SortedMap<Integer, List<Integer>> phases = new TreeMap<>();
        Map<EventLog.Partition, Integer> reached = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            EventLog.Entry entry = entries.get(i);
            if (!(entry.event() instanceof Event.Clock)) {
                int parity = entry.event() instanceof Event.Match ? 1 : 0;
                int before = reached.getOrDefault(entry.partition(), 0);
                int phase = before % 2 == parity ? before : before + 1;
                reached.put(entry.partition(), phase);
                phases.computeIfAbsent(phase, _ -> new ArrayList<>()).add(i);
            }
        }
        return phases.values();
    }

    /** Has all shards forget slots. Returns the error if they must be asked again. */
    @Nullable String forget(SlotSet slots, Reason reason) throws IOException {
        for (Event.Forget range : Event.Forget.all(slots, reason)) {
            String refusal = forget(range);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable String forget(Event.Forget slots) throws IOException {
        if (slots.reason() == Reason.FAMILY) {
            return null; // the nodes end the family by its tags
        }
        boolean alsoTagged = slots.reason() == Reason.LOST_TAGS;
        String refusal = null;
        for (int first = slots.firstSlot(); first <= slots.lastSlot() && refusal == null; first += SLOTS_AT_ONCE) {
            int last = Math.min(slots.lastSlot(), first + SLOTS_AT_ONCE - 1);
            List<Object> command = new ArrayList<>(List.of("REGION", "FORGET", "SLOTS", first, last));
            if (alsoTagged) {
                command.add("TAGGED");
            }
            refusal = refusal(runAnywhere(command));
        }
        return refusal;
    }

    /** Has all shards run a subcommand of REGION for some tags. */
    private RespValue invalidate(List<Event.Tag> tags, String... subcommand) throws IOException {
        List<Object> command = new ArrayList<>(List.of("REGION"));
        command.addAll(List.of(subcommand));
        tags.forEach(tag -> command.addAll(List.of(tag.hash(), tag.number())));
        return runAnywhere(command);
    }

    private void follow(Pattern pattern, SlotSet slots) throws IOException {
        Event.Match whole =
                new Event.Match(pattern.latin1.getBytes(ISO_8859_1), pattern.asOfMs, slots, false, pattern.scope);
        SlotWalks.match(nodes, pattern.origin, whole);
        traffic.merged();
    }

    /** Runs a command for all shards at the first primary that is reached. */
    private RespValue runAnywhere(List<Object> command) throws IOException {
        return nodes.askAny(primary -> nodes.callAt(primary, command.toArray()));
    }

    /** Applies events, which are given by their index, and empties the map. */
    private void merge(Map<Integer, Event.Key> keys, Map<Integer, String> refusals) throws IOException {
        if (keys.isEmpty()) {
            return;
        }
        List<Integer> indexes = List.copyOf(keys.keySet());
        List<ClusterClient.Request> requests = keys.values().stream()
                .map(key -> ClusterClient.Request.on(key.key(), "REGION", "MERGE", key.key(), key.state()))
                .toList();
        nodes.call(
                requests,
                (i, reply) -> note(indexes.get(i), refusal(reply.isError() ? reply : reply.item(0)), refusals));
        keys.clear();
    }

    /** Counts a reply. Returns its error if the event must come again. */
    private @Nullable String refusal(RespValue reply) throws IOException {
        if (!reply.isError()) {
            traffic.merged();
            return null;
        }
        traffic.refused(reply.text());
        return reply.text().startsWith(FORGOTTEN) ? null : reply.text();
    }

    private static void note(int index, @Nullable String refusal, Map<Integer, String> refusals) {
        if (refusal != null) {
            refusals.put(index, refusal);
        }
    }
}
