package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.commands.call.KeyWaiting;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.blocking.BlockedClients;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.blocking.KeyNameBudget;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.blocking.Outcome;
import dev.torc.commands.feature.blocking.ValueLoader;
import dev.torc.commands.feature.blocking.WaitQueue;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The commands of one event loop's clients that wait for keys: begins and ends their waits. */
public final class KeyWaits implements KeyWaiting {
    private static final long NS_PER_MS = 1_000_000;
    private static final long NS_PER_SECOND = 1000 * NS_PER_MS;

    /** Stands for no timeout: 73 years, so that differences of such times do not overflow. */
    private static final long NEVER_NS = Long.MAX_VALUE / 4;

    /** What the first waiter for a key adds to the heap, beyond its {@link KeyNameBudget}. */
    private static final long QUEUE_BYTES = 450;

    private final ServerState server;

    /** Limits the heap memory for keys that clients wait for. */
    private final FairShare share;

    private final Call call;
    private final Execution execution;
    private final TreeSet<BlockedCommand> byDeadline;

    /** The waiting commands that time alone can make ready, in the order in which they came. */
    private final Set<BlockedCommand> timed = new LinkedHashSet<>();

    /** When it was last checked whether commands have lost keys that they need. */
    private long keysSeenNs;

    /** The topology for which the waiting commands were last checked. */
    private @Nullable ClusterView view;

    public KeyWaits(ServerState server, Call call, Execution execution) {
        this.server = server;
        this.share = KeyNameBudget.ofAwaitedKeys(server);
        this.call = call;
        this.execution = execution;
        long start = server.nanoTime();
        this.byDeadline = new TreeSet<>(Comparator.<BlockedCommand>comparingLong(c -> c.deadlineNs - start)
                .thenComparingLong(c -> c.number));
    }

    @Override
    public void begin(int type, int firstKey, int keys, long timeoutMs, KeyWaiter waiter) {
        Client client = call.client();
        long heapBytes = 0;
        for (int i = firstKey; i < firstKey + keys; i++) {
            heapBytes += KeyNameBudget.bytesOf(call.length(i));
        }
        SharedHeap.PROCESS.require(heapBytes + keys * QUEUE_BYTES, 0);
        FairShare.Claim claim = share.claim(
                QuotaOwner.of(client), () -> client.connection().onLoop(() -> BlockedCommand.endIfLost(client)));
        if (!claim.take(heapBytes)) {
            call.reply().error(Errors.TOO_MANY_AWAITED);
            return;
        }
        long request = KeptRequest.copy(client.connection().memory(), call, call.spec());
        if (request == 0) {
            claim.keep(0);
            call.reply().error(Errors.NO_ROOM_TO_WAIT);
            return;
        }
        long timeoutNs = timeoutMs == 0 || timeoutMs > NEVER_NS / NS_PER_MS ? NEVER_NS : timeoutMs * NS_PER_MS;
        LockSet locks = execution.locksOfKeys();
        long deadlineNs = server.nanoTime() + timeoutNs;
        BlockedCommand command =
                new BlockedCommand(call, waiter, type, request, claim, locks, deadlineNs, BlockedClients.of(server));
        for (int i = firstKey; i < firstKey + keys; i++) {
            Key key = call.key(i);
            Partition partition = call.partition(key);
            byte[] name = Memory.toArray(call.address(i), call.length(i));
            WaitQueue.add(command, i, partition, call.db(), key.hash(), name);
        }
        byDeadline.add(command);
        if (waiter.canBecomeDue()) {
            timed.add(command);
        }
        client.blocked(command);
        call.waitOn();
    }

    boolean isEmpty() {
        return byDeadline.isEmpty();
    }

    /** Ends the waits whose time is over or that must not go on here. Called every few milliseconds. */
    void tick() {
        if (byDeadline.isEmpty()) {
            return;
        }
        long now = server.nanoTime();
        while (!byDeadline.isEmpty() && byDeadline.first().deadlineNs - now <= 0) {
            byDeadline.removeFirst().end(Outcome.Plain.TIME_OVER);
        }
        Cluster cluster = server.cluster();
        if (cluster == null) {
            if (server.keyspace().isHeld(Keyspace.Hold.REPLICA)) {
                endWrites();
            }
        } else if (cluster.view() != view) {
            view = cluster.view();
            redirect(view);
        }
        if (!timed.isEmpty() && !server.pause().isOn(server.wallMs())) {
            endThoseThatAreDue();
        }
        if (now - keysSeenNs >= NS_PER_SECOND) {
            keysSeenNs = now;
            endThoseWithoutKeys();
        }
    }

