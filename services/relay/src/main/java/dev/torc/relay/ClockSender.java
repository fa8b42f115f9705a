package dev.torc.relay;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other regions four times a second up to when they have everything from here, behind the events that this is
 * about.
 */
final class ClockSender extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(ClockSender.class);
    private static final long PAUSE_MS = 250;

    private record Reached(long timeMs, Set<String> shards) {}

    private final EventSender sender;
    private final Supplier<Set<String>> shards;
    private final Supplier<Map<String, Long>> heard;
    private final Map<String, Reached> reached = new ConcurrentHashMap<>();

    /**
     * @param shards names of all shards of the region
     * @param heard up to when this region has everything from others
     */
    ClockSender(EventSender sender, Supplier<Set<String>> shards, Supplier<Map<String, Long>> heard) {
        super(Thread.ofVirtual().name("clock"));
        this.sender = sender;
        this.shards = shards;
        this.heard = heard;
    }

    /**
     * Called when all that the shard wrote before this time is in Kafka.
     *
     * @param known the shards that its primary knew then. One of them may have got its slots just now
     */
    void reached(String shard, long timeMs, Set<String> known) {
        reached.put(shard, new Reached(timeMs, known));
    }

    /** Another relay tells this shard from now on. */
    void forget(String shard) {
        reached.remove(shard);
    }

    @Override
    void run() {
        while (!isClosing()) {
            try {
                Thread.sleep(PAUSE_MS);
                Map<String, Long> times = new HashMap<>();
                shards.get().forEach(shard -> times.put(shard, 0L));
                reached.forEach((shard, now) -> {
                    now.shards.forEach(known -> times.putIfAbsent(known, 0L));
                    times.put(shard, now.timeMs);
                });
                if (times.values().stream().anyMatch(time -> time > 0)) {
                    sender.toAll(partitions -> new Event.Clock(partitions, times, heard.get()));
                }
            } catch (IOException e) {
                LOG.debug("A clock was not sent; the next one follows", e);
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
