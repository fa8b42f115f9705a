package dev.torc.relay;

import dev.torc.store.hashing.SlotSet;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The publishers of the shards that this relay tells, and where their progress goes. */
final class Publishers implements ShardAssignment.Work, ShardChanges.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Publishers.class);
    private static final long PATIENCE_MS = 10_000;

    private final Map<String, ShardPublisher> byShard = new ConcurrentHashMap<>();
    private final Home home;
    private final OwnTopic topic;
    private final Traffic traffic;
    private final ClockSender clock;
    private final AntiEntropyRepair repair;
    private final SavedProgress saved;

    Publishers(
            Home home,
            OwnTopic topic,
            Traffic traffic,
            ClockSender clock,
            AntiEntropyRepair repair,
            SavedProgress saved) {
        this.home = home;
        this.topic = topic;
        this.traffic = traffic;
        this.clock = clock;
        this.repair = repair;
        this.saved = saved;
    }

    Set<String> shards() {
        return byShard.keySet();
    }

    /** @throws IOException if a publisher has ended by an error */
    void checkWorking() throws IOException {
        for (Worker publisher : byShard.values()) {
            publisher.checkWorking();
        }
    }

    @Override
    public void begin(String shard, @Nullable Node primary, ShardProgress start, boolean isFounding) {
        ConnectedNodes nodes = new ConnectedNodes(home, PATIENCE_MS);
        ShardChanges changes = new ShardChanges(shard, start, isFounding, nodes, topic, traffic, this, Worker::nowMs);
        ShardPublisher publisher = new ShardPublisher(shard, nodes, changes);
        publisher.primary(primary);
        byShard.put(shard, publisher);
        clock.reached(shard, 0, Set.of()); // a shard that has left holds up the region's time too
        publisher.start();
        LOG.info("Publishing shard {} to other regions from position {}", shard, start.position());
    }

    @Override
    public boolean goOn(String shard, @Nullable Node primary) {
        ShardPublisher publisher = byShard.get(shard);
        if (publisher == null) {
            return false;
        }
        publisher.primary(primary);
        return primary != null || !publisher.isDone();
    }

    @Override
    public void end(String shard) {
        ShardPublisher publisher = byShard.remove(shard);
        if (publisher != null) {
            publisher.close();
        }
        clock.forget(shard);
    }

    @Override
    public void reached(String shard, long timeMs, Set<String> shards) {
        clock.reached(shard, timeMs, shards);
    }

    @Override
    public void save(String shard, ShardProgress progress) {
        saved.save(shard, progress);
    }

    @Override
    public void forgetting(String shard, SlotSet slots, String reason) {
        LOG.warn("Other regions will invalidate {} of shard {}. {}", Plural.of(slots.count(), "slot"), shard, reason);
    }

    @Override
    public void fetching(String shard, String region) {
        LOG.warn(
                "Shard {} has lost writes that {} may have. It counts as behind until it has that region's replicated"
                        + " keys again",
                shard,
                region);
    }

    @Override
    public void resend(SlotSet slots, boolean withHistory) {
        repair.resend(slots, withHistory);
    }

    @Override
    public boolean hasResent() {
        return repair.hasResent();
    }
}
