package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import dev.torc.terminal.Json;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.yaml.snakeyaml.Yaml;

/** Kubernetes without machines: etcd, API server, controller manager and scheduler as processes on 127.0.0.1. */
final class ControlPlane implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(120);

    final String address = "127.0.0.1:" + FreePort.find();
    final Path certificate;

    private final Path folder;
    private final Path kubeconfig;
    private final String token = UUID.randomUUID().toString();
    private final List<Process> processes = new ArrayList<>();
    private final HttpClient client;

    /** Skips the test if a program is missing. */
    ControlPlane(Path folder) throws Exception {
        Programs.requireFromConda("helm", "kubernetes-helm");
        Programs.requireFromConda("kube-apiserver", "kubernetes-server");
        Programs.requireFromConda("etcd", "etcd");
        Programs.require("openssl", "openssl");
        this.folder = folder;
        certificate = folder.resolve("server.crt");
        Commands.run("sh", "-c", """
                cd "$0" && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout server.key \\
                    -out server.crt -subj /CN=kubernetes -addext subjectAltName=IP:127.0.0.1 &&
                openssl pkey -in server.key -pubout -out server.pub
                """, folder.toString());
        Files.writeString(folder.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        kubeconfig = Files.writeString(
                Files.createTempFile(folder, "kubeconfig", ""), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "https://%s", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(address, certificate, token));
        client = HttpClient.newBuilder()
                .sslContext(TlsClient.trusting(certificate))
                .build();
    }

    void start() throws IOException {
        String etcd = "http://127.0.0.1:" + FreePort.find();
        run("""
                etcd --data-dir=etcd-data --unsafe-no-fsync --listen-client-urls=%1$s --advertise-client-urls=%1$s
                --listen-peer-urls=%2$s --initial-advertise-peer-urls=%2$s --initial-cluster=default=%2$s
                """.formatted(etcd, "http://127.0.0.1:" + FreePort.find()));
        run("""
                kube-apiserver --etcd-servers=%s --bind-address=127.0.0.1 --secure-port=%s --advertise-address=127.0.0.1
                --endpoint-reconciler-type=none --tls-cert-file=server.crt --tls-private-key-file=server.key
                --token-auth-file=tokens.csv --authorization-mode=RBAC --service-cluster-ip-range=10.0.0.0/24
                --service-account-issuer=test --service-account-key-file=server.pub
                --service-account-signing-key-file=server.key --disable-admission-plugins=TaintNodesByCondition
                """.formatted(etcd, address.split(":", -1)[1]));
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(send("GET", "/readyz", "").statusCode())
                        .as(() -> log("kube-apiserver"))
                        .isEqualTo(200));
        String common = " --kubeconfig=" + kubeconfig + " --secure-port=0 --leader-elect=false --kube-api-qps=500";
        run("kube-scheduler" + common);
        // Without the controller for nodes, machines that never report count as healthy.
        run("kube-controller-manager" + common + " --root-ca-file=server.crt --controllers=statefulset,deployment,"
                + "replicaset,job,serviceaccount,root-ca-cert-publisher,persistentvolume-binder,garbagecollector,"
                + "disruption");
    }

    private void run(String line) throws IOException {
        String[] command = line.strip().split("\\s+", -1);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(command[0] + ".log").toFile());
        builder.environment().keySet().retainAll(List.of("PATH")); // others could name a real cluster
        processes.add(builder.start());
    }

    private String log(String program) {
        try {
            return Files.readString(folder.resolve(program + ".log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Runs helm in a namespace of this cluster, and returns what it printed. */
    String helm(String namespace, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("helm", "--kubeconfig", kubeconfig.toString(), "-n", namespace));
        command.addAll(List.of(arguments));
        return Commands.run(Map.of("KUBECACHEDIR", folder + "/cache", "HELM_CACHE_HOME", folder + "/cache"), command);
    }

    Map<String, Object> get(String path) throws Exception {
        return call("GET", path, "");
    }

    List<Map<String, Object>> list(String path) throws Exception {
        return Chart.maps(get(path).get("items"));
    }

    /** Creates an object that is written in YAML. */
    Map<String, Object> create(String path, String yaml) throws Exception {
        Map<String, Object> object = new Yaml().load(yaml);
        return call("POST", path, Json.line(object));
    }

    /** Creates or updates an object by a server-side apply. */
    void apply(Map<String, Object> object) throws Exception {
        String version = Chart.at(object, "apiVersion").toString();
        String kinds =
                Chart.at(object, "kind").toString().toLowerCase(Locale.ROOT).replaceAll("y$", "ie");
        Object namespace = Chart.map(object.get("metadata")).get("namespace");
        String path = "/%s/%s%s/%ss/%s?fieldManager=test&fieldValidation=Strict"
                .formatted(
                        version.contains("/") ? "apis" : "api",
                        version,
                        namespace == null ? "" : "/namespaces/" + namespace,
                        kinds,
                        Chart.at(object, "metadata", "name"));
        call("PATCH", path, new Yaml().dump(object));
    }

    /** Changes an object by a merge patch that is written in YAML. */
    void patch(String path, String yaml) throws Exception {
        Map<String, Object> patch = new Yaml().load(yaml);
        call("PATCH", path, Json.line(patch));
    }

    void delete(String path) throws Exception {
        call("DELETE", path, "");
    }

    /** Starts a workload's pod as a process, with a token of its service account. */
    Pod play(Chart chart, String workload) throws Exception {
        String namespace = "/api/v1/namespaces/" + Chart.at(chart.object(workload), "metadata", "namespace");
        String account = namespace + "/serviceaccounts/" + chart.pod(workload).get("serviceAccountName");
        Object token = Chart.at(create(account + "/token", "spec: {}"), "status", "token");
        chart.objects.put("ConfigMap kube-root-ca.crt", get(namespace + "/configmaps/kube-root-ca.crt"));
        Pod pod =
                new Pod(Files.createTempDirectory(folder, "pod"), Map.of("kubernetes.default.svc", address), Map.of());
        Files.writeString(pod.volume("account").resolve("token"), token.toString());
        return pod.start(chart, workload);
    }

    private Map<String, Object> call(String method, String path, String body) throws Exception {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 299);
        return new Yaml().load(response.body());
    }

    private HttpResponse<String> send(String method, String path, String body) throws Exception {
        String patch = path.contains("fieldManager") ? "application/apply-patch+yaml" : "application/merge-patch+json";
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + address + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", method.equals("PATCH") ? patch : "application/json")
                .method(method, BodyPublishers.ofString(body))
                .timeout(PATIENCE)
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    @Override
    public void close() {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
        client.shutdownNow();
    }
}
