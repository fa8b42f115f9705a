package dev.torc.snapshot;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Streams as text, and random changes to them. */
final class Streams {
    private Streams() {}

    /** Everything that a command can show of a stream, but when consumers were seen. */
    static String text(Collection rows) {
        Stream stream = new Stream().open(rows);
        List<String> entries = new ArrayList<>();
        for (int i = stream.first(); i < stream.end(); i++) {
            Entry entry = stream.entry(i);
            StringBuilder text = new StringBuilder(entry.id().toString());
            while (entry.next()) {
                text.append(' ').append(Memory.toLatin1(entry.name(), entry.nameLength()));
                text.append('=').append(Memory.toLatin1(entry.value(), entry.valueLength()));
            }
            entries.add(text.toString());
        }
        List<String> groups = new ArrayList<>();
        Group group = new Group(stream);
        for (int i = Group.first(stream); i < Group.end(stream); i++) {
            String name = Memory.toLatin1(group.nameAt(i), group.nameLengthAt(i));
            group.open(i);
            groups.add(name + " " + group.lastDelivered() + " " + group.entriesRead() + consumers(group));
            for (int at = 0; at < group.releasedCount(); at++) {
                groups.add("released " + group.queued(group.firstQueued() + at));
            }
        }
        Producers producers = stream.producers();
        for (int i = producers.first(); i < producers.end(); i++) {
            groups.add(Memory.toLatin1(producers.nameAt(i), producers.nameLengthAt(i)) + " " + producers.added());
            long producer = producers.number(i);
            for (int at = producers.firstMessage(producer, 0); at < producers.endOfMessages(producer); at++) {
                groups.add(Memory.toLatin1(producers.messageAt(at), producers.messageLengthAt(at))
                        + producers.entryAt(at));
            }
        }
        return "STREAM " + stream.lastId() + " " + stream.maxDeletedId() + " " + stream.entriesAdded() + " " + entries
                + " " + groups;
    }

    private static List<String> consumers(Group group) {
        List<String> consumers = new ArrayList<>();
        for (int i = group.firstConsumer(); i < group.endOfConsumers(); i++) {
            consumers.add(Memory.toLatin1(group.nameAt(i), group.nameLengthAt(i))
                    + group.activeMs(i)
                    + pending(group, group.consumer(i)));
        }
        return consumers;
    }

    private static List<String> pending(Group group, long consumer) {
        List<String> all = new ArrayList<>();
        for (int i = group.firstPending(StreamId.MIN); i < group.endOfPending(); i++) {
            Pending pending = group.pending(i);
            if (pending.consumer() == consumer) {
                all.add(pending.id() + " " + pending.deliveredMs() + " " + pending.deliveries());
            }
        }
        return all;
    }

    static void change(Data data, SplittableRandom random, Collection rows, boolean grows) {
        try (Stream stream = new Stream(data.keyspace.pages())) {
            stream.open(rows);
            stream.create();
            int choice = random.nextInt(20);
            if (choice == 0) {
                stream.trim(random.nextInt(stream.length() + 1));
            } else if (choice < 14 && grows) {
                add(data, random, stream);
            } else if (choice < 14 && stream.length() > 0) {
                stream.remove(List.of(stream.id(stream.first() + random.nextInt(stream.length()))));
            } else if (choice == 14 && stream.entriesAdded() % 3 == 2) {
                remember(data, random, stream);
            } else {
                changeGroup(data, random, stream);
            }
        }
    }

    private static void add(Data data, SplittableRandom random, Stream stream) {
        StreamId last = stream.lastId();
        String name = (random.nextInt(8) == 0 ? "other" : "field") + random.nextInt(2);
        String value = random.nextInt(3) == 0 ? "v".repeat(random.nextInt(200)) : "" + random.nextInt();
        stream.begin(1);
        long address = data.value(name + value);
        stream.field(address, name.length(), address + name.length(), value.length());
        stream.add(random.nextBoolean() ? last.next() : new StreamId(last.ms() + random.nextInt(1, 9999), 0));
    }

    private static void changeGroup(Data data, SplittableRandom random, Stream stream) {
        Group group = new Group(stream);
        long name = data.value("group" + random.nextInt(3));
        if (!group.open(name, 6)) {
            group.create(name, 6, StreamId.MIN, random.nextInt(10) - 1);
        }
        int consumerLength = random.nextInt(7);
        long consumer = group.consumer(name, consumerLength);
        if (consumer == Group.NOBODY) {
            group.createConsumer(name, consumerLength, Data.NOW, random.nextBoolean() ? Group.NEVER : Data.NOW);
        } else if (random.nextInt(30) == 0) {
            group.destroy(name, 6);
        } else {
            StreamId id = new StreamId(random.nextInt(50), 0);
            group.put(new Pending(id, consumer, Data.NOW, random.nextInt(5)));
            if (random.nextInt(20) == 0) {
                group.beginQueue(name, 6);
                group.put(new Pending(id, group.released(), 0, 1));
            }
        }
    }

    private static void remember(Data data, SplittableRandom random, Stream stream) {
        Producers producers = stream.producers();
        long name = data.value("p" + random.nextInt(3) + "message" + random.nextInt(10, 99));
        long producer = producers.find(name, 2);
        if (producer == Producers.NONE) {
            producer = producers.create(name, 2, new Producers.Window(60, 20));
        }
        if (producers.entryOf(producer, name + 2, 9, 0) == null) {
            producers.remember(producer, name + 2, 9, stream.lastId(), 0);
        }
    }
}
