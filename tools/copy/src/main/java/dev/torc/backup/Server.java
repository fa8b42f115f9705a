package dev.torc.backup;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options to log in at a server. A picocli mixin. */
final class Server {
    @Option(names = "--password-file", paramLabel = "FILE", description = "its first line is the server's password")
    private @Nullable Path password;

    @Option(
            names = "--tls-trusted",
            paramLabel = "FILE",
            description = "connect over TLS; this PEM file has the certificates to know the server by")
    private @Nullable Path trusted;

    @Option(
            names = "--tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, if the server wants one")
    private @Nullable Path keys;

    NodeAccess access() throws IOException {
        return NodeAccess.of(password, keys, trusted);
    }

    /** @param option the one that has the address */
    static AskedOwners at(NodeAccess access, Terminal terminal, String option, String address) {
        try {
            return AskedOwners.at(access, address);
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(option + " " + e.getMessage());
        }
    }
}
