package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.feature.blocking.BlockedClients;
import dev.torc.commands.feature.blocking.BlockedCommand;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.blocking.ObservedKey;
import dev.torc.commands.feature.blocking.Outcome;
import dev.torc.commands.feature.blocking.PartitionWaits;
import dev.torc.commands.feature.blocking.ReplyCopy;
import dev.torc.commands.feature.blocking.WaitQueue;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Keyspace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of waiting clients as soon as their keys have values. One per event loop.
 *
 * <p>The thread that changes a key runs the commands that wait for it, in the order in which they came, before it
 * unlocks the key. So no other command comes between, and the journal has all changes in one group. The waiting
 * commands need the locks of all their keys, which are taken before the change, see {@link #lock}.
 */
final class ReadyKeys {
    /** A command that has replied. Its client is told after the locks are released. */
    private record Served(BlockedCommand command, ReplyCopy reply) {}

    /** A command that must not run here. Its client is told after the locks are released. */
    private record Refused(BlockedCommand command, String error) {}

    private final ServerState server;
    private final Keyspace keyspace;
    private final BlockedClients blocked;
    private final Call call;
    private final Execution execution;
    private final WriteLog log;
    private final LockSet wider;
    private final List<Served> replies = new ArrayList<>();
    private final List<Refused> refusals = new ArrayList<>();

    ReadyKeys(ServerState server, Call call, Execution execution, WriteLog log) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.blocked = BlockedClients.of(server);
        this.call = call;
        this.execution = execution;
        this.log = log;
        this.wider = new LockSet(keyspace);
    }

    /**
     * Locks partitions for a change, together with those that waiting commands need which the change may let run, and
     * so on.
     */
    void lock(LockSet locks) {
        locks.lock();
        while (blocked.any() && reachesBeyond(locks)) {
            locks.unlock();
            locks.add(wider);
            locks.lock();
        }
    }

    private boolean reachesBeyond(LockSet locks) {
        wider.clear();
        for (int i = locks.next(0); i >= 0; i = locks.next(i + 1)) {
            PartitionWaits waits = blocked.waitsOf(i);
            if (waits != null) {
                waits.addReach(wider);
            }
        }
        return !locks.has(wider);
    }

    /**
     * Runs the commands that wait for keys which have changed under these locks. Call {@link #deliver} after releasing
     * the locks.
     */
    void serve(LockSet locks) {
        if (!blocked.any()) {
            return;
        }
        for (ObservedKey key = takeReady(locks); key != null; key = takeReady(locks)) {
            WaitQueue queue = WaitQueue.of(key);
            if (queue != null) {
                serve(queue);
            }
        }
    }

    /** Removes and returns the key that has been ready for longest, or null. */
    private @Nullable ObservedKey takeReady(LockSet locks) {
        PartitionWaits from = null;
        ObservedKey key = null;
        long since = Long.MAX_VALUE;
        for (int i = locks.next(0); i >= 0; i = locks.next(i + 1)) {
            PartitionWaits waits = blocked.waitsOf(i);
            PartitionWaits.Ready first = waits == null ? null : waits.firstReady();
            if (first != null && first.since() < since) {
                from = waits;
                key = first.key();
                since = first.since();
            }
        }
        if (from != null) {
            from.removeFirstReady();
        }
        return key;
    }

    private void serve(WaitQueue queue) {
        ObservedKey key = queue.key();
        long nowMs = server.wallMs();
        queue.serve(nowMs, (command, hasValue) -> {
            boolean killed = !server.clients().contains(command.client);
            if (!killed) {
                run(command, key, nowMs, hasValue);
            }
            return killed || !command.isWaiting();
        });
    }

    /**
     * Runs a command for its client in the course of another client's.
     *
     * @param isReady whether the key has a value that the command waits for; otherwise it has lost it
     */
    private void run(BlockedCommand command, ObservedKey key, long nowMs, boolean isReady) {
        Call.Request outerRequest = call.request();
        Client outerClient = call.client();
        long outerNowMs = call.nowMs();
        Reply reply = call.reply();
        Output outerOutput = reply.output();
        int outerProtocol = reply.isResp3() ? 3 : 2;

        Output output = new Output(outerClient.connection().memory());
        try {
            reply.begin(output, command.client.protocol());
            call.arguments(command.request);
            call.resume(command.client, command.spec, nowMs);
            if (admit(key, isReady) instanceof Verdict.Refuse refusal) {
                command.leave();
                refusals.add(new Refused(command, refusal.error()));
                return;
            }
            int argument = command.argument(key);
            CommandHandler handler = CommandHandler.onCollections(c -> {
                if (!command.waiter.ready(c, argument)) {
                    c.waitOn();
                }
            });
            command.running(true);
            execution.runLocked(command.spec, handler, call.hashOfKey(command.spec), nowMs);
            if (!call.isWaiting()) {
                command.leave();
                replies.add(new Served(command, ReplyCopy.of(output)));
            }
        } finally {
            command.running(false);
            output.close();
            reply.begin(outerOutput, outerProtocol);
            call.begin(outerClient, outerRequest.spec(), outerNowMs);
            call.request(outerRequest);
        }
    }

    /** Checks the call's command again, because it may have lost permissions or slots while it was blocked. */
    private Verdict admit(ObservedKey key, boolean isReady) {
        if (Reservations.of(server).holderOfKeys(call) != null) {
            return Verdict.refuse(Reservations.RESERVED); // another of its keys, such as BLMOVE's destination
        }
        Verdict verdict = Admission.of(call).check(key.hash, AdmissionCheck.Context.SERVED);
        return verdict instanceof Verdict.Run && server.cluster() instanceof Cluster cluster
                ? SlotCheck.of(call).checkServed(cluster.view(), key.hash, isReady)
                : verdict;
    }

    /** Sends the replies of the commands that have run. */
    void deliver() {
        if (!refusals.isEmpty()) {
            for (Refused each : refusals) {
                each.command.tell(new Outcome.Refused(ErrorReply.of(each.error), false));
            }
            refusals.clear();
        }
        if (!replies.isEmpty()) {
            long position = log.endPosition();
            for (Served each : replies) {
                each.command.tell(new Outcome.Served(each.reply, position));
            }
            replies.clear();
        }
    }
}
