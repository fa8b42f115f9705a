package dev.torc.app.cluster;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.manager.ClusterObserver;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command-line options for a cluster: its managers, and how to reach them and its nodes. Passwords themselves
 * cannot be options, since all users of the machine see a process's arguments.
 */
final class ManagerAccess {
    static final String DEFAULT_NAME = "torc";

    /** Position of these options in the help: behind a command's own, before those of {@link Terminal}. */
    private static final int ORDER = Terminal.ORDER - 1;

    private static final String OF_TRY = "127.0.0.1:17000,127.0.0.1:17001,127.0.0.1:17002";

    @Option(
            names = "--managers",
            order = ORDER,
            paramLabel = "LIST",
            defaultValue = "${env:TORC_MANAGERS:-" + OF_TRY + "}",
            description = "the managers: host1:2181,host2:2181 (default: TORC_MANAGERS, or those of torc cluster try)")
    private String managers = OF_TRY;

    @Option(
            names = "--cluster-name",
            order = ORDER,
            paramLabel = "NAME",
            description = "cluster name (default: ${DEFAULT-VALUE})")
    private String cluster = DEFAULT_NAME;

    @Option(
            names = "--password-file",
            order = ORDER,
            paramLabel = "FILE",
            description = "file with the nodes' cluster-password")
    private @Nullable Path passwordFile;

    @Option(
            names = "--node-user",
            order = ORDER,
            paramLabel = "NAME",
            description = "user for reading the nodes' keys and statistics (default: the default user)")
    private @Nullable String nodeUser;

    @Option(
            names = "--node-password-file",
            order = ORDER,
            paramLabel = "FILE",
            description = "file with the nodes' requirepass, or the password of --node-user")
    private @Nullable Path nodePasswordFile;

    @Option(
            names = "--tls-keys",
            order = ORDER,
            paramLabel = "FILE",
            description = "PEM file with a client certificate and key, if the managers require one")
    private @Nullable Path tlsKeys;

    @Option(
            names = "--tls-trusted",
            order = ORDER,
            paramLabel = "FILE",
            description = "PEM file with the CA certificates for managers and nodes")
    private @Nullable Path tlsTrusted;

    /** Returns an observer of the cluster that {@code torc cluster try} has started. */
    static ClusterObserver observe(TryPlan plan) throws IOException {
        return new ClusterObserver(CoordinationSettings.open(plan.managers().connectString(), TryPlan.CLUSTER), null);
    }

    /** Returns how to reach the cluster's nodes. */
    NodeAccess nodes() throws IOException {
        String password = NodeAccess.firstLine(nodePasswordFile);
        TlsFiles files = tls();
        return new NodeAccess(password, files == null ? null : files.context().getSocketFactory(), nodeUser)
                .asMemberBy(cluster, passwordFile);
    }

    String cluster() {
        return cluster;
    }

    private @Nullable TlsFiles tls() throws IOException {
        return TlsFiles.ofOptions("--", tlsKeys, tlsTrusted);
    }

    /**
     * Returns an observer of the cluster.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    ClusterObserver observe() throws IOException {
        // The observer logs in as the nodes' default user.
        return new ClusterObserver(settings(), nodeUser == null ? NodeAccess.firstLine(nodePasswordFile) : null);
    }

    /**
     * Returns the settings for connections to the managers.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    CoordinationSettings settings() throws IOException {
        return new CoordinationSettings(
                managers,
                cluster,
                NodeAccess.firstLine(passwordFile),
                tls(),
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
    }
}
