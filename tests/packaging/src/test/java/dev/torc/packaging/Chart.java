package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.terminal.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** What {@code helm template} makes of the chart, for the release {@code shop}. Objects are named "KIND NAME". */
final class Chart {
    static final Path FOLDER = Commands.ROOT.resolve("charts/torc");

    /** The chart of commit 10c41fa3. */
    static final Path RELEASED = Commands.ROOT.resolve("tests/packaging/src/test/resources/released-chart");

    static final String ADMIN_PASSWORD = "of-operators";

    final Map<String, Map<String, Object>> objects = new TreeMap<>();

    Chart(String text) {
        LoaderOptions strict = new LoaderOptions();
        strict.setAllowDuplicateKeys(false);
        for (Object each : new Yaml(strict).loadAll(text)) {
            objects.put(at(each, "kind") + " " + at(each, "metadata", "name"), map(each));
        }
    }

    /** Renders the chart with settings as for {@code --set}. */
    static Chart render(String... settings) throws Exception {
        return new Chart(Commands.run(Map.of(), template(settings)));
    }

    /** Renders the chart with values in YAML. */
    static Chart renderValues(String values) throws Exception {
        List<String> command = template();
        Map<String, Object> parsed = new Yaml().load(values);
        command.addAll(List.of("--set-json", Json.line(parsed)));
        return new Chart(Commands.run(Map.of(), command));
    }

    /** Returns what helm says about settings that it must refuse. */
    static String refusal(String... settings) throws Exception {
        return Commands.fail(template(settings));
    }

    private static List<String> template(String... settings) {
        List<String> command = helm("template", "shop", FOLDER.toString(), "--namespace", "default");
        Arrays.stream(settings).forEach(setting -> command.addAll(List.of("--set", setting)));
        return command;
    }

    /** Returns a command of helm that needs no cluster, and does not read the user's kubeconfig. */
    static List<String> helm(String... arguments) {
        List<String> command = new ArrayList<>(List.of("helm", "--kubeconfig", "/dev/null"));
        command.addAll(List.of(arguments));
        return command;
    }

    Map<String, Object> object(String name) {
        assertThat(objects).containsKey(name);
        return map(objects.get(name));
    }

    /** Returns the names of the objects that run pods. */
    List<String> workloads() {
        return objects.keySet().stream()
                .filter(name -> name.matches("(StatefulSet|Deployment|CronJob|Job) .*"))
                .toList();
    }

    /** Returns a workload's template for pods, with metadata and spec. */
    Map<String, Object> podTemplate(String workload) {
        Map<String, Object> spec = map(object(workload).get("spec"));
        return map(at(spec.containsKey("jobTemplate") ? at(spec, "jobTemplate", "spec") : spec, "template"));
    }

    Map<String, Object> pod(String workload) {
        return map(podTemplate(workload).get("spec"));
    }

    Map<String, Object> container(String workload) {
        return maps(pod(workload).get("containers")).getFirst();
    }

    /** Adds a secret that exists beside the release, or fills the release's own. */
    Chart withSecret(String name, Map<String, String> entries) {
        objects.put("Secret " + name, Map.of("data", entries));
        return this;
    }

    /** Fills the release's secret as its job does. */
    Chart withPassword(String password) {
        String settings = "requirepass %1$s\nmasterauth %1$s\ncluster-password among-us\n".formatted(password);
        return withSecret(
                "shop-torc",
                Map.of(
                        "password",
                        password,
                        "admin-password",
                        ADMIN_PASSWORD,
                        "cluster-password",
                        "among-us",
                        "nodes.conf",
                        settings));
    }

    /** Returns the entries of a config map or a secret. */
    Map<String, String> entries(String name) {
        Map<String, String> entries = new HashMap<>();
        map(object(name).get("data")).forEach((key, text) -> entries.put(key, text.toString()));
        return entries;
    }

    /** Returns what lies at a path of names in nested maps. */
    static Object at(@Nullable Object value, String... path) {
        Object found = Objects.requireNonNull(value);
        for (String name : path) {
            found = Objects.requireNonNull(map(found).get(name), name);
        }
        return found;
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> map(@Nullable Object value) {
        return (Map<String, Object>) Objects.requireNonNull(value);
    }

    /** Returns a list of maps. A list that is missing is empty. */
    static List<Map<String, Object>> maps(@Nullable Object list) {
        return list == null
                ? List.of()
                : ((List<?>) list).stream().map(Chart::map).toList();
    }
}
