package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static dev.torc.packaging.Chart.maps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** What the chart renders for {@code torc follow}. */
@Large
class ChartFollowTest {
    private static final String FOLLOW = "Deployment shop-torc-follow";
    private static final String DEBEZIUM = "follow.kafka=broker:9092,follow.topicPrefix=shop";

    @BeforeAll
    static void needHelm() {
        Programs.requireFromConda("helm", "kubernetes-helm");
    }

    @Test
    void followersGetTheirRulesAndSecretsAsFiles() throws Exception {
        Chart chart = Chart.renderValues("""
                tls: {enabled: true, secret: tls}
                metrics: {serviceMonitor: {enabled: true}, prometheusRule: {enabled: true}}
                follow:
                  database: postgresql://torc@db/shop
                  password: {secret: db-login, key: word}
                  ca: {secret: db-ca}
                  name: main
                  args: [--publication=cache]
                  extraVolumes: [{name: jars, emptyDir: {}}]
                  extraVolumeMounts: [{name: jars, mountPath: /etc/torc/plugins}]
                  rules:
                    products: {keys: ["product:{id}"]}
                """);

        assertThat(at(chart.object(FOLLOW), "spec", "replicas")).isEqualTo(2);
        assertThat(chart.container(FOLLOW).get("args"))
                .asInstanceOf(LIST)
                .containsExactly(
                        "follow",
                        "--database=postgresql://torc@db/shop?sslmode=verify-full&sslrootcert=/etc/torc/follow/ca.crt",
                        "--database-password-file=/etc/torc/follow/password",
                        "--name=main",
                        "--metrics=0.0.0.0:9121",
                        "--server=shop-torc-nodes:6379",
                        "--password-file=/etc/torc/secret/password",
                        "--cluster-password-file=/etc/torc/secret/cluster-password",
                        "--publication=cache",
                        "/etc/torc/follow/rules.yml");
        Object rules = new Yaml()
                .load(at(chart.object("ConfigMap shop-torc-follow"), "data", "rules.yml")
                        .toString());
        assertThat(rules).isEqualTo(Map.of("products", Map.of("keys", List.of("product:{id}"))));
        assertThat(chart.pod(FOLLOW).get("volumes"))
                .asString()
                .contains(
                        "{name=follow, projected={sources=[{configMap={name=shop-torc-follow}}",
                        "name=db-login, items=[{key=word, path=password}]",
                        "name=db-ca, items=[{key=ca.crt, path=ca.crt}]",
                        "name=jars");
        assertThat(maps(chart.container(FOLLOW).get("volumeMounts")))
                .extracting(mount -> mount.get("mountPath"))
                .contains("/etc/torc/follow", "/etc/torc/tls", "/etc/torc/plugins");
        assertThat(maps(chart.container(FOLLOW).get("ports")))
                .containsExactly(Map.of("name", "admin", "containerPort", 9121));
        assertThat(chart.object("PrometheusRule shop-torc").toString())
                .contains(
                        "torc_follow_problem{job=~\"default/shop-torc-(nodes|managers|proxy|follow)\"}",
                        "2 - (count by (job) (up{job=\"default/shop-torc-follow\"})");
    }

    @Test
    void otherRulesRestartTheFollowers() throws Exception {
        Chart before = Chart.render(DEBEZIUM, "follow.rules=products: a");
        Chart after = Chart.render(DEBEZIUM, "follow.rules=products: b");

        assertThat(before.container(FOLLOW).get("args"))
                .asString()
                .contains("--kafka=broker:9092, --topic-prefix=shop");
        assertThat(at(before.object("ConfigMap shop-torc-follow"), "data", "rules.yml"))
                .isEqualTo("products: a");
        assertThat(at(after.podTemplate(FOLLOW), "metadata", "annotations", "checksum/rules"))
                .isNotEqualTo(at(before.podTemplate(FOLLOW), "metadata", "annotations", "checksum/rules"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            follow.database=postgresql://db/shop                             | follow.rules is empty
            follow.database=postgresql://db/shop,follow.kafka=k,follow.rules=a | expected: one of them
            follow.database=postgresql://ann:secret@db/shop,follow.rules=a   | /follow/database
            follow.kafka=k,follow.rules=a                                    | follow.topicPrefix
            follow.kafka=k,follow.topicPrefix=p,follow.rules=a,follow.password.secret=s | are for follow.database
            """)
    void wrongValuesAreRefused(String setting, String said) throws Exception {
        assertThat(Chart.refusal(setting)).contains(said);
    }
}
