package dev.torc.commands.feature.events;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.tracking.Tracking;
import dev.torc.memory.Memory;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that commands of one thread have changed, kept only while key-space events or broadcast tracking are on.
 * Events are published after each command. Clients in broadcast mode get one message for all keys of a command or
 * transaction.
 */
public final class ChangedKeys {
    private static final ThreadLocal<ChangedKeys> OF_THREAD = ThreadLocal.withInitial(ChangedKeys::new);

    private SequencedSet<ChangedKey> keys = new LinkedHashSet<>();
    private final SortedMap<byte[], @Nullable Client> toBroadcast = new TreeMap<>(Arrays::compareUnsigned);

    private @Nullable Client client;
    private @Nullable CommandSpec command;
    private boolean flushed;

    private ChangedKeys() {}

    static ChangedKeys ofThread() {
        return OF_THREAD.get();
    }

    /** Returns the client whose command this thread runs, or null. */
    @Nullable Client client() {
        return client;
    }

    /** Returns the command that this thread runs, or null. */
    @Nullable CommandSpec command() {
        return command;
    }

    /** Begins a command, perhaps one of a transaction. Returns the client of the outer command, for {@link #end}. */
    @Nullable Client begin(Client of, CommandSpec spec) {
        Client outer = client;
        client = of;
        command = spec;
        return outer;
    }

    /** Ends a command. */
    void end(@Nullable Client outer) {
        if (!keys.isEmpty()) {
            keys = new LinkedHashSet<>(); // clearing would cost each later command the size of the largest table
        }
        client = outer;
    }

    void add(int db, long key, int length) {
        keys.add(new ChangedKey(db, Memory.toArray(key, length)));
    }

    /** Returns the keys that the running command has changed so far. */
    SequencedSet<ChangedKey> keys() {
        return keys;
    }

    /** @param by the client that has changed the key, or null */
    void addToBroadcast(long key, int length, @Nullable Client by) {
        toBroadcast.put(Memory.toArray(key, length), by);
    }

    /** Notes that a database was emptied or swapped. */
    void flushed() {
        flushed = true;
    }

    /** Sends the messages for clients in broadcast mode, once for a command or transaction. */
    void broadcast(Tracking tracking) {
        if (flushed) {
            flushed = false;
            tracking.invalidateAll();
        }
        if (!toBroadcast.isEmpty()) {
            tracking.broadcast(toBroadcast);
            toBroadcast.clear();
        }
    }
}
