package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.UpProcess;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The alert rules and the dashboard ask only for what servers tell. */
@Large
class MonitoringFilesTest {
    private static final Path RULES = Project.ROOT.resolve("docs/prometheus-rules.yml");
    private static final Path DASHBOARD = Project.ROOT.resolve("docs/grafana-dashboard.json");
    private static final Pattern SAMPLE = Pattern.compile("(?m)^([a-z_]+)(?:\\{(.*)})? ");
    private static final Pattern METRIC = Pattern.compile("\\b(?:torc|redis)[_:][\\w:]+|\\bup\\b");
    private static final Pattern SELECTOR = Pattern.compile("((?:torc|redis)[_:][\\w:]+|\\bup)\\{([^}]*)}");
    private static final Pattern LABEL = Pattern.compile("(\\w+)\\s*(?:=~|!~|!=|=)");
    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|on|group_left)\\s*\\(([^)]*)\\)");

    /** Labels that Prometheus adds. */
    private static final Set<String> ADDED = Set.of("job", "instance");

    /** An expression, and what a message calls it. */
    private record Query(String title, String expression) {}

    @Test
    void everyMetricAndLabelExists(@TempDir Path home) throws IOException {
        Map<String, Set<String>> metrics = metrics(home);
        List<Query> queries = rules(metrics);
        assertThat(queries).hasSizeGreaterThan(15);
        queries.addAll(panels());
        assertThat(queries).hasSizeGreaterThan(40);
        for (Query query : queries) {
            Matcher names = METRIC.matcher(query.expression);
            Set<String> labels = new HashSet<>(ADDED);
            while (names.find()) {
                assertThat(metrics).as(query.toString()).containsKey(names.group());
                labels.addAll(metrics.get(names.group()));
            }
            Matcher selectors = SELECTOR.matcher(query.expression);
            while (selectors.find()) {
                Set<String> own = new HashSet<>(metrics.get(selectors.group(1)));
                own.addAll(ADDED);
                assertThat(own).as(query.toString()).containsAll(words(LABEL, selectors.group(2)));
            }
            Matcher groupings = GROUPING.matcher(query.expression);
            while (groupings.find()) {
                assertThat(labels)
                        .as(query.toString())
                        .containsAll(words(Pattern.compile("(\\w+)"), groupings.group(1)));
            }
        }
    }

    private static Set<String> words(Pattern pattern, String text) {
        Set<String> words = new TreeSet<>();
        pattern.matcher(text).results().forEach(word -> words.add(word.group(1)));
        return words;
    }

    /** Returns the labels of each metric of a small cluster that is in use, of its follower, and of a machine. */
    private static Map<String, Set<String>> metrics(Path home) throws IOException {
        Map<String, Set<String>> metrics = new HashMap<>();
        metrics.put("up", Set.of());
        String[] settings = {
            "--objectives",
            "availability 99.9 hit-ratio 90 p99 2000",
            "--regions",
            "eu=1 us=2",
            "--region",
            "eu",
            "--maxmemory-policy",
            "volatile-cache",
            "--shield",
            "p:*"
        };
        FollowStatus follower = new FollowStatus("shop");
        follower.backlog(1, 2);
        int managerPort = FreePort.find();
        List<String> manager = List.of("--admin-port", Integer.toString(managerPort));
        try (TestCluster cluster = new TestCluster(
                        home, new TestCluster.Shape(1, 1, 1, false, false), manager, List.of(settings));
                UpProcess up = new UpProcess(Files.createDirectory(home.resolve("up")))) {
            TestCluster.await("the manager says that it decides")
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(TestCluster.metricsAt(managerPort))
                            .contains("\ntorc_manager_active 1", "\ntorc_manager_cut_off 0", "state=\"ok\"} 1"));
            try (RespConnection client = cluster.connect(cluster.primary())) {
                TestCluster.await("a write")
                        .until(() -> !client.call("SET", "a", "1").isError());
                client.call("GET"); // an error
                String token = client.call("REGION", "MARKS", follower.source())
                        .items()
                        .getFirst()
                        .text();
                client.expect("REGION", "MARKS", follower.source(), "RAISE", token, "log 1 0:1:1");
            }
            for (String page : List.of(
                    cluster.metrics(0),
                    cluster.metrics(1),
                    TestCluster.metricsAt(managerPort),
                    follower.metrics(),
                    TestCluster.metricsAt(up.adminPort))) {
                Matcher samples = SAMPLE.matcher(page);
                while (samples.find()) {
                    String labels = samples.group(2) == null ? "" : samples.group(2);
                    metrics.computeIfAbsent(samples.group(1), name -> new HashSet<>())
                            .addAll(words(Pattern.compile("(\\w+)=\""), labels));
                }
            }
        }
        return metrics;
    }

    /** Returns the rules' expressions, and adds the metrics that they record. */
    private static List<Query> rules(Map<String, Set<String>> metrics) throws IOException {
        List<Query> queries = new ArrayList<>();
        for (String rule : Files.readString(RULES).split("\n      - ", -1)) {
            Matcher parts = Pattern.compile("(?s)(alert|record): (\\S+)\\n +expr: (.*?)(?:\\n        \\w.*)?")
                    .matcher(rule);
            if (parts.matches()) {
                queries.add(new Query(parts.group(2), parts.group(3)));
                if (parts.group(1).equals("record")) {
                    metrics.put(parts.group(2), Set.of("objective"));
                }
            }
        }
        return queries;
    }

    private static List<Query> panels() throws IOException {
        List<Query> queries = new ArrayList<>();
        JsonNode dashboard = new ObjectMapper().readTree(Files.readString(DASHBOARD));
        for (JsonNode panel : dashboard.get("panels")) {
            for (JsonNode target : panel.path("targets")) {
                String title = panel.get("title").asString();
                queries.add(new Query(title, target.get("expr").asString()));
            }
        }
        for (JsonNode variable : dashboard.get("templating").get("list")) {
            if (variable.get("type").asString().equals("query")) {
                queries.add(new Query(
                        variable.get("name").asString(),
                        variable.get("definition").asString()));
            }
        }
        return queries;
    }
}
