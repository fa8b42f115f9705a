package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static dev.torc.packaging.Chart.map;
import static dev.torc.packaging.Chart.maps;
import static dev.torc.packaging.Chart.render;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the chart for Kubernetes renders. */
@Large
class ChartTest {
    private static final String ALL_PARTS =
            "backup.to=s3://backups/shop,console.enabled=true,relay.region=eu,relay.kafka=broker:9092,"
                    + "follow.database=postgresql://db/shop,follow.rules.products.keys[0]=all";
    private static final String NODES = "StatefulSet shop-torc-nodes";
    private static final String MANAGERS = "StatefulSet shop-torc-managers";
    private static final String BACKUP = "CronJob shop-torc-backup";
    private static final String CONSOLE = "Deployment shop-torc-console";

    @BeforeAll
    static void needHelm() {
        Programs.requireFromConda("helm", "kubernetes-helm");
    }

    @Test
    void helmFindsNoFault() throws Exception {
        Commands.run(Map.of(), Chart.helm("lint", "--strict", Chart.FOLDER.toString()));
    }

    @Test
    void onlyTheProxiesClientsSeeThePublicCertificate() throws Exception {
        Chart chart = render("tls.enabled=true,tls.secret=private,tls.publicSecret=from-acme");
        String proxy = "Deployment shop-torc-proxy";

        assertThat(chart.container(proxy).toString())
                .contains("--tls-cert-file=/etc/torc/public-tls/tls.crt", "mountPath=/etc/torc/public-tls")
                .doesNotContain("--node-tls");
        assertThat(render("tls.enabled=true,tls.secret=private,tls.publicSecret=from-acme,upgradeFrom12=true")
                        .container(proxy)
                        .toString())
                .contains("--node-tls-keys=/etc/torc/tls");
        assertThat(chart.pod(proxy).toString()).contains("secretName=from-acme");
        assertThat(chart.pod(NODES).toString()).doesNotContain("public-tls");
    }

    @Test
    void podsHaveNoMoreRightsThanTheyNeed() throws Exception {
        Chart chart = render(ALL_PARTS);
        assertThat(chart.workloads()).hasSizeGreaterThan(5);
        for (String name : chart.workloads()) {
            assertThat(at(chart.pod(name), "securityContext", "runAsNonRoot"))
                    .as(name)
                    .isEqualTo(true);
            assertThat(chart.pod(name)).as(name).containsEntry("automountServiceAccountToken", false);
            Map<String, Object> container = chart.container(name);
            assertThat(map(container.get("securityContext"))).as(name).containsEntry("readOnlyRootFilesystem", true);
            assertThat(map(at(container, "resources", "limits"))).as(name).containsKey("memory");
        }
        assertThat(chart.objects)
                .containsKeys(
                        "PodDisruptionBudget shop-torc-nodes",
                        "PodDisruptionBudget shop-torc-managers",
                        "NetworkPolicy shop-torc");
        assertThat(maps(chart.object("Role shop-torc-passwords").get("rules")))
                .singleElement()
                .satisfies(rule -> assertThat(rule).containsEntry("resourceNames", List.of("shop-torc")));
    }

    @Test
    void nodesAndProxiesCountTheCoresOfTheirRequestUnlessTheyHaveALimit() throws Exception {
        Map<String, Object> request = Map.of("resourceFieldRef", Map.of("resource", "requests.cpu", "divisor", "1"));
        Map<String, Object> cores = Map.of("name", "TORC_CORES", "valueFrom", request);
        Chart limited = render("nodes.resources.limits.cpu=8");

        assertThat(maps(limited.container("Deployment shop-torc-proxy").get("env")))
                .contains(cores);
        assertThat(maps(limited.container(NODES).get("env"))).doesNotContain(cores);
        assertThat(maps(render("nodes.shards=1").container(NODES).get("env"))).contains(cores);
        assertThat(maps(render("nodes.resources=null").container(NODES).get("env")))
                .doesNotContain(cores);
    }

