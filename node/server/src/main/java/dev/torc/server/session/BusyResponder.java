package dev.torc.server.session;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.Dispatcher;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.request.PartialRequest;
import dev.torc.protocol.request.RequestLimits;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.server.hosting.SessionCarrier;
import dev.torc.transport.BusyHandler;
import dev.torc.transport.ConnectionHandler;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Answers clients while a script holds up their event loops: with BUSY, but for the few commands that are allowed then,
 * such as SCRIPT KILL. Belongs to the thread of {@link BusyLoops}.
 */
final class BusyResponder implements BusyHandler {

    private static final Set<String> ENDING_TRANSACTION = Set.of("exec", "discard");

    /** Room for one reply. A transport must send the replies at once, so BUSY takes the place of a longer one. */
    private static final int REPLY_BYTES = 64 << 10;

    /** Bytes of replies after which the rest of a pipeline waits for the next round. */
    private static final int ROUND_BYTES = 32 << 10;

    private final ServerState server;
    private final Requests requests = new Requests(1);
    private final RequestParser parser = new RequestParser(requests);
    private final Call call;
    private final Reply reply;
    private final Dispatcher dispatcher;
    private final NativeBuffer oneReply = NativeBuffer.permanent(REPLY_BYTES);
    private final NativeBuffer replies = NativeBuffer.permanent(ROUND_BYTES + REPLY_BYTES);

    /** Watches that clients have ended. Removing them from their keys needs locks that the script may hold. */
    private final Queue<WatchedKeys> endedWatches = new ConcurrentLinkedQueue<>();

    private int replyLength;

    BusyResponder(ServerState server) {
        this.server = server;
        var stats = LoopStats.of(server).add();
        this.reply = new Reply(stats);
        this.call = new Call(server, reply);
        this.dispatcher = new Dispatcher(server, call, stats, WriteLog.NONE);
    }

    @Override
    public int answer(ConnectionHandler handler, long address, int length) {
        if (handler instanceof SessionCarrier carrier) {
            return giveTurn(carrier, address, length);
        }
        if (!(handler instanceof Session session) || handler instanceof MemcachedSession || !session.isIdle()) {
            return 0;
        }
        Client client = session.client();
        replyLength = 0;
        int done = 0;
        while (done < length && !client.closeAfterReply() && replyLength < ROUND_BYTES) {
            RequestParser.Outcome outcome =
                    parser.parse(address + done, length - done, new PartialRequest(), RequestLimits.DEFAULT, 1);
            if (requests.commands() == 0 || outcome == RequestParser.Outcome.PROTOCOL_ERROR) {
                break; // the loop goes on with it
            }
            call.arguments(requests.addresses(), requests.lengths(), requests.first(0), requests.count(0));
            Output output = beginReply(session);
            long before = client.commands();
            answer(client);
            if (client.commands() == before) {
                client.ran(server.wallMs());
            }
            if (output.overflowed()) {
                output = beginReply(session);
                reply.error(RunningScripts.of(server).busyError());
            }
            int bytes = output.pieceLength();
            if (bytes > 0) {
                Memory.copy(output.pieceAddress(), replies.address() + replyLength, bytes);
                replyLength += bytes;
            }
            done += requests.end(0);
        }
        return done;
    }

    /** Stands in for the transport. The carrier's {@link HostedSession} comes back here with its requests. */
    private int giveTurn(SessionCarrier carrier, long address, int length) {
        if (!carrier.wantsRead()) {
            return 0;
        }
        int bytes = Math.min(length, carrier.readCapacity());
        Memory.copy(address, carrier.readAddress(), bytes);
        carrier.received(bytes);
        replyLength = Math.min(carrier.outputLength(), ROUND_BYTES + REPLY_BYTES);
        if (replyLength > 0) {
            Memory.copy(carrier.outputAddress(), replies.address(), replyLength);
            carrier.sent(replyLength);
        }
        carrier.wakeLater();
        return bytes;
    }

    private Output beginReply(Session session) {
        Output output = new Output(session.memory());
        output.attach(oneReply.address(), REPLY_BYTES);
        output.limitPending(0); // the output must not grow: the session's memory belongs to the loop's thread
        reply.begin(output, session.client().protocol());
        return output;
    }

    private void answer(Client client) {
        CommandSpec spec = dispatcher.resolve();
        String name = spec == null ? "" : spec.fullName();
        Transaction transaction = client.transaction();
        boolean endsWatch = name.equals("reset")
                || (transaction == null ? name.equals("unwatch") : ENDING_TRANSACTION.contains(name));
        WatchedKeys ended = endsWatch ? WatchedKeys.take(client) : null;
        if (ended != null) {
            endedWatches.add(ended);
        }
        if (name.equals("exec")) {
            client.endTransaction();
            reply.error(Errors.execAborted(RunningScripts.of(server).busyError()));
        } else if (spec == null
                || !spec.isAllowBusy()
                || name.equals("watch")) { // WATCH would wait for the script's keys
            if (transaction != null) {
                transaction.abort();
            }
            reply.error(RunningScripts.of(server).busyError());
        } else if (spec.name().equals("shutdown")) {
            shutdown(client, spec);
        } else {
            dispatcher.run(client, spec, 0, server.wallMs());
            if (client.hosted() != null && client.postponed()) {
                client.resumed();
                reply.error(RunningScripts.of(server).busyError());
            }
        }
    }

    /** Does what had to wait until the script has released its keys. The next thread may answer meanwhile. */
    void finish() {
        for (WatchedKeys ended = endedWatches.poll(); ended != null; ended = endedWatches.poll()) {
            ended.forget();
        }
    }

    private void shutdown(Client client, CommandSpec spec) {
        boolean loggedIn = client.authenticated() || !server.requiresPassword();
        if (RunningScripts.hasNoSave(call) && loggedIn && dispatcher.permits(client, spec, server.wallMs())) {
            server.log().warn("Received SHUTDOWN NOSAVE while a script runs; exiting immediately");
            ServerProcess process = server.process();
            process.halt();
        } else {
            reply.error(RunningScripts.of(server).busyError());
        }
    }

    @Override
    public long replyAddress() {
        return replies.address();
    }

    @Override
    public int replyLength() {
        return replyLength;
    }
}
