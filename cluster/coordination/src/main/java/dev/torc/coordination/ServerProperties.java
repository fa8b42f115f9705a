package dev.torc.coordination;

import java.nio.file.Path;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The settings of an {@link EmbeddedZooKeeper}, by the names of ZooKeeper's {@code zoo.cfg}. */
final class ServerProperties {
    private static final int TICK_MILLIS = 500;

    /** Number of ticks that a new leader waits for a follower that has lost it. Nobody can write meanwhile. */
    private static final int TICKS_TO_JOIN = 20;

    /**
     * Pause of a follower that finds its new leader's port closed. After five attempts, the follower takes part in no
     * election until the leader gives up. So a new leader must listen within four of these pauses.
     */
    private static final int RETRY_MILLIS = 250;

    /**
     * A leader is replaced after this number of silent ticks. This time and the election are shorter than a lease of 3
     * s that is renewed each second.
     */
    private static final int TICKS_OF_SILENCE = 3;

    /** Longest pause before a server without a leader repeats its vote. ZooKeeper's own grows to a minute. */
    private static final int VOTE_MILLIS = 400;

    /** Time limit of one attempt to connect for votes. In a longer one, TCP's pauses would grow. */
    private static final int CONNECT_MILLIS = 1_000;

    private static final int MAX_CLIENTS_OF_ONE_HOST = 1_000;

    /**
     * Number of kilobytes by which the file of changes grows. ZooKeeper's default of 64 MB is too much for a server
     * that stores kilobytes.
     */
    private static final int KILOBYTES_AHEAD = 4 * 1024;

    private ServerProperties() {}

    static Properties of(int id, Managers managers, Path directory, @Nullable TlsFiles tls) {
        Properties properties = new Properties();
        properties.put("dataDir", directory.toAbsolutePath().toString());
        put(properties, "tickTime", TICK_MILLIS);
        put(properties, "initLimit", TICKS_TO_JOIN);
        put(properties, "syncLimit", TICKS_OF_SILENCE);
        put(properties, "maxClientCnxns", MAX_CLIENTS_OF_ONE_HOST);
        put(properties, "standaloneEnabled", false); // a single manager is an ensemble of one server
        for (int other = 1; other <= managers.addresses().size(); other++) {
            Managers.Address address = managers.get(other);
            properties.put(
                    "server." + other, address.host() + ":" + address.quorumPort() + ":" + address.electionPort());
        }
        listen(properties, managers.get(id), tls != null);
        // ZooKeeper stores these as system properties, which all servers of a process share.
        put(properties, "admin.enableServer", false);
        put(properties, "authProvider.x509", ZooKeeperTls.CheckedClients.class.getName());
        put(properties, "preAllocSize", KILOBYTES_AHEAD);
        put(properties, "leaderConnectDelayDuringRetryMs", RETRY_MILLIS);
        put(properties, "fastleader.maxNotificationInterval", VOTE_MILLIS);
        put(properties, "cnxTimeout", CONNECT_MILLIS);
        // Closing a TLS socket waits for a silent peer, which would double the time until an election.
        put(properties, "learner.closeSocketAsync", true);
        put(properties, "leader.closeSocketAsync", true);
        // Requests are few and small, so waking a worker thread would cost more than serving them.
        put(properties, "nio.numWorkerThreads", 0);
        put(properties, "commitProcessor.numWorkerThreads", 0);
        boolean hasTls = tls != null || ZooKeeperLogin.peers().hasKey();
        properties.put(
                "serverCnxnFactory",
                "org.apache.zookeeper.server." + (hasTls ? "NettyServerCnxnFactory" : "NIOServerCnxnFactory"));
        if (hasTls) {
            SSLContext context = TlsFiles.context(tls, ZooKeeperLogin.peers());
            // Without certificates, the ports also take clear text, which 1.2.0 sends. EnsembleGuard decides about it.
            put(properties, "sslQuorum", tls != null);
            put(properties, "portUnification", tls == null);
            put(properties, "client.portUnification", tls == null);
            put(properties, "ssl.ciphersuites", ZooKeeperTls.suites(context));
            // The caller checks the other manager's name. A certificate cannot name the address that a pod calls from.
            put(properties, "ssl.quorum.clientHostnameVerification", false);
            put(properties, "ssl." + ZooKeeperTls.PROPERTY, ZooKeeperTls.useInServers(context));
            put(properties, "ssl.quorum." + ZooKeeperTls.PROPERTY, ZooKeeperTls.useInServers(context));
        }
        ZooKeeperLogin.configure(properties, tls != null);
        return properties;
    }

    private static void listen(Properties properties, Managers.Address address, boolean secure) {
        put(properties, secure ? "secureClientPort" : "clientPort", address.clientPort());
        if (address.isLocal()) {
            properties.put(secure ? "secureClientPortAddress" : "clientPortAddress", address.host());
        } else {
            put(properties, "quorumListenOnAllIPs", true);
        }
    }

    private static void put(Properties properties, String name, Object value) {
        properties.put(name, value.toString());
    }
}
