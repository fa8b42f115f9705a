package dev.torc.relay;

import dev.torc.nodes.RateLimit;
import dev.torc.relay.Event.Digests.Scope;
import dev.torc.store.hashing.SlotSet;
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

/** A region's relay: its real parts that decide, without their threads. */
final class SimulatedRelay implements ShardChanges.Listener, Receiver.Mending {
    private final SimulatedCluster cluster;
    private final SimulatedTopic topic;
    private final SimulatedTopic.Reader reader;
    private final InvalidationResender invalidationResender;
    private final KeyResender keyResender;
    private final LongSupplier clockMs;
    private final Traffic traffic = new Traffic();

    /** What Kafka keeps for the next relay. */
    private final Map<String, ShardProgress> saved = new HashMap<>();

    private final Map<String, Long> times = new HashMap<>();
    private final List<ShardChanges> shards = new ArrayList<>();
    private final Set<String> forgetting = new HashSet<>();
    private Receiver receiver;
    private SlotSet owed = SlotSet.NONE;
    private SlotSet owedHistory = SlotSet.NONE;

    /** The slots whose replicated keys other regions have asked for. */
    private SlotSet asked = SlotSet.NONE;

    private SlotSet askedHistory = SlotSet.NONE;

    /** Counts the gaps whose slots the other regions have forgotten. */
    private long gaps;

    private String lastProblem = "none";

    SimulatedRelay(SimulatedCluster cluster, SimulatedTopic topic, SimulatedTopic.Reader reader, LongSupplier clockMs) {
        this.cluster = cluster;
        this.topic = topic;
        this.reader = reader;
        this.invalidationResender = new InvalidationResender(cluster, topic, new RateLimit(0), traffic);
        this.keyResender = new KeyResender(cluster, topic, new RateLimit(0), traffic);
        this.clockMs = clockMs;
        restart(false);
    }

    /** The relay is killed, and another one begins with what Kafka has. */
    void restart(boolean isLate) {
        if (isLate) {
            reader.forgetCommits();
        }
        reader.pause();
        receiver = new Receiver(cluster.name, reader, cluster, this, traffic, clockMs, clockMs);
        owed = SlotSet.NONE;
        owedHistory = SlotSet.NONE;
        asked = SlotSet.NONE;
        askedHistory = SlotSet.NONE;
        shards.clear();
        forgetting.clear();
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
        long gapsBefore = gaps;
        // The pauses between the steps that forget slots would make a life long.
        do {
            shards.get(shard).step(cluster.address(shard));
        } while (forgetting.contains(name) && gaps == gapsBefore);
        forgetting.remove(name);
    }

    private void sendOwed() throws IOException {
        long[] floors = invalidationResender.send(owedHistory, SlotSet.NONE);
        keyResender.send(owed, slot -> floors[slot]);
        owed = SlotSet.NONE;
        owedHistory = SlotSet.NONE;
    }

    /** Sends what was asked for, and digests behind it. Nobody compares these. */
    private void answer() throws IOException {
        long[] floors = invalidationResender.send(askedHistory, askedHistory);
        keyResender.send(asked, slot -> floors[slot]);
        ask(ends(askedHistory, Scope.HISTORY));
        ask(ends(asked.without(askedHistory), Scope.KEYS));
        asked = SlotSet.NONE;
        askedHistory = SlotSet.NONE;
    }

    private List<Event.Digests> ends(SlotSet answered, Scope scope) {
        List<Event.Digests> ends = new ArrayList<>();
        for (SlotSet slots : Topics.byPartition(answered, topic.partitions())) {
            slots.forEachRange((first, last) ->
                    ends.add(new Event.Digests(0, first, Collections.nCopies(last - first + 1, "0"), scope)));
        }
        return ends;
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
    public void resend(SlotSet slots, boolean withHistory) {
        owedHistory = withHistory ? owedHistory.with(slots) : owedHistory;
        owed = owed.with(slots);
        gaps++;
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
            asked = asked.with(digests.slots());
            askedHistory = digests.scope() == Scope.HISTORY ? askedHistory.with(digests.slots()) : askedHistory;
        }
    }
}
