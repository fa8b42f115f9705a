package dev.torc.server.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.torc.commands.call.ServerState;
import dev.torc.transport.HttpPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The admin port's HTTP server, each request on a virtual thread.
 *
 * <pre>
 * GET /metrics        200, Prometheus' text format 0.0.4
 * GET /health/live    200 as long as the process answers
 * GET /health/ready   200 while clients are served, 503 otherwise
 * GET /health/warm    of a server: 200 while it is ready and warm, 503 otherwise
 * </pre>
 *
 * <p>Other paths can belong to pages of the program around, see {@link #serveOthers}.
 */
public final class AdminServer implements AutoCloseable {
    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final String TEXT_TYPE = "text/plain; charset=utf-8";
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int UNAVAILABLE = 503;

    private final HttpServer http;
    private final ExecutorService threads;
    private final Logger log;
    private volatile @Nullable HttpHandler pages;

    /**
     * Binds and serves.
     *
     * @param bind an address or a host name
     * @param port 0 for a free one
     * @param ready whether clients are served
     * @throws IOException if the address cannot be bound; the message names it
     */
    public AdminServer(String bind, int port, ServerState server, BooleanSupplier ready, Logger log)
            throws IOException {
        this(bind, port, metricsOf(server), ready, log);
    }

    /**
     * Serves another program's metrics.
     *
     * @param metricsText returns Prometheus' text format
     */
    public AdminServer(String bind, int port, Supplier<String> metricsText, BooleanSupplier ready, Logger log)
            throws IOException {
        this(bind, port, metricsText, _ -> true, ready, log);
    }

    /** Serves metrics only to some requests, and asks the others for a password. */
    public AdminServer(
            String bind,
            int port,
            Supplier<String> metricsText,
            Predicate<HttpExchange> mayReadMetrics,
            BooleanSupplier ready,
            Logger log)
            throws IOException {
        this.log = log;
        try {
            http = HttpPorts.bind(bind, port);
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    "cannot listen on admin-bind " + bind + ", admin-port " + port + ": " + e.getMessage(), e);
        }
        threads = Executors.newVirtualThreadPerTaskExecutor();
        http.setExecutor(threads);
        serve("/metrics", exchange -> {
            if (mayReadMetrics.test(exchange)) {
                answer(exchange, OK, METRICS_TYPE, metricsText.get());
            } else {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"torc\"");
                answer(exchange, UNAUTHORIZED, TEXT_TYPE, "metrics need a password\n");
            }
        });
        serve("/health/live", exchange -> answer(exchange, OK, TEXT_TYPE, "live\n"));
        serveHealth("ready", ready);
        serve("/", exchange -> answer(exchange, NOT_FOUND, TEXT_TYPE, "see /metrics, /health/live, /health/ready\n"));
        http.start();
    }

    private static Supplier<String> metricsOf(ServerState server) {
        Metrics metrics = new Metrics(server);
        return () -> metrics.text(server.wallMs());
    }

    /** Answers {@code /health/NAME} with 200 while a condition holds, and with 503 otherwise. */
    public void serveHealth(String name, BooleanSupplier condition) {
        serve("/health/" + name, exchange -> {
            boolean holds = condition.getAsBoolean();
            answer(exchange, holds ? OK : UNAVAILABLE, TEXT_TYPE, (holds ? "" : "not ") + name + "\n");
        });
    }

    /** Has a handler answer all other paths. An {@link AutoCloseable} one is closed with this server. */
    public void serveOthers(HttpHandler pages) {
        this.pages = pages;
        http.removeContext("/");
        http.createContext("/", pages);
    }

    /** Returns the port in use. */
    public int port() {
        return http.getAddress().getPort();
    }

    private void serve(String path, HttpHandler page) {
        http.createContext(path, exchange -> {
            try (exchange) {
                String asked = exchange.getRequestURI().getPath();
                if (!asked.equals(path) && !path.equals("/")) {
                    answer(exchange, NOT_FOUND, TEXT_TYPE, "no such page\n");
                } else if (!allows(exchange.getRequestMethod(), path)) {
                    answer(exchange, METHOD_NOT_ALLOWED, TEXT_TYPE, "only GET\n");
                } else {
                    page.handle(exchange);
                }
            } catch (RuntimeException e) {
                log.warn("admin request {} failed", exchange.getRequestURI(), e);
                throw e;
            }
        });
    }

    /** HAProxy's health checks use OPTIONS by default. */
    private static boolean allows(String method, String path) {
        return method.equals("GET") || method.equals("HEAD") || method.equals("OPTIONS") && path.startsWith("/health/");
    }

    private static void answer(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, head ? -1 : body.length);
        if (!head) {
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body);
            }
        }
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        if (pages instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                log.warn("the admin port's pages were not closed", e);
            }
        }
    }
}
