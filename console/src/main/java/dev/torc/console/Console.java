package dev.torc.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.torc.console.actions.ActionsApi;
import dev.torc.console.actions.ClusterControl;
import dev.torc.console.actions.Managers;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Guard;
import dev.torc.console.http.PageFiles;
import dev.torc.console.http.Problem;
import dev.torc.console.keys.KeysApi;
import dev.torc.console.live.LiveApi;
import dev.torc.console.live.Watcher;
import dev.torc.console.shell.ShellApi;
import dev.torc.console.sql.SqlApi;
import dev.torc.console.users.Logins;
import dev.torc.console.users.User;
import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.RefusedException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the page and the API to any HTTP server of the JDK. Requests may come on any number of threads. */
public final class Console implements HttpHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final long CLEAN_S = 10;

    /**
     * What the console is for.
     *
     * @param nodes addresses of a server, of a proxy, or of any nodes of a cluster, {@code HOST:PORT}
     * @param access how the console itself reaches them. Users log in with their own names
     * @param names by which browsers reach the console, besides addresses and localhost
     * @param isReadOnly whether nobody may change anything
     * @param trustsNetwork whether other machines need no password where the servers have none
     * @param environment shown on all pages; "production" gets a warning colour. Empty for none
     * @param managers connects to a cluster's managers
     * @param backups where new backups get a folder: a folder of this machine, or s3://BUCKET/FOLDER
     */
    public record Options(
            List<String> nodes,
            NodeAccess access,
            Set<String> names,
            boolean isReadOnly,
            boolean trustsNetwork,
            String environment,
            ClusterControl.Opener managers,
            String backups) {}

    private interface Route {
        void serve(Exchange exchange, User user) throws IOException;
    }

    private final Options options;
    private final Guard guard;
    private final PageFiles files = new PageFiles();
    private final Logins logins;
    private final Watcher watcher;
    private final Managers managers;
    private final SqlApi sql;
    private final Map<String, Route> routes = new LinkedHashMap<>();
    private final ScheduledExecutorService cleaner = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("console-cleaner").factory());

    /** @throws IllegalArgumentException if an address of a node is not {@code HOST:PORT} */
    public Console(Options options) {
        this.options = options;
        this.guard = new Guard(options.names);
        this.logins = new Logins(options.nodes, options.access, options.isReadOnly, options.trustsNetwork);
        ShellApi shell = new ShellApi();
        this.watcher = new Watcher(
                options.nodes.stream()
                        .map(node ->
                                AskedOwners.at(options.access, node).primaries().getFirst())
                        .toList(),
                logins);
        this.managers = new Managers(watcher, options.managers);
        this.sql = new SqlApi(options.nodes);
        LiveApi live = new LiveApi(watcher, managers::knowledge);
        routes.put("cluster", live::cluster);
        routes.put("activity", live::activity);
        routes.put("actions", new ActionsApi(managers, options.backups)::serve);
        routes.put("keys", KeysApi::keys);
        routes.put("prefixes", KeysApi::prefixes);
        routes.put("invalidate", KeysApi::invalidate);
        routes.put("commands", shell::commands);
        routes.put("command", shell::run);
        routes.put("sql", sql::serve);
        cleaner.scheduleWithFixedDelay(this::clean, CLEAN_S, CLEAN_S, TimeUnit.SECONDS);
    }

    private void clean() {
        try {
            logins.clean();
            managers.rest();
            sql.closeIdle();
        } catch (IOException | RuntimeException e) {
            LOG.warn("the console's idle connections were not closed", e);
        }
    }

    @Override
    public void handle(HttpExchange http) throws IOException {
        try (http) {
            http.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            http.getResponseHeaders().set("Referrer-Policy", "no-referrer");
            Exchange exchange = null;
            try {
                exchange = new Exchange(http);
                guard.check(exchange);
                serve(exchange);
            } catch (Problem e) {
                refuse(http, exchange, e);
            } catch (IOException e) { // a node does not answer, or the browser went away
                refuse(http, exchange, new Problem(status(e), String.valueOf(e.getMessage())));
            } catch (RuntimeException e) {
                LOG.warn("the console's request {} {} failed", http.getRequestMethod(), http.getRequestURI(), e);
                refuse(http, exchange, new Problem(Problem.FAILED, "the console has a fault: see its log"));
            }
        }
    }

    private static int status(IOException e) {
        boolean isPassword =
                e instanceof RefusedException && String.valueOf(e.getMessage()).contains("WRONGPASS");
        return isPassword ? Problem.UNAUTHORIZED : Problem.BAD_GATEWAY;
    }

    private static void refuse(HttpExchange http, @Nullable Exchange exchange, Problem problem) throws IOException {
        if (http.getResponseCode() != -1) {
            return; // the reply had begun
        }
        if (problem.status() == Problem.UNAUTHORIZED) {
            http.getResponseHeaders().set("WWW-Authenticate", "Bearer realm=\"torc\"");
        }
        if (exchange == null) {
            http.sendResponseHeaders(problem.status(), -1);
        } else {
            exchange.reply(problem.status(), Map.of("error", problem.text()));
        }
    }

    private void serve(Exchange exchange) throws IOException {
        if (!exchange.part(0).equals("v1")) {
            String path = exchange.part(0) + (exchange.length() > 1 ? "/" + exchange.part(1) : "");
            files.send(exchange, exchange.length() > 2 ? "no/such/page" : path);
            return;
        }
        String name = exchange.part(1);
        if (name.equals("session")) {
            session(exchange);
            return;
        }
        Route route = routes.get(name);
        if (route == null) {
            throw new Problem(
                    Problem.NOT_FOUND,
                    "there is no /v1/" + name + " (expected: session, " + String.join(", ", routes.keySet()) + ")");
        }
        route.serve(exchange, logins.of(exchange));
    }

    /** GET says who is logged in, POST logs in, DELETE logs out. */
    private void session(Exchange exchange) throws IOException {
        switch (exchange.method()) {
            case "GET" -> {
                User user = logins.of(exchange);
                Map<String, Object> data = new LinkedHashMap<>();
                data.put("user", user.name());
                data.put("readOnly", user.isReadOnly());
                for (User.Right right : User.Right.values()) {
                    data.put(right.name().toLowerCase(Locale.ROOT), user.may(right));
                }
                data.put("environment", options.environment);
                data.put("nodes", options.nodes);
                exchange.reply(200, data);
            }
            case "POST" -> {
                Map<String, @Nullable Object> request = exchange.json();
                Object user = request.get("user");
                Object password = request.get("password");
                String token = logins.begin(
                        exchange,
                        user == null ? null : user.toString(),
                        password == null ? null : password.toString(),
                        Boolean.TRUE.equals(request.get("readOnly")));
                exchange.reply(200, Map.of("token", token));
            }
            case "DELETE" -> {
                logins.end(exchange);
                exchange.reply(200, Map.of("ended", true));
            }
            default -> throw new Problem(Problem.METHOD_NOT_ALLOWED, "expected: GET, POST or DELETE");
        }
    }

    @Override
    public void close() {
        cleaner.shutdownNow();
        watcher.close();
        managers.close();
        sql.close();
        try {
            logins.close();
        } catch (IOException e) {
            LOG.debug("a connection was not closed", e);
        }
    }
}
