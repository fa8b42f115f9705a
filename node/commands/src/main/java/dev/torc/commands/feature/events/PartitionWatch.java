package dev.torc.commands.feature.events;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.tracking.TrackedKeys;
import dev.torc.commands.feature.tracking.Tracking;
import dev.torc.memory.Memory;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Change.Cause;
import dev.torc.store.Extension;
import dev.torc.store.KeyListener;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.values.CollectionCursor;
import java.util.ArrayList;
import java.util.List;

/** Observes all keys of one partition while {@link KeyWatch} is on. Guarded by the partition's lock. */
final class PartitionWatch implements KeyListener {
    private final ServerState server;
    private final boolean first;
    private final Tracking tracking;
    private final KeyEvents events;
    private final TrackedKeys tracked;
    private final Partition partition;
    private final Key read = new Key();
    private final Extension extension = new Extension();

    /** The names of the fields whose expiry is being reported, if somebody wants them. */
    private final List<byte[]> expired = new ArrayList<>();

    PartitionWatch(int number, ServerState server, Tracking tracking, KeyEvents events) {
        Keyspace keyspace = server.keyspace();
        this.server = server;
        this.first = number == 0;
        this.tracking = tracking;
        this.events = events;
        this.tracked = new TrackedKeys(keyspace.pages());
        this.partition = keyspace.partition(number);
    }

    void remember(Client client, long hash, long key, int length) {
        long record = partition.findDeadOrAlive(client.db(), read.set(key, length, hash));
        extension.read(record == 0 ? 0 : Record.extension(record, Record.layout(record)));
        tracking.remember(partition, tracked, client, hash, key, length, extension);
    }

    void forget(SlotSet slots) {
        tracking.forget(tracked, slots);
    }

    void keepLimit() {
        tracking.keepLimit(tracked);
    }

    void end() {
        tracking.clear(tracked);
    }

    @Override
    public void changed(int db, long hash, long key, int keyLength, Cause cause) {
        ChangedKeys changed = ChangedKeys.ofThread();
        Client by = cause == Cause.COMMAND ? changed.client() : null;
        tracking.forget(tracked, hash, key, keyLength, by);
        if (tracking.isBroadcasting()) {
            changed.addToBroadcast(key, keyLength, by);
            if (changed.client() == null) {
                changed.broadcast(tracking);
            }
        }
        if (events.areOn() && (by != null || isServed(db, key, keyLength, true))) {
            switch (cause) {
                case COMMAND, REGION -> {
                    if (by != null) {
                        changed.add(db, key, keyLength);
                    }
                }
                case EXPIRED -> events.expired(db, Memory.toArray(key, keyLength));
                case FIELDS_EXPIRED -> events.fieldsExpired(db, Memory.toArray(key, keyLength), expired, false);
                case ALL_FIELDS_EXPIRED -> events.fieldsExpired(db, Memory.toArray(key, keyLength), expired, true);
                case EVICTED -> events.evicted(db, Memory.toArray(key, keyLength));
            }
        }
        expired.clear();
    }

    @Override
    public void fieldsExpiring(CollectionCursor hash, int count) {
        expired.clear();
        for (int i = 0; i < count && events.wantsFields(); i++) {
            expired.add(hash.nameToArray(hash.entry(i)));
        }
    }

    @Override
    public void added(int db, long key, int keyLength) {
        if (events.wants(KeyspaceEventsSetting.NEW) && isServed(db, key, keyLength, false)) {
            events.added(db, key, keyLength);
        }
    }

    /**
     * A migration leaves copies of another shard's keys here, before and after the handover. They cause no events.
     *
     * @param orFrozen whether a slot counts during its handover, in which only the next owner deletes its keys
     */
    private boolean isServed(int db, long key, int keyLength, boolean orFrozen) {
        if (!(server.cluster() instanceof Cluster cluster)) {
            return true;
        }
        int slot = server.keyspace().homes().of(db, Slots.of(key, keyLength), key, keyLength);
        ClusterView view = cluster.view();
        return view.has(slot) || orFrozen && view.isFrozen(slot);
    }

    @Override
    public void missed(int db, long key, int keyLength) {
        CommandSpec command = ChangedKeys.ofThread().command();
        boolean asksAboutTheKey = command != null && command.fullName().startsWith("object|");
        if (!asksAboutTheKey) {
            events.missed(db, key, keyLength);
        }
    }

    @Override
    public void invalidated(long tag) {
        tracking.forget(tracked, tag, ChangedKeys.ofThread().client());
    }

    @Override
    public void invalidatedWithin(int reach) {
        tracking.invalidateWithin(reach);
    }

    @Override
    public void matched(byte[] pattern) {
        tracking.forget(tracked, pattern, ChangedKeys.ofThread().client());
        if (first) {
            tracking.invalidateMatching(pattern);
        }
    }

    /**
     * Announces that databases are emptied or swapped. All partitions are locked, and the first one announces it for
     * all.
     */
    @Override
    public void replacing(int db, int by) {
        tracking.clear(tracked);
        if (first) {
            ChangedKeys changed = ChangedKeys.ofThread();
            if (changed.client() == null) {
                tracking.invalidateAll();
            } else {
                changed.flushed(); // announced once for all databases
            }
        }
    }

    @Override
    public void replaced(int db, int by) {}
}
