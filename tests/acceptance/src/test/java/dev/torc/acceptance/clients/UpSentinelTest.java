package dev.torc.acceptance.clients;

import static dev.torc.acceptance.clients.ProxiedMachines.HOST;
import static dev.torc.acceptance.clients.ProxiedMachines.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.acceptance.Project;
import dev.torc.app.process.Lifeline;
import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.transport.TestCertificates;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Sentinel clients with passwords and TLS, on three machines of {@code torc up}. Two also read from a replica. */
@Nightly
@Timeout(600)
class UpSentinelTest {
    private static final String[] WRITERS = {"lettuce", "jedis", "redis-py", "ioredis", "sidekiq"};

    /** The default distance leads to ports that cannot be reserved. */
    private static final int SENTINEL_DISTANCE = 6;

    private final List<Integer> ports =
            Stream.generate(() -> FreePort.find(1, 2, 3, 4, 5, 6, 7)).limit(3).toList();
    private final List<Integer> sentinels =
            ports.stream().map(port -> port + SENTINEL_DISTANCE).toList();
    private final List<Process> machines = new ArrayList<>();
    private final List<Process> programs = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    @AfterEach
    void stop() {
        programs.forEach(program -> program.destroyForcibly().onExit().join());
        machines.forEach(machine -> machine.toHandle().destroy());
        machines.forEach(machine -> machine.onExit().join());
    }

    @Test
    void librariesFollowWhenAnEndlessScriptEndsThePrimary() throws Exception {
        Programs.require("sidekiq", "ruby-sidekiq");
        startMachines();
        startProgram("redis-py", SentinelLibrariesTest.python(), "write.py");
        startProgram(
                "ioredis",
                "node",
                "write.js",
                NpmFolder.installed().resolve("node_modules/ioredis").toString());
        startProgram("sidekiq", "sidekiq", "-r", "./write.rb", "-c", "2");
        try (RedisClient client = RedisClient.create();
                RedisSentinelClient jedis = SentinelLibrariesTest.jedisOf(sentinels, true)) {
            var lettuce = SentinelLibrariesTest.connect(client, sentinels, true);
            Runnable allWriteAtThePrimary = () -> {
                int primary = jedis.getCurrentMaster().getPort();
                jedis.set("jedis", jedis.info("server"));
                lettuce.set("lettuce", lettuce.info("server"));
                for (String writer : WRITERS) {
                    assertThat(jedis.get(writer)).as(writer).contains("tcp_port:" + primary);
                }
                String clients = lettuce.clientList();
                assertThat(ports)
                        .filteredOn(port -> clients.contains("laddr=" + HOST + ":" + port))
                        .containsExactly(primary);
            };
            await().untilAsserted(allWriteAtThePrimary::run);
            await().until(() -> lettuce.waitForReplication(2, 1_000) == 2);
            int first = jedis.getCurrentMaster().getPort();

            assertThatThrownBy(() -> jedis.eval("redis.call('set', 'unfinished', 1) while true do end"))
                    .isInstanceOf(JedisConnectionException.class);

            await().untilAsserted(() -> assertThat(log(first)).content().contains("ended with code 1;"));
            await().untilAsserted(allWriteAtThePrimary::run);
            assertThat(jedis.getCurrentMaster().getPort()).isNotEqualTo(first);
            assertThat(jedis.exists("unfinished")).isFalse();
        }
    }

    private ConditionFactory await() {
        return Awaitility.await("the logs are in " + home)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions();
    }

    private Path log(int port) {
        return home.resolve(port + ".log");
    }

    private void startMachines() throws IOException {
        TestCertificates certificates = TestCertificates.shared();
        Path secret = Files.writeString(home.resolve("secret"), "a secret of the machines");
        Path password = Files.writeString(home.resolve("password"), PASSWORD);
        for (int port : ports) {
            ProcessBuilder up = new ProcessBuilder(
                    Project.ROOT.resolve("torc").toString(),
                    "up",
                    "--peers=" + ports.stream().map(peer -> HOST + ":" + peer).collect(Collectors.joining(",")),
                    "--port=" + port,
                    "--admin-port=0",
                    "--memory=1gb",
                    "--dir=" + home.resolve("data-" + port),
                    "--secret-file=" + secret,
                    "--password-file=" + password,
                    "--tls-cert=" + certificates.get("server").certificateFile(),
                    "--tls-key=" + certificates.get("server").keyFile(),
                    "--tls-ca=" + certificates.get("ca").certificateFile(),
                    "--proxy=bind " + HOST,
                    "--proxy=sentinel-port " + (port + SENTINEL_DISTANCE));
            up.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            machines.add(Lifeline.attach(up)
                    .redirectErrorStream(true)
                    .redirectOutput(log(port).toFile())
                    .start());
        }
        for (int port : ports) {
            await().failFast(() -> !machines.stream().allMatch(Process::isAlive))
                    .untilAsserted(() -> assertThat(log(port)).content().contains("Ready at"));
        }
    }

    private void startProgram(String key, String... line) throws IOException {
        ProcessBuilder program = SentinelLibrariesTest.program(sentinels, true, home.resolve(key + ".log"), line);
        program.environment().putAll(Map.of("KEY", key, "READ_ROLE", "slave"));
        programs.add(program.start());
    }
}
