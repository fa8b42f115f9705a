package dev.torc.commands.feature.maintenance;

import dev.torc.protocol.reply.Push;
import dev.torc.protocol.reply.PushText;
import dev.torc.store.hashing.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Encodes the notices. Each has its name, a number, and the fields that Redis gives it. */
final class Notices {
    /** The shards that a notice names, in JSON. A server is one shard. */
    private static final String SHARDS = "[\"1\"]";

    private Notices() {}

    /** Returns FAILING_OVER or MIGRATING. */
    static Push beginning(String name, long number, long seconds) {
        return push(name, 4, new PushText().integer(number).integer(seconds).bulk(bytes(SHARDS)));
    }

    /** Returns FAILED_OVER or MIGRATED. */
    static Push end(String name, long number) {
        return push(name, 3, new PushText().integer(number).bulk(bytes(SHARDS)));
    }

    static Push moving(long number, long seconds, String address) {
        return push("MOVING", 4, new PushText().integer(number).integer(seconds).bulk(bytes(address)));
    }

    static Push slotsMigrating(long number, SlotSet slots) {
        return push("SMIGRATING", 3, new PushText().integer(number).bulk(bytes(slots.toString())));
    }

    /** @param targets the slots that have left {@code source}, by the address of their new primary */
    static Push slotsMigrated(long number, String source, Map<String, SlotSet> targets) {
        PushText fields = new PushText().integer(number).array(targets.size());
        targets.forEach((target, slots) ->
                fields.array(3).bulk(bytes(source)).bulk(bytes(target)).bulk(bytes(slots.toString())));
        return push("SMIGRATED", 3, fields);
    }

    /** Returns whether a notice can name a host. Clients split an address at its first colon, so IPv6 cannot be. */
    static boolean canName(String host) {
        return !host.isEmpty() && !host.contains(":") && !host.equals("?");
    }

    private static Push push(String name, int items, PushText fields) {
        return new Push(Push.head(items, bytes(name)), fields.toBytes());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
