package dev.torc.app.process;

import dev.torc.member.ClusterMember;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.ServerCluster;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import org.jspecify.annotations.Nullable;

/** Provides a server's surroundings in Torc's own processes: replication, and a cluster if the settings name one. */
public class ReplicatedServer implements TorcServer.Surroundings {
    @Override
    public ServerReplication replication(TorcServer server) {
        return new ReplicationNode(server);
    }

    @Override
    public @Nullable ServerCluster cluster(TorcServer server) {
        boolean wanted = !server.state().settings().cluster.managers.value().isEmpty();
        return wanted && server.state().replication() instanceof ReplicationNode replication
                ? new ClusterMember(server, replication)
                : null;
    }

    @Override
    public String version() {
        return Version.current();
    }

    @Override
    public String commit() {
        return Version.commit();
    }
}
