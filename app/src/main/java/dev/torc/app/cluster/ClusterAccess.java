package dev.torc.app.cluster;

import dev.torc.coordination.TlsFiles;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command-line options for a cluster and its password files. Passwords themselves cannot be options, since all
 * users of the machine see a process's arguments.
 */
final class ClusterAccess {
    static final String DEFAULT_NAME = "torc";

    /** Position of these options in the help: behind a command's own, before those of {@link Terminal}. */
    static final int ORDER = Terminal.ORDER - 1;

    @Option(
            names = "--cluster-name",
            order = ORDER,
            paramLabel = "NAME",
            description = "of the cluster (default: ${DEFAULT-VALUE})")
    private String cluster = DEFAULT_NAME;

    @Option(
            names = "--password-file",
            order = ORDER,
            paramLabel = "FILE",
            description = "its first line is the nodes' setting cluster-password")
    private @Nullable Path passwordFile;

    @Option(
            names = "--node-user",
            order = ORDER,
            paramLabel = "NAME",
            description = "who logs in at the nodes, for their keys and figures (default: the default user)")
    private @Nullable String nodeUser;

    @Option(
            names = "--node-password-file",
            order = ORDER,
            paramLabel = "FILE",
            description = "its first line is the nodes' setting requirepass, or the password of --node-user")
    private @Nullable Path nodePasswordFile;

    @Option(
            names = "--tls-keys",
            order = ORDER,
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, where the managers want one")
    private @Nullable Path tlsKeys;

    @Option(
            names = "--tls-trusted",
            order = ORDER,
            paramLabel = "FILE",
            description = "PEM file with the certificates to know managers and nodes by")
    private @Nullable Path tlsTrusted;

    @Nullable TlsFiles tls() throws IOException {
        return TlsFiles.ofOptions("--", tlsKeys, tlsTrusted);
    }

    String cluster() {
        return cluster;
    }

    @Nullable String password() throws IOException {
        return NodeAccess.firstLine(passwordFile);
    }

    /** Returns how to reach the cluster's nodes. */
    NodeAccess nodes() throws IOException {
        NodeAccess access = NodeAccess.of(NodeAccess.firstLine(nodePasswordFile), tls());
        return new NodeAccess(access.password(), access.tls(), nodeUser);
    }

    /** Returns the password of the nodes' default user, or null. */
    @Nullable String nodePassword() throws IOException {
        return nodeUser == null ? NodeAccess.firstLine(nodePasswordFile) : null;
    }
}
