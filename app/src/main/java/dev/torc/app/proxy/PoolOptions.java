package dev.torc.app.proxy;

import static dev.torc.app.proxy.OptionValues.checkOnce;

import dev.torc.app.proxy.OptionValues.ListText;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.topology.Distribution;
import dev.torc.proxy.topology.Ejections;
import dev.torc.proxy.topology.KeyHash;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.PoolPlacement;
import dev.torc.proxy.topology.PoolServer;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedSource;
import dev.torc.proxy.topology.TopologySource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Pools of independent servers, and the routes to them. */
final class PoolOptions {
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
            names = "--eject-after",
            paramLabel = "COUNT",
            description = "eject a server from its pool after this many failures in a row, and spread its keys over"
                    + " the others (default: never)")
    private int ejectAfter;

    @Option(
            names = "--eject-for",
            paramLabel = "MS",
            description = "how long until an ejected server is tried again (default: ${DEFAULT-VALUE})")
    private int ejectForMs = 30_000;

    @Option(
            names = "--hash",
            paramLabel = "NAME",
            description = "the pools' key hash, by its name in twemproxy (default: ${DEFAULT-VALUE})")
    private String hash = "fnv1a_64";

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "ketama or modula, as in twemproxy (default: ${DEFAULT-VALUE})")
    private String distribution = "ketama";

    @Option(
            names = "--hash-tag",
            paramLabel = "{}",
            description = "two characters that delimit the hashed part of a key in pools (default: the whole key)")
    private String hashTag = "";

    boolean isEmpty() {
        return pools.isEmpty();
    }

    /** Returns the pools' part of {@link ProxyOptions#backends}. */
    List<Object> backends() {
        return List.of(
                hash, distribution, hashTag, poolProtocol, pools, routes, failovers, warmUps, ejectAfter, ejectForMs);
    }

    /** @param followed the cluster's source, or null if there are only pools */
    Function<Consumer<Placement>, TopologySource> source(
            @Nullable Function<Consumer<Placement>, TopologySource> followed, boolean memcached, ProxySettings settings)
            throws IOException {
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
                    distribution(),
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
        Ejections.Rule ejection = ejection(settings);
        return listener -> {
            RoutedSource source = new RoutedSource(placements, parsed, help, followed, listener);
            return ejection == null ? source : source.ejecting(ejection);
        };
    }

    private Ejections.@Nullable Rule ejection(ProxySettings settings) throws IOException {
        if (ejectAfter == 0) {
            return null;
        }
        if (ejectAfter < 0 || ejectForMs < 1 || pools.isEmpty()) {
            throw new IllegalArgumentException("--eject-after " + ejectAfter + ", --eject-for " + ejectForMs
                    + " (expected: positive numbers, with --pool)");
        }
        NodeLogin login = BackendOptions.login(settings);
        int timeoutMs = Math.toIntExact(settings.clients().nodes().answerMs());
        return new Ejections.Rule(ejectAfter, ejectForMs, server -> login.getsReplyFrom(server, timeoutMs));
    }

    private Distribution distribution() {
        return switch (distribution) {
            case "ketama" -> Distribution.KETAMA;
            case "modula" -> Distribution.MODULA;
            default ->
                throw new IllegalArgumentException("--distribution " + distribution + " (expected: ketama or modula)");
        };
    }

    /** Returns the part before the last equals sign of each pair. */
    private static List<String> beginnings(List<String> pairs) {
        return pairs.stream()
                .map(pair -> pair.substring(0, Math.max(0, pair.lastIndexOf('='))))
                .toList();
    }

    boolean speakMemcached(boolean hasCluster, boolean hasListener) {
        if (poolProtocol.equals("redis")) {
            return false;
        }
        if (!poolProtocol.equals("memcached")) {
            throw new IllegalArgumentException("--pool-protocol " + poolProtocol + " (expected: redis or memcached)");
        }
        if (hasCluster || !warmUps.isEmpty() || !hasListener) {
            throw new IllegalArgumentException("--pool-protocol memcached (expected: with --pool and --memcached-port, "
                    + "and without --server, --cluster-managers and --warm-up)");
        }
        return true;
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
}
