package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.memory.CheckedMode;
import dev.torc.protocol.reply.Errors;
import dev.torc.settings.ClusterSettings;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this node of a cluster has the home slots of all keys of a command ({@link WholeDatabases}). One per
 * event loop.
 *
 * <p>It is asked before a command runs and never after, because a client that gets MOVED sends the command again, to
 * another node.
 */
final class SlotCheck {
    private final ClusterSettings settings;
    private final CommandRegistry registry;
    private final WholeDatabases whole;
    private final HandOverNotices handOvers;
    private boolean waits;

    SlotCheck(ServerState server) {
        this.settings = server.settings().cluster;
        this.registry = server.commands();
        this.whole = server.keyspace().whole();
        this.handOvers = HandOverNotices.of(server);
    }

    /**
     * Returns why the command must not run here, in Redis's words. Null if it may run, or if it {@link #hasToWait}.
     *
     * @param hash the hash of its key, if it has exactly one
     */
    @Nullable String refusal(ClusterView view, Client client, CommandSpec spec, Call call, long hash) {
        String refusal = findRefusal(view, client, spec, call, hash);
        if (CheckedMode.ON && refusal == null) {
            CheckedKeys.of(call).hasSlots(spec);
        }
        return refusal;
    }

    /** Whether this node is the primary of a key, in a cluster that is whole. */
    boolean leads(ClusterView view, Client client, long hash) {
        return view.leads(home(client, hash)) && view.isOk();
    }

    private @Nullable String findRefusal(ClusterView view, Client client, CommandSpec spec, Call call, long hash) {
        waits = false;
        if (registry.locking(spec) == Locking.KEY) {
            return leads(view, client, hash) ? null : refusalOf(home(client, hash), view, client, spec, call);
        }
        boolean keyless = spec.keySpecs().isEmpty() && !spec.hasMovableKeys();
        if (keyless) {
            // A flush must not come between the copy of frozen slots and their change of owner.
            return view.hasFrozen() && spec.isWrite() ? refusalOfFrozen(view) : null;
        }
        if (spec.group().equals("pubsub")) {
            return refusalOfChannels(view, client, spec, call);
        }
        if (spec.has(Trait.SLOT_CURSOR)) {
            return call.is(1, "0")
                    ? null
                    : refusalOf(Slots.of(call.address(1), call.length(1)), view, client, spec, call);
        }
        KeyPositions keys = call.keys(spec);
        if (keys.count() == 0) { // a script may build the names of its keys
            return whole.has(client.db()) ? refusalOf(home(client, 0), view, client, spec, call) : null;
        }
        int slot = slotOfKey(client, keys, 0, call);
        for (int i = 0; view.hasFrozen() && i < keys.count(); i++) {
            if (view.isFrozen(slotOfKey(client, keys, i, call))) {
                return refusalOfFrozen(view);
            }
        }
        if (view.owner(slot) != null && !canServeTogether(client, spec, keys, slot, view, call)) {
            return Errors.CROSS_SLOT.text();
        }
        return refusalOf(slot, view, client, spec, call);
    }

    /**
     * Checks a waiting command for which another command has just written a key. That key's slot was checked for the
     * writer, so it needs no second check. Otherwise like {@link #refusal}, but the command cannot wait any longer.
     *
     * @param written the hash of the key
     */
    @Nullable String refusalAfterWrite(ClusterView view, Client client, CommandSpec spec, Call call, long written) {
        KeyPositions keys = call.keys(spec);
        for (int i = 0; i < keys.count(); i++) {
            if (slotOfKey(client, keys, i, call) != home(client, written)) {
                return refusalAtOnce(view, client, spec, call, written);
            }
        }
        if (CheckedMode.ON) {
            CheckedKeys.of(call).hasSlots(spec);
        }
        return null;
    }

