package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespType;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Has the own cluster walk over the keys of some slots, for another region's event. Each shard gets one command, and
 * one more for each few thousand keys. Doing a walk again does no harm.
 */
final class SlotWalks {
    private record Rest(KeyShare share, SlotSet slots, long cursor) {
        ClusterClient.Request request(Object... words) {
            return share.request(slots.first(), words);
        }
    }

    @FunctionalInterface
    private interface Command {
        ClusterClient.Request request(Rest rest);
    }

    private SlotWalks() {}

    /**
     * Returns when the keys that match a pattern are gone.
     *
     * @throws IOException if some keys may be left
     */
    static void match(Nodes nodes, String origin, Event.Match match) throws IOException {
        Command command = rest -> rest.request(Stream.concat(
                        Stream.of("REGION", "MATCH", match.pattern(), match.asOfMs(), rest.slots, rest.cursor, origin),
                        match.scope().option().stream())
                .toArray());
        walk(nodes, match.slots(), command);
    }

    /**
     * Returns when the old tagged values are gone that another region does not have.
     *
     * @throws IOException if some values may be left
     */
    static void retain(Nodes nodes, String origin, Event.Living living) throws IOException {
        Command command = rest ->
                rest.request("REGION", "RETAIN", living.floor(), rest.slots, rest.cursor, living.list(), origin);
        walk(nodes, living.slots(), command);
    }

    private static void walk(Nodes nodes, SlotSet slots, Command command) throws IOException {
        SlotMap map = nodes.slots();
        List<Rest> left = new ArrayList<>();
        for (KeyShare share : KeyShare.of(map)) {
            for (SlotSet part : share.isOfRules() ? List.of(slots) : byShard(map, slots)) {
                left.add(new Rest(share, part, 0));
            }
        }
        left.removeIf(rest -> rest.slots.isEmpty());
        while (!left.isEmpty()) {
            List<Rest> asked = List.copyOf(left);
            left.clear();
            List<ClusterClient.Request> requests =
                    asked.stream().map(command::request).toList();
            nodes.call(requests, (index, reply) -> {
                if (reply.isError()) {
                    throw new IOException(reply.text());
                }
                Rest before = asked.get(index);
                left.add(
                        reply.type() == RespType.INTEGER // the reply for a single slot
                                ? new Rest(
                                        before.share,
                                        reply.integer() == 0 ? SlotSet.NONE : before.slots,
                                        reply.integer())
                                : new Rest(
                                        before.share,
                                        parse(reply.item(0).text()),
                                        reply.item(1).integer()));
            });
            left.removeIf(rest -> rest.slots.isEmpty());
        }
    }

    /** The map may be old. A node then stops at the first slot that it does not have, and the walk goes on there. */
    private static List<SlotSet> byShard(SlotMap map, SlotSet slots) {
        return map.primaries().stream()
                .map(primary -> slots.within(SlotSet.of(map.slotsOf(primary))))
                .toList();
    }

    private static SlotSet parse(String slots) throws IOException {
        try {
            return SlotSet.parse(slots);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
