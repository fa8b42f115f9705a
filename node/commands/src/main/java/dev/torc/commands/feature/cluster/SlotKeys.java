package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.store.KeyspaceWalks.Visitor;
import dev.torc.store.Record;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.List;

/** CLUSTER COUNTKEYSINSLOT and GETKEYSINSLOT: this node's keys of one slot, in the client's database. */
final class SlotKeys {
    private SlotKeys() {}

    static void count(Call call, ClusterView view) {
        if (!isSlot(call.requireInteger(2))) {
            call.reply().error(ClusterErrors.BAD_SLOT);
        } else {
            long[] keys = new long[1];
            call.keyspace().walks().forEachInSlot(call.db(), (int) call.integer(2), call.nowMs(), record -> keys[0]++);
            call.reply().integer(keys[0]);
        }
    }

    static void list(Call call, ClusterView view) {
        long slot = call.requireInteger(2);
        long most = call.requireInteger(3);
        if (!isSlot(slot) || most < 0) {
            throw new CommandException(ClusterErrors.BAD_SLOT_OR_COUNT);
        }
        List<byte[]> keys = new ArrayList<>();
        call.keyspace().walks().forEachInSlot(call.db(), (int) slot, call.nowMs(), new Visitor() {
            @Override
            public void visit(long record) {
                if (!hasEnough() && !call.keyspace().isOutdated(call.db(), record, call.nowMs())) {
                    keys.add(Record.keyToArray(record));
                }
            }

            @Override
            public boolean hasEnough() {
                return keys.size() >= most;
            }
        });
        call.reply().bulks(keys);
    }

    static int requireSlot(Call call, int i) {
        return (int) Options.between(call, i, 0, Slots.COUNT - 1, ClusterErrors.SLOT_OUT_OF_RANGE);
    }

    private static boolean isSlot(long slot) {
        return slot >= 0 && slot < Slots.COUNT;
    }
}
