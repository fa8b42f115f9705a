package dev.torc.commands.execution;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.KeptRequest;
import dev.torc.commands.call.client.Transaction;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.PrimaryRead;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.cluster.LeasedReads;
import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.scripting.ScriptCache;
import dev.torc.commands.feature.tracking.ClientTracking;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Has the primary answer what a replica with {@link LeasedReads} cannot. A redirect would not do, because several
 * clients send the command to a replica again. It remains for when the primary is unreachable, and for proxies.
 */
final class ForwardedReads {
    private static final byte[] FAILED = {};
    private static final Set<String> STATELESS = Set.of("ping", "echo", "time");
    private static final int ERROR_BYTES = 200;

    private final Call call;

    ForwardedReads(Call call) {
        this.call = call;
    }

    /** Whether a client's command may be forwarded, alone or in a transaction. Scripts may only read. */
    static boolean suits(Client client, CommandSpec spec) {
        return isRead(spec) && client.protocol() != Reply.MEMCACHED && !ProxyConnections.includes(client);
    }

    private static boolean isRead(CommandSpec spec) {
        return spec.isReadonly() || isScript(spec) || STATELESS.contains(spec.fullName());
    }

    static boolean isScript(CommandSpec spec) {
        return spec.group().equals("scripting") && spec.concernsKeys();
    }

    /** Postpones the call's command or EXEC, or writes its reply. Returns false if it must be redirected instead. */
    boolean answer() {
        Client client = call.client();
        Wait<byte[]> wait = Wait.find(client, LeasedReads.FORWARDED);
        if (wait == null) {
            return begin(client);
        }
        if (wait.interruption() instanceof Wait.Interruption interruption) { // by CLIENT UNBLOCK
            switch (interruption) {
                case ERROR -> call.reply().error(Errors.UNBLOCKED);
                case TIMEOUT -> call.reply().nullArray();
            }
            return true;
        }
        byte[] reply = wait.awaitAnswer();
        if (reply == null) {
            if (wait.interruption() != null) { // it came before the command was postponed again
                wait.wake();
            }
            return true;
        }
        if (!isFinal(reply)) {
            return false;
        }
        call.reply().encoded(reply);
        if (ClientTracking.of(client) instanceof ClientTracking tracking) {
            if (tracking.broadcast() || tracking.remembersReads()) {
                forEachCommand(this::disownKeys);
            }
            tracking.ran(call.spec(), false);
        }
        if (client.transaction() != null) {
            Transactions.end(client);
        }
        return true;
    }

    private boolean begin(Client client) {
        List<CommandSpec> specs = new ArrayList<>();
        List<byte[]> commands = new ArrayList<>();
        forEachCommand(() -> {
            specs.add(call.spec());
            commands.add(encode());
        });
        boolean isWatching = client.transaction() != null && WatchedKeys.count(client) > 0;
        if (isWatching || !specs.stream().allMatch(spec -> suits(client, spec))) {
            return false;
        }
        if (client.transaction() != null) {
            commands.addFirst(RespClient.encode(List.of(ascii("MULTI"))));
            commands.add(RespClient.encode(List.of(ascii("EXEC"))));
        }
        var session = new PrimaryRead.Session(client.user(), client.db(), client.protocol());
        boolean mayBlock = mayBlock();
        CompletableFuture<byte[]> reply =
                call.server().replication().askPrimary(new PrimaryRead(session, commands, mayBlock));
        Wait<byte[]> wait =
                Wait.<byte[]>begin(client, LeasedReads.FORWARDED).endOnHangUp().postpone();
        if (mayBlock) {
            wait.blockingWithChecks();
        }
        wait.onCancel(() -> reply.cancel(true));
        var _ = reply.whenComplete((bytes, _) -> wait.answer(Objects.requireNonNullElse(bytes, FAILED)));
        return true;
    }

    /** XREAD is the only read that blocks, and only with its option. */
    private boolean mayBlock() {
        return call.spec().isBlocking()
                && IntStream.range(1, call.keys().position(0)).anyMatch(i -> call.is(i, "block"));
    }

    /** Points the call at each command of the open transaction in turn, or leaves it at a single command. */
    private void forEachCommand(Runnable action) {
        if (!(call.client().transaction() instanceof Transaction transaction)) {
            action.run();
            return;
        }
        Call.Request outer = call.request();
        for (long at = transaction.first(); at != 0; at = KeptRequest.next(at)) {
            call.queuedArguments(at);
            call.begin(call.client(), call.server().commands().spec(KeptRequest.specIndex(at)), call.nowMs());
            action.run();
        }
        call.request(outer);
    }

    private byte[] encode() {
        List<byte[]> words = new ArrayList<>(
                IntStream.range(0, call.count()).mapToObj(call::bytes).toList());
        String name = call.spec().name();
        // The client may have loaded the script only here.
        if (name.startsWith("evalsha") && ScriptCache.of(call.server()).source(call.text(1)) instanceof byte[] source) {
            words.set(0, ascii(name.replace("evalsha", "eval")));
            words.set(1, source);
        }
        return RespClient.encode(words);
    }

    /** The primary answers READONLY for a script that tries to write, which is then redirected like any write. */
    private static boolean isFinal(byte[] reply) {
        if (reply.length == 0 || reply[0] != '-') {
            return reply.length > 0;
        }
        String error = new String(reply, 1, Math.min(reply.length - 1, ERROR_BYTES), StandardCharsets.ISO_8859_1);
        return !ErrorKind.of(error).isHiddenByProxy();
    }

    /** The reply may be older than a change that this replica has already announced. */
    private void disownKeys() {
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            KeyWatch.of(call.server()).tracking().disown(call.client(), call.bytes(keys.position(i)));
        }
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
