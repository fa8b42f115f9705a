package dev.torc.server.session;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.cluster.LeasedReads;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.cluster.LocalReads.Outcome;
import dev.torc.commands.feature.shield.PrimaryOnlyKeys;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Output;
import dev.torc.server.hosting.LocalReader;
import dev.torc.server.hosting.SessionPort;
import dev.torc.store.Keyspace;
import dev.torc.transport.Connection;
import dev.torc.transport.EventLoop;
import dev.torc.transport.SocketInfo;

/**
 * Tries reads as one unlisted READONLY client. It never waits and reports no error, because the client's own session at
 * the primary can do both.
 */
final class PortReader implements LocalReader, Connection {
    private static final SocketInfo SOCKET =
            new SocketInfo(-1, "local-reads:0", "local-reads:0", false, false, false, false);

    private final LoopContext context;
    private final LocalReads reads;
    private final LeasedReads leased;
    private Session session;
    private Client client;

    PortReader(LoopContext context) {
        this.context = context;
        this.reads = LocalReads.of(context.server);
        this.leased = LeasedReads.of(context.call);
        open();
    }

    private void open() {
        session = new Session(context, this);
        client = session.client;
        client.authenticated(true);
        client.readOnly(true);
        leased.servePort(client, PrimaryOnlyKeys::include);
    }

    @Override
    public boolean isOn() {
        return reads.isOn() && context.server.keyspace().isHeld(Keyspace.Hold.REPLICA);
    }

    @Override
    public boolean closesIdleClients() {
        return context.network.timeout.longValue() != 0;
    }

    @Override
    public boolean actAs(String user, int database, boolean isResp3) {
        if (database >= context.server.databases() || Users.of(context.server).find(user) == null) {
            return false;
        }
        client.db(database);
        client.protocol(isResp3 ? 3 : 2);
        // Users.become would take a lock that all loops share, and this client counts toward no connection limit.
        client.user(user.equals(User.DEFAULT) ? User.DEFAULT : user);
        return true;
    }

    @Override
    public boolean read(long request, int length, Sink reply) {
        Outcome outcome = reads.holdsLease() ? run(request, length, reply) : Outcome.NO_LEASE;
        reads.counter(outcome).increment();
        return outcome == Outcome.SERVED;
    }

    private Outcome run(long request, int length, Sink reply) {
        session.input.partial.clear();
        var _ = context.parser.parse(request, length, session.input.partial, context.limits(), 1);
        if (context.requests.commands() != 1) {
            return Outcome.UNSUPPORTED;
        }
        Output output = session.output;
        output.attach(context.replyBuffer.address(), context.replyCapacity);
        context.reply.begin(output, client.protocol());
        long mark = output.mark();
        int ran = context.batch.run(client, context.requests, context.nowMs(), context.loop.turnStartNs(), null);
        Outcome outcome = leased.takePortOutcome();
        if (outcome == Outcome.SERVED && (ran == 0 || !isOrdinaryReply(output))) {
            outcome = Outcome.UNSUPPORTED;
        }
        if (outcome == Outcome.SERVED) {
            for (int bytes; (bytes = output.pieceLength()) > 0; ) {
                reply.write(output.pieceAddress(), bytes);
                output.sent(bytes);
            }
        } else {
            output.truncate(mark);
            client.resumed();
            client.ran(context.nowMs());
        }
        output.detach();
        if (output.overflowed() || client.isKilled() || client.closeAfterReply()) {
            output.close();
            open();
        }
        return outcome;
    }

    /** A large reply needs the flow control of a session. */
    private static boolean isOrdinaryReply(Output output) {
        return !output.overflowed()
                && !output.hasLongReply()
                && output.pendingBytes() <= SessionPort.BUFFER_BYTES
                && output.pieceLength() > 0
                && Memory.getByte(output.pieceAddress()) != '-';
    }

    @Override
    public void skip(Outcome reason) {
        reads.counter(reason).increment();
    }

    // ---- a connection without a socket

    @Override
    public EventLoop loop() {
        return context.loop;
    }

    @Override
    public SocketInfo socket() {
        return SOCKET;
    }

    @Override
    public void closeNow() {}

    @Override
    public void wake() {}

    @Override
    public void farewell(byte[] bytes) {}
}
