package dev.torc.commands.feature.crossshard;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.OpenTransaction;
import dev.torc.store.notes.OpenTransaction.Part;
import dev.torc.store.notes.TransactionNotes;
import java.util.BitSet;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps commands away from the keys of prepared parts, and decides when a cross-shard transaction may open.
 * Thread-safe.
 *
 * <p>A part reserves whole hash slots, so the check is one array access, and means the same on every node. A command
 * asks with its keys locked, and a part is added with its keys locked, so neither can slip past the other.
 *
 * <p>A postponed command blocks a connection that a proxy's clients share. It therefore waits only for a part that is
 * likely to end soon, and otherwise gets {@code TRYAGAIN}, which proxies and cluster clients retry. A proxy cannot
 * retry a write once a later one of the same pipeline has run in its home slot. After a refusal, its connection's other
 * writes in that slot are therefore held up by the same part, even if their keys are free.
 */
public final class Reservations {
    public static final String RESERVED = "TRYAGAIN a key is reserved by a transaction that waits for another shard";

    private static final StateKey<ServerState, Reservations> KEY = new StateKey<>(Reservations::new);
    private static final String NO_ROOM = "TRYAGAIN too many cross-shard transactions are open on this shard";

    /** The longest wait of a command, and the age from which a part counts as stuck. */
    private static final long WAIT_MS = 2_000;

    /**
     * The same for a transaction's step and for a migration. A transaction holds its parts on other shards while it
     * waits here, so it must give up well before those count as stuck.
     */
    private static final long STEP_WAIT_MS = 500;

    /** The age up to which a part holds up free keys. This outlasts a failover, but not the loss of a whole shard. */
    private static final long ORDER_MS = 10_000;

    private static final StateKey<Client, Refused> REFUSED = new StateKey<>();

    /** The home slots in which a part has caused refusals on a proxy's shared connection. */
    private record Refused(String partId, BitSet homes) {}

    private final ServerState server;
    private final TransactionNotes notes;
    private final WaitList waiting = new WaitList();
    private final AtomicReference<@Nullable Runnable> onDrained = new AtomicReference<>();

    /** The number of running commands that may change any key without holding all locks. */
    private int unlockedWriters;

    /** New parts wait until this time, so that a command that needs all keys does not starve. */
    private volatile long yieldUntilNs;

    private volatile boolean isYielding;

    /** Whether no transaction may open, because slots are about to leave. */
    private boolean isClosed;

    /** How often slots may have left this shard. */
    private volatile long departures;

    private Reservations(ServerState server) {
        this.server = server;
        this.notes = server.keyspace().transactions();
        notes.onEnd(this::ended);
    }

    public static Reservations of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Whether any key is reserved. One volatile read. */
    public boolean any() {
        return notes.hasParts();
    }

    /** Whether keys are reserved, or may be at any moment. */
    public boolean arePossible() {
        return server.cluster() instanceof Cluster cluster
                && (cluster.view().shards().size() > 1 || any());
    }

    // ---- commands

