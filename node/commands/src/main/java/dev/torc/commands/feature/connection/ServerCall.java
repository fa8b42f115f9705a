package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A run of HELLO or CLIENT at a server. */
record ServerCall(Call call) implements ConnectionCall {
    @Override
    public int count() {
        return call.count();
    }

    @Override
    public long address(int i) {
        return call.address(i);
    }

    @Override
    public int length(int i) {
        return call.length(i);
    }

    @Override
    public String text(int i) {
        return call.text(i);
    }

    @Override
    public Reply reply() {
        return call.reply();
    }

    @Override
    public long nowMs() {
        return call.nowMs();
    }

    @Override
    public ListedClient client() {
        return new ServerClient(call.client());
    }

    @Override
    public @Nullable ListedClient client(long id) {
        Client client = call.server().clients().get(id);
        return client == null || !call.client().sees(client) ? null : new ServerClient(client);
    }

    @Override
    public List<ListedClient> clients() {
        return call.server().clients().all().stream()
                .filter(call.client()::sees)
                .<ListedClient>map(ServerClient::new)
                .toList();
    }

    @Override
    public boolean hasUser(String name) {
        return Users.of(call.server()).find(name) != null;
    }

    @Override
    public void noteProxy() {
        call.client().lentByProxy();
    }

    @Override
    public String greetProxy() {
        return ProxyConnections.greet(call);
    }

    @Override
    public void acceptDeferredReplies() {
        if (call.client().hosted() == null) { // a hosted session may move before its verdicts are sent
            call.client().acceptDeferredReplies();
        }
    }

    @Override
    public void acceptStaleReads() {
        LocalReads.acceptStale(call.client());
    }

    @Override
    public int databases() {
        return call.server().databases();
    }

    @Override
    public Identity identity() {
        ServerState server = call.server();
        String role = server.replication().primary() == null ? "master" : "replica";
        return new Identity(
                RedisVersion.toldBy(server.settings()),
                call.showsCluster() ? server.mode() : "standalone",
                role,
                server.settings().cluster.zone.value());
    }

    @Override
    public void redact(int i) {
        call.redact(i);
    }

    @Override
    public boolean logIn(int i) {
        return Handshake.authenticate(call, call.text(i), call.bytes(i + 1));
    }

    @Override
    public boolean isLoggedIn() {
        return call.client().authenticated() || !call.server().requiresPassword();
    }

    @Override
    public void protocol(int version) {
        call.client().protocol(version);
    }
}
