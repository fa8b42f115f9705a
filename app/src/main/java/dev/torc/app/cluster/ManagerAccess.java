package dev.torc.app.cluster;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.manager.ClusterObserver;
import dev.torc.nodes.NodeAccess;
import java.io.IOException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command-line options for a cluster's managers and how to reach them. */
final class ManagerAccess {
    private static final String OF_TRY = "127.0.0.1:17000,127.0.0.1:17001,127.0.0.1:17002";

    @Option(
            names = "--managers",
            order = ClusterAccess.ORDER,
            paramLabel = "LIST",
            defaultValue = "${env:TORC_MANAGERS:-" + OF_TRY + "}",
            description =
                    "of the cluster, host1:2181,host2:2181; also from TORC_MANAGERS (default: those of torc cluster try)")
    private String managers = OF_TRY;

    @Mixin
    private ClusterAccess access = new ClusterAccess();

    ManagerAccess() {}

    /** Returns an observer of the cluster that {@code torc cluster try} has started. */
    static ClusterObserver observe(TryPlan plan) throws IOException {
        return new ClusterObserver(CoordinationSettings.open(plan.managers().connectString(), TryPlan.CLUSTER), null);
    }

    /** Returns how to reach the cluster's nodes. */
    NodeAccess nodes() throws IOException {
        return access.nodes();
    }

    String cluster() {
        return access.cluster();
    }

    /**
     * Returns an observer of the cluster.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    ClusterObserver observe() throws IOException {
        return new ClusterObserver(settings(), access.nodePassword());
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
                access.cluster(),
                access.password(),
                access.tls(),
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
    }
}
