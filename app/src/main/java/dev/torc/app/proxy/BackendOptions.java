package dev.torc.app.proxy;

import static dev.torc.app.proxy.OptionValues.firstLine;

import dev.torc.app.proxy.OptionValues.ListText;
import dev.torc.coordination.ClusterSecret;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.nodes.ServerAddress;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.PeerLinks;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RegionChoice;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The server or cluster behind the proxy, its fallback regions, and the logins for them. */
final class BackendOptions {
    @Option(
            names = "--server",
            converter = ListText.class,
            paramLabel = "ADDRESS",
            description =
                    "the server, or any nodes of its cluster: HOST:PORT,... or redis[s]://[USER:PASSWORD@]HOST:PORT")
    private @Nullable String nodes;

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
            description = "with --cluster-managers: prefer reads in this zone. They may be stale without local-reads")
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
            names = "--node-timeout",
            paramLabel = "MS",
            description = "reply timeout for nodes (default: ${DEFAULT-VALUE})")
    private long nodeTimeoutMs = 5_000;

    @Option(
            names = "--multi-slot",
            description =
                    "with --cluster-managers: while there is one shard, let commands, transactions and scripts use any keys together. The nodes need cluster-multi-slot-commands")
    private boolean allowsMultiSlot;

    private @Nullable String nodePassword;
    private @Nullable String clusterPassword;

    /** Applies without {@code --node-password-file}. */
    void defaultPassword(@Nullable String password) {
        nodePassword = nodePasswordFile == null ? password : null;
    }

    boolean isGiven() {
        return nodes != null || managers != null;
    }

    boolean allowsMultiSlot() {
        return allowsMultiSlot;
    }

    long nodeTimeoutMs() {
        return nodeTimeoutMs;
    }

    boolean excludesSessions() {
        return nodeUser != null || zone != null || !nextRegions.isEmpty();
    }

    void checkSource(boolean hasPools) {
        if (nodes != null && managers != null || !isGiven() && !hasPools) {
            throw new IllegalArgumentException(
                    "--server, --cluster-managers or --pool (expected: one of the first two, or pools)");
        }
    }

    /** Options win over the login in the address. */
    LinkSettings links(CertificateOptions certificates, boolean hasPools, boolean hasAnonymousClients)
            throws IOException {
        ServerAddress named = nodes == null ? null : address("--server", nodes);
        return new LinkSettings(
                nodeUser != null || named == null ? nodeUser : named.user(),
                nodePasswordFile != null || named == null ? nodePassword() : named.password(),
                isEncrypted(certificates),
                1_000,
                nodeTimeoutMs,
                // A pool's servers must not learn the secret.
                hasPools ? null : ClusterSecret.of(clusterPassword(), cluster),
                hasAnonymousClients,
                new PeerLinks(
                        PeerTls.following(clusterPasswordFile, clusterPassword()), !hasPools && nextRegions.isEmpty()));
    }

    /** Reads the file only once, because it may be a pipe. */
    private @Nullable String nodePassword() throws IOException {
        if (nodePassword == null) {
            nodePassword = firstLine(nodePasswordFile);
        }
        return nodePassword;
    }

    /** Reads the file only once, because it may be a pipe. */
    private @Nullable String clusterPassword() throws IOException {
        if (clusterPassword == null) {
            clusterPassword = firstLine(clusterPasswordFile);
        }
        return clusterPassword;
    }

    /** Returns null if connections to the nodes are plain. */
    @Nullable TlsConfig tls(CertificateOptions certificates) {
        return isEncrypted(certificates) ? certificates.forNodes(hasEncryptedAddress(), nodes != null) : null;
    }

    private boolean isEncrypted(CertificateOptions certificates) {
        return certificates.encryptsNodes() || hasEncryptedAddress();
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

    /** Returns the cluster's part of {@link ProxyOptions#backends}. */
    List<Object> backends(CertificateOptions certificates, boolean hasPools) throws IOException {
        List<Object> all = new ArrayList<>(
                Stream.of(nodes, managers, cluster, zone).map(String::valueOf).toList());
        all.addAll(List.of(nextRegions, regionTimeoutMs, allowsMultiSlot));
        if (nodes != null || !nextRegions.isEmpty()) {
            LinkSettings links = links(certificates, hasPools, false);
            all.add(Arrays.asList(links.user(), links.password(), links.secret(), tls(certificates)));
        }
        if (managers != null) {
            all.add(Arrays.asList(clusterPassword(), certificates.backends(), isEncrypted(certificates)));
        }
        return all;
    }

    /** Returns null if there are only pools. */
    @Nullable Function<Consumer<Placement>, TopologySource> source(ProxySettings settings, CertificateOptions certificates)
            throws IOException {
        if (regionTimeoutMs < 1_000) {
            throw new IllegalArgumentException("--region-timeout " + regionTimeoutMs + " (expected: at least 1000)");
        }
        if (!isGiven()) {
            if (!nextRegions.isEmpty()) {
                throw new IllegalArgumentException("--next-region (expected: with --server or --cluster-managers)");
            }
            return null;
        }
        NodeLogin login = login(settings);
        List<Function<Consumer<Placement>, TopologySource>> regions = new ArrayList<>();
        regions.add(nodes == null ? managersSource(certificates) : nodesSource(address("--server", nodes), login));
        for (String region : nextRegions) {
            ServerAddress next = address("--next-region", region);
            if (next.user() != null && !next.user().equals(login.user())
                    || next.password() != null && !next.password().equals(login.password())
                    || next.isEncrypted() && login.tls() == null) {
                throw new IllegalArgumentException(
                        "--next-region " + next + " has its own login or TLS (expected: those of the first region)");
            }
            regions.add(nodesSource(next, login));
        }
        return nextRegions.isEmpty()
                ? regions.getFirst()
                : listener -> new RegionChoice(regions, login, regionTimeoutMs, listener);
    }

    private Function<Consumer<Placement>, TopologySource> managersSource(CertificateOptions certificates)
            throws IOException {
        CoordinationSettings settings = new CoordinationSettings(
                String.valueOf(managers),
                cluster,
                clusterPassword(),
                certificates.forManagers(),
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
        return listener -> new WatchedManagers(settings, isEncrypted(certificates), zone, allowsMultiSlot, listener);
    }

    private static Function<Consumer<Placement>, TopologySource> nodesSource(ServerAddress address, NodeLogin login) {
        List<NodeAddress> seeds = address.hosts().stream()
                .map(host -> NodeAddress.of(host.name(), host.port()))
                .toList();
        return listener -> new AskedNodes(seeds, login, listener);
    }

    static NodeLogin login(ProxySettings settings) throws IOException {
        TlsConfig tls = settings.nodeTls();
        LinkSettings links = settings.clients().nodes();
        return new NodeLogin(
                links.user(),
                links.password(),
                tls == null ? null : TlsClient.sockets(tls),
                links.secret(),
                links.peers());
    }
}
