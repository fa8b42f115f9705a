package dev.torc.acceptance.versions;

import static dev.torc.acceptance.TorcProcess.await;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.clients.StillWorld;
import dev.torc.commands.call.ServerState;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.peers.Directories;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lets real builds write the files that {@link GoldenFilesTest} opens: {@code -Dtorc.golden=TODAY}. */
@EnabledIfSystemProperty(named = "torc.golden", matches = ".+")
class GoldenFilesWriter {
    static final String LIBRARY = "#!lua name=golden\nredis.register_function('answer', function() return 42 end)";

    @TempDir
    Path home;

    static List<String> builds() {
        return List.of(System.getProperty("torc.golden").split(","));
    }

    @ParameterizedTest
    @MethodSource("builds")
    void write(Build build) throws Exception {
        Directories.delete(build.golden());
        Files.createDirectories(build.golden());
        writeServer(build);
        if (build.level >= Build.FIRST.level) {
            writeCluster(build);
        }
        if (build.level >= Build.SECOND.level) {
            writeRelayRecords(build);
        }
        if (build == Build.TODAY) {
            writeProvisionalValues();
            Files.writeString(build.golden().resolve(FormatVersionsTest.FILE), FormatDescription.ofToday(home));
        }
    }

    /** Puts the sample of database 0 into the base, and that of database 1 into the journal behind it. */
    private void writeServer(Build build) throws Exception {
        boolean hasRegions = build.level >= Build.SECOND.level;
        try (TorcProcess server = TorcProcess.server(home, "server")) {
            if (hasRegions) {
                server.with("--regions", "eu=1 us=2", "--region", "eu", "--region-replicate", "shared:*");
                server.with("--region-homes", "shared:list eu");
            }
            server.start(build);
            try (RespConnection client = server.connect()) {
                Sample.write(client::call, build.level);
                if (hasRegions) {
                    client.expect("XGROUP", "CREATE", "stream", "group", "0");
                    client.expect("SET", "shared:text", "v");
                    client.expect("FUNCTION", "LOAD", LIBRARY);
                }
                addRule(client, build, "product:*");
                addIndex(client, build, "early");
                client.expect("BGREWRITEAOF");
                await("the new base").until(() -> server.log().contains("Journal rewritten"));
                addRule(client, build, "report:*", "WITHIN", "500", "STRICT");
                addIndex(client, build, "late");
                if (hasRegions) {
                    client.expect("XREADGROUP", "GROUP", "group", "ann", "COUNT", "1", "STREAMS", "stream", ">");
                    writeRegionEvents(client, build);
                }
                client.expect("SELECT", "1");
                Sample.write(client::call, build.level);
                if (build.level >= Build.THIRD.level) {
                    leavePatternWaiting(client);
                }
                client.expect("SAVE");
            }
            server.stop();
            Directories.copy(server.folder.resolve("dump.rdb"), build.golden().resolve("dump.rdb"));
            Files.deleteIfExists(server.folder.resolve("appendonlydir/torc.lock"));
            Directories.copy(
                    server.folder.resolve("appendonlydir"), build.golden().resolve("appendonlydir"));
        }
    }

    /** The clock stands in the year 2096, so that the deadlines are still ahead when the journal is opened. */
    private void writeProvisionalValues() throws IOException {
        Path folder = Files.createDirectories(home.resolve("provisional"));
        TorcServer.Surroundings future = new TorcServer.Surroundings() {
            @Override
            public ServerState.World world() {
                return new StillWorld(new AtomicLong(4_000_000_000_000L));
            }
        };
        try (RunningServer server = RunningServer.plain(folder, future, "appendonly yes", "shield p:*")) {
            RespConnection client = server.client();
            client.expect("DEL", "p:set", "p:renewed", "p:endless");
            client.expect("SET", "p:set", "v", "EX", "600", "TAGS", "1", "t");
            client.expect("MSET", "p:renewed", "v", "p:endless", "v");
            client.expect("EXPIRE", "p:renewed", "900");
        }
        Files.deleteIfExists(folder.resolve("appendonlydir/torc.lock"));
        Directories.copy(folder.resolve("appendonlydir"), Build.TODAY.golden().resolve("provisional"));
    }

