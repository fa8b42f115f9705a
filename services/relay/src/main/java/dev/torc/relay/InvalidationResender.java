package dev.torc.relay;

import dev.torc.nodes.RateLimit;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sends the invalidations that the own region remembers again, for regions that may have missed some. So these regions
 * need not drop a replicated value on suspicion. It may be the last copy, or one that this region has yet to hear of.
 *
 * <p>An acknowledged invalidation of a tag has reached all shards. So their histories are joined, and a shard that is a
 * copy gets help from those that are not. For one thread.
 */
record InvalidationResender(Nodes nodes, OwnTopic topic, RateLimit rate, Traffic traffic) {
    /** Tags in one event, which then has 16 KB and fits into any topic. */
    private static final int TAGS_AT_ONCE = 1_000;

    /** What the shards have said of their histories so far. */
    private final class Reading {
        final Map<Node, Long> floors = new HashMap<>();
        final Map<Node, Long> helpsAbove = new HashMap<>();
        final Map<Node, List<RespValue>> patterns = new HashMap<>();

        /** Returns the tags in a part of all histories. */
        List<Event.Tag> read(int part, List<Node> primaries) throws IOException {
            Map<Long, Long> numbers = new HashMap<>();
            for (Node primary : primaries) {
                RespValue reply =
                        RefusedException.check(primary.address(), nodes.callAt(primary, "REGION", "HISTORY", part));
                floors.merge(primary, reply.item(0).integer(), Math::max);
                helpsAbove.merge(primary, reply.item(1).integer(), Math::max);
                List<RespValue> pairs = reply.item(2).items();
                for (int i = 0; i + 1 < pairs.size(); i += 2) {
                    numbers.merge(pairs.get(i).integer(), pairs.get(i + 1).integer(), Math::max);
                }
                patterns.putIfAbsent(primary, reply.item(3).items());
            }
            List<Event.Tag> tags = new ArrayList<>();
            numbers.forEach((hash, number) -> tags.add(new Event.Tag(hash, number)));
            return tags;
        }

        long floorOf(Node primary) {
            return helpsAbove.values().stream().reduce(floors.getOrDefault(primary, Long.MAX_VALUE), Math::min);
        }
    }

    /**
     * Sends the history, and waits until Kafka has it.
     *
     * @param slots those whose invalidations may be lost
     * @param asked those of them that a region waits for. It waits in their partitions, so each gets the whole history
     * @return for each slot the number up to which invalidations are not known any more, or 0
     */
    long[] send(SlotSet slots, SlotSet asked) throws IOException {
        long[] floors = new long[Slots.COUNT];
        if (slots.isEmpty()) {
            return floors;
        }
        List<SlotSet> partitions = asked.isEmpty() ? List.of(slots) : Topics.byPartition(asked, topic.partitions());
        OwnTopic.Batch batch = topic.batch();
        for (SlotSet partition : partitions) {
            batch.send(partition.first(), Event.Retold.BEGINNING);
        }
        SlotMap map = nodes.slots();
        Reading reading = sendTags(map.primaries(), partitions, batch);
        for (Node primary : map.primaries()) {
            SlotSet own = slots.within(map.hashSlotsOf(primary, KeyShare.DB));
            long floor = reading.floorOf(primary);
            own.stream().forEach(slot -> floors[slot] = Math.max(floors[slot], floor));
            KeyScope scope = KeyScope.of(SlotSet.of(map.slotsOf(primary)), map.homes());
            sendPatterns(reading.patterns.getOrDefault(primary, List.of()), own, scope, batch);
        }
        batch.await();
        return floors;
    }

    private Reading sendTags(List<Node> primaries, List<SlotSet> partitions, OwnTopic.Batch batch) throws IOException {
        Reading reading = new Reading();
        List<Event.Tag> waiting = new ArrayList<>();
        for (int part = 0; part < TagHistory.PARTS; part++) {
            waiting.addAll(reading.read(part, primaries));
            while (waiting.size() >= (part == TagHistory.PARTS - 1 ? 1 : TAGS_AT_ONCE)) {
                List<Event.Tag> next = waiting.subList(Math.max(0, waiting.size() - TAGS_AT_ONCE), waiting.size());
                Event.Retold event = new Event.Retold(List.copyOf(next));
                next.clear();
                for (SlotSet partition : partitions) {
                    batch.send(partition.first(), event);
                    traffic.told();
                    rate.take(2L * Long.BYTES * event.tags().size());
                }
            }
        }
        return reading;
    }

    private void sendPatterns(List<RespValue> pairs, SlotSet slots, KeyScope scope, OwnTopic.Batch batch)
            throws IOException {
        for (SlotSet partition : Topics.byPartition(slots, topic.partitions())) {
            for (int i = 0; i + 1 < pairs.size(); i += 2) {
                byte[] pattern = Objects.requireNonNullElse(pairs.get(i).bytes(), new byte[0]);
                batch.send(
                        partition.first(),
                        new Event.Match(pattern, pairs.get(i + 1).integer(), partition, true, scope));
                traffic.told();
            }
        }
    }
}
