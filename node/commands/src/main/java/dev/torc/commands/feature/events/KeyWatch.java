package dev.torc.commands.feature.events;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.pubsub.MovingSubscribers;
import dev.torc.commands.feature.pubsub.PubSub;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.commands.feature.tracking.Tracking;
import dev.torc.memory.Memory;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Observes all keys for clients with near caches ({@link Tracking}) and for key-space events ({@link KeyEvents}). While
 * nobody needs it, a command pays for one call of {@link #isOn}.
 */
public final class KeyWatch {
    private static final StateKey<ServerState, KeyWatch> KEY = new StateKey<>(server -> {
        KeyWatch made = new KeyWatch(
                server,
                new Tracking(
                        server.clients(),
                        server.settings().network.trackedKeysMax,
                        server.keyspace().partitions()),
                new KeyEvents(PubSub.of(server)));
        server.whenForgotten(made::trackNoMore);
        return made;
    });

    private final ServerState server;
    private final Keyspace keyspace;
    private final Tracking tracking;
    private final KeyEvents events;

    /** Observers of the partitions, each guarded by its partition's lock; null while the watch is off. */
    private final @Nullable PartitionWatch[] partitions;

    private volatile boolean on;

    /** Whether partitions are to be observed. Changed under this object's monitor. */
    private volatile boolean wanted;

    /** How many threads are in {@link #update}. Guarded by this object's monitor. */
    private int updates;

    private KeyWatch(ServerState server, Tracking tracking, KeyEvents events) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.tracking = tracking;
        this.events = events;
        this.partitions = new PartitionWatch[keyspace.partitions()];
    }

    public static KeyWatch of(ServerState server) {
        return server.states().get(KEY);
    }

    public Tracking tracking() {
        return tracking;
    }

    /** Whether the background expiry should wait, because the subscribers of its events may be reconnecting. */
    public boolean delaysExpiry() {
        return events.areOn() && MovingSubscribers.of(server).areReconnecting();
    }

    public boolean isOn() {
        return on;
    }

    /** CLIENT TRACKING ON. Returns false if all clients' prefixes take too much memory. Locks as it goes. */
    public boolean track(Client client, ClientTracking how) {
        boolean begun = tracking.begin(client, how);
        if (begun) {
            update();
        }
        return begun;
    }

    /** Ends a client's tracking, after CLIENT TRACKING OFF or when it disconnects. Locks as it goes. */
    public void trackNoMore(Client client) {
        if (ClientTracking.of(client) != null) {
            tracking.end(client);
            update();
        }
    }

    /** Sets which classes of key-space events are published. Locks as it goes. */
    public void publishEvents(int classes) {
        events.want(classes);
        update();
    }

    /** Tells clients with near caches to forget the keys of slots that have left this node. Locks as it goes. */
    public void forget(SlotSet slots) {
        forEach(watch -> watch.forget(slots));
    }

    /** Forgets tracked keys beyond a limit that was lowered. Locks as it goes. */
    public void keepLimit() {
        forEach(PartitionWatch::keepLimit);
    }

    private void forEach(Consumer<PartitionWatch> action) {
        for (int i = 0; on && i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            partition.lock();
            try {
                PartitionWatch watch = partitions[i];
                if (watch != null) {
                    action.accept(watch);
                }
            } finally {
                partition.unlock();
            }
        }
    }

    /**
     * Starts or stops observing, as clients and settings need it. Locks as it goes. A transaction calls this with
     * partitions locked, so nobody waits for one under the monitor: threads that meet here each visit all partitions.
     */
    private void update() {
        if (!beginUpdate()) {
            return;
        }
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            partition.lock();
            try {
                PartitionWatch before = partitions[i];
                if (wanted == (before != null)) {
                    continue;
                }
                if (before != null) {
                    before.end();
                }
                partitions[i] = before == null ? new PartitionWatch(i, server, tracking, events) : null;
                partition.observer(partitions[i]);
            } finally {
                partition.unlock();
            }
        }
        endUpdate();
    }

    /** Returns false if all partitions are as they should be. */
    private synchronized boolean beginUpdate() {
        wanted = events.areOn() || tracking.clients() > 0;
        if (wanted == on && updates == 0) {
            return false;
        }
        updates++;
        return true;
    }

    private synchronized void endUpdate() {
        updates--;
        on = wanted;
    }

    /**
     * Publishes an event of the running command, whose key is locked. For commands whose arguments do not tell their
     * effect; {@link EventNames} has the others.
     */
    public void tell(Call call, int ofClass, String event, Key key) {
        if (events.areOn()) {
            events.publish(ofClass, event, call.db(), Memory.toArray(key.address(), key.length()));
        }
    }

    ChangedFields newChangedFields() {
        return events.areOn() ? new ChangedFields(events) : ChangedFields.UNHEARD;
    }

    /** Runs a command under its locks and announces its changes. */
    public void run(Call call, CommandHandler handler) {
        ChangedKeys changed = ChangedKeys.ofThread();
        Client client = call.client();
        int overwrites = KeyspaceEventsSetting.OVERWRITTEN | KeyspaceEventsSetting.TYPE_CHANGED;
        FormerTypes types = events.wants(overwrites) && call.spec().isWrite() ? new FormerTypes(call) : null;
        Client outer = changed.begin(client, call.spec());
        try {
            call.run(handler);
        } finally {
            if (!changed.keys().isEmpty()) {
                EventNames.tell(new CommandEvents(events, call, changed.keys(), types));
            }
            changed.end(outer);
            if (outer == null) {
                changed.broadcast(tracking);
            }
        }
        ClientTracking how = ClientTracking.of(client);
        if (how != null) {
            // A script's own commands report the keys that it really reads.
            if (call.spec().isReadonly()
                    && how.remembersReads()
                    && !call.spec().group().equals("scripting")) {
                remember(call);
            }
            how.ran(call.spec(), client.queuedCommands() >= 0 || client.inExec());
        }
    }

    /** Remembers that the client has read the command's keys, which are locked. */
    private void remember(Call call) {
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            int at = keys.position(i);
            long hash = call.hash(at);
            PartitionWatch watch = partitions[keyspace.partitionOf(hash).number()];
            if (watch != null) {
                watch.remember(call.client(), hash, call.address(at), call.length(at));
            }
        }
    }
}
