package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamCheck;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random changes of a stream and of Java's own collections; and the operations that it noted, done to a second one. */
class StreamModelTest {
    private static final int STEPS = 12_000;

    private final PageHeap pages = new PageHeap(1 << 30);
    private final Operations log = new Operations(pages);

    /** Nodes are so small that they are divided and joined all the time. */
    private final Collection rows = new Collection(new BufferSpace(pages), 7, new Sizes(3, 100, 4));

    private final Collection replica = new Collection(new BufferSpace(pages), 8);
    private final Stream stream = new Stream(pages);
    private final Group group = new Group(stream);

    private final TreeMap<StreamId, List<String>> entries = new TreeMap<>();
    private final TreeMap<String, ModelGroup> groups = new TreeMap<>();
    private StreamId last = StreamId.MIN;
    private StreamId deleted = StreamId.MIN;
    private long added;

    private static final class ModelGroup {
        StreamId delivered = StreamId.MIN;
        final TreeMap<String, TreeMap<StreamId, Long>> consumers = new TreeMap<>();

        /** The entries that were given back, the first one first. */
        final Set<StreamId> released = new LinkedHashSet<>();

        /** The pending entries that have a consumer, in the order of their deliveries; null without a claim queue. */
        @Nullable Set<StreamId> queue;
    }

    @AfterEach
    void free() {
        stream.close();
        pages.close();
    }

    private static String text(long address, int length) {
        return Memory.toLatin1(address, length);
    }

    @Large
    @ParameterizedTest
    @CsvSource({"1, 3", "2, 40", "3, 400", "4, 2000"})
    void streamsHaveWhatWasDoneToThem(long seed, int length) {
        SplittableRandom random = new SplittableRandom(seed);
        stream.open(rows.open(Kind.STREAM, log));
        replica.open(Kind.STREAM, null);
        stream.create();
        for (int i = 0; i < STEPS; i++) {
            change(random, length);
            if (i % 400 == 0 || i == STEPS - 1) {
                Operations.apply(replica, log.address(), (int) log.length());
                assertThat(Operations.areWellFormed(Kind.STREAM, log.address(), (int) log.length()))
                        .isTrue();
                log.clear();
                for (Collection each : List.of(replica, rows)) {
                    each.check();
                    assertThat(new StreamCheck().problem(each)).isEmpty();
                    stream.open(each);
                    compare();
                }
            }
        }
    }

    private void change(SplittableRandom random, int length) {
        int choice = random.nextInt(100);
        if (choice < 45) {
            add(random);
        } else if (choice < 50) {
            remove(random);
        } else if (choice < 55) {
            int n = Math.max(0, entries.size() - random.nextInt(length));
            stream.trim(n);
            for (int i = 0; i < n; i++) {
                entries.pollFirstEntry();
            }
        } else if (choice == 55 && entries.isEmpty()) {
            last = new StreamId(random.nextInt(100), 0);
            stream.lastId(last);
        } else {
            changeGroups(random);
        }
    }

    private void add(SplittableRandom random) {
        StreamId id = random.nextInt(3) > 0 ? last.next() : new StreamId(last.ms() + random.nextInt(1, 5000), 0);
        List<String> fields = new ArrayList<>();
        int kind = random.nextInt(10) == 0 ? random.nextInt(90) : 0;
        for (int i = 0; i <= kind % 4; i++) {
            fields.add("field" + kind + i);
            int number = random.nextInt();
            fields.add(number % 4 == 0 ? "x".repeat(number & 127) : Integer.toString(number >> (number & 31)));
        }
        stream.begin(fields.size() / 2);
        for (int i = 0; i < fields.size(); i += 2) {
            Text name = Text.of(fields.get(i));
            Text value = Text.of(fields.get(i + 1));
            stream.field(name.address(), name.length(), value.address(), value.length());
        }
        stream.add(id);
        entries.put(id, fields);
        last = id;
        added++;
    }

    private void remove(SplittableRandom random) {
        if (entries.isEmpty()) {
            return;
        }
        StreamId near = new StreamId(random.nextLong(last.ms() + 1), 0);
        StreamId id =
                entries.floorKey(near) == null || random.nextInt(5) == 0 ? entries.lastKey() : entries.floorKey(near);
        boolean isThere = entries.remove(id) != null;
        assertThat(stream.remove(List.of(id, near.next())))
                .isEqualTo(isThere ? entries.remove(near.next()) == null ? 1 : 2 : 0);
        deleted = id.compareTo(deleted) > 0 ? id : deleted;
    }

