package dev.torc.packaging;

import static dev.torc.packaging.Pod.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The chart for Kubernetes. What its pods run is played by processes of this machine. */
class ChartTest {
    private static final String CHART = Commands.ROOT.resolve("charts/torc").toString();
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @BeforeAll
    static void needHelm() {
        Programs.requireFromConda("helm", "kubernetes-helm");
    }

    /** Returns the objects by kind and name. */
    private static Map<String, Map<String, Object>> render(String... settings) throws Exception {
        List<String> command = new ArrayList<>(List.of("helm", "template", "shop", CHART));
        Arrays.stream(settings).forEach(setting -> command.addAll(List.of("--set", setting)));
        Map<String, Map<String, Object>> objects = new HashMap<>();
        for (Object each : new Yaml().loadAll(Commands.run(Map.of(), command))) {
            Map<String, Object> object = map(each);
            objects.put(object.get("kind") + " " + map(object.get("metadata")).get("name"), object);
        }
        return objects;
    }

    private static Map<String, Object> pod(Map<String, Map<String, Object>> objects, String name) {
        Map<String, Object> spec =
                map(Objects.requireNonNull(objects.get(name), name).get("spec"));
        if (spec.containsKey("jobTemplate")) {
            spec = map(map(spec.get("jobTemplate")).get("spec"));
        }
        return map(map(spec.get("template")).get("spec"));
    }

    private static Map<String, Object> container(Map<String, Map<String, Object>> objects, String name) {
        return map(((List<?>) Objects.requireNonNull(pod(objects, name).get("containers"))).getFirst());
    }

    @Test
    void helmFindsNoFault() throws Exception {
        Commands.run("helm", "lint", "--strict", CHART);
    }

    @Test
    void podsHaveNoMoreRightsThanTheyNeed() throws Exception {
        Map<String, Map<String, Object>> objects = render("backup.to=s3://backups/shop", "console.enabled=true");
        List<String> pods = objects.keySet().stream()
                .filter(name -> name.matches("(StatefulSet|Deployment|CronJob) .*"))
                .toList();
        assertThat(pods).hasSize(5);
        for (String name : pods) {
            assertThat(map(pod(objects, name).get("securityContext"))).as(name).containsEntry("runAsNonRoot", true);
            assertThat(pod(objects, name)).as(name).containsEntry("automountServiceAccountToken", false);
            Map<String, Object> container = container(objects, name);
            assertThat(map(container.get("securityContext"))).as(name).containsEntry("readOnlyRootFilesystem", true);
            assertThat(map(map(container.get("resources")).get("limits")))
                    .as(name)
                    .containsKey("memory");
        }
        assertThat(objects)
                .containsKeys(
                        "PodDisruptionBudget shop-torc-nodes",
                        "PodDisruptionBudget shop-torc-managers",
                        "NetworkPolicy shop-torc",
                        "Secret shop-torc");
        assertThat(render("secret=mine")).doesNotContainKey("Secret shop-torc");
    }

    @Test
    void whatThePodsRunIsAClusterThatHandsOverBeforeANodeEnds(@TempDir Path folder) throws Exception {
        Map<String, Map<String, Object>> objects = render(
                "managers.count=1",
                "nodes.shards=1",
                "nodes.replicas=1",
                "proxy.count=1",
                "console.enabled=true",
                "backup.to=" + folder.resolve("backups"));
        Map<String, String> files = new HashMap<>();
        map(Objects.requireNonNull(objects.get("ConfigMap shop-torc")).get("data"))
                .forEach((name, text) -> files.put("config/" + name, text.toString()));
        map(Objects.requireNonNull(objects.get("Secret shop-torc")).get("stringData"))
                .forEach((name, text) -> files.put("secret/" + name, text.toString()));
        String password = Objects.requireNonNull(files.get("secret/password"));
        assertThat(password).hasSize(32);
        Map<String, String> hosts =
                Map.of("shop-torc-managers-1.shop-torc-managers:2181", "127.0.0.1:" + FreePort.find());

        List<String> local = List.of("--port", "PORT", "--bind", "127.0.0.1");
        Map<String, Object> node = container(objects, "StatefulSet shop-torc-nodes");
        try (Pod manager = new Pod(
                        folder.resolve("manager"),
                        container(objects, "StatefulSet shop-torc-managers"),
                        files,
                        hosts,
                        List.of());
                Pod first = new Pod(folder.resolve("first"), node, files, hosts, local);
                Pod second = new Pod(folder.resolve("second"), node, files, hosts, local);
                Pod proxy = new Pod(
                        folder.resolve("proxy"),
                        container(objects, "Deployment shop-torc-proxy"),
                        files,
                        hosts,
                        List.of())) {
            for (Pod pod : List.of(manager, first, second, proxy)) {
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(pod.passes("readinessProbe"))
                                .as(() -> logs(manager, pod))
                                .isTrue());
            }
            await().atMost(PATIENCE)
                    .until(() -> ask(proxy, password, "SET", "a", "1").equals("+OK\r\n"));
            Pod primary = isPrimary(first, password) ? first : second;
            Pod replica = primary == first ? second : first;
            assertThat(primary.stop()).contains("127.0.0.1:" + primary.port + " is no primary: it can be stopped");
            assertThat(isPrimary(replica, password)).isTrue();
            assertThat(ask(proxy, password, "GET", "a")).isEqualTo("$1\r\n1\r\n");

            Map<String, String> service = Map.of("shop-torc-nodes:6379", "127.0.0.1:" + replica.port);
            Map<String, Object> job = container(objects, "CronJob shop-torc-backup");
            Map<String, Object> page = container(objects, "Deployment shop-torc-console");
            try (Pod backup = new Pod(folder.resolve("backup"), job, files, service, List.of());
                    Pod console = new Pod(folder.resolve("console"), page, files, service, List.of())) {
                assertThat(backup.awaitEnd()).as(() -> logs(backup)).isZero();
                assertThat(folder.resolve("backups")).isDirectoryRecursivelyContaining("glob:**.entries");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(console.log()).contains("The console is at"));
            }
        }
    }

    @Test
    void theConsoleListensWhereItsServiceAndItsProbeLook() throws Exception {
        Map<String, Object> console = container(
                render("console.enabled=true", "console.hosts={cache.example}"), "Deployment shop-torc-console");

        assertThat(console.get("args"))
                .asString()
                .contains("--bind, 0.0.0.0", "--host, shop-torc-console,cache.example");
    }

    private static String logs(Pod... pods) {
        StringBuilder text = new StringBuilder();
        for (Pod pod : pods) {
            try {
                text.append(pod.log()).append("\n\n");
            } catch (IOException e) {
                text.append(e);
            }
        }
        return text.toString();
    }

    private static boolean isPrimary(Pod node, String password) throws IOException {
        return ask(node, password, "ROLE").contains("master");
    }

    private static String ask(Pod pod, String password, String... command) throws IOException {
        try (RespConnection connection = new RespConnection("127.0.0.1", pod.port)) {
            connection.call("AUTH", password);
            return connection.call(command).wire();
        }
    }
}
