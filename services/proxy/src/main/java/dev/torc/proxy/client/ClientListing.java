package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.connection.ListedClient;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.proxy.client.Subscription.Kind;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.transport.Connection;
import org.jspecify.annotations.Nullable;

/** A client of the proxy, as CLIENT shows and changes it. */
record ClientListing(Client client) implements ListedClient {
    @Override
    public long id() {
        return client.id();
    }

    @Override
    public Endpoints endpoints() {
        Connection connection = client.connection();
        return new Endpoints(
                connection.remoteAddress(),
                connection.localAddress(),
                connection.fd(),
                connection.loop().index());
    }

    @Override
    public String user() {
        return Tenant.nameOf(client.state().tenant());
    }

    @Override
    public int db() {
        return client.state().database;
    }

    @Override
    public int protocol() {
        return client.state().resp3 ? 3 : 2;
    }

    @Override
    public long createdMs() {
        return client.activity().createdMs;
    }

    @Override
    public long lastActiveMs() {
        return client.activity().lastActiveMs();
    }

    @Override
    public @Nullable CommandSpec lastCommand() {
        return client.activity().lastCommand;
    }

    @Override
    public String flags() {
        return (client.subscriptions().monitors() ? "O" : "")
                + (client.subscriptions().count() > 0 ? "P" : "")
                + (client.transaction().isOpen() ? "x" : "")
                + (client.queue().isBlocked() ? "b" : "")
                + (client.tracking().isOn() ? client.tracking().broadcasts() ? "tB" : "t" : "")
                + (client.isEnding() ? "c" : "")
                + (client.state().noEvict ? "e" : "")
                + (client.state().noTouch ? "T" : "");
    }

    @Override
    public Subscribed subscribed() {
        Subscriptions all = client.subscriptions();
        return new Subscribed(all.count(Kind.CHANNEL), all.count(Kind.PATTERN), all.count(Kind.SHARD_CHANNEL));
    }

    @Override
    public int queuedCommands() {
        return client.transaction().queuedCommands();
    }

    @Override
    public long queuedBytes() {
        return client.transaction().queuedBytes();
    }

    @Override
    public int watchedKeys() {
        return client.transaction().watchedKeys();
    }

    @Override
    public long redirect() {
        return client.tracking().isOn() ? 0 : -1;
    }

    @Override
    public Buffer query() {
        return new Buffer(client.inputLength(), client.inputLength());
    }

    @Override
    public Buffer output() {
        return new Buffer(client.outputLength(), client.outputLength());
    }

    @Override
    public long memoryBytes() {
        return query().capacity() + output().capacity() + queuedBytes();
    }

    @Override
    public Traffic traffic() {
        ClientActivity activity = client.activity();
        return new Traffic(activity.inputBytes, activity.outputBytes, activity.commands);
    }

    @Override
    public String name() {
        return client.state().name;
    }

    @Override
    public void name(String to) {
        client.state().name = to;
    }

    @Override
    public String libraryName() {
        return client.state().library;
    }

    @Override
    public void libraryName(String to) {
        client.state().library = to;
    }

    @Override
    public String libraryVersion() {
        return client.state().libraryVersion;
    }

    @Override
    public void libraryVersion(String to) {
        client.state().libraryVersion = to;
    }

    @Override
    public boolean followsRedirects() {
        return client.state().followsRedirects;
    }

    @Override
    public void followsRedirects(boolean to) {
        client.state().followsRedirects = to;
    }

    @Override
    public void confirmDeletes() {
        client.state().confirmsDeletes = true;
    }

    @Override
    public void readsForProxy(ProxyReads reads) {
        client.queue().loadWait().neverWait();
    }

    @Override
    public void noEvict(boolean to) {
        client.state().noEvict = to;
    }

    @Override
    public void noTouch(boolean to) {
        client.state().noTouch = to;
    }
}
