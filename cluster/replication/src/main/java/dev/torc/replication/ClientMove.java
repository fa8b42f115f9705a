package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.maintenance.Destination;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.replication.primary.ConnectedReplica;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The first step of a FAILOVER: clients that follow MOVING go to the replica while this primary still accepts writes. A
 * write that waited here would get READONLY in the end.
 *
 * <ol>
 *   <li>The replica is asked at its own address to expect clients. If it does not agree, nobody is moved.
 *   <li>The clients get MOVING. They read their last replies, and close their connections.
 *   <li>Their next commands wait at the replica until it leads. If it does not, it sends them back.
 * </ol>
 *
 * <p>Belongs to the thread that changes roles.
 */
final class ClientMove {
    /** How long the replica may take to agree, and then the clients to leave. Some notice nothing while idle. */
    private static final int STEP_MS = 2_000;

    private static final int REPLY_MAX = 4 << 10;

    private final ServerState server;
    private final Connector connector;
    private final Destination to;
    private final CompletableFuture<Boolean> agreed;
    private @Nullable List<Client> leaving;
    private long deadlineNs;

    private ClientMove(ServerState server, Connector connector, Destination to) {
        this.server = server;
        this.connector = connector;
        this.to = to;
        this.deadlineNs = nextDeadlineNs();
        this.agreed = CompletableFuture.supplyAsync(() -> ask(true), Thread::startVirtualThread);
    }

    /** Begins a move, or returns null if no client can follow or the replica would let them wait for too long. */
    static @Nullable ClientMove begin(ServerState server, Connector connector, ConnectedReplica replica) {
        boolean isTls = replica.client().connection().isTls();
        Destination to = new Destination(replica.host(), replica.port(), isTls, replica.isHostAnnounced());
        boolean keepsUp = server.nanoTime() - replica.caughtUpNs() < ExpectedClients.WAIT_NS / 2;
        return keepsUp && !Maintenance.of(server).whoCanMove(to).isEmpty()
                ? new ClientMove(server, connector, to)
                : null;
    }

    private long nextDeadlineNs() {
        return server.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STEP_MS);
    }

    /** Goes on, and returns whether writes may pause now. */
    boolean isOver() {
        if (leaving == null && agreed.getNow(false)) {
            Maintenance maintenance = Maintenance.of(server);
            leaving = maintenance.move(maintenance.whoCanMove(to), to);
            deadlineNs = nextDeadlineNs();
        }
        boolean done = leaving == null
                ? agreed.isDone() && !agreed.join()
                : leaving.stream().allMatch(this::hasLeft);
        return done || server.nanoTime() - deadlineNs >= 0;
    }

    /** A client that waits for a key would not leave before the end of the failover. */
    private boolean hasLeft(Client client) {
        return server.clients().get(client.id()) == null || client.isBlocked();
    }

    /** Returns the replica to which clients were sent, or null. */
    @Nullable Destination destination() {
        return leaving == null ? null : to;
    }

    /** Tells the replica that it will not lead. */
    void giveUp() {
        var _ = agreed.thenRunAsync(() -> ask(false), Thread::startVirtualThread);
    }

    private boolean ask(boolean expects) {
        try (Socket socket = connector.connect(to.host(), to.port())) {
            socket.setSoTimeout(STEP_MS);
            Login.client(socket, server, REPLY_MAX).call("REPLCONF", "expect-clients", expects ? "1" : "0");
            return true;
        } catch (IOException e) {
            server.log().info("Failover: replica {} is not accepting clients: {}", to, e.getMessage());
            return false;
        }
    }
}
