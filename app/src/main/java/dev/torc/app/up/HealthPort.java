package dev.torc.app.up;

import com.sun.net.httpserver.HttpExchange;
import dev.torc.server.admin.AdminServer;
import dev.torc.server.admin.Exposition;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A machine's admin port, which combines the health checks and metrics of its processes. */
final class HealthPort implements AutoCloseable {
    /** Several machines may share a host, with nothing free between their ports. */
    private static final int DISTANCE = 10_000;

    private static final int ANSWER_MS = 1_500;

    private final Credentials credentials;
    private final Notices notices;
    private @Nullable AdminServer server;
    private volatile @Nullable Services services;
    private volatile boolean admitsClients;

    /** @throws IOException if the operator has chosen a port that is unavailable */
    HealthPort(UpOptions options, String bind, Credentials credentials, Notices notices) throws IOException {
        this.credentials = credentials;
        this.notices = notices;
        int port = Objects.requireNonNullElse(options.adminPort, options.port + DISTANCE);
        if (port == 0) {
            return;
        }
        try {
            server = new AdminServer(
                    bind,
                    port,
                    this::metrics,
                    this::mayReadMetrics,
                    this::isReady,
                    LoggerFactory.getLogger(HealthPort.class));
            server.serveHealth(
                    "warm", () -> isReady() && fetch(Part.NODE, "/health/warm").isPresent());
            server.serveHealth(
                    "primary",
                    () -> admitsClients && fetch(Part.PROXY, "/health/primary").isPresent());
        } catch (IOException e) {
            if (options.adminPort != null) {
                throw e;
            }
            notices.problem(
                    "health",
                    "Port " + port
                            + " is unavailable, so this machine serves no health checks or metrics. Choose another with --admin-port.");
        }
    }

    void show(Services current) {
        services = current;
    }

    /** Sets whether the machine is between its start and its shutdown. */
    void admitClients(boolean admits) {
        admitsClients = admits;
    }

    private boolean isReady() {
        return admitsClients && fetch(Part.PROXY, "/health/ready").isPresent();
    }

    private boolean mayReadMetrics(HttpExchange request) {
        if (request.getRemoteAddress().getAddress().isLoopbackAddress()) {
            return true;
        }
        String[] login = String.valueOf(request.getRequestHeaders().getFirst("Authorization"))
                .split(" +", 2);
        try {
            return login.length == 2
                    && credentials.opensMetrics(
                            login[0].equalsIgnoreCase("Basic")
                                    ? new String(Base64.getDecoder().decode(login[1]), StandardCharsets.UTF_8)
                                            .replaceFirst("^[^:]*:", "")
                                    : login[1]);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** The processes' metrics have different names, so their texts can be concatenated. */
    private String metrics() {
        Exposition own = new Exposition()
                .gauge("torc_machine_ready", "1 while this machine serves applications", isReady() ? 1 : 0)
                .gauge(
                        "torc_machine_problems",
                        "Problems that torc cluster status lists for this machine",
                        notices.problemCount());
        StringBuilder others = new StringBuilder();
        for (Part part : Part.values()) {
            Services current = services;
            if (part != Part.MANAGER || current != null && current.runs(part)) {
                Optional<String> text =
                        part == Part.MANAGER && current != null ? current.managerMetrics() : fetch(part, "/metrics");
                own.gauge(
                        "torc_process_up",
                        "1 if this process of the machine responds",
                        text.isPresent() ? 1 : 0,
                        "process",
                        part.toString());
                text.ifPresent(others::append);
            }
        }
        return own.text() + others;
    }

    /** Returns a process's page, or nothing unless its status is 200. */
    private Optional<String> fetch(Part part, String path) {
        if (!(services instanceof Services current && current.adminAddress(part) instanceof InetSocketAddress admin)) {
            return Optional.empty();
        }
        try {
            URLConnection page = new URI("http", null, admin.getHostString(), admin.getPort(), path, null, null)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            page.setConnectTimeout(ANSWER_MS);
            page.setReadTimeout(ANSWER_MS);
            try (InputStream body = page.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException | URISyntaxException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
