package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.proxy.resp.CommandWords;

/** Reports a command whose keys must be on one shard, but are not. */
final class CrossSlot {
    private CrossSlot() {}

    /** Returns the command's error. */
    static String report(Client client, CommandSpec spec, CommandWords words) {
        return KeyGroups.crossSlot(client.loop().placement());
    }
}
