package dev.torc.store.types;

import dev.torc.memory.MemoryRange;
import dev.torc.values.Collection;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Writes the commands that build a stream. No command sets a consumer's times or counts duplicates, so these begin
 * anew.
 *
 * <p>An entry can be pending although it was deleted, but XCLAIM takes only entries that exist. So placeholders stand
 * in for such entries until the groups are whole.
 */
final class StreamCommands {
    private final Stream stream;
    private final BuildCommands to;
    private final int version;

    /** Whether the server has XNACK and XIDMPRECORD. */
    private final boolean hasExtras;

    private final NavigableSet<StreamId> placeholders = new TreeSet<>();

    StreamCommands(Collection rows, BuildCommands to) {
        this.stream = new Stream().open(rows);
        this.to = to;
        this.version = to.dialect().version();
        this.hasExtras = to.dialect().product() == Dialect.Product.REDIS && version >= 808;
    }

    void write() throws IOException {
        findPlaceholders();
        entries();
        for (int i = Group.first(stream); i < Group.end(stream); i++) {
            group(i);
        }
        producers();
        removePlaceholders();
        if (version >= 700) {
            to.command(
                    "XSETID",
                    stream.lastId(),
                    "ENTRIESADDED",
                    stream.entriesAdded(),
                    "MAXDELETEDID",
                    stream.maxDeletedId());
        } else {
            to.command("XSETID", stream.lastId());
        }
    }

    private void findPlaceholders() {
        for (int i = Group.first(stream); i < Group.end(stream); i++) {
            Group group = stream.group().open(i);
            for (int at = group.firstPending(StreamId.MIN), end = group.endOfPending(); at < end; at++) {
                StreamId id = group.pending(at).id();
                if (!stream.contains(id)) {
                    placeholders.add(id);
                }
            }
        }
        Producers producers = stream.producers();
        for (int i = producers.first(); hasExtras && i < producers.end(); i++) {
            long producer = producers.number(i);
            for (int at = producers.firstMessage(producer, 0); at < producers.endOfMessages(producer); at++) {
                if (!stream.contains(producers.entryAt(at))) {
                    placeholders.add(producers.entryAt(at));
                }
            }
        }
    }

    private void entries() throws IOException {
        if (stream.length() == 0) {
            to.command("XGROUP CREATE", "-", 0, "MKSTREAM");
            to.command("XGROUP DESTROY", "-");
        }
        StreamId before = StreamId.MIN;
        for (int i = stream.first(); i < stream.end(); i++) {
            Entry entry = stream.entry(i);
            placeholdersBetween(before, entry.id());
            before = entry.id();
            List<Object> words = new ArrayList<>(List.of(before));
            while (entry.next()) {
                words.add(entry.nameToArray());
                words.add(entry.valueToArray());
            }
            to.command("XADD", words.toArray());
        }
        placeholdersBetween(before, StreamId.MAX);
    }

    private void placeholdersBetween(StreamId after, StreamId upTo) throws IOException {
        for (StreamId id : placeholders.subSet(after, false, upTo, true)) {
            to.command("XADD", id, "-", "-");
        }
    }

    private void group(int position) throws IOException {
        Group group = stream.group().open(position);
        byte[] name = nameAt(group, position);
        if (version >= 700) {
            to.command("XGROUP CREATE", name, group.lastDelivered(), "ENTRIESREAD", group.entriesRead());
        } else {
            to.command("XGROUP CREATE", name, group.lastDelivered());
        }
        Map<Long, byte[]> consumers = new HashMap<>(Map.of(group.released(), new byte[0]));
        for (int i = group.firstConsumer(); i < group.endOfConsumers(); i++) {
            long number = group.consumer(i);
            byte[] consumer = nameAt(group, i);
            consumers.put(number, consumer);
            if (version >= 602) {
                to.command("XGROUP CREATECONSUMER", name, consumer);
            } else if (group.firstPendingOf(number, StreamId.MIN) == group.endOfPendingOf(number)) {
                to.leaveOut("consumers that have no pending entry");
            }
        }
        for (int at = group.firstPending(StreamId.MIN), end = group.endOfPending(); at < end; at++) {
            Pending entry = group.pending(at);
            if (entry.consumer() == group.released()) {
                if (hasExtras) {
                    continue;
                }
                to.leaveOut("the marks of XNACK, whose entries get a consumer without a name");
            }
            to.command(
                    "XCLAIM",
                    name,
                    Objects.requireNonNull(consumers.get(entry.consumer())),
                    0,
                    entry.id(),
                    "TIME",
                    entry.deliveredMs(),
                    "RETRYCOUNT",
                    entry.deliveries(),
                    "JUSTID",
                    "FORCE");
        }
        for (int at = group.firstQueued(), end = at + group.releasedCount(); hasExtras && at < end; at++) {
            Pending entry = Objects.requireNonNull(group.pending(group.queued(at)));
            to.command("XNACK", name, "FAIL", "IDS", 1, entry.id(), "RETRYCOUNT", entry.deliveries(), "FORCE");
        }
    }

    private void producers() throws IOException {
        Producers producers = stream.producers();
        if (!producers.areUsed()) {
            return;
        }
        if (!hasExtras) {
            to.leaveOut(StreamType.IDEMPOTENT_IDS);
            return;
        }
        Producers.Window window = producers.window(Producers.Window.DEFAULT);
        to.command("XCFGSET", "IDMP-DURATION", window.durationS(), "IDMP-MAXSIZE", window.maxSize());
        for (int i = producers.first(); i < producers.end(); i++) {
            long producer = producers.number(i);
            byte[] name = bytes(producers.nameAt(i), producers.nameLengthAt(i));
            for (int at = producers.firstMessage(producer, 0); at < producers.endOfMessages(producer); at++) {
                byte[] message = bytes(producers.messageAt(at), producers.messageLengthAt(at));
                to.command("XIDMPRECORD", name, message, producers.entryAt(at));
            }
        }
    }

    private static byte[] nameAt(Group group, int position) {
        return bytes(group.nameAt(position), group.nameLengthAt(position));
    }

    private static byte[] bytes(long name, int length) {
        return new MemoryRange().set(name, length).toArray(name, length);
    }

    /** Trims the placeholders before the first entry, because XDEL would raise the greatest deleted id. */
    private void removePlaceholders() throws IOException {
        StreamId first = stream.length() == 0 ? StreamId.MAX : stream.firstId();
        for (StreamId id : placeholders.tailSet(first, false)) {
            to.command("XDEL", id);
        }
        if (placeholders.floor(first) != null) {
            to.command("XTRIM", "MAXLEN", stream.length());
        }
    }
}
