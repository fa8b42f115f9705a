package dev.torc.app.proxy;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.coordination.ClusterSecret;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.nodes.ServerAddress;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.hotkeys.HotKeys;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.KeyHash;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.PoolPlacement;
import dev.torc.proxy.topology.PoolServer;
import dev.torc.proxy.topology.RegionChoice;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedSource;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.settings.TextSetting;
import dev.torc.terminal.Quantity;
import dev.torc.text.TextFile;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options of {@code torc proxy}, from the command line and from a file. */
final class ProxyOptions {
    /** Removes blanks from lists and pairs: {@code a = host1:1, host2:1} becomes {@code a=host1:1,host2:1}. */
    static final class ListText implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return text.strip().replaceAll("\\s*([,=])\\s*", "$1");
        }
    }

    @Option(names = "--port", paramLabel = "N", description = "client port; 0 disables it (default: ${DEFAULT-VALUE})")
    private int port = 6379;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "listen addresses: * for all of IPv4, '* -::*' with IPv6 (default: ${DEFAULT-VALUE})")
    private String bind = "127.0.0.1";

    @Option(
            names = "--server",
            converter = ListText.class,
            paramLabel = "ADDRESS",
            description =
                    "the server, or any nodes of its cluster: HOST:PORT,... or redis[s]://[USER:PASSWORD@]HOST:PORT")
    private @Nullable String nodes;

    /** The older name of {@code --server}. picocli also calls this with null, before it reads any option. */
    @Option(names = "--nodes", converter = ListText.class, hidden = true)
    void nodes(@Nullable String list) {
        nodes = list;
    }

    @Option(
            names = "--cluster-managers",
            converter = ListText.class,
            paramLabel = "LIST",
            description = "the managers of a Torc cluster, which push topology changes: host1:2181,host2:2181")
    private @Nullable String managers;

    @Option(
            names = "--next-region",
            converter = ListText.class,
            paramLabel = "LIST",
            description = "nodes of a fallback region, used while the earlier ones are down; repeatable")
    private List<String> nextRegions = List.of();

    @Option(
            names = "--region-timeout",
            paramLabel = "MS",
            description = "how long all of a region's nodes must be silent before it counts as down (default:"
                    + " ${DEFAULT-VALUE})")
    private long regionTimeoutMs = 5_000;

    @Option(
            names = "--cluster-name",
            paramLabel = "NAME",
            description = "cluster name, for --cluster-managers (default: ${DEFAULT-VALUE})")
    private String cluster = "torc";

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "with --cluster-managers: prefer reading from a node in this zone. Replicas may be stale")
    private @Nullable String zone;

    @Option(
            names = "--cluster-password-file",
            paramLabel = "FILE",
            description = "file with the nodes' cluster-password")
    private @Nullable Path clusterPasswordFile;

    @Option(
            names = "--node-user",
            paramLabel = "NAME",
            description = "user for the nodes (default: their default user)")
    private @Nullable String nodeUser;

    @Option(
            names = "--node-password-file",
            paramLabel = "FILE",
            description = "file with the nodes' requirepass, or the password of --node-user")
    private @Nullable Path nodePasswordFile;

    @Option(
            names = "--node-tls-trusted",
            paramLabel = "FILE",
            description = "use TLS to the nodes, and trust the certificates in this PEM file")
    private @Nullable Path nodeTrusted;

    @Option(
            names = "--node-tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a client certificate and key for the nodes (default: the proxy's own)")
    private @Nullable Path nodeKeys;

    @Option(
            names = "--pool",
            converter = ListText.class,
            paramLabel = "NAME=LIST",
            description = "independent servers, sharded by consistent hashing with optional weights:"
                    + " a=host1:6379:1,host2:6379:2; repeatable")
    private List<String> pools = List.of();

    @Option(
            names = "--pool-protocol",
            paramLabel = "NAME",
            description = "the pools' protocol: redis, or memcached, whose clients use --memcached-port (default:"
                    + " ${DEFAULT-VALUE})")
    private String poolProtocol = "redis";

    @Option(
            names = "--route",
            converter = ListText.class,
            paramLabel = "PREFIX=NAME",
            description = "route keys with this prefix to a pool; others go to the cluster or the first pool")
    private List<String> routes = List.of();

    @Option(
            names = "--failover",
            converter = ListText.class,
            paramLabel = "NAME=OTHER",
            description = "use the second pool for unreachable servers of the first")
    private List<String> failovers = List.of();

    @Option(
            names = "--warm-up",
            converter = ListText.class,
            paramLabel = "NAME=OLD",
            description = "warm up the first pool: GET copies missing values from the second")
    private List<String> warmUps = List.of();

    @Option(
            names = "--hash",
            paramLabel = "NAME",
            description = "the pools' key hash: fnv1a_64, as in twemproxy, or md5 (default: ${DEFAULT-VALUE})")
    private String hash = "fnv1a_64";

    @Option(
            names = "--hash-tag",
            paramLabel = "{}",
            description = "two characters that delimit the hashed part of a key in pools (default: the whole key)")
    private String hashTag = "";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "file with the password that clients must send")
    private @Nullable Path passwordFile;

    @Option(
            names = "--extra-passwords-file",
            paramLabel = "FILE",
            description = "further passwords that clients may send during a rotation, one per line")
    private @Nullable Path extraPasswordsFile;

    @Option(
            names = "--follow-default-user",
            description = "when the password of the nodes' default user is replaced, require the new one from clients")
    private boolean followsDefaultUser;

    @Option(
            names = "--tenant",
            converter = ListText.class,
            paramLabel = "NAME,...",
            description = "a user with limits: shop,password-file=FILE,clients=100,requests=5000 (per second)."
                    + " Unnamed clients are 'default'; repeatable")
    private List<String> tenants = List.of();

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
            description = "split cross-slot MULTI ... EXEC instead of refusing it; it is then atomic only per slot")
    private boolean splitsMulti;

    @Option(
            names = "--multi-slot",
            description =
                    "with --cluster-managers: while there is one shard, let commands, transactions and scripts use any keys together. The nodes need cluster-multi-slot-commands")
    private boolean allowsMultiSlot;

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
            names = "--node-timeout",
            paramLabel = "MS",
            description = "reply timeout for nodes (default: ${DEFAULT-VALUE})")
    private long nodeTimeoutMs = 5_000;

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

    @Option(
            names = "--sentinel-port",
            paramLabel = "N",
            description = "port for Sentinel clients, with TLS if --tls-port is set; 0 disables it (default: 0)")
    private int sentinelPort;

    @Option(
            names = "--sentinel-name",
            paramLabel = "NAME",
            description = "master name for Sentinel clients (default: ${DEFAULT-VALUE})")
    private String sentinelName = DiscoverySettings.DEFAULT_NAME;

    @Option(
            names = "--own-node",
            paramLabel = "HOST:PORT",
            description = "this machine's node, if each node has a proxy; for Sentinel clients and /health/primary")
    private @Nullable String ownNode;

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

    @Option(names = "--tls-cert-file", paramLabel = "FILE", description = "PEM file with the proxy's certificate")
    private @Nullable Path certificate;

    @Option(names = "--tls-key-file", paramLabel = "FILE", description = "PEM file with the proxy's private key")
    private @Nullable Path key;

    @Option(
            names = "--tls-ca-cert-file",
            paramLabel = "FILE",
            description = "PEM file with the CA certificates for nodes and clients")
    private @Nullable Path authorities;

    @Option(names = "--tls-auth-clients", description = "require client certificates")
    private boolean clientCertificates;

    @Option(
            names = "--tls-protocols",
            paramLabel = "LIST",
            description = "TLS versions for clients, nodes and managers (default: 'TLSv1.2 TLSv1.3')")
    private String protocols = "";

    @Option(names = "--tls-ciphers", paramLabel = "LIST", description = "TLS 1.2 ciphers, in OpenSSL's notation")
    private String ciphers = "";

    @Option(
            names = "--tls-ciphersuites",
            paramLabel = "LIST",
            description = "TLS 1.3 cipher suites, separated by colons")
    private String cipherSuites = "";

    @Option(
            names = "--tls-library",
            paramLabel = "NAME",
            description = "TLS library for clients: auto, boringssl or java (default: auto)")
    private String library = "auto";

    @Option(
            names = "--cluster-tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, for managers that use TLS")
    private @Nullable Path clusterTlsKeys;

    @Option(
            names = "--cluster-tls-trusted",
            paramLabel = "FILE",
            description = "PEM file with the CA certificates for the managers")
    private @Nullable Path clusterTlsTrusted;

    @Option(names = "--node-tls", description = "use TLS to the nodes, verified with --tls-ca-cert-file")
    private boolean nodeTls;

    private @Nullable String clusterPassword;

    /**
     * Converts the options to the proxy's settings.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    ProxySettings settings() throws IOException {
        int threads =
                Objects.requireNonNullElse(chosenThreads, Runtime.getRuntime().availableProcessors());
        if (threads < 1 || clientsMax < 1 || megabytes < 16 || patienceMs < 0 || nodeTimeoutMs < 1 || requestsMax < 0) {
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
        List<Tenant.Settings> all = tenants();
        LinkSettings links = links(all.stream().anyMatch(tenant -> tenant.password() == null));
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
                hostsSessions);
        return new ProxySettings(
                bind,
                port,
                tlsPort,
                memcachedPort,
                adminPort,
                threads,
                (long) megabytes << 20,
                tlsPort == 0 ? null : clientTls(),
                isEncrypted() ? tlsToNodes() : null,
                clients,
                adminBind,
                isolationTimeoutMs,
                discovery());
    }

    private DiscoverySettings discovery() {
        NodeAddress node;
        try {
            node = ownNode == null ? null : NodeAddress.parse(ownNode);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--own-node " + ownNode + " (expected: HOST:PORT)", e);
        }
        return new DiscoverySettings(port == 0 && tlsPort == 0 ? 0 : sentinelPort, sentinelName, node);
    }

    ProxyNeeds needs() {
        // Inside a node, the proxy has that node's threads and outgoing certificates.
        boolean needsOwnProcess = chosenThreads != null || nodeKeys != null || nodeTrusted != null;
        return new ProxyNeeds(
                Objects.requireNonNullElse(sessions, allowsMultiSlot && !excludesSessions() && !needsOwnProcess),
                clientsMax);
    }

    private boolean excludesSessions() {
        return tenants.stream().anyMatch(tenant -> !tenant.split(",", 2)[0].equals(Tenant.DEFAULT))
                || nodeUser != null
                || hotKeys > 0
                || zone != null
                || !pools.isEmpty()
                || !nextRegions.isEmpty()
                || !redisVersion.equals(RedisVersion.TEXT);
    }

    private void checkSessions(LinkSettings links) {
        if (excludesSessions()) {
            throw new IllegalArgumentException(
                    "--sessions cannot be combined with named tenants, --node-user, --hot-keys, --zone, --pool, --next-region or --redis-version");
        }
        if (!allowsMultiSlot || !links.servesTenantsBySecret()) {
            throw new IllegalArgumentException(
                    "--sessions requires --multi-slot, --password-file, --node-password-file and --cluster-password-file");
        }
    }

    /** Options win over the login in the address. */
    private LinkSettings links(boolean hasAnonymousClients) throws IOException {
        ServerAddress named = nodes == null ? null : address("--server", nodes);
        return new LinkSettings(
                nodeUser != null || named == null ? nodeUser : named.user(),
                nodePasswordFile != null || named == null ? firstLine(nodePasswordFile) : named.password(),
                isEncrypted(),
                1_000,
                nodeTimeoutMs,
                // A pool's servers must not learn the secret.
                pools.isEmpty() ? ClusterSecret.of(clusterPassword(), cluster) : null,
                hasAnonymousClients);
    }

    /** Reads the file only once, because it may be a pipe. */
    private @Nullable String clusterPassword() throws IOException {
        if (clusterPassword == null) {
            clusterPassword = firstLine(clusterPasswordFile);
        }
        return clusterPassword;
    }

    private boolean isEncrypted() {
        return nodeTls || nodeTrusted != null || nodeKeys != null || hasEncryptedAddress();
    }

    private boolean hasEncryptedAddress() {
        return nodes != null && address("--server", nodes).isEncrypted();
    }

    private static ServerAddress address(String option, String text) {
        try {
            ServerAddress address = ServerAddress.parse(text);
            if (address.group() != null || Objects.requireNonNullElse(address.database(), 0) != 0) {
                throw new IllegalArgumentException("names a database or a Sentinel (expected: neither, for the proxy)");
            }
            return address;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + " " + e.getMessage(), e);
        }
    }

    private List<Tenant.Settings> tenants() throws IOException {
        List<Tenant.Settings> all = new ArrayList<>();
        for (String text : tenants) {
            all.add(tenant(text));
        }
        List<String> names =
                new ArrayList<>(all.stream().map(Tenant.Settings::name).toList());
        if (!names.contains(Tenant.DEFAULT) && (passwordFile != null || all.isEmpty())) {
            all.add(tenant(Tenant.DEFAULT));
        }
        checkOnce("--tenant", names);
        return all;
    }

    private static void checkOnce(String option, List<String> names) {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!seen.add(name)) {
                throw new IllegalArgumentException(option + " " + name + " twice (expected: once)");
            }
        }
    }

    private Tenant.Settings tenant(String text) throws IOException {
        String[] parts = text.split(",", -1);
        String password = parts[0].equals(Tenant.DEFAULT) ? firstLine(passwordFile) : null;
        int clients = 0;
        int requests = 0;
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", 2);
            String value = pair.length < 2 ? "" : pair[1];
            switch (pair[0]) {
                case "password-file" -> password = firstLine(Path.of(value));
                case "clients" -> clients = limit(value, text);
                case "requests" -> requests = limit(value, text);
                default -> throw wrongTenant(text);
            }
        }
        List<String> extra = parts[0].equals(Tenant.DEFAULT) && extraPasswordsFile != null
                ? TextFile.passwords(extraPasswordsFile)
                : List.of();
        return new Tenant.Settings(parts[0], password, clients, requests, extra, followsDefaultUser);
    }

    private static int limit(String value, String text) {
        int limit = Quantity.positive(value, Integer.MAX_VALUE);
        if (limit == 0) {
            throw wrongTenant(text);
        }
        return limit;
    }

    private static IllegalArgumentException wrongTenant(String text) {
        return new IllegalArgumentException("--tenant " + text
                + " (expected: NAME,password-file=FILE,clients=N,requests=N; all but the name may be missing)");
    }

    private TlsConfig clientTls() {
        if (certificate == null || key == null) {
            throw new IllegalArgumentException("--tls-port needs --tls-cert-file and --tls-key-file");
        }
        return TlsConfig.of(certificate, key)
                .withClients(
                        clientCertificates ? TlsConfig.ClientCertificates.YES : TlsConfig.ClientCertificates.NO,
                        authorities)
                .with(tlsPolicy())
                .with(tlsLibrary());
    }

    private TlsPolicy tlsPolicy() {
        return new TlsPolicy(protocols, ciphers, cipherSuites);
    }

    private TlsConfig.Library tlsLibrary() {
        return Stream.of(TlsConfig.Library.values())
                .filter(known -> known.name().equalsIgnoreCase(library))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--tls-library " + library + " (expected: auto, boringssl or java)"));
    }

    private TlsConfig tlsToNodes() {
        Path trusted = nodeTrusted != null ? nodeTrusted : authorities;
        if (trusted == null && !hasEncryptedAddress()) {
            throw new IllegalArgumentException(
                    "--node-tls-trusted is missing (TLS requires it or --tls-ca-cert-file, to verify the nodes)");
        }
        TlsConfig shown = nodeKeys == null && certificate != null && key != null
                ? TlsConfig.of(certificate, key)
                : TlsConfig.ofKeys(nodeKeys != null ? nodeKeys : Path.of(""));
        return shown.withClients(TlsConfig.ClientCertificates.NO, trusted).with(tlsPolicy());
    }

    /**
     * Returns the options that decide where keys are, and the logins and TLS files by which nodes and managers are
     * asked for that. If they are the same after a reload, the proxy keeps its source of the topology.
     */
    List<Object> backends() throws IOException {
        List<Object> all = new ArrayList<>(Stream.of(nodes, managers, cluster, zone, hash, hashTag, poolProtocol)
                .map(String::valueOf)
                .toList());
        all.addAll(List.of(pools, routes, failovers, warmUps, nextRegions, regionTimeoutMs, allowsMultiSlot));
        if (nodes != null || !nextRegions.isEmpty()) {
            LinkSettings links = links(false);
            all.add(Arrays.asList(links.user(), links.password(), links.secret(), isEncrypted() ? tlsToNodes() : null));
        }
        if (managers != null) {
            all.add(Arrays.asList(clusterPassword(), clusterTlsKeys, clusterTlsTrusted, tlsPolicy(), isEncrypted()));
        }
        return all;
    }

    /**
     * Returns a function that begins to follow the topology behind the proxy.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws IOException if a password file cannot be read
     */
    Function<Consumer<Placement>, TopologySource> source(ProxySettings settings) throws IOException {
        if (nodes != null && managers != null || nodes == null && managers == null && pools.isEmpty()) {
            throw new IllegalArgumentException(
                    "--server, --cluster-managers or --pool (expected: one of the first two, or pools)");
        }
        boolean memcached = hasMemcachedPools();
        Function<Consumer<Placement>, TopologySource> followed = regionsSource(settings);
        List<String> names = new ArrayList<>();
        if (followed != null) {
            names.add("cluster");
        }
        List<Placement> placements = new ArrayList<>();
        for (String pool : pools) {
            int equals = pool.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("--pool " + pool + " (expected: NAME=host1:6379,host2:6379)");
            }
            names.add(pool.substring(0, equals));
            placements.add(new PoolPlacement(
                    Stream.of(pool.substring(equals + 1).split(",", -1))
                            .map(PoolServer::parse)
                            .toList(),
                    KeyHash.parse(hash),
                    hashTag,
                    memcached));
        }
        checkOnce("--pool", names);
        checkOnce("--route", beginnings(routes));
        checkOnce("--failover", beginnings(failovers));
        checkOnce("--warm-up", beginnings(warmUps));
        List<RoutedPlacement.Route> parsed =
                routes.stream().map(route -> route(route, names)).toList();
        List<RoutedPlacement.Help> help = new ArrayList<>();
        for (String name : names) {
            help.add(new RoutedPlacement.Help(
                    helper("--failover", failovers, name, names), helper("--warm-up", warmUps, name, names)));
        }
        return listener -> new RoutedSource(placements, parsed, help, followed, listener);
    }

    /** Returns the part before the last equals sign of each pair. */
    private static List<String> beginnings(List<String> pairs) {
        return pairs.stream()
                .map(pair -> pair.substring(0, Math.max(0, pair.lastIndexOf('='))))
                .toList();
    }

    private boolean hasMemcachedPools() {
        if (poolProtocol.equals("redis")) {
            return false;
        }
        if (!poolProtocol.equals("memcached")) {
            throw new IllegalArgumentException("--pool-protocol " + poolProtocol + " (expected: redis or memcached)");
        }
        if (nodes != null || managers != null || !warmUps.isEmpty() || memcachedPort == 0) {
            throw new IllegalArgumentException("--pool-protocol memcached (expected: with --pool and --memcached-port, "
                    + "and without --server, --cluster-managers and --warm-up)");
        }
        return true;
    }

    private long itemMax() {
        long bytes = (long) itemSize;
        if (bytes != 0 && (bytes < 1024 || bytes > 512 << 20)) {
            throw new IllegalArgumentException("--memcached-item-size-max " + bytes + " (expected: 1kb to 512mb)");
        }
        return bytes;
    }

    /** Returns the index of the pool that an option assigns to another pool as its helper, or -1 if there is none. */
    private static int helper(String option, List<String> pairs, String name, List<String> names) {
        int found = -1;
        for (String pair : pairs) {
            String[] both = pair.split("=", 2);
            int index = both.length < 2 || !names.contains(both[0]) ? -1 : names.indexOf(both[1]);
            if (index < 0 || both[0].equals(both[1])) {
                throw new IllegalArgumentException(
                        option + " " + pair + " (expected: NAME=OTHER, with two of " + String.join(", ", names) + ")");
            }
            found = both[0].equals(name) ? index : found;
        }
        return found;
    }

    private static RoutedPlacement.Route route(String route, List<String> names) {
        int equals = route.lastIndexOf('=');
        int target = equals < 1 ? -1 : names.indexOf(route.substring(equals + 1));
        if (target < 0) {
            throw new IllegalArgumentException(
                    "--route " + route + " (expected: PREFIX=NAME, with one of " + String.join(", ", names) + ")");
        }
        return new RoutedPlacement.Route(route.substring(0, equals), target);
    }

    private Function<Consumer<Placement>, TopologySource> managersSource() throws IOException {
        CoordinationSettings settings = new CoordinationSettings(
                String.valueOf(managers),
                cluster,
                clusterPassword(),
                TlsFiles.ofOptions("--cluster-", clusterTlsKeys, clusterTlsTrusted, tlsPolicy()),
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
        return listener -> new WatchedManagers(settings, isEncrypted(), zone, allowsMultiSlot, listener);
    }

    /** Returns null if there are only pools. */
    private @Nullable Function<Consumer<Placement>, TopologySource> regionsSource(ProxySettings settings)
            throws IOException {
        if (regionTimeoutMs < 1_000) {
            throw new IllegalArgumentException("--region-timeout " + regionTimeoutMs + " (expected: at least 1000)");
        }
        if (nodes == null && managers == null) {
            if (!nextRegions.isEmpty()) {
                throw new IllegalArgumentException("--next-region (expected: with --server or --cluster-managers)");
            }
            return null;
        }
        TlsConfig tls = settings.nodeTls();
        LinkSettings links = settings.clients().nodes();
        NodeLogin login = new NodeLogin(
                links.user(), links.password(), tls == null ? null : TlsClient.sockets(tls), links.secret());
        List<Function<Consumer<Placement>, TopologySource>> regions = new ArrayList<>();
        regions.add(nodes == null ? managersSource() : nodesSource(address("--server", nodes), login));
        for (String region : nextRegions) {
            ServerAddress next = address("--next-region", region);
            if (next.user() != null && !next.user().equals(login.user())
                    || next.password() != null && !next.password().equals(login.password())
                    || next.isEncrypted() && tls == null) {
                throw new IllegalArgumentException(
                        "--next-region " + next + " has its own login or TLS (expected: those of the first region)");
            }
            regions.add(nodesSource(next, login));
        }
        return nextRegions.isEmpty()
                ? regions.getFirst()
                : listener -> new RegionChoice(regions, login, regionTimeoutMs, listener);
    }

    private static Function<Consumer<Placement>, TopologySource> nodesSource(ServerAddress address, NodeLogin login) {
        List<NodeAddress> seeds = address.hosts().stream()
                .map(host -> NodeAddress.of(host.name(), host.port()))
                .toList();
        return listener -> new AskedNodes(seeds, login, listener);
    }

    /**
     * Returns the first line of a password file. Passwords cannot be options, since all users of the machine see a
     * process's arguments.
     */
    private static @Nullable String firstLine(@Nullable Path file) throws IOException {
        if (file == null) {
            return null;
        }
        String line = TextFile.password(file);
        if (line.isEmpty()) {
            throw new IOException("no password in " + file + " (expected: in its first line)");
        }
        return line;
    }
}
