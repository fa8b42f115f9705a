package dev.torc.app.kubernetes;

import dev.torc.server.admin.AdminServer;
import dev.torc.terminal.Problem;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc kubernetes update}: the chart's updater, which runs a {@link Rollout} for each StatefulSet. */
@Command(
        name = "update",
        description = "Replace outdated pods of StatefulSets, each only while all other pods of its set are available.",
        footer = {"", "It runs until it is stopped. It is ready once it has seen all pods up to date and available."})
final class UpdateCommand extends TerminalCommand {
    private static final Logger LOG = LoggerFactory.getLogger(UpdateCommand.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Parameters(paramLabel = "STATEFULSET", arity = "1..*", description = "StatefulSets, in update order")
    private List<String> sets = List.of();

    @Option(names = "--server", required = true, paramLabel = "URL", description = "the API server, https://HOST")
    private URI server = URI.create("");

    @Option(names = "--namespace", required = true, paramLabel = "NAME", description = "the StatefulSets' namespace")
    private String namespace = "";

    @Option(
            names = "--account",
            required = true,
            paramLabel = "DIR",
            description = "directory with the service account token and the API server's ca.crt")
    private Path account = Path.of("");

    @Option(names = "--admin-port", required = true, paramLabel = "N", description = "for /health/ready")
    private int port;

    @Option(
            names = "--admin-bind",
            paramLabel = "ADDRESS",
            description = "address for the admin port (default: ${DEFAULT-VALUE})")
    private String bind = "127.0.0.1";

    @Option(names = "--then-delete", paramLabel = "NAME", description = "a ConfigMap to delete after the update")
    private @Nullable String configMap;

    private volatile boolean hasFinished;
    private String lastSaid = "";

    @Override
    protected int work() throws IOException, InterruptedException {
        ApiServer.requireHttps("--server", server);
        try (var _ = new AdminServer(bind, port, () -> "", () -> hasFinished, LOG)) {
            while (true) {
                // A new client reads the API server's authority again, which may have changed.
                try (ApiServer api = new ApiServer(account)) {
                    follow(api);
                } catch (IOException e) {
                    say("Trying again: " + Problem.of(e));
                    Thread.sleep(PAUSE);
                }
            }
        }
    }

    private void follow(ApiServer api) throws IOException, InterruptedException {
        while (true) {
            say(step(api));
            Thread.sleep(PAUSE);
        }
    }

    private String step(ApiServer api) throws IOException, InterruptedException {
        for (String set : sets) {
            String unfinished = new Rollout(api, server, namespace, set).step();
            if (unfinished != null) {
                return unfinished;
            }
        }
        if (configMap != null && !hasFinished) {
            URI object = server.resolve("/api/v1/namespaces/" + namespace + "/configmaps/" + configMap);
            if (api.find(object) != null) {
                api.send("DELETE", object, Map.of());
            }
        }
        hasFinished = true;
        return "All pods are up to date.";
    }

    private void say(String line) {
        if (!line.equals(lastSaid)) {
            terminal.println(line);
            lastSaid = line;
        }
    }
}
