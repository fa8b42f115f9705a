package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns the events of other regions into commands, and runs these in the own cluster. */
final class Delivery {
    private static final int SLOTS_AT_ONCE = 64;

    /** Begins a node's error if it has forgotten a key in place of applying its event. */
    private static final String FORGOTTEN = "FORGOTTEN ";

    private final Nodes nodes;
    private final Traffic traffic;

    Delivery(Nodes nodes, Traffic traffic) {
        this.nodes = nodes;
        this.traffic = traffic;
    }

    /** Returns the commands for an event without a key. Any node has all shards run them. */
    private static List<List<Object>> forAllShards(Event event) {
        return switch (event) {
            case Event.Tags tags ->
                List.of(Stream.<Object>concat(Stream.of("REGION", "FORGET", "TAG"), tags.hashes().stream())
                        .toList());
            case Event.Forget slots -> forget(slots);
            case Event.Key _, Event.Match _, Event.Clock _, Event.Digests _ -> List.of();
        };
    }

    private static List<List<Object>> forget(Event.Forget slots) {
        List<List<Object>> commands = new ArrayList<>();
        for (int first = slots.firstSlot(); first <= slots.lastSlot(); first += SLOTS_AT_ONCE) {
            int last = Math.min(slots.lastSlot(), first + SLOTS_AT_ONCE - 1);
            commands.add(List.of("REGION", "FORGET", "SLOTS", first, last));
        }
        return commands;
    }

    /**
     * Applies events. No event overtakes one without a key, or is overtaken by it.
     *
     * @return the errors for the events that must come again, by their index
     * @throws IOException if a node does not answer; some events may be applied
     */
    Map<Integer, String> apply(List<Event> events) throws IOException {
        Map<Integer, String> refusals = new HashMap<>();
        List<Integer> keys = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i) instanceof Event.Key) {
                keys.add(i);
            }
            if (events.get(i) instanceof Event.Match match) {
                merge(events, keys, refusals);
                follow(match);
            }
            for (List<Object> command : forAllShards(events.get(i))) {
                merge(events, keys, refusals);
                if (!refusals.containsKey(i)) {
                    count(i, runAnywhere(command), refusals);
                }
            }
        }
        merge(events, keys, refusals);
        return refusals;
    }

    private void follow(Event.Match match) throws IOException {
        if (PatternReplay.apply(nodes, match)) {
            traffic.merged();
        } else {
            traffic.refused("a node is too old to follow INVALIDATE MATCH");
        }
    }

    /** Runs a command at the first primary that is reached. */
    private RespValue runAnywhere(List<Object> command) throws IOException {
        IOException problem = new IOException("the cluster has no primary");
        for (Node primary : nodes.slots().primaries()) {
            try {
                return nodes.callAt(primary, command.toArray());
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    /** Applies the events with these indexes, and empties the list. */
    private void merge(List<Event> events, List<Integer> indexes, Map<Integer, String> refusals) throws IOException {
        if (indexes.isEmpty()) {
            return;
        }
        List<ClusterClient.Request> requests = new ArrayList<>();
        for (int index : indexes) {
            Event.Key key = (Event.Key) events.get(index);
            requests.add(ClusterClient.Request.on(key.key(), "REGION", "MERGE", key.key(), key.state()));
        }
        nodes.call(requests, (i, reply) -> count(indexes.get(i), reply.isError() ? reply : reply.item(0), refusals));
        indexes.clear();
    }

    private void count(int index, RespValue reply, Map<Integer, String> refusals) throws IOException {
        if (!reply.isError()) {
            traffic.merged();
            return;
        }
        traffic.refused(reply.text());
        if (!reply.text().startsWith(FORGOTTEN)) {
            refusals.put(index, reply.text());
        }
    }
}
