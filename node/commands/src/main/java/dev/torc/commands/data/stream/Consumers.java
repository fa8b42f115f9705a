package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;

/** Creates consumers when they first ask for entries, and keeps their times. */
final class Consumers {
    private Consumers() {}

    /**
     * Returns the number of a consumer that asks for entries. Creates the consumer if it does not exist.
     *
     * @param key argument with the name of the stream
     * @param name argument with the name of the consumer
     */
    static long asking(Call call, int key, Stream stream, int name) {
        Group group = stream.group();
        long consumer = group.consumer(call.address(name), call.length(name));
        if (consumer == Group.NOBODY) {
            return create(call, key, stream, name);
        }
        group.seen(consumer, call.address(name), call.length(name), call.nowMs());
        return consumer;
    }

    static void gotEntries(Call call, Group group, long consumer, int name) {
        group.times(consumer, call.address(name), call.length(name), call.nowMs(), call.nowMs());
    }

    /** Writes the name of a pending entry's consumer. It is empty if the entry was given back. */
    static void name(Reply reply, Group group, Pending pending) {
        if (pending.consumer() == group.released()) {
            reply.bulk("");
        } else {
            long row = group.nameOf(pending.consumer());
            reply.bulk(group.name(row), group.nameLength(row));
        }
    }

    static long create(Call call, int key, Stream stream, int name) {
        long consumer = stream.group().createConsumer(call.address(name), call.length(name), call.nowMs(), Group.NEVER);
        stream.rows().countAs(1);
        StreamEvents.tell(call, "xgroup-createconsumer", call.key(key));
        return consumer;
    }
}
