package dev.torc.links;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Definitions;

/**
 * How much a node has heard from its cluster's managers. A replica that has heard less than its primary may route by
 * old slots, or admit a deleted user.
 *
 * @param definitions number of changes of the cluster's users and functions
 */
public record MetadataVersion(long topologyEpoch, long definitions) {
    /** Returns what a server knows now. Outside of a cluster both numbers are 0. */
    public static MetadataVersion of(ServerState server) {
        Cluster cluster = server.cluster();
        Definitions shared = cluster == null ? null : cluster.definitions();
        return new MetadataVersion(
                cluster == null ? 0 : cluster.view().epoch(), shared == null ? 0 : shared.changeCount());
    }
}
