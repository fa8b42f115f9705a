package dev.torc.relay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the events of all other regions to the own cluster, and notes in each shard how far it has heard. It has no
 * thread, socket or clock of its own: somebody calls {@link #step} again and again.
 *
 * <p><b>The rule.</b> A shard's marks never pass an event that its data lacks. The marks lie in the shard's journal,
 * behind the events, so they are the truth after every restart, failover and slot move. The receiver only runs ahead of
 * them for a moment, and a shard's token tells whether it has kept everything meanwhile.
 *
 * <p><b>The cure for every failure</b> is to begin anew: read the marks, and read the log from the lowest one. A shard
 * gets only the keys' events that it lacks.
 */
final class Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);

    /** Time between two writes of the marks. */
    static final long STORE_MS = 200;

    /** Time between two tries of what has failed. */
    static final long RETRY_MS = 1_000;

    /** The relay's part that sends and compares replicated keys. */
    interface Mending {
        /** Sends digests to all other regions. They answer with the keys that differ, and with their own digests. */
        void ask(List<Event.Digests> questions) throws IOException;

        /** Compares another region's digests with those here, later. */
        void compare(Event.Digests digests);
    }

    private final String own;
    private final EventLog log;
    private final Nodes nodes;
    private final Mending mending;
    private final Delivery delivery;
    private final Traffic traffic;
    private final LongSupplier clockMs;
    private final LongSupplier wallMs;
    private final Map<String, Long> heard = new ConcurrentHashMap<>();
    private SortedMap<String, SourceReader> sources = new TreeMap<>();
    private int partitions;
    private long storeAtMs;
    private long retryAtMs;
    private long beginAtMs;
    private boolean isFailing;

    /**
     * @param own name of the own region
     * @param clockMs never goes back, and begins anywhere
     * @param wallMs Unix time
     */
    Receiver(
            String own,
            EventLog log,
            Nodes nodes,
            Mending mending,
            Traffic traffic,
            LongSupplier clockMs,
            LongSupplier wallMs) {
        this.own = own;
        this.log = log;
        this.nodes = nodes;
        this.mending = mending;
        this.delivery = new Delivery(nodes, traffic);
        this.traffic = traffic;
        this.clockMs = clockMs;
        this.wallMs = wallMs;
        this.storeAtMs = clockMs.getAsLong();
        this.retryAtMs = storeAtMs;
        this.beginAtMs = storeAtMs;
    }

    /** Returns up to when this region has everything from each other one, in Unix milliseconds there. Any thread. */
    Map<String, Long> heard() {
        return Map.copyOf(heard);
    }

    /** Does the next piece of work. */
    void step() {
        try {
            List<EventLog.Entry> entries = log.poll();
            if (!log.awaitsSeek() && log.share().size() == partitions) {
                apply(entries);
                doWhatIsDue();
                return;
            }
            log.pause(); // the entries are dropped, so no partition may go on
            if (clockMs.getAsLong() >= beginAtMs) {
                begin();
            }
        } catch (ReceivingShard.ChangedException e) {
            LOG.debug("Reading events again from the source offsets: {}", e.getMessage());
            log.pause();
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("Events from other regions are stalled: {}", e.getMessage());
                isFailing = true;
            }
            log.pause();
            beginAtMs = clockMs.getAsLong() + RETRY_MS / 2;
        }
    }

    /** Stores the marks as far as the shards take them, so that the next reader repeats little. */
    void finish() {
        for (SourceReader source : sources.values()) {
            try {
                source.store();
                if (!log.awaitsSeek() && log.share().size() == partitions) {
                    source.commit(log);
                }
            } catch (IOException e) {
                LOG.debug("Some events will come again: {}", e.getMessage());
            }
        }
    }

    private void begin() throws IOException {
        finish();
        SortedMap<String, SortedMap<EventLog.Partition, EventLog.Extent>> extents = new TreeMap<>();
        log.extents()
                .forEach((partition, extent) -> extents.computeIfAbsent(partition.source(), _ -> new TreeMap<>())
                        .put(partition, extent));
        SortedMap<String, SourceReader> next = new TreeMap<>();
        for (Map.Entry<String, SortedMap<EventLog.Partition, EventLog.Extent>> source : extents.entrySet()) {
            String name = source.getKey();
            next.put(name, new SourceReader(name, nodes, delivery, source.getValue(), sources.get(name)));
        }
        sources = next;
        partitions = log.share().size();
        sources.values().forEach(source -> source.seek(log));
    }

    private PartitionReader reader(EventLog.Entry entry) {
        return source(entry).reader(entry.partition());
    }

    private SourceReader source(EventLog.Entry entry) {
        return Objects.requireNonNull(sources.get(entry.partition().source()));
    }

    /** Returns an entry, without its event if that is a clock which cannot be right. */
    private EventLog.Entry checked(EventLog.Entry entry) throws IOException {
        if (entry.event() instanceof Event.Clock clock
                && reader(entry).fault(clock, entry.offset(), wallMs.getAsLong()) instanceof String fault) {
            traffic.refused(fault);
            return new EventLog.Entry(entry.partition(), entry.offset(), null);
        }
        return entry;
    }

    private void apply(List<EventLog.Entry> polled) throws IOException {
        List<EventLog.Entry> entries = new ArrayList<>();
        for (EventLog.Entry entry : polled) {
            entries.add(checked(entry));
        }
        List<EventLog.Entry> needed = new ArrayList<>();
        int[] indexes = new int[entries.size()];
        for (int i = 0; i < indexes.length; i++) {
            EventLog.Entry entry = entries.get(i);
            indexes[i] = -1;
            if (reader(entry).needed(entry) instanceof Event lacked) {
                indexes[i] = needed.size();
                needed.add(new EventLog.Entry(entry.partition(), entry.offset(), lacked));
            }
        }
        Map<Integer, String> refusals = delivery.apply(needed);
        for (int i = 0; i < indexes.length; i++) {
            EventLog.Entry entry = entries.get(i);
            if (entry.event() instanceof Event.Clock clock) {
                source(entry).confirmed(clock.heard().getOrDefault(own, 0L));
            } else if (entry.event() instanceof Event.Digests digests
                    && reader(entry).isNew(entry)) {
                mending.compare(digests);
            }
            reader(entry).pass(entry, refusals.get(indexes[i]));
        }
    }

    private void doWhatIsDue() throws IOException {
        if (clockMs.getAsLong() >= storeAtMs) {
            for (Map.Entry<String, SourceReader> source : sources.entrySet()) {
                source.getValue().store();
                source.getValue().commit(log);
                heard.put(source.getKey(), source.getValue().confirm());
                source.getValue().askForMending(mending, clockMs.getAsLong());
            }
            storeAtMs = clockMs.getAsLong() + STORE_MS;
            if (isFailing) {
                LOG.info("Events from other regions have resumed");
                isFailing = false;
            }
        }
        if (clockMs.getAsLong() >= retryAtMs) {
            for (SourceReader source : sources.values()) {
                if (source.retry()) {
                    log.pause();
                }
            }
            retryAtMs = clockMs.getAsLong() + RETRY_MS;
        }
    }
}
