package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespType;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Has the own cluster walk over the keys of some slots, for another region's event. Each shard gets one command, and
 * one more for each few thousand keys. Doing a walk again does no harm.
 */
final class SlotWalks {
    private record Rest(SlotSet slots, long cursor) {}

    @FunctionalInterface
    private interface Command {
        byte[][] words(Rest rest);
    }

    private SlotWalks() {}

    /**
     * Returns when the keys that match a pattern are gone.
     *
     * @throws IOException if some keys may be left
     */
    static void match(Nodes nodes, String origin, Event.Match match) throws IOException {
        Command command = rest ->
                NodeClient.words("REGION", "MATCH", match.pattern(), match.asOfMs(), rest.slots, rest.cursor, origin);
        walk(nodes, match.slots(), command);
    }

    /**
     * Returns when the old tagged values are gone that another region does not have.
     *
     * @throws IOException if some values may be left
     */
    static void retain(Nodes nodes, String origin, Event.Living living) throws IOException {
        Command command = rest ->
                NodeClient.words("REGION", "RETAIN", living.floor(), rest.slots, rest.cursor, living.list(), origin);
        walk(nodes, living.slots(), command);
    }

    private static void walk(Nodes nodes, SlotSet slots, Command command) throws IOException {
        List<Rest> left = byShard(nodes.slots(), slots);
        while (!left.isEmpty()) {
            List<Rest> asked = List.copyOf(left);
            left.clear();
            List<ClusterClient.Request> requests = asked.stream()
                    .map(rest -> new ClusterClient.Request(rest.slots.first(), command.words(rest)))
                    .toList();
            nodes.call(requests, (index, reply) -> {
                if (reply.isError()) {
                    throw new IOException(reply.text());
                }
                left.add(
                        reply.type() == RespType.INTEGER // the reply for a single slot
                                ? new Rest(
                                        reply.integer() == 0 ? SlotSet.NONE : asked.get(index).slots, reply.integer())
                                : new Rest(
                                        parse(reply.item(0).text()),
                                        reply.item(1).integer()));
            });
            left.removeIf(rest -> rest.slots.isEmpty());
        }
    }

    /** The map may be old. A node then stops at the first slot that it does not have, and the walk goes on there. */
    private static List<Rest> byShard(SlotMap map, SlotSet slots) {
        List<Rest> parts = new ArrayList<>();
        SlotSet others = slots;
        for (Node primary : map.primaries()) {
            SlotSet own = SlotSet.of(map.slotsOf(primary));
            parts.add(new Rest(slots.within(own), 0));
            others = others.without(own);
        }
        parts.add(new Rest(others, 0));
        parts.removeIf(rest -> rest.slots.isEmpty());
        return parts;
    }

    private static SlotSet parse(String slots) throws IOException {
        try {
            return SlotSet.parse(slots);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
