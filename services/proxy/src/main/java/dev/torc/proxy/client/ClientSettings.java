package dev.torc.proxy.client;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;

/**
 * Limits and rules for clients.
 *
 * @param clientsMax most connections at a time, of all tenants
 * @param requestsMax most requests of one client in a second; 0 for no limit
 * @param patienceMs how long a request may wait for a node to come back
 * @param slowMs time from which a request is kept for SLOWLOG; negative for never
 * @param hotKeys most hot keys whose values an event loop keeps; 0 for none
 * @param splitsMulti whether a transaction on keys of several groups is split
 * @param itemMax largest entry of memcached's clients in bytes; 0 for the default
 * @param redisVersion the version that INFO and HELLO tell
 * @param nodes settings of the connections to nodes
 * @param hostsSessions whether each client has its own session at the primary while there is one shard
 * @param database the database that clients start in
 */
public record ClientSettings(
        Tenants tenants,
        int clientsMax,
        int requestsMax,
        long patienceMs,
        long slowMs,
        int hotKeys,
        boolean splitsMulti,
        long itemMax,
        String redisVersion,
        LinkSettings nodes,
        boolean hostsSessions,
        int database) {
    /** Creates settings for a proxy whose clients always share connections. */
    public ClientSettings(
            Tenants tenants,
            int clientsMax,
            int requestsMax,
            long patienceMs,
            long slowMs,
            int hotKeys,
            boolean splitsMulti,
            long itemMax,
            String redisVersion,
            LinkSettings nodes) {
        this(
                tenants,
                clientsMax,
                requestsMax,
                patienceMs,
                slowMs,
                hotKeys,
                splitsMulti,
                itemMax,
                redisVersion,
                nodes,
                false,
                0);
    }

    /** Creates settings for a proxy that keeps no values of hot keys, and splits no transaction. */
    public ClientSettings(
            Tenants tenants, int clientsMax, int requestsMax, long patienceMs, long slowMs, LinkSettings nodes) {
        this(tenants, clientsMax, requestsMax, patienceMs, slowMs, 0, false, 0, RedisVersion.TEXT, nodes);
    }

    /** Returns these settings with the clients of the former ones. */
    ClientSettings after(ClientSettings before) {
        return new ClientSettings(
                tenants.after(before.tenants),
                clientsMax,
                requestsMax,
                patienceMs,
                slowMs,
                hotKeys,
                splitsMulti,
                itemMax,
                redisVersion,
                nodes,
                hostsSessions,
                database);
    }
}