    private static void addRule(RespConnection client, Build build, String... words) {
        if (build.level >= Build.FOURTH.level) {
            client.expect(
                    Stream.concat(Stream.of("SHIELD", "ADD"), Stream.of(words)).toArray(String[]::new));
        }
    }

    private static void addIndex(RespConnection client, Build build, String name) {
        if (build.level >= Build.FOURTH.level) {
            client.expect("FT.CREATE", name, "PREFIX", "1", "doc:", "SCHEMA", "t", "TAG");
        }
    }

    /** Invalidates a pattern between two keys. The pause keeps its walk from starting. */
    private static void leavePatternWaiting(RespConnection client) {
        client.expect("SET", "page:before", "v");
        client.expect("MULTI");
        client.expect("INVALIDATE", "MATCH", "page:*");
        client.expect("SET", "page:after", "v");
        client.expect("CLIENT", "PAUSE", "600000", "WRITE");
        client.expect("EXEC");
    }

    private static void writeRegionEvents(RespConnection client, Build build) throws IOException {
        client.expect("INCRBY", "shared:count", "7");
        client.expect("HSET", "shared:hash", "f", "1");
        client.expect("SADD", "shared:set", "a");
        client.expect("ZADD", "shared:zset", "2.5", "a");
        client.expect("RPUSH", "shared:list", "a", "b");
        List<String> lines = new ArrayList<>();
        for (String name : List.of("text", "count", "hash", "set", "zset", "list")) {
            lines.add(event(client, "shared:" + name));
        }
        lines.add(event(client, "text"));
        lines.add(event(client, "gone"));
        Files.write(build.golden().resolve("region-events.txt"), lines);
    }

    private static String event(RespConnection client, String key) {
        String event =
                client.expect("REGION", "CHANGED", key).items().getFirst().text();
        return key + " " + HexFormat.of().formatHex(RespReply.bytes(event));
    }

    private void writeCluster(Build build) throws Exception {
        try (MixedCluster cluster = new MixedCluster(home, build)) {
            Sample.write(cluster::call, build.level);
            if (build.level >= Build.THIRD.level) {
                try (RespConnection client = cluster.primary(0).connect()) {
                    client.expect("ACL", "SETUSER", "shop", "on", ">secret", "~shop:*", "+get");
                    client.expect("FUNCTION", "LOAD", LIBRARY);
                    addRule(client, build, "product:*", "report:*", "WITHIN", "500", "STRICT");
                    addIndex(client, build, "early");
                    addIndex(client, build, "late");
                }
            }
            String managers = cluster.manager().address();
            TorcProcess.run(home, build, "cluster", "backup", "--managers", managers, build.golden() + "/backup");

            Shard shard = cluster.topology().shards().getFirst();
            Map<String, String> paths = Map.of(
                    "topology",
                    Paths.TOPOLOGY,
                    "settings",
                    Paths.SETTINGS,
                    "lease",
                    Paths.lease(shard.id()),
                    "node",
                    Paths.node(shard.primary()));
            Path tree = Files.createDirectories(build.golden().resolve("tree"));
            try (ZooKeeperCoordination service =
                    new ZooKeeperCoordination(CoordinationSettings.open(managers, "torc"), Runnable::run)) {
                for (Map.Entry<String, String> path : paths.entrySet()) {
                    byte[] value =
                            await(path.getValue()).until(() -> read(service, path.getValue()), v -> v.length > 0);
                    Files.write(tree.resolve(path.getKey()), value);
                }
            }
        }
    }

    private static byte[] read(ZooKeeperCoordination service, String path) throws Exception {
        CompletableFuture<byte[]> value = new CompletableFuture<>();
        service.read(path, (outcome, found) -> value.complete(found == null ? new byte[0] : found.value()));
        return value.get(1, TimeUnit.MINUTES);
    }

    /** Runs the relay's own classes of a build, so that no broker is needed. */
    private void writeRelayRecords(Build build) throws Exception {
        Path file = build.golden().resolve("relay-records.txt");
        if (build == Build.TODAY) {
            Files.write(file, RelayRecords.writtenBy(getClass().getClassLoader()));
            return;
        }
        URL jar = Path.of(build.command(List.of()).command().getFirst())
                .resolveSibling("app/target/runtime/torc.jar")
                .toUri()
                .toURL();
        try (URLClassLoader release = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())) {
            Files.write(file, RelayRecords.writtenBy(release));
        }
    }
}
