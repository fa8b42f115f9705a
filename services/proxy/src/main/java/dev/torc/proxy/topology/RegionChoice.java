package dev.torc.proxy.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the topologies of several regions, and passes on that of the region in use. When that region is lost, the
 * first one that answers takes over. An earlier region of the list is used again once it has caught up.
 */
public final class RegionChoice implements TopologySource {
    private static final Logger LOG = LoggerFactory.getLogger(RegionChoice.class);
    private static final int LOOKS_PER_TIMEOUT = 5;

    private final List<TopologySource> sources = new ArrayList<>();
    private final List<RegionProbe> probes = new ArrayList<>();
    private final Map<Integer, Placement> placements = new ConcurrentHashMap<>();
    private final Consumer<Placement> listener;
    private final Thread thread;
    private volatile int used;

    /**
     * @param regions each begins to follow one region's topology; the nearest region comes first
     * @param timeoutMs time without an answer from any of its nodes after which a region is lost
     */
    public RegionChoice(
            List<Function<Consumer<Placement>, TopologySource>> regions,
            NodeLogin login,
            long timeoutMs,
            Consumer<Placement> listener) {
        this.listener = listener;
        for (Function<Consumer<Placement>, TopologySource> region : regions) {
            int index = sources.size();
            sources.add(region.apply(placement -> moved(index, placement)));
            placements.putIfAbsent(index, sources.getLast().first());
            probes.add(new RegionProbe(login, timeoutMs));
        }
        this.thread = Thread.ofVirtual().name("regions").start(() -> watch(timeoutMs / LOOKS_PER_TIMEOUT));
    }

    private synchronized void moved(int region, Placement placement) {
        placements.put(region, placement);
        if (region == used) {
            listener.accept(placement);
        }
    }

    private Placement placement(int region) {
        return Objects.requireNonNull(placements.get(region));
    }

    private void watch(long pauseMs) {
        try {
            while (true) {
                choose();
                Thread.sleep(pauseMs);
            }
        } catch (InterruptedException e) {
            LOG.debug("The regions are not watched any more");
        }
    }

    private void choose() throws InterruptedException {
        RegionProbe current = ask(used);
        boolean isLost = current.isLost();
        for (int i = 0; i < (isLost ? sources.size() : used); i++) {
            if (i != used && (isLost ? ask(i).answers() : ask(i).isBack(current))) {
                use(i, isLost ? "the region in use is lost" : "it is back");
                return;
            }
        }
    }

    private RegionProbe ask(int region) throws InterruptedException {
        RegionProbe probe = probes.get(region);
        probe.ask(placement(region));
        if (!probe.answers()) {
            sources.get(region).suspect();
        }
        return probe;
    }

    private synchronized void use(int region, String why) {
        if (Thread.currentThread().isInterrupted()) {
            return; // a reload has replaced this source
        }
        LOG.warn(
                "Switched to the region of {}: {}",
                placement(region).shards().getFirst().primary(),
                why);
        used = region;
        listener.accept(placement(region));
    }

    @Override
    public void suspect() {
        sources.get(used).suspect();
    }

    @Override
    public void refresh(NodeLogin nodeLogin, Consumer<Boolean> then) {
        sources.get(used).refresh(nodeLogin, then);
    }

    @Override
    public Placement first() {
        return placement(used);
    }

    @Override
    public boolean isKnown() {
        return sources.stream().anyMatch(TopologySource::isKnown);
    }

    @Override
    public void close() {
        synchronized (this) {
            thread.interrupt();
        }
        sources.forEach(TopologySource::close);
    }
}
