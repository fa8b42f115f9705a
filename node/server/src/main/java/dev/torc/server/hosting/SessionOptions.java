package dev.torc.server.hosting;

import dev.torc.commands.call.client.Client;
import java.nio.ByteBuffer;

/**
 * The state of a connection that survives the loss of its session.
 *
 * @param id the client's id; 0 lets the node choose one
 */
public record SessionOptions(
        long id,
        int database,
        int protocol,
        String name,
        String library,
        String libraryVersion,
        boolean noEvict,
        boolean noTouch,
        boolean followsRedirects,
        boolean confirmsDeletes) {
    public static SessionOptions of(Client client) {
        return new SessionOptions(
                client.id(),
                client.db(),
                client.protocol(),
                client.name(),
                client.libraryName(),
                client.libraryVersion(),
                client.noEvict(),
                client.noTouch(),
                client.followsRedirects(),
                client.confirmsDeletes());
    }

    /** Compares with {@link #of} without allocating. */
    public boolean describe(Client client) {
        return id == client.id()
                && database == client.db()
                && protocol == client.protocol()
                && name.equals(client.name())
                && library.equals(client.libraryName())
                && libraryVersion.equals(client.libraryVersion())
                && noEvict == client.noEvict()
                && noTouch == client.noTouch()
                && followsRedirects == client.followsRedirects()
                && confirmsDeletes == client.confirmsDeletes();
    }

    public void applyTo(Client client) {
        client.db(database);
        client.protocol(protocol);
        client.name(name);
        client.libraryName(library);
        client.libraryVersion(libraryVersion);
        client.noEvict(noEvict);
        client.noTouch(noTouch);
        client.followsRedirects(followsRedirects);
        if (confirmsDeletes) {
            client.confirmDeletes();
        }
    }

    public byte[] encode() {
        return new Fields()
                .add(id)
                .add(database)
                .add(protocol)
                .add(name)
                .add(library)
                .add(libraryVersion)
                .add(noEvict)
                .add(noTouch)
                .add(followsRedirects)
                .add(confirmsDeletes)
                .bytes();
    }

    public static SessionOptions decode(ByteBuffer from) {
        return new SessionOptions(
                from.getLong(),
                Fields.integer(from),
                Fields.integer(from),
                Fields.text(from),
                Fields.text(from),
                Fields.text(from),
                Fields.flag(from),
                Fields.flag(from),
                Fields.flag(from),
                Fields.flag(from));
    }
}