    @Test
    void theUpdaterMayTouchOnlyTheManagersAndNodesOfItsRelease() throws Exception {
        Chart chart = render("managers.count=1,nodes.shards=1");

        assertThat(maps(chart.object("Role shop-torc-updater").get("rules")))
                .map(rule -> rule.get("resources") + " " + rule.get("resourceNames"))
                .containsExactly(
                        "[statefulsets] [shop-torc-managers, shop-torc-nodes]",
                        "[pods] [shop-torc-managers-1, shop-torc-nodes-0, shop-torc-nodes-1]",
                        "[pods/eviction] [shop-torc-managers-1, shop-torc-nodes-0, shop-torc-nodes-1]");
    }

    @Test
    void withoutTheUpdaterKubernetesReplacesThePods() throws Exception {
        Chart chart = render("updater.enabled=false");

        assertThat(chart.objects.keySet()).noneMatch(name -> name.endsWith("-updater"));
        assertThat(map(chart.object(NODES).get("spec"))).doesNotContainKey("updateStrategy");
        assertThat(map(chart.object(MANAGERS).get("spec"))).doesNotContainKey("updateStrategy");
    }

    @Test
    void twoRenderingsAreTheSameAndContainNoPassword() throws Exception {
        Chart chart = render(ALL_PARTS);

        assertThat(render(ALL_PARTS).objects).isEqualTo(chart.objects);
        assertThat(chart.object("Secret shop-torc")).doesNotContainKeys("data", "stringData");
    }

    @Test
    void relaysGetTheirOptionsAndTheUsersJars() throws Exception {
        Chart chart = Chart.renderValues("""
                relay:
                  region: eu
                  kafka: one:9092,two:9092
                  args: [--prefix=staging.]
                  extraVolumeMounts: [{name: jars, mountPath: /etc/torc/plugins}]
                """);

        Map<String, Object> relay = chart.container("Deployment shop-torc-relay");
        assertThat(String.valueOf(relay.get("args")))
                .contains("relay, --region, eu, --kafka, one:9092,two:9092", "--prefix=staging.");
        assertThat(maps(relay.get("volumeMounts"))).contains(Map.of("name", "jars", "mountPath", "/etc/torc/plugins"));
        assertThat(render().objects).doesNotContainKeys("Deployment shop-torc-relay", "Deployment shop-torc-follow");
        assertThat(Chart.refusal("relay.region=eu")).contains("relay.kafka");
    }

