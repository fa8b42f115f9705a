package dev.torc.acceptance.clients;

import static dev.torc.acceptance.clients.ProxiedMachines.HOST;
import static dev.torc.acceptance.clients.ProxiedMachines.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.transport.TestCertificates;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/**
 * Libraries find the primary's machine, and the next one after it is lost. Secured ones use TLS and a Sentinel
 * password.
 */
@Large
@Timeout(300)
class SentinelLibrariesTest {
    private static final Path PROGRAMS = Path.of("src/test/sentinel").toAbsolutePath();

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }

    static List<Boolean> security() {
        return Effort.of(List.of(true), List.of(true, false));
    }

    private static Path authority() throws IOException {
        return TestCertificates.shared().get("ca").certificateFile();
    }

    /** @param write stores the proxy's INFO in the key {@code via} */
    private static void follow(ProxiedMachines machines, Runnable write) {
        awaitWrite(machines, 0, write);
        machines.stop(0);
        machines.promote(2);
        awaitWrite(machines, 2, write);
    }

    private static void awaitWrite(ProxiedMachines machines, int primary, Runnable write) {
        await().ignoreExceptions().untilAsserted(() -> {
            write.run();
            assertThat(machines.node(primary).client().call("GET", "via").text())
                    .contains("tcp_port:" + machines.port(primary));
        });
    }

    @ParameterizedTest
    @MethodSource("security")
    void lettuce(boolean isSecured) throws IOException {
        try (ProxiedMachines machines = new ProxiedMachines(isSecured);
                RedisClient client = RedisClient.create()) {
            var commands = connect(client, machines.sentinelPorts(), isSecured);
            follow(machines, () -> commands.set("via", commands.info("server")));
        }
    }

    @Nightly
    @ParameterizedTest
    @MethodSource("security")
    void jedis(boolean isSecured) throws IOException {
        try (ProxiedMachines machines = new ProxiedMachines(isSecured);
                RedisSentinelClient client = jedisOf(machines.sentinelPorts(), isSecured)) {
            follow(machines, () -> client.set("via", client.info("server")));
        }
    }

    @Nightly
    @ParameterizedTest
    @MethodSource("security")
    void redisPy(boolean isSecured, @TempDir Path home) throws IOException {
        run(isSecured, home, python(), "write.py");
    }

    @Nightly
    @ParameterizedTest
    @MethodSource("security")
    void ioredis(boolean isSecured, @TempDir Path home) throws Exception {
        run(
                isSecured,
                home,
                "node",
                "write.js",
                NpmFolder.installed().resolve("node_modules/ioredis").toString());
    }

    @Nightly
    @ParameterizedTest
    @MethodSource("security")
    void sidekiq(boolean isSecured, @TempDir Path home) throws IOException {
        Programs.require("sidekiq", "ruby-sidekiq");
        run(isSecured, home, "sidekiq", "-r", "./write.rb", "-c", "2");
    }

    private static void run(boolean isSecured, Path home, String... line) throws IOException {
        try (ProxiedMachines machines = new ProxiedMachines(isSecured)) {
            Path log = home.resolve("log");
            Process process =
                    program(machines.sentinelPorts(), isSecured, log, line).start();
            try {
                follow(machines, () -> {});
            } catch (ConditionTimeoutException e) {
                throw new AssertionError(Files.readString(log), e);
            } finally {
                process.destroyForcibly().onExit().join();
            }
        }
    }

    static RedisCommands<String, String> connect(RedisClient client, List<Integer> sentinels, boolean isSecured)
            throws IOException {
        RedisURI.Builder uri =
                RedisURI.builder().withSentinelMasterId("mymaster").withPassword(PASSWORD.toCharArray());
        for (int port : sentinels) {
            RedisURI.Builder sentinel = RedisURI.Builder.redis(HOST, port);
            uri.withSentinel((isSecured ? sentinel.withPassword(PASSWORD.toCharArray()) : sentinel).build());
        }
        client.setOptions(ClientOptions.builder()
                .sslOptions(SslOptions.builder()
                        .jdkSslProvider()
                        .trustManager(authority().toFile())
                        .build())
                .build());
        return client.connect(uri.withSsl(isSecured).build()).sync();
    }

    @SuppressWarnings("deprecation") // the replacement for a socket factory needs a key store file
    static RedisSentinelClient jedisOf(List<Integer> sentinels, boolean isSecured) throws IOException {
        DefaultJedisClientConfig.Builder config = PatientJedis.config();
        if (isSecured) {
            config.password(PASSWORD)
                    .ssl(true)
                    .sslSocketFactory(TestCertificates.shared().client(null).getSocketFactory());
        }
        return RedisSentinelClient.builder()
                .masterName("mymaster")
                .sentinels(sentinels.stream()
                        .map(port -> new HostAndPort(HOST, port))
                        .collect(Collectors.toSet()))
                .sentinelClientConfig(config.build())
                .clientConfig((isSecured ? config : PatientJedis.config())
                        .password(PASSWORD)
                        .build())
                .build();
    }

    static String python() {
        String python = Objects.requireNonNullElse(System.getenv("TORC_REDIS_PY"), "");
        Programs.require(!python.isEmpty(), "TORC_REDIS_PY names no Python with conda-forge's package redis-py");
        return python;
    }

    static ProcessBuilder program(List<Integer> sentinels, boolean isSecured, Path log, String... line)
            throws IOException {
        ProcessBuilder program = new ProcessBuilder(line)
                .directory(PROGRAMS.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        program.environment()
                .put("PORTS", sentinels.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        program.environment().put("PASSWORD", PASSWORD);
        if (isSecured) {
            program.environment().put("AUTHORITY", authority().toString());
        }
        return program;
    }
}
