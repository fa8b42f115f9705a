package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** A region's relay: its real {@link Receiver} and {@link ShardChanges}, without their threads. */
final class SimulatedRelay implements ShardChanges.Listener, Receiver.Mending {
    private final SimulatedCluster cluster;
    private final SimulatedTopic topic;
    private final SimulatedTopic.Reader reader;
    private final Set<Integer> usedSlots;
    private final LongSupplier clockMs;
    private final Traffic traffic = new Traffic();

    /** What Kafka keeps for the next relay. */
    private final Map<String, ShardProgress> saved = new HashMap<>();

    private final Map<String, Long> times = new HashMap<>();
    private final List<ShardChanges> shards = new ArrayList<>();
    private final Set<String> forgetting = new HashSet<>();
    private Receiver receiver;
    private SlotSet owed = SlotSet.NONE;

    /** The slots whose replicated keys other regions have asked for. */
    private SlotSet asked = SlotSet.NONE;

    private String lastProblem = "none";

    /** @param usedSlots the slots that may have keys. Mending passes over the others */
    SimulatedRelay(
            SimulatedCluster cluster,
            SimulatedTopic topic,
            SimulatedTopic.Reader reader,
            Set<Integer> usedSlots,
            LongSupplier clockMs) {
        this.cluster = cluster;
        this.topic = topic;
        this.reader = reader;
        this.usedSlots = usedSlots;
        this.clockMs = clockMs;
        restart(false);
    }

    /** The relay is killed, and another one begins with what Kafka has. */
    void restart(boolean isLate) {
        if (isLate) {
            reader.forgetCommits();
        }
        reader.pause();
        receiver = new Receiver(cluster.name, reader, cluster, this, traffic, clockMs);
        owed = SlotSet.NONE;
        asked = SlotSet.NONE;
        shards.clear();
        for (int shard = 0; shard < SimulatedCluster.SHARDS; shard++) {
            String name = SimulatedCluster.shardName(shard);
            times.put(name, 0L);
            ShardProgress start = saved.getOrDefault(name, ShardProgress.NONE);
            shards.add(new ShardChanges(name, start, saved.isEmpty(), cluster, topic, traffic, this, clockMs));
        }
    }

    /** Lets one of its parts do some work. */
    void step(RandomGenerator random) {
        try {
            int part = random.nextInt(6);
            if (part < SimulatedCluster.SHARDS) {
                tell(part);
            } else if (part == 2) {
                topic.toAll(new Event.Clock(topic.partitions(), Map.copyOf(times), receiver.heard()));
                sendOwed();
                answer();
            } else {
                receiver.step();
            }
        } catch (IOException e) {
            lastProblem = e.toString(); // the next step tries again
        }
    }

    private void tell(int shard) throws IOException {
        String name = SimulatedCluster.shardName(shard);
        shards.get(shard).step(cluster.address(shard));
        // The pauses between the steps that forget slots would make a life long.
        for (int i = 0; forgetting.contains(name) && i < 260; i++) {
            shards.get(shard).step(cluster.address(shard));
        }
        forgetting.remove(name);
    }

    private void sendOwed() throws IOException {
        sendEvents(owed);
        owed = SlotSet.NONE;
    }

    /** Sends the keys that were asked for, and digests behind them. Nobody compares these. */
    private void answer() throws IOException {
        sendEvents(asked);
        List<Event.Digests> ends = new ArrayList<>();
        for (SlotSet slots : Topics.byPartition(asked, topic.partitions())) {
            slots.forEachRange(
                    (first, last) -> ends.add(new Event.Digests(0, first, Collections.nCopies(last - first + 1, "0"))));
        }
        ask(ends);
        asked = SlotSet.NONE;
    }

    private void sendEvents(SlotSet slots) throws IOException {
        OwnTopic.Batch batch = topic.batch();
        List<ClusterClient.Request> requests = usedSlots.stream()
                .filter(slots::contains)
                .map(slot -> new ClusterClient.Request(slot, NodeClient.words("REGION", "EVENTS", slot, 0)))
                .toList();
        if (slots.isEmpty()) {
            return;
        }
        cluster.call(requests, (index, reply) -> {
            List<RespValue> events = reply.item(1).items();
            for (int i = 0; i < events.size(); i += 2) {
                batch.send(
                        requests.get(index).slot(),
                        new Event.Key(events.get(i).bytes(), events.get(i + 1).bytes()));
            }
        });
        batch.await();
    }

    @Override
    public String toString() {
        return "told up to " + times + ", heard up to " + receiver.heard() + ", last problem: " + lastProblem
                + ", last refusal: " + cluster.lastRefusal;
    }

    @Override
    public void reached(String shard, long timeMs, Set<String> known) {
        times.put(shard, timeMs);
    }

    @Override
    public void save(String shard, ShardProgress progress) {
        saved.put(shard, progress);
    }

    @Override
    public void forgetting(String shard, SlotSet slots, String reason) {
        forgetting.add(shard);
    }

    @Override
    public void fetching(String shard, String region) {}

    @Override
    public void resend(SlotSet slots) {
        owed = owed.with(slots);
    }

    @Override
    public boolean hasResent() {
        return owed.isEmpty();
    }

    @Override
    public void ask(List<Event.Digests> questions) throws IOException {
        for (Event.Digests question : questions) {
            topic.batch().send(question.firstSlot(), question);
        }
    }

    @Override
    public void compare(Event.Digests digests) {
        if (digests.rounds() == Event.ROUNDS) {
            int first = digests.firstSlot();
            asked = asked.with(SlotSet.range(first, first + digests.digests().size() - 1));
        }
    }
}
