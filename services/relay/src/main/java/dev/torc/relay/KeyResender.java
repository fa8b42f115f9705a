package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.RateLimit;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;

/** Sends all replicated keys of some slots, for regions that may have missed changes of them. For one thread. */
record KeyResender(Nodes nodes, OwnTopic topic, RateLimit rate, Traffic traffic) {
    /** Fingerprints in one event, which then has 64 KB. */
    static final int LISTED_MAX = 8_000;

    private static final int PAGES_AT_ONCE = 64;

    /**
     * Sends the keys, and waits until Kafka has them.
     *
     * @param floors for each slot the number up to which {@link InvalidationResender} has not known the invalidations,
     *     or 0. The tagged values that live here are then listed behind the keys
     */
    void send(SlotSet slots, IntToLongFunction floors) throws IOException {
        if (slots.isEmpty()) {
            return;
        }
        List<Integer> all = slots.stream().boxed().toList();
        OwnTopic.Batch batch = topic.batch();
        for (int first = 0; first < all.size(); first += PAGES_AT_ONCE) {
            List<Integer> some = all.subList(first, Math.min(all.size(), first + PAGES_AT_ONCE));
            Map<Integer, LongStream.Builder> tagged = new HashMap<>();
            some.stream()
                    .filter(slot -> floors.applyAsLong(slot) > 0)
                    .forEach(slot -> tagged.put(slot, LongStream.builder()));
            sendKeys(some, tagged, batch);
            sendLists(tagged, floors, batch);
        }
        new KeyEvents(nodes, topic, traffic).await(batch);
    }

    /** @param tagged gets the fingerprints of the tagged values in its slots */
    private void sendKeys(List<Integer> slots, Map<Integer, LongStream.Builder> tagged, OwnTopic.Batch batch)
            throws IOException {
        Deque<Page> pages = new ArrayDeque<>();
        for (KeyShare share : KeyShare.of(nodes.slots())) {
            slots.forEach(slot -> pages.add(new Page(share, slot, "0")));
        }
        while (!pages.isEmpty()) {
            List<Page> asked = List.copyOf(pages);
            pages.clear();
            long[] bytes = new long[1];
            List<ClusterClient.Request> requests = asked.stream()
                    .map(page -> page.request(tagged.containsKey(page.slot)))
                    .toList();
            nodes.call(requests, (index, reply) -> {
                int slot = asked.get(index).slot();
                LongStream.Builder fingerprints = tagged.get(slot);
                String cursor = reply.orThrow().item(0).text();
                if (!cursor.equals("0")) {
                    pages.add(new Page(asked.get(index).share, slot, cursor));
                }
                bytes[0] += sendPairs(slot, reply.item(1).items(), batch);
                if (fingerprints != null) {
                    for (RespValue fingerprint : reply.item(2).items()) {
                        fingerprints.add(fingerprint.integer());
                    }
                }
            });
            rate.take(bytes[0]);
        }
    }

    private record Page(KeyShare share, int slot, String cursor) {
        ClusterClient.Request request(boolean wantsTagged) {
            return wantsTagged
                    ? share.request(slot, "REGION", "EVENTS", slot, cursor, "TAGGED")
                    : share.request(slot, "REGION", "EVENTS", slot, cursor);
        }
    }

    /** Sends pairs of a key and its state. Returns their bytes. */
    private long sendPairs(int slot, List<RespValue> events, OwnTopic.Batch batch) throws IOException {
        long bytes = 0;
        for (int i = 0; i + 1 < events.size(); i += 2) {
            byte[] key = events.get(i).bytes();
            byte[] state = events.get(i + 1).bytes();
            if (key != null && state != null) {
                batch.send(slot, new Event.Key(key, state));
                traffic.told();
                bytes += key.length + state.length;
            }
        }
        return bytes;
    }

    /** Slots share a list as long as it is short. */
    private void sendLists(Map<Integer, LongStream.Builder> tagged, IntToLongFunction floors, OwnTopic.Batch batch)
            throws IOException {
        int partitions = topic.partitions();
        BitSet slots = new BitSet();
        long[] shared = {};
        for (int slot : tagged.keySet().stream().sorted().toList()) {
            long[] own = tagged.getOrDefault(slot, LongStream.builder()).build().toArray();
            int first = slots.nextSetBit(0);
            if (first >= 0
                    && (shared.length + own.length > LISTED_MAX
                            || floors.applyAsLong(slot) != floors.applyAsLong(first)
                            || slot > Topics.lastOfPartition(first, partitions))) {
                sendList(SlotSet.of(slots), floors.applyAsLong(first), shared, batch);
                slots = new BitSet();
                shared = new long[0];
            }
            slots.set(slot);
            shared =
                    LongStream.concat(Arrays.stream(shared), Arrays.stream(own)).toArray();
        }
        if (!slots.isEmpty()) {
            sendList(SlotSet.of(slots), floors.applyAsLong(slots.nextSetBit(0)), shared, batch);
        }
    }

    /** A long list comes in pieces, each of which speaks of a range of fingerprints. */
    private void sendList(SlotSet slots, long floor, long[] fingerprints, OwnTopic.Batch batch) throws IOException {
        long[] sorted = Arrays.stream(fingerprints).sorted().distinct().toArray();
        int from = 0;
        do {
            int to = Math.min(sorted.length, from + LISTED_MAX);
            ByteBuffer list = ByteBuffer.allocate((2 + to - from) * Long.BYTES);
            list.asLongBuffer()
                    .put(from == 0 ? Long.MIN_VALUE : sorted[from])
                    .put(to == sorted.length ? Long.MAX_VALUE : sorted[to] - 1)
                    .put(sorted, from, to - from);
            batch.send(slots.first(), new Event.Living(floor, slots, list.array()));
            from = to;
        } while (from < sorted.length);
    }
}
