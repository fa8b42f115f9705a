package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.interest.WatchedKeys;
import dev.torc.commands.feature.pubsub.Subscriptions;
import dev.torc.commands.feature.tracking.ClientTracking;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** CLIENT LIST: one line a client with Redis's fields in Redis's order, then Valkey's {@code capa}. */
public final class ClientList {
    /** The size of a client's first reply buffer in Redis. */
    private static final long REPLY_BUFFER_BYTES = 16 << 10;

    private ClientList() {}

    static void list(Call call) {
        List<Client> chosen = ClientFilter.choose(call, false);
        if (chosen == null) {
            return;
        }
        // In full before the reply begins, which would show in the caller's line.
        StringBuilder lines = new StringBuilder();
        for (Client client : chosen) {
            lines.append(describe(client, call.nowMs(), call.client())).append('\n');
        }
        call.reply().verbatim("txt", lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns the line about one client, without its line end.
     *
     * @param client may be the one whose command runs
     */
    public static String describe(Client client, long nowMs, @Nullable Client caller) {
        ClientConnection connection = client.connection();
        CommandSpec last = client.lastCommand();
        ClientTracking tracking = ClientTracking.of(client);
        long query = connection.queryBytes();
        long output = connection.outputBytes();
        // About as Redis has it: the caller's goes out with this reply, others' is mostly what their peers do not take.
        boolean full = output > 0 && client != caller;
        return "id=" + client.id()
                + " addr=" + connection.remoteAddress()
                + " laddr=" + connection.localAddress()
                + " fd=" + connection.fd()
                + " name=" + client.name()
                + " age=" + Math.max(0, nowMs - client.createdMs()) / 1000
                + " idle=" + Math.max(0, nowMs - client.lastActiveMs()) / 1000
                + " flags=" + flags(client)
                + " db=" + client.db()
                + " sub=" + Subscriptions.of(client).channels()
                + " psub=" + Subscriptions.of(client).patterns()
                + " ssub=" + Subscriptions.of(client).shardChannels()
                + " multi=" + client.queuedCommands()
                + " watch=" + WatchedKeys.count(client)
                + " qbuf=" + query
                + " qbuf-free=" + Math.max(0, connection.queryCapacity() - query)
                + " argv-mem=0 multi-mem=" + client.queuedBytes()
                + " rbs=0 rbp=0 obl=" + Math.min(output, REPLY_BUFFER_BYTES)
                + " oll=" + (output > REPLY_BUFFER_BYTES ? 1 : 0)
                + " omem=" + connection.outputCapacity()
                + " tot-mem=" + client.memoryBytes()
                + " events=" + (full ? "rw" : "r")
                + " cmd=" + (last == null ? "NULL" : last.fullName())
                + " user=" + client.user()
                + " redir=" + (tracking == null ? -1 : tracking.redirect())
                + " resp=" + client.protocol()
                + " lib-name=" + client.libraryName()
                + " lib-ver=" + client.libraryVersion()
                + " io-thread=" + connection.loopNumber()
                + " tot-net-in=" + client.traffic().inputBytes()
                + " tot-net-out=" + client.traffic().outputBytes()
                + " tot-cmds=" + client.traffic().commands()
                + " capa=" + capabilities(client);
    }

    static String capabilities(Client client) {
        return client.followsRedirects() ? "r" : "";
    }

    static String flags(Client client) {
        StringBuilder flags = new StringBuilder();
        if (client.replica()) {
            flags.append('S');
        }
        if (client.monitor()) {
            flags.append('O');
        }
        if (client.subscribed()) {
            flags.append('P');
        }
        if (client.queuedCommands() >= 0) {
            flags.append('x');
        }
        if (client.postponed() || client.isBlocked()) {
            flags.append('b');
        }
        ClientTracking tracking = ClientTracking.of(client);
        if (tracking != null) {
            flags.append('t').append(tracking.isRedirectBroken() ? "R" : "").append(tracking.broadcast() ? "B" : "");
        }
        if (WatchedKeys.areChanged(client)) {
            flags.append('d');
        }
        if (client.closeAfterReply()) {
            flags.append('c');
        }
        if (client.connection().isUnix()) {
            flags.append('U');
        }
        if (client.readOnly()) {
            flags.append('r');
        }
        if (client.noEvict()) {
            flags.append('e');
        }
        if (client.noTouch()) {
            flags.append('T');
        }
        return flags.isEmpty() ? "N" : flags.toString();
    }
}
