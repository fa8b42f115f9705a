package dev.torc.proxy.topology;

import dev.torc.transport.peer.PeerTls;

/**
 * Which of a proxy's links use the cluster's key. Pools and other regions do not have it.
 *
 * @param isOnlyCluster whether all nodes have the key, and not just those that the managers name
 */
public record PeerLinks(PeerTls tls, boolean isOnlyCluster) {
    public static final PeerLinks NONE = new PeerLinks(PeerTls.NONE, true);

    public PeerTls to(NodeAddress node) {
        return isOnlyCluster || node.isManaged() ? tls : PeerTls.NONE;
    }
}
