package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.values.stream.Group;

/** Creates consumers when they first get entries. */
final class Consumers {
    private Consumers() {}

    /**
     * Returns the number of a consumer that asks for entries. Creates the consumer if it does not exist.
     *
     * @param key argument with the name of the stream
     * @param name argument with the name of the consumer
     */
    static long asking(Call call, int key, Group group, int name) {
        long consumer = group.consumer(call.address(name), call.length(name));
        if (consumer == Group.NOBODY) {
            return create(call, key, group, name);
        }
        group.seen(consumer, call.address(name), call.length(name), call.nowMs());
        return consumer;
    }

    static long create(Call call, int key, Group group, int name) {
        long consumer = group.createConsumer(call.address(name), call.length(name), call.nowMs());
        StreamEvents.tell(call, "xgroup-createconsumer", call.key(key));
        return consumer;
    }
}
