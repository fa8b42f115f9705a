package dev.torc.app.proxy;

import dev.torc.coordination.TlsFiles;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The proxy's TLS with clients, nodes and managers. */
final class CertificateOptions {
    @Option(names = "--tls-cert-file", paramLabel = "FILE", description = "PEM file with the proxy's certificate")
    private @Nullable Path certificate;

    @Option(names = "--tls-key-file", paramLabel = "FILE", description = "PEM file with the proxy's private key")
    private @Nullable Path key;

    @Option(
            names = "--tls-ca-cert-file",
            paramLabel = "FILE",
            description = "PEM file with the CA certificates for nodes and clients")
    private @Nullable Path authorities;

    @Option(names = "--tls-auth-clients", description = "require client certificates")
    private boolean clientCertificates;

    @Option(
            names = "--tls-protocols",
            paramLabel = "LIST",
            description = "TLS versions for clients, nodes and managers (default: 'TLSv1.2 TLSv1.3')")
    private String protocols = "";

    @Option(names = "--tls-ciphers", paramLabel = "LIST", description = "TLS 1.2 ciphers, in OpenSSL's notation")
    private String ciphers = "";

    @Option(
            names = "--tls-ciphersuites",
            paramLabel = "LIST",
            description = "TLS 1.3 cipher suites, separated by colons")
    private String cipherSuites = "";

    @Option(
            names = "--tls-library",
            paramLabel = "NAME",
            description = "TLS library for clients: auto, boringssl or java (default: auto)")
    private String library = "auto";

    @Option(names = "--node-tls", description = "use TLS to the nodes, verified with --tls-ca-cert-file")
    private boolean nodeTls;

    @Option(
            names = "--node-tls-trusted",
            paramLabel = "FILE",
            description = "use TLS to the nodes, and trust the certificates in this PEM file")
    private @Nullable Path nodeTrusted;

    @Option(
            names = "--node-tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a client certificate and key for the nodes (default: the proxy's own)")
    private @Nullable Path nodeKeys;

    @Option(
            names = "--node-tls-any-name",
            description = "with --server and --node-tls-trusted: accept a certificate that does not name the host")
    private boolean acceptsAnyName;

    @Option(
            names = "--cluster-tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, for managers that use TLS")
    private @Nullable Path clusterTlsKeys;

    @Option(
            names = "--cluster-tls-trusted",
            paramLabel = "FILE",
            description = "PEM file with the CA certificates for the managers")
    private @Nullable Path clusterTlsTrusted;

    boolean hasNodeFiles() {
        return nodeTrusted != null || nodeKeys != null;
    }

    boolean encryptsNodes() {
        return nodeTls || hasNodeFiles();
    }

    TlsConfig forClients() {
        if (certificate == null || key == null) {
            throw new IllegalArgumentException("--tls-port needs --tls-cert-file and --tls-key-file");
        }
        return TlsConfig.of(certificate, key)
                .withClients(
                        clientCertificates ? TlsConfig.ClientCertificates.YES : TlsConfig.ClientCertificates.NO,
                        authorities)
                .with(tlsPolicy())
                .with(tlsLibrary());
    }

    private TlsPolicy tlsPolicy() {
        return new TlsPolicy(protocols, ciphers, cipherSuites);
    }

    private TlsConfig.Library tlsLibrary() {
        return Stream.of(TlsConfig.Library.values())
                .filter(known -> known.name().equalsIgnoreCase(library))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--tls-library " + library + " (expected: auto, boringssl or java)"));
    }

    /** @param isNamedByUser whether {@code --server} names the nodes. Managers know them only by address */
    TlsConfig forNodes(boolean hasEncryptedAddress, boolean isNamedByUser) {
        Path trusted = nodeTrusted != null ? nodeTrusted : authorities;
        if (trusted == null && !hasEncryptedAddress) {
            throw new IllegalArgumentException(
                    "--node-tls-trusted is missing (TLS requires it or --tls-ca-cert-file, to verify the nodes)");
        }
        TlsConfig shown = nodeKeys == null && certificate != null && key != null
                ? TlsConfig.of(certificate, key)
                : TlsConfig.ofKeys(nodeKeys != null ? nodeKeys : Path.of(""));
        return shown.withClients(TlsConfig.ClientCertificates.NO, trusted)
                .with(tlsPolicy())
                .checkingName(isNamedByUser && nodeTrusted != null && !acceptsAnyName);
    }

    @Nullable TlsFiles forManagers() throws IOException {
        return TlsFiles.ofOptions("--cluster-", clusterTlsKeys, clusterTlsTrusted, tlsPolicy());
    }

    /** Returns the managers' part of {@link ProxyOptions#backends}. */
    List<Object> backends() {
        return Arrays.asList(clusterTlsKeys, clusterTlsTrusted, tlsPolicy());
    }
}