    private void endThoseThatAreDue() {
        long nowMs = server.wallMs();
        for (BlockedCommand command : timed) {
            if (command.waiter.dueMs() <= nowMs) {
                command.end(Outcome.Plain.AGAIN);
            }
        }
    }

    /** Ends the waits of commands whose keys have expired while no command looked at them. */
    private void endThoseWithoutKeys() {
        long nowMs = server.wallMs();
        for (BlockedCommand command : byDeadline) {
            if (command.waiter.needsKey() && command.hasLostKey(nowMs)) {
                command.end(Outcome.Plain.AGAIN);
            }
        }
    }

    /** Ends the waits of writing commands, because this server has become a replica. */
    private void endWrites() {
        long nowMs = server.wallMs();
        for (BlockedCommand command : byDeadline) {
            if (command.spec.isWrite() && server.replication().refusal(command.spec, nowMs) != null) {
                command.end(new Outcome.Refused(Errors.ROLE_CHANGED, true));
            }
        }
    }

    /** Redirects clients that wait for keys of other nodes. */
    private void redirect(ClusterView current) {
        long nowMs = server.wallMs();
        for (BlockedCommand command : byDeadline) {
            if (SlotCheck.of(call).locate(current, pointAt(command, nowMs)) instanceof Verdict.Refuse refusal) {
                command.end(new Outcome.Refused(ErrorReply.of(refusal.error()), false));
            }
        }
    }

    /**
     * Replies to a client whose wait has ended. Its command may begin to wait again.
     *
     * @return where in the journal the changes end that the reply shows, if another loop has made them; otherwise
     *     {@link Long#MIN_VALUE}
     */
    long goOn(Client client, BlockedCommand command, Outcome outcome, long nowMs) {
        client.blocked(null);
        client.active(nowMs);
        byDeadline.remove(command);
        long position = Long.MIN_VALUE;
        if (command.muted) {
            call.reply().output().suppress();
        }
        try {
            switch (outcome) {
                case Outcome.Served served -> {
                    served.reply().writeTo(call.reply().output());
                    position = served.position();
                    client.lastWrite(position);
                    execution.wasServed(command.spec, position);
                }
                case Outcome.Refused refused -> {
                    boolean isAnswered =
                            execution.refuse(command, refused.error().text());
                    client.closeAfterReply(isAnswered && refused.last());
                }
                case Outcome.Plain.TIME_OVER -> timeOver(command, nowMs);
                case Outcome.Plain.AGAIN -> again(command, nowMs);
                case Outcome.Plain.GONE -> {}
            }
        } finally {
            call.reply().output().resume();
            forget(command);
        }
        return position;
    }

    /** Ends a command whose time is over. Only one that loads a value uses its key then, so only that is checked. */
    private void timeOver(BlockedCommand command, long nowMs) {
        long hash = pointAt(command, nowMs);
        if (!(command.waiter instanceof ValueLoader) || admit(command, hash, AdmissionCheck.Context.TIMEOUT)) {
            execution.run(command.spec, CommandHandler.onCollections(command.waiter::timeOver), hash, nowMs);
        }
    }

    /** Runs a command that is due. While writes are held back, or its slots are frozen, it only waits again. */
    private void again(BlockedCommand command, long nowMs) {
        long hash = pointAt(command, nowMs);
        boolean isHeld = server.pause().isOn(nowMs) || isFrozen();
        if (isHeld || admit(command, hash, AdmissionCheck.Context.RETRY)) {
            boolean mayRun = !isHeld && !isFrozen(); // admission lets slots pass that have frozen meanwhile
            CommandHandler handler = CommandHandler.onCollections(c ->
                    command.waiter.again(c, mayRun && Reservations.of(server).holderOfKeys(c) == null));
            execution.run(command.spec, handler, hash, nowMs);
        }
    }

    /** Points the call at a blocked command, and returns the hash of its only key. */
    private long pointAt(BlockedCommand command, long nowMs) {
        execution.begin();
        call.arguments(command.request);
        call.resume(command.client, command.spec, nowMs);
        return call.hashOfKey(command.spec);
    }

    /** Returns false after replying with an error. */
    private boolean admit(BlockedCommand command, long hash, AdmissionCheck.Context context) {
        if (Admission.of(call).check(hash, context) instanceof Verdict.Refuse refusal) {
            execution.refuse(command, refusal.error());
            return false;
        }
        return true;
    }

    private boolean isFrozen() {
        return server.cluster() instanceof Cluster cluster && SlotCheck.of(call).hasFrozenKey(cluster.view());
    }

    /** Forgets a command whose wait has ended, or whose client has disconnected. */
    void forget(BlockedCommand command) {
        byDeadline.remove(command);
        timed.remove(command);
        command.close();
    }
}
