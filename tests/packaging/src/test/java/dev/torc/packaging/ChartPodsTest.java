package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the chart's pods run, played by processes of this machine. */
@Large
class ChartPodsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String PASSWORD = "of-clients";
    private static final String SHOPS_PASSWORD = "with \"quotes\", blanks and \\";
    private static final String NODES = "StatefulSet shop-torc-nodes";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private final List<Pod> pods = new ArrayList<>();
    private final Map<String, String> hosts = new HashMap<>();
    private final List<String> client = new ArrayList<>(List.of("redis-cli", "--no-auth-warning", "-h", "127.0.0.1"));

    @BeforeAll
    static void needPrograms() {
        Programs.requireFromConda("helm", "kubernetes-helm");
        Programs.require("redis-cli", "redis-tools");
        Programs.require("curl", "curl");
        Programs.require("openssl", "openssl");
    }

    @AfterEach
    void endPods() {
        pods.forEach(Pod::close);
    }

    @Test
    void thePodsAreAClusterThatHandsOverBeforeANodeEnds() throws Exception {
        play(render("managers.count=1"), 1);
    }

    @Nightly
    @Test
    void theyAreThatWithTlsAndUsersToo() throws Exception {
        Chart chart = render(
                "managers.count=2", // so that managers talk to each other
                "tls.enabled=true,tls.authClients=true,tls.issuerRef.name=internal",
                "users.shop.rules=~shop:* +@all -@dangerous,users.shop.secret=of-shop,users.shop.key=cache");
        chart.withSecret("shop-torc-tls", issue(chart)).withSecret("of-shop", Map.of("cache", SHOPS_PASSWORD + "\n"));
        client.addAll(
                List.of("--tls", "--cacert", file("ca.crt"), "--cert", file("tls.crt"), "--key", file("tls.key")));

        Running cluster = play(chart, 2);

        for (Pod pod : List.of(cluster.primary, cluster.proxy)) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(askAs(pod, "shop", SHOPS_PASSWORD, "SET", "shop:a", "1"))
                            .isEqualTo("OK"));
            assertThat(askAs(pod, "shop", SHOPS_PASSWORD, "GET", "a")).startsWith("NOPERM");
            assertThat(Commands.fail(List.of("redis-cli", "-h", "127.0.0.1", "-p", "" + pod.port, "-e", "PING")))
                    .doesNotContain("NOAUTH");
        }
        assertThat(ask(cluster.primary, "CLUSTER", "SLOTS"))
                .as("clients get names that the certificate has")
                .containsPattern("16383\nshop-torc-nodes-\\d\\.shop-torc-nodes\\.default\\.svc\n");

        chart.withSecret("shop-torc-tls", issue(chart)); // of another authority, so that no pod can keep the old files
        for (Pod pod : pods) {
            pod.update(chart, "Deployment shop-torc-proxy"); // has the volumes that all pods have
        }
        cluster.stopped.start(chart.withSecret("of-shop", Map.of("cache", "new")), NODES);
        awaitReady(cluster.stopped);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ask(cluster.stopped, "ROLE")).contains("\nconnected\n"));
        assertThat(ask(cluster.proxy, "GET", "a")).isEqualTo("1");
        assertThat(askAs(cluster.stopped, "shop", "new", "ACL", "WHOAMI")).isEqualTo("shop");
        assertThat(askAs(cluster.stopped, "shop", SHOPS_PASSWORD, "PING")).contains("WRONGPASS");
    }

    private record Running(Pod primary, Pod stopped, Pod proxy) {}

    private Chart render(String... more) throws Exception {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.add("nodes.shards=1,nodes.replicas=1,proxy.count=1,console.enabled=true,backup.to=" + file("backups"));
        return Chart.render(settings.toArray(String[]::new)).withPassword(PASSWORD);
    }

    private Running play(Chart chart, int managers) throws Exception {
        for (int id = 1; id <= managers; id++) {
            hosts.put(
                    "shop-torc-managers-" + id + ".shop-torc-managers:2181",
                    "localhost:" + FreePort.find() + ":" + FreePort.find() + ":" + FreePort.find());
        }
        for (int id = 1; id <= managers; id++) {
            start(chart, "StatefulSet shop-torc-managers", Map.of(Pod.INDEX, "" + id));
        }
        hosts.replaceAll(
                (_, address) -> address.replaceFirst(":\\d+:\\d+$", "")); // all others name only the first port
        Pod first = start(chart, NODES, Map.of());
        Pod second = start(chart, NODES, Map.of(Pod.INDEX, "1", "metadata.name", "shop-torc-nodes-1"));
        Pod proxy = start(chart, "Deployment shop-torc-proxy", Map.of());
        pods.forEach(ChartPodsTest::awaitReady);
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(ask(proxy, "SET", "a", "1")).as(proxy::log).isEqualTo("OK"));

        Pod primary = ask(first, "ROLE").startsWith("master") ? first : second;
        Pod replica = primary == first ? second : first;
        for (Pod pod : List.of(primary, proxy)) {
            assertThat(ask(pod, "ACL", "SETUSER", "intruder", "on", "nopass", "+@all"))
                    .startsWith(pod.equals(proxy) ? "ERR 'acl setuser' is not served" : "NOPERM");
            assertThat(ask(pod, "CONFIG", "GET", "cluster-password")).doesNotContain("among-us");
        }
        assertThat(askAs(primary, "default", Chart.ADMIN_PASSWORD, "ACL", "SETUSER", "reports"))
                .isEqualTo("OK");
        assertThat(primary.stop()).contains("127.0.0.1:" + primary.port + " is not a primary: it can be stopped");
        assertThat(ask(replica, "ROLE")).startsWith("master");
        assertThat(ask(proxy, "GET", "a")).isEqualTo("1");

        hosts.put("shop-torc-nodes:6379", "127.0.0.1:" + replica.port);
        Pod backup = start(chart, "CronJob shop-torc-backup", Map.of());
        Pod console = start(chart, "Deployment shop-torc-console", Map.of());
        assertThat(backup.awaitEnd()).as(backup::log).isZero();
        assertThat(folder.resolve("backups")).isDirectoryRecursivelyContaining("glob:**.entries");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(console.log()).contains("The console is at"));
        String page = "http://127.0.0.1:" + console.port + "/v1/cluster";
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(Commands.run("curl", "-s", "-u", "default:" + PASSWORD, page))
                        .as("the console reaches nodes and managers before an administrator has logged in")
                        .contains("missingManagers"));
        return new Running(replica, primary, proxy);
    }

    private static void awaitReady(Pod pod) {
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(pod.passes("readinessProbe")).as(pod::log).isTrue());
    }

    private Pod start(Chart chart, String workload, Map<String, String> fields) throws Exception {
        pods.add(new Pod(folder.resolve("pod-" + pods.size()), hosts, fields));
        return pods.getLast().start(chart, workload);
    }

    /**
     * Does what cert-manager does with the chart's Certificate: an RSA key in the form of PKCS#1, and no IP address.
     */
    private Map<String, String> issue(Chart chart) throws Exception {
        Object spec = at(chart.object("Certificate shop-torc"), "spec");
        assertThat(at(spec, "usages")).asString().contains("server auth", "client auth");
        String names = ((List<?>) at(spec, "dnsNames"))
                .stream()
                        .map(name -> "DNS:" + (isManager(name.toString()) ? "localhost" : name))
                        .collect(Collectors.joining(","));
        String script = """
                cd "$0" && openssl genrsa -traditional -out tls.key 2048 &&
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ca.key -out ca.crt -subj /CN=ca &&
                openssl req -x509 -key tls.key -CA ca.crt -CAkey ca.key -out tls.crt -subj /CN=shop-torc \\
                    -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth -addext "subjectAltName=$1"
                """;
        Commands.run("sh", "-c", script, folder.toString(), names);
        Map<String, String> entries = new HashMap<>();
        for (String name : List.of("tls.crt", "tls.key", "ca.crt")) {
            entries.put(name, Files.readString(folder.resolve(name)));
        }
        return entries;
    }

    private static boolean isManager(String name) {
        return name.matches("shop-torc-managers-\\d\\.shop-torc-managers");
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private String ask(Pod pod, String... command) throws Exception {
        return askAs(pod, "default", PASSWORD, command);
    }

    private String askAs(Pod pod, String user, String password, String... command) throws Exception {
        List<String> line = new ArrayList<>(client);
        line.addAll(List.of("-p", "" + pod.port, "--user", user, "--pass", password));
        line.addAll(List.of(command));
        return Commands.run(Map.of(), line).strip();
    }
}