    /** Returns a part that reserves one of the call's keys, or null. */
    public @Nullable Part holderOfKeys(Call call) {
        if (!any()) {
            return null;
        }
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            int at = keys.position(i);
            if (notes.reserving(Slots.of(call.address(at), call.length(at))) instanceof Part holder) {
                return holder;
            }
        }
        return null;
    }

    /** Returns a part that reserves one of some hash slots, or null. */
    public @Nullable Part holderOf(SlotSet slots) {
        return slots.stream()
                .mapToObj(notes::reserving)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Postpones or refuses the call's command if there is a holder, and returns whether it has. */
    public boolean holdUp(Call call, @Nullable Part holder) {
        return holdUp(call, holder, homeOfWrite(call));
    }

    /** @param home the slot by which a proxy has routed a write, or {@link Homes#NO_SLOT} */
    public boolean holdUp(Call call, @Nullable Part holder, int home) {
        Part part = holder != null ? holder : causeOfRefusal(call.client(), home);
        if (part != null && await(call, isOlder(part, patienceMs(call)), () -> notes.find(part.id()) == null)) {
            noteRefusal(call, part, home);
        }
        return part != null;
    }

    private static int homeOfWrite(Call call) {
        return call.spec().isReadonly() || call.keys().count() == 0
                ? Homes.NO_SLOT
                : call.home(call.keys().position(0));
    }

    private @Nullable Part causeOfRefusal(Client client, int home) {
        return home != Homes.NO_SLOT
                        && client.states().find(REFUSED) instanceof Refused refused
                        && refused.homes.get(home)
                        && notes.find(refused.partId) instanceof Part part
                        && !isOlder(part, ORDER_MS)
                ? part
                : null;
    }

    private void noteRefusal(Call call, Part cause, int home) {
        Client client = call.client();
        if (home == Homes.NO_SLOT || call.spec().has(Trait.CROSS_SHARD) || !client.acceptsDeferredReplies()) {
            return;
        }
        Refused refused = client.states().find(REFUSED);
        if (refused == null || !(notes.find(refused.partId) instanceof Part last) || isOlder(last, ORDER_MS)) {
            refused = new Refused(cause.id(), new BitSet());
            client.states().set(REFUSED, refused);
        }
        refused.homes.set(home);
    }

    /** Like {@link #holdUp}, for a command that may use any key and holds all locks. */
    public boolean holdUpForAll(Call call) {
        return holdUpForAll(call, any() ? homeOfWrite(call) : Homes.NO_SLOT);
    }

    public boolean holdUpForAll(Call call, int home) {
        Part oldest = any() ? notes.oldest(Part.class) : null;
        if (oldest == null) {
            if (isYielding) {
                isYielding = false;
                waiting.release();
            }
            return false;
        }
        boolean isStuck = isOlder(oldest, patienceMs(call));
        if (!isStuck) {
            yieldUntilNs = server.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMs(call));
            isYielding = true;
        }
        if (await(call, isStuck, () -> !any())) {
            noteRefusal(call, oldest, home);
        }
        return true;
    }

    /** Runs work that takes locks as it goes, while no key is reserved. Otherwise postpones or refuses the command. */
    public void runWithoutAny(Call call, Runnable work) {
        countUnlockedWriter(1);
        try {
            if (!holdUpForAll(call)) {
                work.run();
            }
        } finally {
            countUnlockedWriter(-1);
            waiting.release();
        }
    }

    private synchronized void countUnlockedWriter(int more) {
        unlockedWriters += more;
    }

    private boolean isOlder(OpenTransaction open, long ageMs) {
        return server.wallMs() - open.createdMs() > ageMs;
    }

    private static long patienceMs(Call call) {
        return call.spec().has(Trait.CROSS_SHARD) ? STEP_WAIT_MS : WAIT_MS;
    }

    /** Returns true if the command is refused, and false if it is postponed. */
    private boolean await(Call call, boolean isHopeless, BooleanSupplier isOver) {
        Client client = call.client();
        boolean hearsErrors = client.replyMode() == Client.ReplyMode.ON;
        Wait<?> wait = Wait.find(client, this);
        if (wait == null) {
            wait = Wait.begin(client, this).timeout(hearsErrors ? patienceMs(call) : 0, server::nanoTime);
        }
        if (hearsErrors && isHopeless || wait.interruption() != null) {
            call.reply().error(RESERVED);
            return true;
        }
        if (waiting.await(wait, isOver)) {
            wait.postpone().wake(); // another part may have taken the keys by now
        }
        return false;
    }

    // ---- transactions

    /**
     * Journals a part or a decision. Its keys are locked, and a journal group is open.
     *
     * @return false after postponing or refusing the call's command
     */
    public boolean open(Call call, OpenTransaction open) {
        synchronized (this) {
            if (mayOpen(open)) {
                if (!notes.hasRoomFor(open)) {
                    call.reply().error(NO_ROOM);
                    return false;
                }
                TransactionNotes.texts(open).forEach(text -> server.keyspace().note(0, text, 0));
                return true;
            }
        }
        await(call, false, () -> mayOpen(open));
        return false;
    }

    private synchronized boolean mayOpen(OpenTransaction open) {
        boolean mustYield = isYielding && server.nanoTime() - yieldUntilNs < 0;
        return !isClosed && !(open instanceof Part && (unlockedWriters > 0 || mustYield));
    }

    /** Journals the end of a transaction on this shard. The partition of its slot is locked. */
    public void end(OpenTransaction open) {
        server.keyspace().note(0, TransactionNotes.endOf(open), 0);
    }

    private void ended() {
        waiting.release();
        if (onDrained.get() != null && isDrained() && onDrained.getAndSet(null) instanceof Runnable action) {
            action.run();
        }
    }

    private boolean isDrained() {
        return notes.oldest(OpenTransaction.class) == null;
    }

    // ---- migrations

    /**
     * Keeps new transactions from opening until {@link #reopen}, unless an open one is stuck anyway.
     *
     * @param whenDrained runs when the open transactions have finished, if there are any. It must not wait
     * @return whether none is open, so that slots may leave
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // written only under the monitor
    public synchronized boolean close(Runnable whenDrained) {
        onDrained.set(whenDrained);
        OpenTransaction oldest = notes.oldest(OpenTransaction.class);
        isClosed = oldest == null || !isOlder(oldest, STEP_WAIT_MS);
        if (oldest == null) {
            onDrained.set(null);
            departures++;
        }
        return oldest == null;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written only under the monitor
    public void reopen() {
        synchronized (this) {
            onDrained.set(null);
            departures += isClosed ? 1 : 0;
            isClosed = false;
        }
        waiting.release();
    }

    long departures() {
        return departures;
    }
}