    /** Checks a command like {@link #refusal}, and refuses it if it would have to wait. */
    @Nullable String refusalAtOnce(ClusterView view, Client client, CommandSpec spec, Call call, long hash) {
        String refusal = refusal(view, client, spec, call, hash);
        return waits ? Errors.SLOT_NOT_SERVED.text() : refusal;
    }

    /** Returns the slot of the command's first key, or -1. */
    int slot(CommandSpec spec, Call call, long hash) {
        if (registry.locking(spec) == Locking.KEY) {
            return home(call.client(), hash);
        }
        KeyPositions keys = call.keys(spec);
        return keys.count() > 0 ? slotOfKey(call.client(), keys, 0, call) : -1;
    }

    /** Whether one command or transaction may have keys of both slots. */
    boolean mayBeTogether(int slot, int other, ClusterView view) {
        return slot == other || settings.multiSlotCommands.isOn() && view.areTogether(slot, other);
    }

    /**
     * Checks shard channels. They have slots like keys, but replicas serve them too, and those of frozen slots need not
     * wait.
     */
    private @Nullable String refusalOfChannels(ClusterView view, Client client, CommandSpec spec, Call call) {
        int last = spec.has(Trait.PUBLISHES) ? 1 : call.count() - 1;
        int slot = last == 0 ? 0 : Slots.of(call.address(1), call.length(1));
        for (int i = 2; i <= last; i++) {
            if (Slots.of(call.address(i), call.length(i)) != slot) {
                return Errors.CROSS_SLOT.text();
            }
        }
        return last == 0 || view.has(slot) ? null : refusalOf(slot, view, client, spec, call);
    }

    /** Whether the command that was checked last must wait until its slots are no longer frozen. */
    boolean hasToWait() {
        return waits;
    }

    private @Nullable String refusalOfFrozen(ClusterView view) {
        waits = !view.refusesFrozen();
        return waits ? null : Errors.SLOT_NOT_SERVED.text();
    }

    private int slotOfKey(Client client, KeyPositions keys, int i, Call call) {
        return home(client, call.hash(keys.position(i)));
    }

    private int home(Client client, long hash) {
        return whole.home(client.db(), Hasher.slot(hash));
    }

    /** Whether all keys are in the first key's slot, or in slots of the same shard if the spec or settings allow it. */
    private boolean canServeTogether(
            Client client, CommandSpec spec, KeyPositions keys, int slot, ClusterView view, Call call) {
        for (int i = 1; i < keys.count(); i++) {
            int other = slotOfKey(client, keys, i, call);
            if (!(spec.has(Trait.SEVERAL_SLOTS) ? view.areTogether(slot, other) : mayBeTogether(slot, other, view))) {
                return false;
            }
        }
        return true;
    }

    private @Nullable String refusalOf(int slot, ClusterView view, Client client, CommandSpec spec, Call call) {
        if (view.isFrozen(slot)) {
            return refusalOfFrozen(view);
        }
        ClusterView.Shard shard = view.owner(slot);
        if (shard == null) {
            return Errors.SLOT_NOT_SERVED.text();
        }
        boolean up = view.isUp(settings.requireFullCoverage.isOn());
        if (!up || !shard.served()) {
            if (!settings.allowReadsWhenDown.isOn()) {
                return up ? Errors.SLOT_NOT_SERVED.text() : Errors.CLUSTER_DOWN.text();
            }
            if (spec.isWrite()) {
                return Errors.CLUSTER_DOWN_FOR_WRITES.text();
            }
        }
        if (view.leads(slot)) {
            return null;
        }
        boolean readsAtReplica = client.readOnly() && !spec.isWrite() && view.has(slot);
        if (readsAtReplica && !call.server().replication().isTooOldForReads(slot, call.nowMs())) {
            return null;
        }
        handOvers.redirected(client, view);
        ClusterEndpoints endpoints = new ClusterEndpoints(settings, client);
        String host = endpoints.host(shard.primary());
        return Errors.moved(slot, (host == null ? "" : host) + ":" + endpoints.port(shard.primary()));
    }
}
