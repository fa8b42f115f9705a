package dev.torc.relay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** One source's events in memory, for one receiver at a time. */
final class MemoryLog implements EventLog {
    private static final class Stored {
        private final List<Event> events = new ArrayList<>();
        private long start;
        private long committed;
        private boolean isMarked;
    }

    private final String source;
    private final SortedMap<Partition, Stored> partitions = new TreeMap<>();

    /** The next offset of each partition that is being read. */
    private final SortedMap<Partition, Long> positions = new TreeMap<>();

    private int generation;
    private boolean isDown;

    MemoryLog(String source, int count) {
        this.source = source;
        growTo(count);
    }

    void growTo(int count) {
        for (int number = 0; number < count; number++) {
            partitions.putIfAbsent(new Partition(source, number), new Stored());
        }
    }

    /** Deletes the log, and makes another one. */
    void replace(int count) {
        generation++;
        partitions.clear();
        positions.clear();
        growTo(count);
    }

    int count() {
        return partitions.size();
    }

    void append(int partition, Event event) {
        partitions.get(new Partition(source, partition)).events.add(event);
    }

    /** Drops all events that a partition has now. */
    void drop(int partition) {
        Stored stored = partitions.get(new Partition(source, partition));
        stored.start = stored.events.size();
    }

    /** Commits the end of each partition, as a relay without marks does. */
    void commitAllUnmarked() {
        partitions.forEach((partition, stored) -> commit(Map.of(partition, (long) stored.events.size()), false));
    }

    void forgetCommits() {
        partitions.keySet().forEach(partition -> commit(Map.of(partition, 0L), false));
    }

    long committed(int partition) {
        return partitions.get(new Partition(source, partition)).committed;
    }

    void down(boolean on) {
        isDown = on;
    }

    @Override
    public Set<Partition> share() {
        return partitions.keySet();
    }

    @Override
    public boolean awaitsSeek() {
        return positions.size() < partitions.size();
    }

    @Override
    public Map<Partition, Extent> extents() throws IOException {
        if (isDown) {
            throw new IOException("no leader");
        }
        Map<Partition, Extent> extents = new HashMap<>();
        partitions.forEach((partition, stored) -> extents.put(
                partition,
                new Extent(
                        "log" + generation,
                        count(),
                        stored.start,
                        stored.events.size(),
                        stored.committed,
                        stored.isMarked)));
        return extents;
    }

    @Override
    public void seek(Partition partition, long offset) {
        positions.put(partition, offset);
    }

    @Override
    public void pause() {
        positions.clear();
    }

    @Override
    public List<Entry> poll() {
        List<Entry> entries = new ArrayList<>();
        if (!isDown) {
            positions.entrySet().removeIf(at -> at.getValue() < partitions.get(at.getKey()).start);
            positions.replaceAll((partition, from) -> {
                List<Event> events = partitions.get(partition).events;
                for (long offset = from; offset < events.size(); offset++) {
                    entries.add(new Entry(partition, offset, events.get((int) offset)));
                }
                return (long) events.size();
            });
        }
        return entries;
    }

    @Override
    public void commit(Map<Partition, Long> offsets) {
        commit(offsets, true);
    }

    private void commit(Map<Partition, Long> offsets, boolean isMarked) {
        offsets.forEach((partition, offset) -> {
            partitions.get(partition).committed = offset;
            partitions.get(partition).isMarked = isMarked;
        });
    }
}
