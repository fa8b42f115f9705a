package dev.torc.client.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the region that gets all calls. When the region in use is lost, that is the first one that answers. An
 * earlier region of the list gets the calls back once it has caught up.
 */
public final class Regions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Regions.class);
    private static final int LOOKS_PER_TIMEOUT = 5;

    private final List<Discovery> all;
    private final Duration timeout;
    private volatile Discovery current;

    /**
     * @param all the regions, the nearest first
     * @param timeout time without an answer after which a region is lost
     */
    public Regions(List<Discovery> all, Duration timeout) {
        this.all = List.copyOf(all);
        this.timeout = timeout;
        this.current = all.get(0);
    }

    /**
     * Begins to watch the regions.
     *
     * @param changed runs after each change of the region in use
     */
    public void watch(Runnable changed) {
        if (all.size() > 1) {
            long nanos = timeout.toNanos() / LOOKS_PER_TIMEOUT;
            all.get(0).timer().scheduleWithFixedDelay(() -> choose(changed), nanos, nanos, TimeUnit.NANOSECONDS);
        }
    }

    Discovery current() {
        return current;
    }

    private void choose(Runnable changed) {
        Discovery used = current;
        boolean isLost = used.health().isLost();
        for (Discovery other : isLost ? all : all.subList(0, all.indexOf(used))) {
            RegionHealth health = other.health();
            if (isLost ? health.answers() : health.isBack(used.health().name())) {
                LOG.warn("Switched to the region of {}: {}", other, isLost ? used + " is lost" : "it is back");
                current = other;
                changed.run();
                return;
            }
            other.lookSoon();
        }
    }

    @Override
    public void close() {
        all.forEach(Discovery::close);
    }
}
