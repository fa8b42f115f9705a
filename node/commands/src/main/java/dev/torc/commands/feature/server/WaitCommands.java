package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.HostedClient;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.WriteCopies;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * WAIT and WAITAOF: wait until the writes so far have reached replicas or disks. In a transaction or a script they only
 * count.
 */
final class WaitCommands {
    /**
     * The copies that a command waits for.
     *
     * @param onDisks whether a replica counts only when its disk has the writes
     */
    private record Wanted(boolean ownDisk, long replicas, boolean onDisks) {
        boolean areAmong(WriteCopies copies) {
            return (!ownDisk || copies.isOnDisk()) && (onDisks ? copies.replicaDisks() : copies.replicas()) >= replicas;
        }
    }

    private WaitCommands() {}

    /** WAIT replicas milliseconds. */
    static void forReplicas(Call call) {
        if (isNewOnReplica(call)) {
            throw new CommandException(ServerErrors.WAIT_ON_REPLICA);
        }
        WriteCopies copies =
                await(call, new Wanted(false, call.requireInteger(1), false), Options.integerTimeoutMs(call, 2));
        if (copies != null) {
            call.reply().integer(copies.replicas());
        }
    }

    /** WAITAOF local replicas milliseconds. */
    static void forDisks(Call call) {
        long local = call.requireInteger(1);
        if (local != 0 && local != 1) {
            throw new CommandException(ServerErrors.NEITHER_0_NOR_1);
        }
        long replicas = Options.atLeast(call, 2, 0, ServerErrors.NEGATIVE_REPLICAS);
        long timeoutMs = Options.integerTimeoutMs(call, 3);
        if (isNewOnReplica(call)) {
            throw new CommandException(ServerErrors.WAITAOF_ON_REPLICA);
        }
        WriteCopies copies = await(call, new Wanted(local == 1, replicas, true), timeoutMs);
        if (copies != null) {
            call.reply().array(2);
            call.reply().integer(copies.isOnDisk() ? 1 : 0);
            call.reply().integer(copies.replicaDisks());
        }
    }

    private static boolean isNewOnReplica(Call call) {
        return call.client().hosted() == null
                && Wait.find(call.client(), WaitCommands.class) == null
                && call.server().replication().primary() != null;
    }

    /** Returns the copies to report. Returns null if the client is postponed. */
    private static @Nullable WriteCopies await(Call call, Wanted wanted, long timeoutMs) {
        ServerState server = call.server();
        Client client = call.client();
        Replication replication = server.replication();
        Wait<WriteCopies> wait = Wait.find(client, WaitCommands.class);
        if (wait == null) {
            requireEarlierWrites(call);
            wait = Wait.begin(client, WaitCommands.class, replication.copies(client))
                    .blocking()
                    .timeout(timeoutMs, server::nanoTime);
        }
        WriteCopies copies = wait.state();
        BooleanSupplier isOver = () -> wanted.areAmong(copies) || obstacle(server, wanted) != null;
        if (!client.inExec() && !replication.await(wait, isOver)) {
            copies.hurry(wanted.ownDisk, wanted.onDisks && wanted.replicas > 0);
            return null;
        }
        wait.end();
        ErrorReply error = wait.interruption() == Wait.Interruption.ERROR ? Errors.UNBLOCKED : obstacle(server, wanted);
        if (Errors.ROLE_CHANGED.equals(error)
                && call.mayWait()
                && client.hosted() instanceof HostedClient hosted
                && hosted.retryLater()) {
            return null;
        }
        if (error != null) {
            throw new CommandException(error);
        }
        return copies;
    }

    /** Fails once if a failover has lost writes of a hosted client, whose connection survives failovers. */
    private static void requireEarlierWrites(Call call) {
        if (call.client().hosted() instanceof HostedClient hosted
                && HostedSessions.of(call.server()).hasLostWrites(hosted)) {
            hosted.lastWrite(0, 0);
            throw new CommandException("UNCERTAIN a failover has lost writes of this client");
        }
    }

    /** Returns why the wanted copies will never be there, or null. */
    private static @Nullable ErrorReply obstacle(ServerState server, Wanted wanted) {
        if (server.replication().primary() != null) {
            return Errors.ROLE_CHANGED;
        }
        return wanted.ownDisk && !server.settings().persistence.appendOnly.isOn()
                ? ServerErrors.WAITAOF_WITHOUT_JOURNAL
                : null;
    }
}
