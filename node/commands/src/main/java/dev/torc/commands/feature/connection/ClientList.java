package dev.torc.commands.feature.connection;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** CLIENT LIST: one line a client with Redis's fields in Redis's order, then Valkey's {@code capa}. */
public final class ClientList {
    /** The size of a client's first reply buffer in Redis. */
    private static final long REPLY_BUFFER_BYTES = 16 << 10;

    private ClientList() {}

    static void list(ConnectionCall call) {
        List<ListedClient> chosen = ClientFilter.choose(call, false);
        if (chosen != null) {
            show(call, chosen);
        }
    }

    static void info(ConnectionCall call) {
        show(call, List.of(call.client()));
    }

    private static void show(ConnectionCall call, List<ListedClient> clients) {
        // In full before the reply begins, which would show in the caller's line.
        StringBuilder lines = new StringBuilder();
        for (ListedClient client : clients) {
            lines.append(describe(
                            client, call.nowMs(), client.id() == call.client().id()))
                    .append('\n');
        }
        call.reply().verbatim("txt", lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns the line about a server's client, without its line end.
     *
     * @param isCaller whether its command runs
     */
    public static String describe(Client client, long nowMs, boolean isCaller) {
        return describe(new ServerClient(client), nowMs, isCaller);
    }

    private static String describe(ListedClient client, long nowMs, boolean isCaller) {
        ListedClient.Endpoints endpoints = client.endpoints();
        ListedClient.Subscribed subscribed = client.subscribed();
        ListedClient.Buffer query = client.query();
        ListedClient.Buffer output = client.output();
        ListedClient.Traffic traffic = client.traffic();
        CommandSpec last = client.lastCommand();
        // About as Redis has it: the caller's goes out with this reply, others' is mostly what their peers do not take.
        boolean full = output.bytes() > 0 && !isCaller;
        return "id=" + client.id()
                + " addr=" + endpoints.remote()
                + " laddr=" + endpoints.local()
                + " fd=" + endpoints.fd()
                + " name=" + client.name()
                + " age=" + Math.max(0, nowMs - client.createdMs()) / 1000
                + " idle=" + Math.max(0, nowMs - client.lastActiveMs()) / 1000
                + " flags=" + flags(client)
                + " db=" + client.db()
                + " sub=" + subscribed.channels()
                + " psub=" + subscribed.patterns()
                + " ssub=" + subscribed.shardChannels()
                + " multi=" + client.queuedCommands()
                + " watch=" + client.watchedKeys()
                + " qbuf=" + query.bytes()
                + " qbuf-free=" + Math.max(0, query.capacity() - query.bytes())
                + " argv-mem=0 multi-mem=" + client.queuedBytes()
                + " rbs=0 rbp=0 obl=" + Math.min(output.bytes(), REPLY_BUFFER_BYTES)
                + " oll=" + (output.bytes() > REPLY_BUFFER_BYTES ? 1 : 0)
                + " omem=" + output.capacity()
                + " tot-mem=" + client.memoryBytes()
                + " events=" + (full ? "rw" : "r")
                + " cmd=" + (last == null ? "NULL" : last.fullName())
                + " user=" + client.user()
                + " redir=" + client.redirect()
                + " resp=" + client.protocol()
                + " lib-name=" + client.libraryName()
                + " lib-ver=" + client.libraryVersion()
                + " io-thread=" + endpoints.loop()
                + " tot-net-in=" + traffic.inputBytes()
                + " tot-net-out=" + traffic.outputBytes()
                + " tot-cmds=" + traffic.commands()
                + " capa=" + capabilities(client);
    }

    static String capabilities(ListedClient client) {
        return client.followsRedirects() ? "r" : "";
    }

    static String flags(ListedClient client) {
        String flags = client.flags();
        return flags.isEmpty() ? "N" : flags;
    }
}
