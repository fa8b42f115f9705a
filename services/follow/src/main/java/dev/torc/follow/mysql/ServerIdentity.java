package dev.torc.follow.mysql;

import java.io.IOException;

/**
 * Tells servers apart. The {@code server_id} is not enough, because Galera nodes usually share one.
 *
 * @param galeraCluster the UUID of the server's Galera cluster, or an empty string
 */
record ServerIdentity(String name, String galeraCluster) {
    static ServerIdentity of(Session session) throws IOException {
        String name = session.row("SELECT CONCAT_WS('/', @@server_id, @@hostname, @@port)")
                .text(0);
        return new ServerIdentity(name, ServerCheck.statusOf(session, "wsrep_cluster_state_uuid"));
    }

    boolean isGaleraNode() {
        return !galeraCluster.isEmpty();
    }

    /** Makes each SELECT of a Galera node's session wait for all commits that the cluster had before it. */
    static void readCausally(Session session) throws IOException {
        session.run("SET wsrep_sync_wait = 1");
    }
}
