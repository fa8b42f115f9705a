package dev.torc.commands.feature.connection;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.pubsub.Subscriptions;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.commands.feature.shield.Reader;
import dev.torc.commands.feature.tracking.ClientTracking;
import org.jspecify.annotations.Nullable;

/** A client of a server, as CLIENT shows and changes it. */
record ServerClient(Client client) implements ListedClient {
    @Override
    public long id() {
        return client.id();
    }

    @Override
    public Endpoints endpoints() {
        ClientConnection connection = client.connection();
        return new Endpoints(
                connection.remoteAddress(), connection.localAddress(), connection.fd(), connection.loopNumber());
    }

    @Override
    public String user() {
        return client.user();
    }

    @Override
    public int db() {
        return client.db();
    }

    @Override
    public int protocol() {
        return client.protocol();
    }

    @Override
    public long createdMs() {
        return client.createdMs();
    }

    @Override
    public long lastActiveMs() {
        return client.lastActiveMs();
    }

    @Override
    public @Nullable CommandSpec lastCommand() {
        return client.lastCommand();
    }

    @Override
    public String flags() {
        ClientTracking tracking = ClientTracking.of(client);
        return (client.replica() ? "S" : "")
                + (client.monitor() ? "O" : "")
                + (client.subscribed() ? "P" : "")
                + (client.queuedCommands() >= 0 ? "x" : "")
                + (client.postponed() || client.isBlocked() ? "b" : "")
                + (tracking != null ? "t" : "")
                + (tracking != null && tracking.isRedirectBroken() ? "R" : "")
                + (tracking != null && tracking.broadcast() ? "B" : "")
                + (WatchedKeys.areChanged(client) ? "d" : "")
                + (client.closeAfterReply() ? "c" : "")
                + (client.connection().isUnix() ? "U" : "")
                + (client.readOnly() ? "r" : "")
                + (client.noEvict() ? "e" : "")
                + (client.noTouch() ? "T" : "");
    }

    @Override
    public Subscribed subscribed() {
        Subscriptions all = Subscriptions.of(client);
        return new Subscribed(all.channels(), all.patterns(), all.shardChannels());
    }

    @Override
    public int queuedCommands() {
        return client.queuedCommands();
    }

    @Override
    public long queuedBytes() {
        return client.queuedBytes();
    }

    @Override
    public int watchedKeys() {
        return WatchedKeys.count(client);
    }

    @Override
    public long redirect() {
        ClientTracking tracking = ClientTracking.of(client);
        return tracking == null ? -1 : tracking.redirect();
    }

    @Override
    public Buffer query() {
        return new Buffer(client.connection().queryBytes(), client.connection().queryCapacity());
    }

    @Override
    public Buffer output() {
        return new Buffer(client.connection().outputBytes(), client.connection().outputCapacity());
    }

    @Override
    public long memoryBytes() {
        return client.memoryBytes();
    }

    @Override
    public Traffic traffic() {
        return new Traffic(
                client.traffic().inputBytes(),
                client.traffic().outputBytes(),
                client.traffic().commands());
    }

    @Override
    public String name() {
        return client.name();
    }

    @Override
    public void name(String to) {
        client.name(to);
    }

    @Override
    public String libraryName() {
        return client.libraryName();
    }

    @Override
    public void libraryName(String to) {
        client.libraryName(to);
    }

    @Override
    public String libraryVersion() {
        return client.libraryVersion();
    }

    @Override
    public void libraryVersion(String to) {
        client.libraryVersion(to);
    }

    @Override
    public boolean followsRedirects() {
        return client.followsRedirects();
    }

    @Override
    public void followsRedirects(boolean to) {
        client.followsRedirects(to);
    }

    @Override
    public void confirmDeletes() {
        client.confirmDeletes();
    }

    @Override
    public void readsForProxy(ProxyReads reads) {
        Reader.ofProxy(client, reads);
    }

    @Override
    public void noEvict(boolean to) {
        client.noEvict(to);
    }

    @Override
    public void noTouch(boolean to) {
        client.noTouch(to);
    }
}
