package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Key;
import java.util.Set;

/**
 * Watches the commands that can store a loaded value without asking {@link ShieldedStores}. A string or JSON document
 * that follows a miss becomes provisional like any other. Collections are only reported: they are often built by
 * several commands, and an early expiry would leave half of one. One per event loop.
 */
public final class OtherWrites implements CommandHandler {
    private static final Set<String> COLLECTIONS =
            Set.of("hash", "list", "set", "sorted-set", "stream", "geo", "bloom");

    private static final Set<String> STORES = Set.of(
            "restore",
            "copy",
            "rename",
            "renamenx",
            "append",
            "setrange",
            "incrby",
            "incrbyfloat",
            "json.mset",
            "json.merge");

    private final Key key = new Key();
    private CommandHandler next = _ -> {};

    /** Returns the handler for one run of a command. It may be this object, so that nothing is allocated. */
    public CommandHandler around(CommandSpec spec, CommandHandler handler) {
        if (!STORES.contains(spec.fullName())
                && !(spec.has(CommandFlag.DENYOOM) && COLLECTIONS.contains(spec.group()))) {
            return handler;
        }
        next = handler;
        return this;
    }

    @Override
    public void run(Call call) {
        next.run(call);
        if (call.client().postponed() || call.hasRest() || call.isWaiting()) {
            return;
        }
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            if (!keys.has(i, KeyFlag.RO)
                    && PartitionShield.of(call.partition(call.key(keys.position(i), key)))
                            instanceof PartitionShield shield) {
                written(call, shield);
            }
        }
    }

    private void written(Call call, PartitionShield shield) {
        ActiveRule rule = shield.ruleOf(key);
        long record = rule == null ? 0 : call.findMetadata(key, Access.OBSERVE);
        if (rule == null || record == 0) {
            return;
        }
        if (!ProvisionalExpiry.isProtected(record)) {
            shield.shield.report(rule, Counter.UNPROTECTED_WRITES);
        } else if (shield.find(call.db(), key.hash()) instanceof ShieldedKey known
                && known.wasMissed(shield.shield.nowMs())) {
            ProvisionalExpiry.enforce(call, key);
        }
    }
}
