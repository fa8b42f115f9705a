package dev.torc.copy.scan;

import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.client.RespValue;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Producers.Window;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.io.IOException;
import java.util.List;

/** Builds a stream from the reply to XINFO STREAM … FULL, with groups, consumers and pending entries. */
final class StreamReply {

    private final Stream stream;
    private final Group group;

    StreamReply(Stream stream) {

        this.stream = stream;
        this.group = new Group(stream);
    }

    void fill(RespValue full) throws IOException {
        for (RespValue entry : field(full, "entries").items()) {
            List<RespValue> words = entry.item(1).items();
            stream.begin(words.size() / 2);
            for (int i = 0; i + 1 < words.size(); i += 2) {
                try (NativeBuffer name = copy(words.get(i));
                        NativeBuffer value = copy(words.get(i + 1))) {
                    stream.field(name.address(), (int) name.size(), value.address(), (int) value.size());
                }
            }
            stream.add(id(entry.item(0)));
        }
        stream.lastId(id(field(full, "last-generated-id")));
        if (full.get("entries-added") != null) { // since Redis 7
            stream.maxDeletedId(id(field(full, "max-deleted-entry-id")));
            stream.entriesAdded(field(full, "entries-added").integer());
        }
        for (RespValue described : field(full, "groups").items()) {
            addGroup(described);
        }
        if (full.get("idmp-duration") != null) { // since Redis 8.6
            addWindow(full);
        }
    }

    /** No command shows the idempotent ids themselves. */
    private void addWindow(RespValue full) throws IOException {
        long durationS = field(full, "idmp-duration").integer();
        long maxSize = field(full, "idmp-maxsize").integer();
        long added = field(full, "iids-added").integer();
        if (!Window.isValid(durationS, maxSize)) {
            throw new IOException("XINFO STREAM has a window of " + durationS + " seconds and " + maxSize + " ids");
        }
        Window window = new Window((int) durationS, (int) maxSize);
        if (added > 0 || !window.equals(Window.DEFAULT)) {
            stream.producers().configure(window);
            stream.producers().count(added, field(full, "iids-duplicates").integer());
        }
    }

    private void addGroup(RespValue described) throws IOException {
        RespValue read = described.get("entries-read");
        try (NativeBuffer name = copy(field(described, "name"))) {
            if (group.open(name.address(), (int) name.size())) {
                throw new IOException("XINFO STREAM names a group twice");
            }
            group.create(
                    name.address(),
                    (int) name.size(),
                    id(field(described, "last-delivered-id")),
                    read == null || read.isNull() ? Group.UNKNOWN : read.integer());
        }
        for (RespValue consumer : field(described, "consumers").items()) {
            addConsumer(consumer);
        }
        for (RespValue pending : field(described, "pending").items()) {
            StreamId id = id(pending.item(0));
            if (group.pending(id) == null) { // no consumer has it, so it was given back
                try (NativeBuffer name = copy(field(described, "name"))) {
                    group.beginQueue(name.address(), (int) name.size());
                }
                group.put(new Pending(id, group.released(), 0, pending.item(3).integer()), null);
            }
        }
    }

    private void addConsumer(RespValue described) throws IOException {
        long consumer;
        try (NativeBuffer name = copy(field(described, "name"))) {
            consumer = group.createConsumer(
                    name.address(),
                    (int) name.size(),
                    field(described, "seen-time").integer(),
                    field(described, described.get("active-time") == null ? "seen-time" : "active-time")
                            .integer());
        }
        for (RespValue pending : field(described, "pending").items()) {
            long deliveredMs = pending.item(1).integer();
            long deliveries = pending.item(2).integer();
            group.put(new Pending(id(pending.item(0)), consumer, deliveredMs, deliveries), null);
        }
    }

    private static NativeBuffer copy(RespValue word) throws IOException {
        return NativeBuffer.copyOf(TypedRead.bytes(word));
    }

    private static RespValue field(RespValue map, String name) throws IOException {
        RespValue value = map.get(name);
        if (value == null) {
            throw new IOException("XINFO STREAM has no field " + name);
        }
        return value;
    }

    private static StreamId id(RespValue value) throws IOException {
        String[] parts = value.text().split("-", 2);
        return new StreamId(Long.parseUnsignedLong(parts[0]), Long.parseUnsignedLong(parts[1]));
    }
}
