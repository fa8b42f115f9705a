package dev.torc.manager;

import dev.torc.coordination.Managers;
import dev.torc.coordination.TlsFiles;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a manager starts.
 *
 * @param id place in the list of managers, from 1
 * @param managers all managers
 * @param directory directory for the data of its coordination server
 * @param zookeeper servers to use instead of those inside the managers, or null
 * @param cluster name of the cluster
 * @param nodePassword password of the nodes' default user, or null
 * @param tls certificates for the coordination service, or null for unencrypted connections
 * @param currentPassword returns the password of the coordination tree, or null
 */
public record ManagerSettings(
        int id,
        Managers managers,
        Path directory,
        @Nullable String zookeeper,
        String cluster,

        @Nullable String nodePassword,
        @Nullable TlsFiles tls,
        Plan plan,
        Timing timing,
        Supplier<@Nullable String> currentPassword) {
    /** Creates settings whose password never changes. */
    public ManagerSettings(
            int id,
            Managers managers,
            Path directory,
            @Nullable String zookeeper,
            String cluster,
            @Nullable String password,
            @Nullable String nodePassword,
            @Nullable TlsFiles tls,
            Plan plan,
            Timing timing) {
        this(id, managers, directory, zookeeper, cluster, nodePassword, tls, plan, timing, () -> password);
    }

    public @Nullable String password() {
        return currentPassword.get();
    }
}
