package dev.torc.packaging;

import dev.torc.peers.FreePort;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pod of the chart as a process: its command with its variables and files. What a pod has for itself and processes
 * share, ports and paths, is replaced.
 */
final class Pod implements AutoCloseable {
    final int port = FreePort.find();
    final int adminPort = FreePort.find();

    private final Map<String, Object> container;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> replaced = new LinkedHashMap<>();
    private final Path folder;
    private @Nullable Process process;

    /**
     * Starts a pod.
     *
     * @param files of the volumes {@code config} and {@code secret}, by path
     * @param replaced names of hosts, and what they are on this machine
     * @param more arguments, such as for ports
     */
    Pod(
            Path folder,
            Map<String, Object> container,
            Map<String, String> files,
            Map<String, String> replaced,
            List<String> more)
            throws IOException {
        this.folder = Files.createDirectories(folder);
        this.container = container;
        this.replaced.putAll(replaced);
        this.replaced.put("/etc/torc/", folder + "/");
        this.replaced.put(
                "/var/lib/torc", Files.createDirectories(folder.resolve("data")).toString());
        this.replaced.put(":6379", ":" + port);
        this.replaced.put("9121", Integer.toString(adminPort));
        this.replaced.put("0.0.0.0", "127.0.0.1");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, here(file.getValue()));
        }
        variables.put("ID", "1");
        variables.put("ZONE", "");
        variables.put("POD_IP", "127.0.0.1");
        variables.put("PATH", Commands.launcher(this.folder).getParent() + ":" + System.getenv("PATH"));
        List<String> command = words(container.get("command"));
        command.addAll(words(container.get("args")));
        for (String word : more) {
            command.add(word.replace("PORT", Integer.toString(port)));
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        command.set(0, folder.resolve(command.getFirst()).toString());
        builder.environment().putAll(variables);
        process = builder.start();
    }

    private String here(String text) {
        String result = text;
        for (Map.Entry<String, String> pair : replaced.entrySet()) {
            result = result.replace(pair.getKey(), pair.getValue());
        }
        return result;
    }

    private List<String> words(@Nullable Object list) {
        List<String> words = new ArrayList<>();
        for (Object word : (List<?>) Objects.requireNonNull(list)) {
            String text = switch (word.toString()) {
                case "6379", "8080" -> Integer.toString(port);
                case "*" -> "127.0.0.1";
                default -> here(word.toString());
            };
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                text = text.replace("$(" + variable.getKey() + ")", variable.getValue());
            }
            words.add(text);
        }
        return words;
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> map(@Nullable Object value) {
        return (Map<String, Object>) Objects.requireNonNull(value);
    }

    /** Whether a probe of this name succeeds. */
    boolean passes(String probe) {
        try {
            Map<String, Object> request = map(map(container.get(probe)).get("httpGet"));
            URI uri = URI.create("http://127.0.0.1:" + adminPort + request.get("path"));
            return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Ends the pod as Kubernetes does: first its hook, then SIGTERM. Returns what the hook said. */
    String stop() throws Exception {
        Map<String, Object> hook =
                map(map(map(container.get("lifecycle")).get("preStop")).get("exec"));
        String said = Commands.run(variables, words(hook.get("command")));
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

    String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
