package dev.torc.packaging;

import static dev.torc.packaging.Chart.at;
import static dev.torc.packaging.Chart.map;
import static dev.torc.packaging.Chart.maps;

import dev.torc.peers.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A pod of the chart as processes: its containers' commands with their variables and volumes. What a pod has for itself
 * and processes share, ports and paths, is replaced.
 */
final class Pod implements AutoCloseable {
    static final String INDEX = "metadata.labels['apps.kubernetes.io/pod-index']";

    /** The names that pods can resolve. Their address leads back to the first, which is in no certificate. */
    private static final String HOSTS = "127.0.0.1 some-pod.example localhost"
            + " shop-torc-nodes-0.shop-torc-nodes.default.svc shop-torc-nodes-1.shop-torc-nodes.default.svc\n";

    final int port = FreePort.find();
    final int adminPort = FreePort.find();

    private final Path folder;
    private final Map<String, String> replaced = new HashMap<>();
    private final Map<String, String> fields = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private final List<Path> mounted = new ArrayList<>();
    private Map<String, Object> container = Map.of();
    private @Nullable Process process;

    /**
     * Creates a pod that does not run yet.
     *
     * @param hosts addresses in the cluster, and what they are on this machine
     * @param fields what Kubernetes tells the pod about itself, by path, where it differs from the first node's
     */
    Pod(Path folder, Map<String, String> hosts, Map<String, String> fields) throws IOException {
        this.folder = Files.createDirectories(folder);
        replaced.put("/etc/torc/", folder + "/etc/torc/");
        replaced.put("/var/lib/torc", folder + "/var/lib/torc");
        replaced.put("6379", Integer.toString(port));
        replaced.put("8080", Integer.toString(port));
        replaced.put("9121", Integer.toString(adminPort));
        replaced.put("0.0.0.0", "127.0.0.1");
        replaced.putAll(hosts);
        this.fields.putAll(Map.of("status.podIP", "127.0.0.1", "metadata.name", "shop-torc-nodes-0", INDEX, "0"));
        this.fields.putAll(fields);
        variables.put("PATH", Commands.launcher(folder).getParent() + ":" + System.getenv("PATH"));
        variables.put("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), HOSTS));
    }

    /** Runs a workload's init containers, and starts its container. A pod that ran before keeps its ports and data. */
    Pod start(Chart chart, String workload) throws Exception {
        update(chart, workload);
        for (Map<String, Object> first : maps(chart.pod(workload).get("initContainers"))) {
            Commands.run(variables, enter(first));
        }
        List<String> command = enter(chart.container(workload));
        if (command.get(1).equals("server")) {
            boolean hasTls = command.contains("--cluster-announce-hostname");
            command.addAll(List.of("--bind", "127.0.0.1", hasTls ? "--tls-port" : "--port", Integer.toString(port)));
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().putAll(variables);
        process = builder.start();
        return this;
    }

    /** Writes config maps and secrets into the pod's volumes. Kubernetes also does that while a pod runs. */
    void update(Chart chart, String workload) throws IOException {
        for (Map<String, Object> volume : maps(chart.pod(workload).get("volumes"))) {
            Object projected = volume.get("projected");
            for (Map<String, Object> source : projected == null ? List.of(volume) : maps(at(projected, "sources"))) {
                for (Map.Entry<String, String> file : files(chart, source).entrySet()) {
                    Files.writeString(volume(at(volume, "name")).resolve(file.getKey()), file.getValue());
                }
            }
        }
    }

    private Map<String, String> files(Chart chart, Map<String, Object> source) {
        if (source.containsKey("configMap")) {
            String name = "ConfigMap " + at(source, "configMap", "name");
            if (map(source.get("configMap")).containsKey("optional") && !chart.objects.containsKey(name)) {
                return Map.of();
            }
            Map<String, String> entries = chart.entries(name);
            entries.replaceAll((_, text) -> here(text));
            return entries;
        }
        if (!source.containsKey("secret")) {
            return Map.of();
        }
        Map<String, Object> secret = map(source.get("secret"));
        Map<String, String> entries = chart.entries("Secret " + secret.getOrDefault("secretName", secret.get("name")));
        Map<String, String> chosen = new HashMap<>();
        for (Map<String, Object> item : maps(secret.get("items"))) {
            chosen.put(
                    at(item, "path").toString(),
                    at(entries, at(item, "key").toString()).toString());
        }
        return chosen.isEmpty() ? entries : chosen;
    }

    /** Returns the folder of a volume. */
    Path volume(Object name) throws IOException {
        return Files.createDirectories(folder.resolve("volumes/" + name));
    }

    /** Mounts only what a container asks for, sets its variables, and returns its command. */
    private List<String> enter(Map<String, Object> next) throws IOException {
        container = next;
        while (!mounted.isEmpty()) {
            Files.delete(mounted.removeLast());
        }
        for (Map<String, Object> mount : maps(next.get("volumeMounts"))) {
            Path path = Path.of(folder.toString(), at(mount, "mountPath").toString());
            Files.createDirectories(path.getParent());
            mounted.add(Files.createSymbolicLink(path, volume(at(mount, "name"))));
        }
        for (Map<String, Object> variable : maps(next.get("env"))) {
            variables.put(at(variable, "name").toString(), valueOf(variable).toString());
        }
        List<String> command = words(next.get("command"));
        command.addAll(words(next.get("args")));
        command.set(0, folder.resolve(command.getFirst()).toString());
        return command;
    }

    private Object valueOf(Map<String, Object> variable) {
        if (variable.containsKey("value")) {
            return here(at(variable, "value").toString());
        }
        if (Chart.map(variable.get("valueFrom")).containsKey("fieldRef")) {
            return fields.getOrDefault(
                    at(variable, "valueFrom", "fieldRef", "fieldPath").toString(), "");
        }
        // The only resource that the chart asks for is the request for cores, which Kubernetes rounds up.
        String cores = at(container, "resources", "requests", "cpu").toString();
        return (int) Math.ceil(Double.parseDouble(cores.replace("m", "e-3")));
    }

    /** Replaces in one pass, because a port or a folder of this machine may contain a pod's port. */
    private String here(String text) {
        String any = replaced.keySet().stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(old -> old.matches("\\d+") ? "\\b" + old + "\\b" : Pattern.quote(old))
                .collect(Collectors.joining("|"));
        return Pattern.compile(any)
                .matcher(text)
                .replaceAll(old -> Matcher.quoteReplacement(Objects.requireNonNull(replaced.get(old.group()))));
    }

    private List<String> words(@Nullable Object list) {
        List<String> words = new ArrayList<>();
        for (Object word : (List<?>) Objects.requireNonNull(list)) {
            String text = word.equals("*") ? "127.0.0.1" : here(word.toString());
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                text = text.replace("$(" + variable.getKey() + ")", variable.getValue());
            }
            words.add(text);
        }
        return words;
    }

    /** Whether a probe of this name succeeds. */
    boolean passes(String probe) {
        try {
            URI uri = URI.create("http://127.0.0.1:" + adminPort + at(container, probe, "httpGet", "path"));
            return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Ends the pod as Kubernetes does: first its hook, then SIGTERM. Returns what the hook said. */
    String stop() throws Exception {
        String said = Commands.run(variables, words(at(container, "lifecycle", "preStop", "exec", "command")));
        Process running = Objects.requireNonNull(process);
        running.destroy();
        if (running.waitFor() != 0) {
            throw new IOException("ended with " + running.exitValue() + ": " + log());
        }
        return said;
    }

    /** Waits for a pod that ends by itself, and returns its exit code. */
    int awaitEnd() throws Exception {
        return Objects.requireNonNull(process).onExit().get(2, TimeUnit.MINUTES).exitValue();
    }

    String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
