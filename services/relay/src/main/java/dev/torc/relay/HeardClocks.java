package dev.torc.relay;

import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Up to when this region has everything from each other one. A relay knows that only for the partitions it reads, so it
 * tells the nodes, which know all of them. It also tells them up to when other regions have everything from here.
 */
final class HeardClocks extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(HeardClocks.class);
    private static final long PAUSE_MS = 200;

    /** One partition of a region's events. */
    private static final class Partition {
        private final Map<String, Long> shards = new HashMap<>();
        private long timeMs;

        /** Returns up to when all of the region's shards are here; 0 while some have not been heard of. */
        long hear(Event.Clock clock) {
            shards.keySet().retainAll(clock.shards().keySet());
            clock.shards().forEach((shard, shardMs) -> shards.merge(shard, shardMs, Math::max));
            long first =
                    shards.values().stream().mapToLong(Long::longValue).min().orElse(0);
            timeMs = Math.max(timeMs, first);
            return timeMs;
        }
    }

    /** What is known of another region. Guarded by itself. */
    private static final class Region {
        private final Map<Integer, Partition> partitions = new HashMap<>();

        /** What the nodes are yet to be told: times by partition. */
        private final Map<Integer, Long> news = new HashMap<>();

        private int partitionCount;
        private long confirmedMs;
    }

    private final String own;
    private final AllPrimaries primaries;
    private final Map<String, Region> regions = new ConcurrentHashMap<>();
    private final Map<String, Long> heard = new ConcurrentHashMap<>();
    private boolean isFailing;

    /** @param own name of the own region */
    HeardClocks(String own, Home home) {
        super(Thread.ofVirtual().name("clocks"));
        this.own = own;
        this.primaries = new AllPrimaries(home);
    }

    /** Called when the cluster has all events ahead of a clock. */
    void heard(String region, int partition, Event.Clock clock) {
        Region from = regions.computeIfAbsent(region, _ -> new Region());
        synchronized (from) {
            from.partitionCount = clock.partitions();
            from.confirmedMs = Math.max(from.confirmedMs, clock.heard().getOrDefault(own, 0L));
            from.news.put(
                    partition,
                    from.partitions
                            .computeIfAbsent(partition, _ -> new Partition())
                            .hear(clock));
        }
    }

    /** Returns up to when this region has everything from each other one, in Unix milliseconds of that region. */
    Map<String, Long> heard() {
        return Map.copyOf(heard);
    }

    @Override
    void run() {
        try (AllPrimaries _ = primaries) {
            while (!isClosing()) {
                Thread.sleep(PAUSE_MS);
                try {
                    for (Map.Entry<String, Region> region : regions.entrySet()) {
                        tell(region.getKey(), region.getValue());
                    }
                    isFailing = false;
                } catch (IOException e) {
                    if (!isFailing && !isClosing()) {
                        LOG.warn("The cluster does not hear how old other regions' data is: {}", e.getMessage());
                        isFailing = true;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tells the nodes what is new. Each replies up to when it has everything from the region. */
    private void tell(String name, Region region) throws IOException {
        List<String> words = new ArrayList<>(List.of("REGION", "CLOCK", name));
        Map<Integer, Long> news;
        synchronized (region) {
            if (region.news.isEmpty()) {
                return;
            }
            news = Map.copyOf(region.news);
            words.add(Long.toString(region.confirmedMs));
            words.add(Integer.toString(region.partitionCount));
        }
        news.forEach((partition, timeMs) -> {
            words.add(Integer.toString(partition));
            words.add(Long.toString(timeMs));
        });
        long first = Long.MAX_VALUE;
        for (RespValue reply : primaries.call(words.toArray(String[]::new))) {
            first = Math.min(first, reply.integer());
        }
        heard.put(name, first);
        synchronized (region) {
            region.news.entrySet().removeIf(entry -> entry.getValue().equals(news.get(entry.getKey())));
        }
    }
}
