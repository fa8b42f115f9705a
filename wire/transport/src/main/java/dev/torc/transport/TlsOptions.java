package dev.torc.transport;

import dev.torc.transport.peer.PeerTls;
import java.io.IOException;

/** Configures a transport's TLS. Changes apply to new connections. */
public interface TlsOptions {
    /**
     * Sets the certificate, key and policy of listeners. Files that change later are read again without a call.
     *
     * @throws IOException if a file cannot be read or a setting is invalid; the message says why, and the former
     *     settings stay
     */
    void serve(TlsConfig settings) throws IOException;

    /** Gives the listeners of one TCP port their own settings, like {@link #serve(TlsConfig)}. */
    void serve(int port, TlsConfig settings) throws IOException;

    /** Says for a log which library serves the listeners, and why it is not the faster one. */
    String library();

    /**
     * Sets the TLS of connections to other servers. Their certificate must be signed by one of the authorities, but may
     * have any name. They are shown this server's certificate, if there is one.
     */
    void connectWith(TlsConfig settings) throws IOException;

    /**
     * Lets processes with an accepted cluster password switch any TCP connection to TLS.
     *
     * @param library also serves this transport's own links to peers
     */
    void admitPeers(PeerTls accepted, TlsConfig.Library library);

    /** Called by the transport when it closes. */
    void stopWatchingFiles();
}
