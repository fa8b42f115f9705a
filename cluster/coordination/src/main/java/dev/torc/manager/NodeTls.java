package dev.torc.manager;

import dev.torc.coordination.TlsFiles;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.netty.TlsClient;
import java.io.IOException;
import java.nio.file.Files;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens encrypted connections to nodes. Each new connection uses the current certificates in the files. */
final class NodeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    private final TlsFiles files;
    private String version;
    private SSLSocketFactory sockets;

    /** @throws IOException if a file is invalid */
    NodeTls(TlsFiles files) throws IOException {
        this.files = files;
        this.version = version();
        this.sockets = read();
    }

    private SSLSocketFactory read() throws IOException {
        return TlsClient.sockets(TlsConfig.of(files.keys(), files.keys())
                .withClients(TlsConfig.ClientCertificates.YES, files.trusted()));
    }

    private String version() throws IOException {
        return Files.getLastModifiedTime(files.keys()) + " " + Files.getLastModifiedTime(files.trusted());
    }

    /**
     * Returns a factory for connections with the files' current certificates. While the files cannot be read, the last
     * certificates stay in use.
     */
    synchronized SSLSocketFactory sockets() {
        try {
            String found = version();
            if (!found.equals(version)) {
                version = found;
                sockets = read();
                LOG.info("The certificates for connections to nodes were read again");
            }
        } catch (IOException e) {
            LOG.warn("The last certificates for connections to nodes stay in use: {}", e.getMessage());
        }
        return sockets;
    }
}