    private void changeGroups(SplittableRandom random) {
        Text name = Text.of("group" + random.nextInt(4));
        String key = text(name.address(), name.length());
        ModelGroup model = groups.get(key);
        assertThat(group.open(name.address(), name.length())).isEqualTo(model != null);
        if (model == null) {
            group.create(name.address(), name.length(), StreamId.MIN, Group.UNKNOWN);
            groups.put(key, new ModelGroup());
            return;
        }
        Text consumer = Text.of("c" + random.nextInt(5));
        String consumerKey = text(consumer.address(), consumer.length());
        long number = group.consumer(consumer.address(), consumer.length());
        assertThat(number != 0).isEqualTo(model.consumers.containsKey(consumerKey));
        if (number == 0) {
            number = group.createConsumer(consumer.address(), consumer.length(), 1, Group.NEVER);
            model.consumers.put(consumerKey, new TreeMap<>());
        }
        int choice = random.nextInt(100);
        if (choice == 0) {
            group.destroy(name.address(), name.length());
            groups.remove(key);
        } else if (choice == 1) {
            group.removeConsumer(number, consumer.address(), consumer.length());
            model.consumers.remove(consumerKey).keySet().forEach(id -> leaveQueue(model, id));
        } else if (choice < 5) {
            group.seen(number, consumer.address(), consumer.length(), 1);
        } else if (choice < 60 && entries.higherKey(model.delivered) != null) {
            StreamId next = entries.higherKey(model.delivered);
            assertThat(stream.id(stream.from(model.delivered.next()))).isEqualTo(next);
            group.set(name.address(), name.length(), next, Group.UNKNOWN);
            model.delivered = next;
            deliver(model, consumerKey, number, next, choice);
        } else if (!model.consumers.get(consumerKey).isEmpty()) {
            StreamId id = model.consumers.get(consumerKey).firstKey();
            if (choice < 70) {
                String other = model.consumers.lastKey();
                Text otherName = Text.of(other);
                deliver(model, other, group.consumer(otherName.address(), otherName.length()), id, choice);
            } else if (choice < 73 && !key.equals("group0")) {
                release(model, name, id);
                model.consumers.get(consumerKey).remove(id);
            } else if (choice < 76 && !model.released.isEmpty()) {
                deliver(model, consumerKey, number, model.released.iterator().next(), choice);
            } else {
                group.remove(group.pending(id));
                leaveQueue(model, id);
                model.consumers.get(consumerKey).remove(id);
            }
        }
    }

    private void deliver(ModelGroup model, String consumer, long number, StreamId id, long times) {
        group.put(new Pending(id, number, 1_700_000_000_000L, times));
        model.consumers.values().forEach(pending -> pending.remove(id));
        model.consumers.get(consumer).put(id, times);
        leaveQueue(model, id);
        if (model.queue != null) {
            model.queue.add(id);
        }
    }

    private void release(ModelGroup model, Text name, StreamId id) {
        group.beginQueue(name.address(), name.length());
        group.put(new Pending(id, group.released(), 0, 1));
        if (model.queue == null) {
            TreeSet<StreamId> all = new TreeSet<>();
            model.consumers.values().forEach(pending -> all.addAll(pending.keySet()));
            model.queue = new LinkedHashSet<>(all);
        }
        leaveQueue(model, id);
        model.released.add(id);
    }

    private static void leaveQueue(ModelGroup model, StreamId id) {
        model.released.remove(id);
        if (model.queue != null) {
            model.queue.remove(id);
        }
    }

    private void compare() {
        List<StreamId> ids = new ArrayList<>();
        for (int i = stream.first(); i < stream.end(); i++) {
            Entry entry = stream.entry(i);
            List<String> fields = new ArrayList<>();
            while (entry.next()) {
                fields.add(text(entry.name(), entry.nameLength()));
                fields.add(text(entry.value(), entry.valueLength()));
            }
            assertThat(fields).isEqualTo(entries.get(entry.id()));
            ids.add(entry.id());
        }
        assertThat(ids).isEqualTo(List.copyOf(entries.keySet()));
        assertThat(stream.length()).isEqualTo(entries.size());
        assertThat(stream.lastId()).isEqualTo(last);
        assertThat(stream.maxDeletedId()).isEqualTo(deleted);
        assertThat(stream.entriesAdded()).isEqualTo(added);
        assertThat(Group.end(stream) - Group.first(stream)).isEqualTo(groups.size());
        groups.forEach(this::compareGroup);
    }

    private void compareGroup(String key, ModelGroup model) {
        Text name = Text.of(key);
        assertThat(group.open(name.address(), name.length())).isTrue();
        assertThat(group.lastDelivered()).isEqualTo(model.delivered);
        TreeMap<StreamId, String> expected = new TreeMap<>();
        model.consumers.forEach((consumer, pending) -> {
            Text consumerName = Text.of(consumer);
            long number = group.consumer(consumerName.address(), consumerName.length());
            long row = group.nameOf(number);
            assertThat(text(group.name(row), group.nameLength(row))).isEqualTo(consumer);
            int first = group.firstPendingOf(number, StreamId.MIN);
            assertThat(group.endOfPendingOf(number) - first).isEqualTo(pending.size());
            pending.forEach((id, times) -> expected.put(id, number + " " + times));
            assertThat(group.firstPendingOf(number, StreamId.MAX)).isEqualTo(group.endOfPendingOf(number));
            if (!pending.isEmpty()) {
                assertThat(group.idOfPendingOf(first)).isEqualTo(pending.firstKey());
            }
        });
        assertThat(group.endOfConsumers() - group.firstConsumer()).isEqualTo(model.consumers.size());
        model.released.forEach(id -> expected.put(id, group.released() + " 1"));
        List<StreamId> queue = new ArrayList<>(model.released);
        queue.addAll(model.queue == null ? Set.of() : model.queue);
        assertThat(IntStream.range(group.firstQueued(), group.endOfQueue())
                        .mapToObj(group::queued)
                        .toList())
                .isEqualTo(queue);
        assertThat(group.releasedCount()).isEqualTo(model.released.size());
        TreeMap<StreamId, String> found = new TreeMap<>();
        for (int i = group.firstPending(StreamId.MIN); i < group.endOfPending(); i++) {
            Pending pending = group.pending(i);
            found.put(pending.id(), pending.consumer() + " " + pending.deliveries());
        }
        assertThat(found).isEqualTo(expected);
    }
}
