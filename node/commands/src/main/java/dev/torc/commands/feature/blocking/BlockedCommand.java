package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.PendingCommand;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.protocol.reply.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A command whose client waits for keys. The {@link WaitQueue} of each key has it until the wait ends by a value, the
 * timeout, CLIENT UNBLOCK or the client's end. The thread that removes the command, under the locks of all its keys,
 * decides the reply.
 */
public final class BlockedCommand implements PendingCommand {

    /** @param argument the argument with the key's name */
    private record Entry(WaitQueue queue, int argument) {}

    public final Client client;
    public final CommandSpec spec;
    public final KeyWaiter waiter;

    /** Type of the awaited value, see {@link dev.torc.store.Record}. */
    public final int type;

    /** Commands with lower numbers are served first. */
    public final long number;

    public final long deadlineNs;

    /** The {@link KeptRequest} in network memory. */
    public final long request;

    /** Bytes of network memory that the request takes. */
    public final long requestBytes;

    /** The heap memory that the names of the keys take. */
    private final FairShare.Claim claim;

    /** The partitions of all its keys. */
    final LockSet locks;

    /** Whether CLIENT REPLY suppresses its reply. */
    public final boolean muted;

    final BlockedClients all;
    private final List<Entry> entries = new ArrayList<>();
    private final AtomicReference<@Nullable Outcome> outcome = new AtomicReference<>();
    private volatile boolean waiting = true;
    private volatile boolean running;

    public BlockedCommand(
            Call call,
            KeyWaiter waiter,
            int type,
            long request,
            FairShare.Claim claim,
            LockSet locks,
            long deadlineNs,
            BlockedClients all) {
        this.client = call.client();
        this.spec = call.spec();
        this.waiter = waiter;
        this.type = type;
        this.request = request;
        this.requestBytes = client.connection().memory().capacity(request);
        this.claim = claim;
        this.locks = locks;
        this.deadlineNs = deadlineNs;
        this.muted = call.reply().output().discarding();
        this.all = all;
        this.number = all.next();
        all.add(1);
    }

    /** Returns the command of a client that waits, or null. */
    public static @Nullable BlockedCommand of(Client client) {
        return (BlockedCommand) client.blocked();
    }

    /** Ends a client's wait with an error if its claim was lost. On the client's loop. */
    public static void endIfLost(Client client) {
        BlockedCommand command = of(client);
        if (command != null && command.claim.isLost()) {
            command.end(new Outcome.Refused(Errors.TOO_MANY_AWAITED, false));
        }
    }

    /** Notes that a queue has this command now. */
    void entered(WaitQueue queue, int argument) {
        entries.add(new Entry(queue, argument));
    }

    /** Returns the argument with the name of one of its keys. */
    public int argument(ObservedKey key) {
        for (Entry entry : entries) {
            if (entry.queue.key() == key) {
                return entry.argument;
            }
        }
        throw new IllegalArgumentException("a key that " + spec + " does not wait for");
    }

    /** Returns whether a key was deleted, has expired or has a value of another type. Locks the keys. */
    public boolean hasLostKey(long nowMs) {
        locks.lock();
        try {
            return waiting && entries.stream().anyMatch(each -> each.queue.key().typeNow(nowMs) != type);
        } finally {
            locks.unlock();
        }
    }

    @Override
    public boolean isWaiting() {
        return waiting;
    }

    /** Ends the wait while the keys are locked. Returns false if another thread has ended it. */
    public boolean leave() {
        if (!waiting) {
            return false;
        }
        waiting = false;
        entries.forEach(entry -> entry.queue.remove(this));
        all.add(-1);
        return true;
    }

    @Override
    public boolean takeOut() {
        locks.lock();
        try {
            return leave();
        } finally {
            locks.unlock();
        }
    }

    /** Ends the wait on a thread that holds no locks. Returns false if it had ended already. */
    public boolean end(Outcome how) {
        boolean first = takeOut();
        if (first) {
            tell(how);
        }
        return first;
    }

    /**
     * Tells the client on its own loop how the wait has ended. Called after {@link #leave}, when the locks are
     * released.
     */
    public void tell(Outcome how) {
        if (outcome.compareAndSet(null, how)) {
            client.connection().resume();
        } else {
            how.close(); // the client has disconnected meanwhile
        }
    }

    @Override
    public boolean unblock(boolean withError) {
        return end(withError ? new Outcome.Refused(Errors.UNBLOCKED, false) : Outcome.Plain.TIME_OVER);
    }

    @Override
    public boolean isOver() {
        return outcome() != null;
    }

    /** Notes whether another client's command is running this one. */
    public void running(boolean to) {
        running = to;
    }

    @Override
    public boolean isServed() {
        return running || !waiting && outcome() == null;
    }

    @Override
    public long bytes() {
        return requestBytes;
    }

    /** Returns how the wait has ended, or null. */
    public @Nullable Outcome outcome() {
        return outcome.get();
    }

    /** Releases what the command holds, after the reply or when the client has disconnected. On the client's loop. */
    public void close() {
        takeOut();
        Outcome last = outcome.getAndSet(Outcome.Plain.GONE);
        if (last != null) {
            last.close();
        }
        client.connection().memory().release(request);
        claim.keep(0);
    }
}
