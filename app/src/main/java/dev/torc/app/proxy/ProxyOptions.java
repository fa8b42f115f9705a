package dev.torc.app.proxy;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.hotkeys.HotKeys;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.settings.TextSetting;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.terminal.Quantity;
import dev.torc.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code torc proxy}, from the command line and from a file. */
final class ProxyOptions {
    /** Spelled as in redis.conf. */
    private enum YesOrNo {
        yes,
        no
    }

    @Option(names = "--port", paramLabel = "N", description = "client port; 0 disables it (default: ${DEFAULT-VALUE})")
    private int port = 6379;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "listen addresses: * for all of IPv4, '* -::*' with IPv6 (default: ${DEFAULT-VALUE})")
    private String bind = "127.0.0.1";

    @Option(
            names = "--unixsocket",
            paramLabel = "PATH",
            description = "also listen on a Unix socket, with the pools' protocol")
    private @Nullable Path socket;

    @Option(
            names = "--unixsocketperm",
            paramLabel = "MODE",
            description = "the socket's file mode, such as 660 (default: for its owner only)")
    private String socketMode = "0";

    @Option(
            names = "--database",
            paramLabel = "N",
            description = "the database that clients start in (default: ${DEFAULT-VALUE})")
    private int database;

    @Option(
            names = "--protected-mode",
            paramLabel = "yes|no",
            description = "refuse other machines while clients need no password (default: ${DEFAULT-VALUE})")
    private YesOrNo protectedMode = YesOrNo.yes;

    @Mixin
    private BackendOptions cluster = new BackendOptions();

    @Mixin
    private PoolOptions pools = new PoolOptions();

    @Mixin
    private TenantOptions tenants = new TenantOptions();

    @Option(
            names = "--maxclients",
            paramLabel = "N",
            description = "maximum client connections (default: ${DEFAULT-VALUE})")
    private int clientsMax = 10_000;

    @Option(
            names = "--client-requests",
            paramLabel = "N",
            description = "requests per second before a client is throttled (default: no limit)")
    private int requestsMax;

    @Option(
            names = "--hot-keys",
            paramLabel = "N",
            description = "number of hot keys that each event loop caches for up to a second (default: 0)")
    private int hotKeys;

    @Option(
            names = "--split-multi",
            description = "split cross-slot MULTI ... EXEC for Redis Cluster or pools; it is then atomic only per slot")
    private boolean splitsMulti;

    @Option(
            names = "--sessions",
            description =
                    "with --multi-slot: while there is one shard, give each client its own session at the primary, so that it sees a standalone server")
    private @Nullable Boolean sessions;

    @Option(
            names = "--redis-version",
            paramLabel = "VERSION",
            description = "Redis version reported by INFO and HELLO (default: " + RedisVersion.TEXT + ")")
    private String redisVersion = RedisVersion.TEXT;

    @Option(names = "--threads", paramLabel = "N", description = "event loops (default: one per CPU)")
    private @Nullable Integer chosenThreads;

    @Option(
            names = "--memory",
            paramLabel = "MB",
            description = "memory for requests and replies in flight (default: ${DEFAULT-VALUE})")
    private int megabytes = 512;

    @Option(
            names = "--patience",
            paramLabel = "MS",
            description = "how long a request waits for a node to come back (default: ${DEFAULT-VALUE})")
    private long patienceMs = 10_000;

    @Option(
            names = "--isolation-timeout",
            paramLabel = "MS",
            description =
                    "disconnect clients and fail health checks after so long without a working primary; 0 never does (default: four times the cluster's node timeout, at least 12000)")
    private long isolationTimeoutMs = -1;

    @Option(
            names = "--slow",
            paramLabel = "MS",
            description = "SLOWLOG threshold; -1 disables it (default: ${DEFAULT-VALUE})")
    private long slowMs = 100;

    @Option(
            names = "--admin-port",
            paramLabel = "N",
            description =
                    "port for /metrics, /health/live and /health/ready; 0 disables it (default: ${DEFAULT-VALUE})")
    private int adminPort;

    @Option(
            names = "--admin-bind",
            paramLabel = "ADDRESS",
            description = "address for the admin port (default: the first in --bind)")
    private @Nullable String adminBind;

    @Mixin
    private DiscoveryOptions discovery = new DiscoveryOptions();

    @Option(
            names = "--memcached-port",
            paramLabel = "N",
            description = "port for memcached clients; 0 disables it (default: ${DEFAULT-VALUE})")
    private int memcachedPort;

    @Option(
            names = "--memcached-item-size-max",
            converter = Quantity.Bytes.class,
            paramLabel = "SIZE",
            description = "maximum memcached item size (default: 1mb, or 64mb in front of memcached servers)")
    private double itemSize;

    @Option(
            names = "--tls-port",
            paramLabel = "N",
            description = "port for TLS clients; 0 disables it (default: ${DEFAULT-VALUE})")
    private int tlsPort;

    @Mixin
    private CertificateOptions certificates = new CertificateOptions();

    /**
     * Converts the options to the proxy's settings.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    ProxySettings settings() throws IOException {
        int threads =
                Objects.requireNonNullElse(chosenThreads, Runtime.getRuntime().availableProcessors());
        if (threads < 1
                || clientsMax < 1
                || megabytes < 16
                || patienceMs < 0
                || cluster.nodeTimeoutMs() < 1
                || requestsMax < 0) {
            throw new IllegalArgumentException(
                    "--threads, --maxclients, --memory, --patience, --node-timeout or --client-requests is too small"
                            + " (expected: at least 1, 1, 16, 0, 1 and 0)");
        }
        long hotKeysMax = Runtime.getRuntime().maxMemory() / 4 / threads / HotKeys.VALUE_MAX;
        if (hotKeys < 0 || hotKeys > hotKeysMax) {
            throw new IllegalArgumentException("--hot-keys, " + hotKeys + " (expected: 0 to " + hotKeysMax
                    + ", so that all threads' values fit a quarter of the Java heap)");
        }
        if (!TextSetting.isVersion(redisVersion)) {
            throw new IllegalArgumentException(
                    "--redis-version, " + redisVersion + " (expected: three numbers up to 99, such as 7.2.4)");
        }
        List<Tenant.Settings> all = tenants.settings();
        LinkSettings links = cluster.links(
                certificates, !pools.isEmpty(), all.stream().anyMatch(tenant -> tenant.password() == null));
        if (database < 0
                || database >= WholeDatabases.FIRST && cluster.isGiven()
                || database >= LinkKind.DATABASES_MAX) {
            throw new IllegalArgumentException(
                    "--database " + database + " (expected: the number of a database that is not pinned)");
        }
        boolean hostsSessions = Boolean.TRUE.equals(sessions);
        if (hostsSessions) {
            checkSessions(links);
        }
        ClientSettings clients = new ClientSettings(
                new Tenants(all),
                clientsMax,
                requestsMax,
                patienceMs,
                slowMs,
                hotKeys,
                splitsMulti,
                itemMax(),
                redisVersion,
                links,
                hostsSessions,
                database);
        return new ProxySettings(
                bind,
                port,
                tlsPort,
                memcachedPort,
                adminPort,
                threads,
                (long) megabytes << 20,
                tlsPort == 0 ? null : certificates.forClients(),
                cluster.tls(certificates),
                clients,
                adminBind,
                isolationTimeoutMs,
                discovery.settings(port != 0 || tlsPort != 0),
                protectedMode == YesOrNo.yes,
                socket());
    }

    private Endpoint.@Nullable Unix socket() {
        if (!socketMode.matches("0?[0-7]{1,3}")) {
            throw new IllegalArgumentException(
                    "--unixsocketperm " + socketMode + " (expected: an octal mode, such as 660)");
        }
        return socket == null
                ? null
                : new Endpoint.Unix(socket, Integer.parseInt(socketMode, 8), "", ProxyServer.BACKLOG, false);
    }

    /** Sets the password of both clients and nodes, where no file gives one. */
    void defaultPassword(@Nullable String password) {
        tenants.defaultPassword = password;
        cluster.defaultPassword(password);
    }

    ProxyNeeds needs() {
        // Inside a node, the proxy has that node's threads and outgoing certificates.
        boolean needsOwnProcess = chosenThreads != null || socket != null || certificates.hasNodeFiles();
        return new ProxyNeeds(
                Objects.requireNonNullElse(
                        sessions, cluster.allowsMultiSlot() && !excludesSessions() && !needsOwnProcess),
                clientsMax);
    }

    private boolean excludesSessions() {
        return tenants.hasNamedTenants()
                || cluster.excludesSessions()
                || hotKeys > 0
                || database != 0
                || !pools.isEmpty()
                || !redisVersion.equals(RedisVersion.TEXT);
    }

    private void checkSessions(LinkSettings links) {
        if (excludesSessions()) {
            throw new IllegalArgumentException(
                    "--sessions cannot be combined with named tenants, --node-user, --hot-keys, --zone, --pool, --database, --next-region or --redis-version");
        }
        if (!cluster.allowsMultiSlot() || !links.servesTenantsBySecret()) {
            throw new IllegalArgumentException(
                    "--sessions requires --multi-slot, --password-file, --node-password-file and --cluster-password-file");
        }
    }

    /**
     * Returns the options that decide where keys are, and the logins and TLS files by which nodes and managers are
     * asked for that. If they are the same after a reload, the proxy keeps its source of the topology.
     */
    List<Object> backends() throws IOException {
        return Stream.concat(cluster.backends(certificates, !pools.isEmpty()).stream(), pools.backends().stream())
                .toList();
    }

    /**
     * Returns a function that begins to follow the topology behind the proxy.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    Function<Consumer<Placement>, TopologySource> source(ProxySettings settings) throws IOException {
        cluster.checkSource(!pools.isEmpty());
        boolean memcached = pools.speakMemcached(cluster.isGiven(), memcachedPort != 0 || socket != null);
        return pools.source(cluster.source(settings, certificates), memcached, settings);
    }

    private long itemMax() {
        long bytes = (long) itemSize;
        if (bytes != 0 && (bytes < 1024 || bytes > 512 << 20)) {
            throw new IllegalArgumentException("--memcached-item-size-max " + bytes + " (expected: 1kb to 512mb)");
        }
        return bytes;
    }
}
