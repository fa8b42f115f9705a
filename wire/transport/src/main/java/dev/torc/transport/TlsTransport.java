package dev.torc.transport;

import java.io.IOException;

/** A transport that also serves endpoints with TLS. */
public interface TlsTransport extends Transport {
    /**
     * Sets or replaces certificate, key and rules for new connections. Open connections keep theirs. Files that change
     * later are read again without a call.
     *
     * @throws IOException if a file cannot be read or a setting is invalid; the message says why, and the former
     *     settings stay
     */
    void tls(TlsConfig settings) throws IOException;

    /** Says for a log which library serves the settings of {@link #tls}, and why it is not the faster one. */
    String tlsLibrary();

    /**
     * Sets or replaces the TLS settings for connections to other servers. Their certificate must be signed by one of
     * the authorities, but may have any name. They are shown this server's certificate, if there is one.
     */
    void outgoingTls(TlsConfig settings) throws IOException;
}
