package dev.torc.server.session;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.Dispatcher;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.request.Requests;
import dev.torc.store.Keyspace;
import dev.torc.store.ReadAhead;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the commands of one read, after reading all their keys ahead. */
final class Batch {
    /** Most commands that are run together. */
    static final int COMMANDS_MAX = ReadAhead.KEYS_MAX;

    private final ServerState server;
    private final Keyspace keyspace;
    private final Call call;
    private final Dispatcher dispatcher;
    private final CommandStats stats;
    private final @Nullable CommandSpec[] specs = new CommandSpec[COMMANDS_MAX];
    private final long[] hashes = new long[COMMANDS_MAX];
    private final ReadAhead ahead;

    /** For each command with one key, the key's number in {@link #ahead}. */
    private final int[] keyNumbers = new int[COMMANDS_MAX];

    /** Messages for the client whose command runs. They must not come in the middle of its reply. */
    private final List<Push> pushes = new ArrayList<>();

    private @Nullable Client running;

    Batch(ServerState server, Call call, Dispatcher dispatcher, CommandStats stats) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.ahead = new ReadAhead(keyspace);
        this.call = call;
        this.dispatcher = dispatcher;
        this.stats = stats;
    }

    /**
     * Runs parsed requests until all have run, the client must close or wait, or the replies are so long that other
     * clients have their turn.
     *
     * @param arrivedNs when the loop woke up for the read
     * @param deferred null unless the client's unsafe replies are flagged one by one
     * @return how many have run
     */
    int run(Client client, Requests requests, long nowMs, long arrivedNs, @Nullable DeferredReplies deferred) {
        long startNs = server.nanoTime();
        stats.beginBatch(startNs - arrivedNs);
        readAhead(client.db(), requests);
        running = client;
        int ran = runEach(client, requests, nowMs, deferred);
        running = null;
        long endNs = server.nanoTime();
        stats.endBatch(endNs - startNs);
        stats.traffic().served(arrivedNs, startNs, endNs);
        if (stats.timesFlush()) {
            stats.flushBegins(endNs);
        }
        if (ran == 1) {
            dispatcher.ranAlone(endNs - startNs);
        }
        return ran;
    }

    /** Finds the commands and hashes their keys. */
    private void readAhead(int db, Requests requests) {
        for (int i = 0; i < requests.commands(); i++) {
            point(requests, i);
            CommandSpec spec = dispatcher.resolve();
            specs[i] = spec;
            if (spec != null && dispatcher.hasOneKey(spec)) {
                int key = spec.firstKey();
                hashes[i] = keyspace.hasher().hash(call.address(key), call.length(key));
                keyNumbers[i] = ahead.add(db, hashes[i]);
                if (spec.isOnNames() && key + 1 < call.count()) {
                    ahead.addName(call.address(key + 1), call.length(key + 1));
                }
            }
        }
        ahead.run();
    }

    private int runEach(Client client, Requests requests, long nowMs, @Nullable DeferredReplies deferred) {
        int n = requests.commands();
        int ran = 0;
        Output output = call.reply().output();
        long enough = output.pendingBytes() + Session.TURN_REPLY_BYTES;
        dispatcher.beginBatch();
        while (ran < n
                && !client.closeAfterReply()
                && !client.isStopped()
                && !output.overflowed()
                && output.pendingBytes() < enough) {
            point(requests, ran);
            ahead.hint(keyNumbers[ran], call.key());
            long mark = deferred == null ? 0 : output.mark();
            dispatcher.runInBatch(client, specs[ran], hashes[ran], requests.bytes(ran), nowMs);
            if (deferred != null) {
                deferred.commandEnded(mark, Long.MIN_VALUE);
            }
            if (!pushes.isEmpty()) {
                writePushes(client);
            }
            if (!client.postponed()) {
                ran++;
            } else if (keyspace.ssd() != null) {
                lookAhead(client, requests, ran + 1);
            }
        }
        return ran;
    }

    /** Lets the values that these requests need come from the SSD at the same time. */
    private void lookAhead(Client client, Requests requests, int from) {
        for (int i = from; i < requests.commands(); i++) {
            CommandSpec spec = specs[i];
            if (spec != null) {
                point(requests, i);
                dispatcher.lookAhead(client, spec);
            }
        }
    }

    @Nullable CommandSpec firstCommand(Requests requests) {
        point(requests, 0);
        return dispatcher.resolve();
    }

    boolean isRunning(Client client) {
        return running == client;
    }

    /** Sends a message behind the reply of the running command, to the same client. */
    void push(Push message) {
        pushes.add(message);
    }

    private void writePushes(Client client) {
        pushes.forEach(push -> push.writeTo(call.reply().output(), client.protocol()));
        pushes.clear();
    }

    private void point(Requests requests, int i) {
        call.arguments(requests.addresses(), requests.lengths(), requests.first(i), requests.count(i));
    }
}