    @Test
    void anExistingSecretNeedsNoJobAndNoRights() throws Exception {
        Chart chart = render("secret=mine,updater.enabled=false");

        assertThat(chart.objects.keySet()).noneMatch(name -> name.matches("Secret .*|Role.*|.*-passwords.*"));
        assertThat(maps(chart.pod(NODES).get("volumes")))
                .contains(Map.of("name", "secret", "secret", Map.of("secretName", "mine")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes.shard=5                            | shard
            nodes.shards=three                       | /nodes/shards
            nodes.shards=0                           | /nodes/shards
            nodes.replicas=-1                        | /nodes/replicas
            nodes.resources.limits.memory=2GB        | /nodes/resources/limits/memory
            tsl.enabled=true                         | tsl
            tls.enabled=true                         | expected: tls.secret
            users.shop.rules=+@all                   | secret
            users.default.rules=on,users.default.secret=a | default
            serviceAccount.create=false,serviceAccount.annotations.a=b | expected: create: true
            metrics.prometheusRule.enabled=true      | without a monitor
            metrics.podMonitor.enabled=true,metrics.serviceMonitor.enabled=true | expected: one of them
            metrics.podMonitor.enabled=true,metrics.prometheusRule.enabled=true,metrics.prometheusRule.disabled={Torc} | one of TorcNodeDown
            """)
    void wrongValuesAreRefused(String setting, String said) throws Exception {
        assertThat(Chart.refusal(setting)).contains(said);
    }

    @Test
    void allValuesOfTheReleasedChartStillWork() throws Exception {
        Chart chart = Chart.renderValues("""
                global: {anything: {of: a parent}}
                image: {repository: r.example/torc, tag: 7, pullPolicy: Always, pullSecrets: [{name: pull}]}
                nodes:
                  {shards: "2", replicas: 0, spares: 1, storage: 20G, storageClass: fast, settings: "maxmemory 1gb",
                   resources: {requests: {cpu: 1.5, memory: 4Gi}, limits: {cpu: 2, hugepages-2Mi: 100Mi}}}
                managers: {count: 5, resources: {requests: {cpu: 1}}, storage: 2000000000, storageClass: small}
                proxy: {count: 0, resources: {}}
                console: {enabled: true, hosts: [cache.example], resources: {limits: {memory: 1Gi}}}
                backup: {to: "s3://b/f", schedule: "@daily", keep: 3d, credentials: aws}
                secret: mine
                serviceAccount: ours
                networkPolicy: {enabled: true, clients: [], monitoring: [{namespaceSelector: {}}]}
                nodeSelector: {disk: ssd}
                tolerations: [{operator: Exists}]
                """);

        assertThat(at(chart.object(NODES), "spec", "replicas")).isEqualTo(3);
        assertThat(chart.objects).doesNotContainKeys("Deployment shop-torc-proxy", "ServiceAccount ours");
        for (String name : List.of(NODES, MANAGERS, BACKUP, CONSOLE)) {
            assertThat(chart.container(name)).containsEntry("image", "r.example/torc:7");
            assertThat(chart.pod(name))
                    .containsEntry("serviceAccountName", "ours")
                    .containsEntry("imagePullSecrets", List.of(Map.of("name", "pull")))
                    .containsEntry("nodeSelector", Map.of("disk", "ssd"))
                    .containsEntry("tolerations", List.of(Map.of("operator", "Exists")));
        }
        assertThat(chart.container(BACKUP).get("envFrom")).hasToString("[{secretRef={name=aws}}]");
        assertThat(chart.container(CONSOLE).get("args"))
                .as("the console listens where its service and its probe look")
                .asString()
                .contains("--bind, 0.0.0.0", "--host, shop-torc-console,cache.example");
    }

    @Test
    void aPartsValuesAreAddedToThoseOfAllPods() throws Exception {
        Chart chart = Chart.renderValues("""
                commonLabels: {team: shop, app.kubernetes.io/name: other}
                commonAnnotations: {owner: ann}
                podAnnotations: {mesh: "on"}
                priorityClassName: usual
                tolerations: [{key: all}]
                extraEnv: [{name: ALL, value: "1"}]
                podSecurityContext: {runAsNonRoot: true}
                affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: []}}
                nodes:
                  annotations: {reload: "true"}
                  podLabels: {tier: data, app.kubernetes.io/component: other}
                  podAnnotations: {mesh: "off"}
                  priorityClassName: high
                  tolerations: [{key: nodes}]
                  extraEnv: [{name: OWN, value: "2"}]
                  extraEnvFrom: [{configMapRef: {name: more}}]
                  extraVolumes: [{name: ssd, emptyDir: {}}]
                  extraVolumeMounts: [{name: ssd, mountPath: /ssd}]
                  affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 7}]}}
                  topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]
                proxy: {service: {type: LoadBalancer, annotations: {internal: "true"}}}
                """);

        chart.objects.forEach((name, object) -> {
            assertThat(map(at(object, "metadata", "labels")))
                    .as(name)
                    .containsEntry("team", "shop")
                    .containsEntry("app.kubernetes.io/name", "torc");
            assertThat(at(object, "metadata", "annotations", "owner")).isEqualTo("ann");
        });
        assertThat(at(chart.object(NODES), "metadata", "annotations", "reload")).isEqualTo("true");
        Object selector = at(chart.object(NODES), "spec", "selector");
        assertThat(map(at(chart.podTemplate(NODES), "metadata", "labels")))
                .containsAllEntriesOf(map(at(selector, "matchLabels")))
                .containsKeys("team", "tier");
        assertThat(at(chart.podTemplate(NODES), "metadata", "annotations", "mesh"))
                .isEqualTo("off");
        Map<String, Object> node = chart.pod(NODES);
        assertThat(node).containsEntry("priorityClassName", "high");
        assertThat(node).containsEntry("securityContext", Map.of("runAsNonRoot", true));
        assertThat(node.get("tolerations")).hasToString("[{key=all}, {key=nodes}]");
        assertThat(node.get("affinity")).asString().contains("nodeAffinity", "weight=7", "kubernetes.io/hostname");
        assertThat(maps(node.get("topologySpreadConstraints")))
                .singleElement()
                .satisfies(rule ->
                        assertThat(rule).containsEntry("topologyKey", "rack").containsEntry("labelSelector", selector));
        assertThat(names(node.get("volumes"))).contains("ssd", "config");
        assertThat(names(chart.container(NODES).get("volumeMounts"))).contains("ssd", "data");
        assertThat(names(chart.container(NODES).get("env"))).contains("ZONE", "ALL", "OWN");
        assertThat(chart.container(NODES)).containsKey("envFrom");

        assertThat(at(chart.podTemplate(MANAGERS), "metadata", "annotations", "mesh"))
                .isEqualTo("on");
        assertThat(chart.pod(MANAGERS)).containsEntry("priorityClassName", "usual");
        assertThat(chart.pod(MANAGERS).toString()).contains("ALL").doesNotContain("OWN", "ssd", "weight=7", "rack");
        assertThat(at(chart.object("Service shop-torc"), "spec", "type")).isEqualTo("LoadBalancer");
        assertThat(at(chart.object("Service shop-torc"), "metadata", "annotations", "internal"))
                .isEqualTo("true");
    }

    @Test
    void onlyThoseWhoWriteBackupsGetTheirAccount() throws Exception {
        Chart chart = render(ALL_PARTS, "serviceAccount.create=true", "backup.serviceAccount.annotations.role=s3");

        assertThat(at(chart.object("ServiceAccount shop-torc-backup"), "metadata", "annotations"))
                .isEqualTo(Map.of("role", "s3"));
        assertThat(chart.pod(BACKUP)).containsEntry("serviceAccountName", "shop-torc-backup");
        assertThat(chart.pod(CONSOLE)).containsEntry("serviceAccountName", "shop-torc-backup");
        assertThat(chart.pod(NODES)).containsEntry("serviceAccountName", "shop-torc");
        assertThat(chart.objects).containsKey("ServiceAccount shop-torc");
    }

    @Test
    void aMonitorFindsTheAdminPortsAndMayReachThem() throws Exception {
        Chart chart = render("metrics.serviceMonitor.enabled=true,metrics.serviceMonitor.labels.release=prometheus");
        Map<String, Object> monitor = chart.object("ServiceMonitor shop-torc");
        Map<String, Object> service = chart.object("Service shop-torc-metrics");

        assertThat(at(monitor, "metadata", "labels", "release")).isEqualTo("prometheus");
        assertThat(map(at(service, "metadata", "labels")))
                .containsAllEntriesOf(map(at(monitor, "spec", "selector", "matchLabels")));
        for (String name : List.of(NODES, MANAGERS, "Deployment shop-torc-proxy")) {
            assertThat(map(at(chart.podTemplate(name), "metadata", "labels")))
                    .containsAllEntriesOf(map(at(service, "spec", "selector")));
            assertThat(names(chart.container(name).get("ports"))).contains("admin");
            assertThat(chart.podTemplate(name).toString()).doesNotContain("prometheus.io/scrape");
        }
        assertThat(at(monitor, "spec", "endpoints")).asString().contains("port=admin", "default/shop-torc-$1");
        assertThat(chart.object("NetworkPolicy shop-torc").toString()).contains("9121");
        assertThat(render().object("NetworkPolicy shop-torc").toString()).doesNotContain("9121");
    }

    private static List<Object> names(@Nullable Object list) {
        return maps(list).stream().map(each -> at(each, "name")).toList();
    }
}
