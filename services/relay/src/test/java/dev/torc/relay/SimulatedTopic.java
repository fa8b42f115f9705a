package dev.torc.relay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A region's topic in Kafka. Its partitions reach a reader at different speeds. */
final class SimulatedTopic implements OwnTopic {
    private final List<List<Event>> partitions = new ArrayList<>();

    /** The offset of the oldest event in the partitions that have dropped some. */
    private final Map<Integer, Integer> starts = new HashMap<>();

    boolean isDown;

    SimulatedTopic(int count) {
        growTo(count);
    }

    void growTo(int count) {
        while (partitions.size() < count) {
            partitions.add(new ArrayList<>());
        }
    }

    @Override
    public int partitions() {
        return partitions.size();
    }

    /** Drops all events of a partition, as Kafka does after some days. */
    void drop(int partition) {
        starts.put(partition, partitions.get(partition).size());
    }

    void toAll(Event event) {
        if (!isDown) {
            partitions.forEach(events -> events.add(event));
        }
    }

    @Override
    public Batch batch() {
        return new Batch() {
            @Override
            public void send(int slot, Event event) throws IOException {
                if (isDown) {
                    throw new IOException("no leader");
                }
                partitions.get(Topics.partition(slot, partitions())).add(event);
            }

            @Override
            public List<byte[]> await() throws IOException {
                if (isDown) {
                    throw new IOException("no leader");
                }
                return List.of();
            }
        };
    }

    /** The topics of all other regions, as one region's relay reads them. */
    static final class Reader implements EventLog {
        private final SortedMap<String, SimulatedTopic> topics;
        private final RandomGenerator random;
        private final SortedMap<Partition, Long> positions = new TreeMap<>();
        private final Map<Partition, Long> committed = new HashMap<>();
        private final SortedMap<Partition, List<Event>> share = new TreeMap<>();

        Reader(SortedMap<String, SimulatedTopic> topics, RandomGenerator random) {
            this.topics = topics;
            this.random = random;
        }

        /** Kafka does this when a group has been away for a week. */
        void forgetCommits() {
            committed.clear();
        }

        @Override
        public Set<Partition> share() {
            return share.keySet();
        }

        @Override
        public boolean awaitsSeek() {
            return positions.size() < share.size();
        }

        @Override
        public Map<Partition, Extent> extents() {
            Map<Partition, Extent> extents = new HashMap<>();
            share.forEach((partition, events) -> extents.put(
                    partition,
                    new Extent(
                            "log",
                            topics.get(partition.source()).partitions(),
                            start(partition),
                            events.size(),
                            committed.getOrDefault(partition, 0L),
                            committed.containsKey(partition))));
            return extents;
        }

        private int start(Partition partition) {
            return topics.get(partition.source()).starts.getOrDefault(partition.number(), 0);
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
            topics.forEach((source, topic) -> {
                for (int number = 0; number < topic.partitions(); number++) {
                    share.putIfAbsent(new Partition(source, number), topic.partitions.get(number));
                }
            });
            List<Entry> entries = new ArrayList<>();
            positions.entrySet().removeIf(at -> at.getValue() < start(at.getKey()));
            positions.replaceAll((partition, from) -> {
                List<Event> events = share.get(partition);
                boolean isLate = topics.get(partition.source()).isDown || random.nextInt(3) == 0;
                long to = isLate ? from : Math.min(events.size(), from + 1 + random.nextInt(200));
                for (long offset = from; offset < to; offset++) {
                    entries.add(new Entry(partition, offset, events.get((int) offset)));
                }
                return to;
            });
            return entries;
        }

        @Override
        public void commit(Map<Partition, Long> offsets) {
            committed.putAll(offsets);
        }
    }
}
