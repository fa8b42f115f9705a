package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static dev.torc.packaging.Chart.maps;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.terminal.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Prometheus's own tool plays cases against the alerts of the docs, and against those of a release of the chart. */
@Large
class AlertsTest {
    private static final Path RULES = Commands.ROOT.resolve("docs/prometheus-rules.yml");
    private static final Path CASES = Commands.ROOT.resolve("tests/packaging/src/test/resources");
    private static final String OF_MINUTES = "alert-cases.yml";
    private static final String OF_DAYS = "alert-cases-of-days.yml";
    private static final String OF_A_RELEASE = "alert-cases-of-a-release.yml";

    @Test
    void alertsFireWhenTheyShould(@TempDir Path folder) throws Exception {
        play(folder, Files.readString(RULES), OF_MINUTES, OF_DAYS);
    }

    @Test
    void aReleaseHasAlertsForItselfAlone(@TempDir Path folder) throws Exception {
        Object rules = rulesOfRelease(
                "nodes.shards=1,managers.count=1,proxy.count=0,metrics.prometheusRule.alertLabels.team=shop,"
                        + "metrics.prometheusRule.disabled={TorcWritesRefused}");

        play(folder, Json.line(rules), OF_A_RELEASE);
    }

    /** Helm reads only files of the chart, and the archive has only the docs. */
    @Test
    void theChartHasTheRulesOfTheDocs() {
        assertThat(Chart.FOLDER.resolve("files/prometheus-rules.yml")).hasSameTextualContentAs(RULES);
    }

    @Test
    void everyAlertHasCasesAndAdvice() throws Exception {
        List<Object> firing = new ArrayList<>();
        List<Object> silent = new ArrayList<>();
        for (String file : List.of(OF_MINUTES, OF_DAYS, OF_A_RELEASE)) {
            Map<String, Object> cases = new Yaml().load(Files.readString(CASES.resolve(file)));
            maps(cases.get("tests")).stream()
                    .flatMap(test -> maps(test.get("alert_rule_test")).stream())
                    .forEach(check ->
                            (maps(check.get("exp_alerts")).isEmpty() ? silent : firing).add(at(check, "alertname")));
        }
        List<String> alerts = maps(at(rulesOfRelease("nodes.replicas=1"), "groups")).stream()
                .flatMap(group -> maps(group.get("rules")).stream())
                .filter(rule -> rule.containsKey("alert"))
                .map(rule -> at(rule, "alert").toString())
                .toList();

        assertThat(alerts).contains("TorcNodeDown", "TorcErrorBudgetLostSlowly", "TorcPodsMissing");
        assertThat(firing).as("alerts with a case in which they fire").containsAll(alerts);
        assertThat(silent).as("alerts with a case in which they are silent").containsAll(alerts);
        assertThat(Files.readString(Commands.ROOT.resolve("docs/operations.md")))
                .contains(alerts);
    }

    private static Object rulesOfRelease(String settings) throws Exception {
        Programs.requireFromConda("helm", "kubernetes-helm");
        Chart chart = Chart.render("metrics.podMonitor.enabled=true,metrics.prometheusRule.enabled=true", settings);
        return at(chart.object("PrometheusRule shop-torc"), "spec");
    }

    private static void play(Path folder, String rules, String... files) throws Exception {
        Programs.require("promtool", "prometheus");
        Files.writeString(folder.resolve("rules.yml"), rules);
        for (String file : files) {
            Path cases = Files.copy(CASES.resolve(file), folder.resolve(file));
            Commands.run("promtool", "test", "rules", cases.toString());
        }
    }
}
