package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Tests a certificate with a mutual TLS handshake in memory, in which it plays both sides. That covers whatever a peer
 * would check: the key, dates, issuer, permitted uses and name.
 */
final class TrialHandshake {
    /** Holds the largest flight of messages that the JVM accepts. */
    private static final int BUFFER_BYTES = 128 << 10;

    private TrialHandshake() {}

    /**
     * Returns why two processes with these files could not connect to each other, or null if they could.
     *
     * @param host the name that the certificate must have, or null for any
     */
    static @Nullable String failure(TlsConfig files, @Nullable String host) {
        try {
            SSLContext context = TlsClient.context(files);
            SSLEngine server = context.createSSLEngine();
            server.setUseClientMode(false);
            server.setNeedClientAuth(true);
            SSLEngine client = context.createSSLEngine(host, 0);
            client.setUseClientMode(true);
            SSLParameters parameters = client.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(host == null ? null : "HTTPS");
            client.setSSLParameters(parameters);
            client.beginHandshake();
            server.beginHandshake();
            ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
            ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
            boolean isAdvancing = true;
            while (isAdvancing) {
                isAdvancing = step(client, toClient, toServer) || step(server, toServer, toClient);
            }
            server.getSession().getPeerCertificates(); // throws unless the handshake is complete
            return null;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static boolean step(SSLEngine engine, ByteBuffer input, ByteBuffer output) throws SSLException {
        return switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> {
                engine.getDelegatedTask().run();
                yield true;
            }
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), output).bytesProduced() > 0;
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                int consumed = engine.unwrap(input.flip(), ByteBuffer.allocate(RecordCodec.RECORD_BYTES_MAX))
                        .bytesConsumed();
                input.compact();
                yield consumed > 0;
            }
            case FINISHED, NOT_HANDSHAKING -> false;
        };
    }
}
