package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.client.Cache;
import dev.torc.client.Torc;
import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.relay.RelayCommand;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Three regions and a secured Kafka broker. Each server and each relay is a process. */
@Nightly
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ThreeRegionsTest {
    private static final List<String> REGIONS = List.of("eu", "us", "ap");
    private static final int EU = 0;
    private static final int US = 1;
    private static final int AP = 2;

    private final List<Integer> ports = List.of(FreePort.find(), FreePort.find(), FreePort.find());
    private final List<TorcProcess> servers = new ArrayList<>();
    private final List<TorcProcess> relays = new ArrayList<>();
    private Path home;
    private Path authority;
    private SecuredKafka kafka;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        home = temporary;
        authority = TestCertificates.shared().get("ca").certificateFile();
        for (String region : REGIONS) {
            servers.add(TorcProcess.launched(
                    home.resolve(region + ".log"),
                    List.of(
                            "server",
                            "--bind",
                            TestCluster.HOST,
                            "--port",
                            "" + ports.get(servers.size()),
                            "--dir",
                            home.toString(),
                            "--save",
                            "",
                            "--admin-port",
                            "0",
                            "--event-loops",
                            "1",
                            "--regions",
                            "eu=1 us=2 ap=3",
                            "--region",
                            region,
                            "--region-replicate",
                            "*")));
        }
        kafka = new SecuredKafka(home);
        kafka.addUsers(REGIONS);
        for (int port : ports) {
            awaitReply("PONG", port, "PING");
            relays.add(TorcProcess.launched(home.resolve("relays.log"), relay(relays.size())));
        }
    }

    @AfterAll
    void stop() {
        relays.forEach(TorcProcess::close);
        servers.forEach(TorcProcess::close);
        if (kafka != null) {
            kafka.close();
        }
    }

    private String address(int region) {
        return TestCluster.HOST + ":" + ports.get(region);
    }

    private List<String> relay(int region) throws IOException {
        Path config = kafka.clientFile(REGIONS.get(region), SecuredKafka.PASSWORD, authority);
        Files.writeString(config, "metadata.max.age.ms=1000\n", StandardOpenOption.APPEND); // finds new regions sooner
        return relay(region, config);
    }

    private List<String> relay(int region, Path config) {
        return List.of(
                "relay",
                "--region=" + REGIONS.get(region),
                "--server=" + address(region),
                "--kafka=" + kafka.address(),
                "--kafka-config=" + config,
                "--partitions=2",
                "--quiet");
    }

    private static String ask(int port, String line) throws IOException {
        try (RespConnection connection = new RespConnection(TestCluster.HOST, port)) {
            return connection.call(line.split(" ", -1)).text();
        }
    }

    private static void awaitReply(String expected, int port, String line) {
        TestCluster.await(line).ignoreExceptions().until(() -> ask(port, line), expected::equals);
    }

    /** Waits until each region says that it has all that the others have written so far. */
    private void awaitHeard() {
        long nowMs = System.currentTimeMillis();
        for (int port : ports) {
            TestCluster.await("all regions are heard")
                    .untilAsserted(() -> assertThat(ask(port, "REGION FRESH " + (System.currentTimeMillis() - nowMs)))
                            .as("%s", Files.readString(home.resolve("relays.log")))
                            .isEqualTo("OK"));
        }
    }

    @Test
    void regionsAgreeAfterTheBrokerAndARelayWereKilled() throws Exception {
        RegionWrites writes = new RegionWrites(ports);
        ask(ports.get(US), "SET deleted 1");
        awaitHeard();
        writes.write(100);
        relays.get(US).kill();
        ask(ports.get(US), "SET deleted late"); // reaches the others long after the DEL
        writes.write(100);
        ask(ports.get(AP), "DEL deleted");
        kafka.kill();
        writes.write(100);
        relays.get(US).restart(relay(US));
        kafka.start();
        writes.write(100);

        awaitHeard();
        writes.assertAgreement();
        for (int port : ports) {
            assertThat(ask(port, "EXISTS deleted")).isEqualTo("0");
        }
    }

    @Test
    void proxyAndClientLeaveARegionThatHangsAndReturnWhenItHasCaughtUp() throws Exception {
        int port = FreePort.find();
        List<String> proxy = List.of(
                "proxy",
                "--port=" + port,
                "--threads=1",
                "--server=" + address(EU),
                "--next-region=" + address(US),
                "--region-timeout=1500");
        Callable<Boolean> isHome = () -> ask(port, "INFO").contains(address(EU));
        try (TorcProcess _ = TorcProcess.launched(home.resolve("proxy.log"), proxy);
                Torc torc = Torc.builder("redis://" + address(EU))
                        .nextRegion("redis://" + address(US))
                        .regionTimeout(Duration.ofMillis(1_500))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            awaitReply("OK", port, "SET c:k before");
            awaitHeard();
            relays.get(EU).pause();
            servers.get(EU).pause();
            try {
                TestCluster.await("the client reads in us").until(() -> "before".equals(cache.getIfPresent("k")));
                TestCluster.await("the proxy leaves eu").until(() -> !isHome.call());
                assertThat(ask(port, "SET c:k after")).isEqualTo("OK");

                servers.get(EU).resume(); // eu answers, with the old value
                TestCluster.await("both stay in us")
                        .during(Duration.ofSeconds(3))
                        .until(() -> ask(port, "GET c:k").equals("after") && !"before".equals(cache.getIfPresent("k")));
            } finally {
                servers.get(EU).resume();
                relays.get(EU).resume();
            }
            TestCluster.await("the proxy returns to eu").until(isHome);
            assertThat(ask(port, "GET c:k")).isEqualTo("after");
        }
    }

    @Test
    void aRelayThatKafkaRefusesSaysWhy() throws IOException {
        Path stranger = TestCertificates.shared().get("stranger").certificateFile();
        assertThat(refusal("eu", "old-secret", authority))
                .contains("invalid credentials")
                .doesNotContain("old-secret");
        assertThat(refusal("eu", SecuredKafka.PASSWORD, stranger)).contains("SSL handshake failed");
        assertThat(refusal("eu", SecuredKafka.PASSWORD, home.resolve("missing.pem")))
                .contains("--kafka-config", "missing.pem");
        assertThat(refusal("observer", SecuredKafka.PASSWORD, authority)).contains("the relay is exiting");
        assertThat(refusal("guest", SecuredKafka.PASSWORD, authority))
                .contains("kafka-topics.sh", "--topic torc-region-eu", "--topic torc-relay-eu");
    }

    private String refusal(String user, String password, Path trusted) throws IOException {
        StringWriter errors = new StringWriter();
        String[] options = relay(EU, kafka.clientFile(user, password, trusted)).stream()
                .skip(1)
                .toArray(String[]::new);
        assertThat(new CommandLine(new RelayCommand())
                        .setErr(new PrintWriter(errors))
                        .execute(options))
                .isEqualTo(1);
        return errors.toString();
    }
}
