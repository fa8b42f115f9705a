package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.proxy.ProxyServer;
import dev.torc.server.RunningServer;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.protocol.ProtocolVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;

/**
 * Real clients use JSON documents, Bloom filters and search through their own methods. The keys {@code a} and {@code b}
 * lie on different shards.
 */
@Large
@Timeout(300)
class ModuleClientsTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    static Path directory;

    private static RunningServer server;
    private static ThreeNodes nodes;
    private static ProxyServer proxy;

    enum Target {
        SERVER,
        CLUSTER,
        PROXY
    }

    record Way(Target target, int protocol) {
        int port() {
            return switch (target) {
                case SERVER -> server.port();
                case CLUSTER -> nodes.port(0);
                case PROXY -> proxy.port();
            };
        }

        boolean isCluster() {
            return target == Target.CLUSTER;
        }

        /** Returns a key that one command may name together with {@code a}. */
        String secondKey() {
            return isCluster() ? "{a}2" : "b";
        }
    }

    static Stream<Way> ways() {
        return Stream.of(Target.values()).flatMap(target -> Stream.of(new Way(target, 2), new Way(target, 3)));
    }

    @BeforeAll
    static void start() throws IOException {
        server = TestedTorc.inThisJvm(directory);
        nodes = new ThreeNodes();
        proxy = nodes.proxy();
    }

    @AfterAll
    static void stop() {
        proxy.close();
        nodes.close();
        server.close();
    }

    @BeforeEach
    void empty() {
        for (int port : List.of(server.port(), nodes.port(0), nodes.port(1))) {
            try (Jedis jedis = PatientJedis.connect(port)) {
                jedis.flushAll();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("ways")
    void jedis(Way way) {
        HostAndPort address = new HostAndPort(HOST, way.port());
        JedisClientConfig config = PatientJedis.config()
                .protocol(way.protocol == 3 ? RedisProtocol.RESP3 : RedisProtocol.RESP2)
                .build();
        try (UnifiedJedis jedis = way.isCluster()
                ? RedisClusterClient.builder()
                        .nodes(Set.of(address))
                        .clientConfig(config)
                        .build()
                : RedisClient.builder()
                        .hostAndPort(address)
                        .clientConfig(config)
                        .build()) {
            JedisModules.documents(jedis, way.secondKey(), way.protocol);
            JedisModules.legacyPaths(jedis, way.secondKey(), way.protocol);
            JedisModules.filters(jedis);
            jedis.del("a");
            jedis.del("b");
            JavaSearches.use(jedis);
        }
    }

    @ParameterizedTest
    @MethodSource("ways")
    void lettuce(Way way) {
        RedisURI address = RedisURI.create(HOST, way.port());
        ProtocolVersion version = way.protocol == 3 ? ProtocolVersion.RESP3 : ProtocolVersion.RESP2;
        if (way.isCluster()) {
            try (var client = io.lettuce.core.cluster.RedisClusterClient.create(address)) {
                client.setOptions(
                        ClusterClientOptions.builder().protocolVersion(version).build());
                useLettuce(client.connect().sync());
            }
        } else {
            try (var client = io.lettuce.core.RedisClient.create(address)) {
                client.setOptions(
                        ClientOptions.builder().protocolVersion(version).build());
                useLettuce(client.connect().sync());
            }
        }
    }

    private static void useLettuce(RedisClusterCommands<String, String> lettuce) {
        LettuceModules.documents(lettuce);
        LettuceModules.filters(lettuce);
        lettuce.del("a", "b");
        JavaSearches.use(lettuce);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void nodeRedis(Way way) throws IOException, InterruptedException {
        run("node", NpmFolder.installed().resolve("modules.js"), way);
    }

    @ParameterizedTest
    @MethodSource("ways")
    void redisPy(Way way) throws IOException, InterruptedException {
        String python = Objects.requireNonNullElse(System.getenv("TORC_REDIS_PY"), "");
        Programs.require(!python.isEmpty(), "TORC_REDIS_PY names no Python with conda-forge's package redis-py");
        run(python, Project.ROOT.resolve("tests/acceptance/src/test/python/modules.py"), way);
    }

    /** Runs a program that checks the values itself, and prints each that is wrong. */
    private static void run(String interpreter, Path program, Way way) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        interpreter,
                        program.toString(),
                        Integer.toString(way.port()),
                        way.isCluster() ? "cluster" : "single",
                        Integer.toString(way.protocol),
                        way.secondKey())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int status = process.waitFor();
            assertThat(Files.readString(output)).isEqualTo("done\n");
            assertThat(status).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
