package dev.torc.acceptance.clients;

import static dev.torc.acceptance.clients.ProxiedMachines.HOST;
import static dev.torc.acceptance.clients.ProxiedMachines.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.protocol.client.InfoReply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The proxy's Sentinel port and {@code /health/primary}. */
@Large
@Timeout(300)
class DiscoveryTest {
    @AutoClose
    private final ProxiedMachines machines;

    DiscoveryTest() throws IOException {
        machines = new ProxiedMachines(false);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90));
    }

    private static RespConnection connect(int port) throws IOException {
        return new RespConnection(HOST, port, 60_000);
    }

    @Test
    void repliesAreThoseOfARealSentinel(@TempDir Path home) throws IOException {
        Programs.require("redis-sentinel", "redis-sentinel");
        int port = FreePort.find();
        StringBuilder file = new StringBuilder("port %s\nbind %s\ndir %s\n".formatted(port, HOST, home));
        file.append("sentinel monitor mymaster %s %s 2\n".formatted(HOST, machines.port(0)));
        file.append("sentinel down-after-milliseconds mymaster 600000\n");
        for (int i = 1; i < 3; i++) {
            file.append("sentinel known-replica mymaster %s %s\n".formatted(HOST, machines.port(i)));
            file.append("sentinel known-sentinel mymaster %s %s %s\n"
                    .formatted(
                            HOST, machines.sentinelPort(i), Integer.toString(i).repeat(40)));
        }
        Process process = new ProcessBuilder(
                        "redis-sentinel",
                        Files.writeString(home.resolve("conf"), file).toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
        try (RespConnection real = await().ignoreExceptions().until(() -> connect(port), _ -> true);
                RespConnection torc = connect(machines.sentinelPort(0))) {
            for (String protocol : List.of("2", "3")) {
                assertThat(fields(torc.call("HELLO", protocol), "version|id"))
                        .isEqualTo(fields(real.call("HELLO", protocol), "version|id"));
                for (String line : """
                        CLIENT GETNAME; CLIENT NO-EVICT on; CLIENT GETREDIR; ACL WHOAMI; ACL USERS; SENTINEL CKQUORUM mymaster;
                        SENTINEL CKQUORUM x; SENTINEL PENDING-SCRIPTS; SENTINEL CONFIG GET announce-port;
                        ACL GETUSER; ACL LOG RESET; ACL GENPASS 0; ACL DRYRUN default ping; ACL DRYRUN x ping;
                        ACL DRYRUN default x; CLIENT REPLY x OFF; CLIENT UNBLOCK 99999; SENTINEL INFO-CACHE;
                        ACL GETUSER x; ACL CAT x; CLIENT REPLY on; CLIENT REPLY x; SENTINEL INFO-CACHE x;
                        SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *; CLIENT TRACKING on OPTIN; CLIENT TRACKING off;
                        PING; PING x; ROLE; HELLO 4; CLIENT SETNAME a; CLIENT GETNAME; SENTINEL; SENTINEL MASTER; SENTINEL MASTERS x;
                        SENTINEL get-master-addr-by-name mymaster; SENTINEL GET-MASTER-ADDR-BY-NAME x;
                        SENTINEL MASTER x; SENTINEL SLAVES x; SENTINEL SENTINELS x; SUBSCRIBE; UNSUBSCRIBE;
                        SUBSCRIBE +switch-master; PSUBSCRIBE +sw*; PING; UNSUBSCRIBE; PUNSUBSCRIBE +sw*""".split(";", -1)) {
                    String[] words = line.strip().split(" ", -1);
                    assertThat(torc.call(words)).as(line).isEqualTo(real.call(words));
                }
                assertThat(fields(torc.call("ACL", "GETUSER", "default"), "flags"))
                        .isEqualTo(fields(real.call("ACL", "GETUSER", "default"), "flags"));
                assertThat(torc.call("ACL", "LIST").items())
                        .singleElement()
                        .extracting(RespReply::text)
                        .isEqualTo(real.call("ACL", "LIST")
                                .items()
                                .getFirst()
                                .text()
                                .replace(" sanitize-payload", ""));
                for (RespConnection each : List.of(torc, real)) {
                    assertThat(each.call("ACL", "GENPASS", "18").text()).matches("\\p{XDigit}{5}");
                    assertThat(each.call("CLIENT", "HELP").wire()).contains("SETNAME");
                    assertThat(each.call("ACL", "CAT", "connection").wire()).contains("client|id");
                    List<RespReply> cache =
                            each.call("SENTINEL", "INFO-CACHE", "mymaster").items();
                    int replicas = each.call("SENTINEL", "REPLICAS", "mymaster")
                            .items()
                            .size();
                    assertThat(cache.getFirst().text()).isEqualTo("mymaster");
                    assertThat(cache.getLast().items())
                            .hasSize(1 + replicas)
                            .allSatisfy(instance -> assertThat(instance.items()).hasSize(2));
                }
                assertThat(torc.call("ACL", "CAT").items())
                        .containsAll(real.call("ACL", "CAT").items());
                assertThat(real.call("ACL", "CAT", "pubsub").items())
                        .containsAll(torc.call("ACL", "CAT", "pubsub").items());
                for (RespConnection each : List.of(torc, real)) {
                    each.send("CLIENT REPLY SKIP\r\nPING a\r\nPING b\r\n");
                    each.send("CLIENT REPLY OFF\r\nPING c\r\nCLIENT REPLY ON\r\n");
                    assertThat(List.of(each.read().text(), each.read().text())).containsExactly("b", "OK");
                }
                assertListed(torc, real, "runid", "SENTINEL", "MASTERS");
                assertListed(torc, real, "runid|master-.*", "SENTINEL", "REPLICAS", "mymaster");
                assertListed(torc, real, "runid|name", "SENTINEL", "SENTINELS", "mymaster");
            }
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private static void assertListed(RespConnection torc, RespConnection real, String differing, String... command) {
        String masked = differing + "|last-.*|link-.*|.*-time|info-refresh|down-after-milliseconds";
        List<RespReply> expected = real.expect(command).items();
        assertThat(torc.expect(command).items())
                .hasSameSizeAs(expected)
                .allSatisfy(entry -> assertThat(expected)
                        .anySatisfy(other -> assertThat(fields(other, masked)).isEqualTo(fields(entry, masked))));
    }

    /** Returns a map's type and fields. Whether the real Sentinel has connected yet is left out. */
    private static List<String> fields(RespReply map, String masked) {
        List<String> fields = new ArrayList<>(List.of(String.valueOf(map.kind())));
        for (int i = 0; i < map.items().size(); i += 2) {
            String name = map.items().get(i).text();
            RespReply value = map.items().get(i + 1);
            fields.add(name
                    + value.kind()
                    + (name.matches(masked) ? "" : value.text().replace(",disconnected", "")));
        }
        return fields;
    }

    @Test
    void aFailoverIsPublishedAndMovesTheHealthCheck() throws IOException {
        try (RespConnection client = connect(machines.sentinelPort(2))) {
            client.expect("SUBSCRIBE", "+switch-master");
            client.expect("PSUBSCRIBE", "*");
            assertThat(List.of(health(0), health(1))).containsExactly(200, 503);
            machines.promote(0);
            machines.promote(1);
            String text = "mymaster %s %s %s %s".formatted(HOST, machines.port(0), HOST, machines.port(1));
            assertThat(client.read().items())
                    .extracting(RespReply::text)
                    .containsExactly("message", "+switch-master", text);
            assertThat(client.read().items())
                    .extracting(RespReply::text)
                    .containsExactly("pmessage", "*", "+switch-master", text);
            assertThat(client.read().items())
                    .extracting(RespReply::text)
                    .containsExactly(
                            "pmessage",
                            "*",
                            "+slave",
                            "slave %1$s:%2$s %1$s %2$s @ mymaster %1$s %3$s"
                                    .formatted(HOST, machines.port(2), machines.port(1)));
            assertThat(List.of(health(0), health(1))).containsExactly(503, 200);
        }
    }

    private int health(int machine) throws IOException {
        URI page = URI.create("http://" + HOST + ":" + machines.adminPort(machine) + "/health/primary");
        return ((HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY)).getResponseCode();
    }

    @Test
    void thePortServesOnlyDiscoveryWithinLimits() throws IOException {
        try (RespConnection client = connect(machines.sentinelPort(0))) {
            assertThat(client.call("AUTH", "wrong")).isEqualTo(client.expect("AUTH", PASSWORD));
            for (String line : List.of(
                    "SENTINEL FAILOVER mymaster",
                    "SENTINEL SET mymaster quorum 1",
                    "PUBLISH +switch-master x",
                    "GET a",
                    "CLIENT KILL ID 1",
                    "ACL SETUSER x",
                    "SHUTDOWN")) {
                assertThat(client.call(line.split(" ", -1)).text()).as(line).startsWith("ERR unknown");
            }
            try (RespConnection other = connect(machines.sentinelPort(0))) {
                other.expect("CLIENT", "SETNAME", "unlisted");
                assertThat(client.call("CLIENT", "LIST").text()).hasLineCount(1).doesNotContain("unlisted");
            }
            assertThat(client.call("SUBSCRIBE", "x".repeat(2000)).text()).startsWith("ERR too many");
            assertThat(client.callAll(Collections.nCopies(1000, List.of("PING"))))
                    .extracting(RespReply::text)
                    .containsOnly("PONG");
            client.send("x".repeat(4096));
            assertThat(client.read().text()).startsWith("ERR Protocol error");
            assertThat(client.read()).isEqualTo(RespReply.END);
        }
    }

    @Test
    void aProxyStartsAlthoughItsSentinelPortIsTaken() throws IOException {
        machines.stop(0);
        try (ServerSocket _ = new ServerSocket(machines.sentinelPort(0), 1, InetAddress.getLoopbackAddress())) {
            machines.start(0, false);
            assertThat(serverInfo(machines.port(0))).contains("torc_role:proxy");
        }
    }

    private static String serverInfo(int port) throws IOException {
        try (RespConnection client = connect(port)) {
            client.call("AUTH", PASSWORD);
            return client.call("INFO", "server").text();
        }
    }

    @Nightly
    @Test
    void theManualsHaproxyFollowsThePrimary(@TempDir Path home) throws IOException {
        Programs.require("haproxy", "haproxy");
        int port = FreePort.find();
        String file = Files.readString(Project.ROOT.resolve("docs/proxy.md"))
                .replaceFirst("(?s).*```haproxy\n(.*?)```.*", "$1")
                .replace("bind :6379", "bind " + HOST + ":" + port);
        for (int i = 0; i < 3; i++) {
            file = file.replace(
                    "10.0.0." + (i + 1) + ":6379 check port 16379",
                    HOST + ":" + machines.port(i) + " check port " + machines.adminPort(i));
        }
        assertThat(file.lines().filter(line -> line.matches(" *(server|bind) .*")))
                .allMatch(line -> line.contains(HOST));
        Process haproxy = new ProcessBuilder(
                        "haproxy",
                        "-n",
                        "100",
                        "-f",
                        Files.writeString(home.resolve("conf"), file).toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
        try {
            awaitRoutes(port, 0);
            machines.promote(1);
            awaitRoutes(port, 1);
            machines.stop(1);
            awaitRoutes(port, 0, 2);
            machines.promote(2);
            awaitRoutes(port, 2);
        } finally {
            haproxy.destroyForcibly().onExit().join();
        }
    }

    private void awaitRoutes(int port, int... expected) {
        await().ignoreExceptions().untilAsserted(() -> {
            Set<Integer> reached = new HashSet<>();
            for (int i = 0; i < 4; i++) {
                reached.add((int) InfoReply.parse(serverInfo(port)).number("tcp_port"));
            }
            assertThat(reached)
                    .hasSameElementsAs(
                            IntStream.of(expected).mapToObj(machines::port).toList());
        });
    }
}
