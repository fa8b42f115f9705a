package dev.torc.console;

import static dev.torc.console.Route.Effect.AS_ITS_COMMAND;
import static dev.torc.console.Route.Effect.CHANGES;
import static dev.torc.console.Route.Effect.CHANGES_UNLESS_PREVIEW;
import static dev.torc.console.Route.Effect.LOGS_IN;
import static dev.torc.console.Route.Effect.LOOKS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.torc.console.actions.ActionsApi;
import dev.torc.console.actions.ClusterControl;
import dev.torc.console.actions.Managers;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Guard;
import dev.torc.console.http.HeapBudget;
import dev.torc.console.http.PageFiles;
import dev.torc.console.http.Problem;
import dev.torc.console.keys.KeysApi;
import dev.torc.console.keys.PrefixesApi;
import dev.torc.console.live.CompressionApi;
import dev.torc.console.live.LiveApi;
import dev.torc.console.live.MemoryApi;
import dev.torc.console.live.Watcher;
import dev.torc.console.shell.ShellApi;
import dev.torc.console.shield.ShieldApi;
import dev.torc.console.sql.SqlApi;
import dev.torc.console.users.Commands;
import dev.torc.console.users.Logins;
import dev.torc.console.users.Right;
import dev.torc.console.users.RightsProbe;
import dev.torc.console.users.Trusted;
import dev.torc.console.users.User;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.RefusedException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the page and the API to any HTTP server of the JDK. Requests may come on any number of threads. */
public final class Console implements HttpHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final long CLEAN_S = 10;

    /** Longest body with a value. Larger values are for clients of Redis's protocol. */
    private static final int VALUE_BODY = 32 << 20;

    /** Longest body with a query, or with tags. */
    private static final int TEXT_BODY = 256 << 10;

    /**
     * What the console is for.
     *
     * @param cluster a server, a proxy or a cluster, with the console's own login. Users log in with their own names
     * @param names by which browsers reach the console, besides addresses and localhost
     * @param isReadOnly whether nobody may change anything
     * @param trusted says at each request who needs no password where the servers have none
     * @param environment shown on all pages; "production" gets a warning colour. Empty for none
     * @param managers connects to a cluster's managers
     * @param backups where new backups get a folder: a folder of this machine, or s3://BUCKET/FOLDER
     * @param login the login options for printed commands. They name files, and hold no secret
     * @param ownLogin reads the console's login again after the servers have refused it
     */
    public record Options(
            Cluster cluster,
            Set<String> names,
            boolean isReadOnly,
            Supplier<Trusted> trusted,
            String environment,
            ClusterControl.Opener managers,
            String backups,
            List<String> login,
            Logins.Source ownLogin) {
        /** For a console that was started without login options. */
        public Options(
                Cluster cluster,
                Set<String> names,
                boolean isReadOnly,
                Supplier<Trusted> trusted,
                String environment,
                ClusterControl.Opener managers,
                String backups) {
            this(cluster, names, isReadOnly, trusted, environment, managers, backups, List.of(), cluster::access);
        }
    }

    private final Options options;
    private final Guard guard;
    private final Logins logins;
    private final Watcher watcher;
    private final Managers managers;
    private final SqlApi sql;
    private final Gate gate;
    private final AtomicLong heldBytes = new AtomicLong();
    private final ScheduledExecutorService cleaner = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("console-cleaner").factory());

    public Console(Options options) {
        this.options = options;
        this.guard = new Guard(options.names);
        this.logins = new Logins(options.cluster, options.ownLogin, options.isReadOnly, options.trusted);
        this.watcher = new Watcher(options.cluster.nodes(), logins);
        ShellApi shell = new ShellApi(watcher);
        this.managers = new Managers(watcher, options.managers);
        this.sql = new SqlApi();
        LiveApi live = new LiveApi(watcher, managers::knowledge);
        ActionsApi actions = new ActionsApi(managers, options.backups, options.login);
        this.gate = new Gate(
                logins,
                List.of(
                        Route.get("session", this::session),
                        Route.of("POST", "session", LOGS_IN, Gate.SMALL_BODY, this::logIn),
                        Route.get("cluster", live::cluster, Right.WATCH),
                        Route.get("history", live::history, Right.WATCH),
                        Route.get("compression", new CompressionApi(watcher)::serve, Right.WATCH),
                        Route.get("memory", new MemoryApi(watcher)::serve, Right.WATCH),
                        Route.get(
                                "shield",
                                (exchange, user) -> ShieldApi.list(exchange, user, options.login),
                                Right.SHIELD),
                        Route.of("POST", "shield", CHANGES, Gate.SMALL_BODY, ShieldApi::add),
                        Route.of("DELETE", "shield", CHANGES, 0, ShieldApi::remove),
                        Route.get("activity", live::activity, Right.INSPECT),
                        Route.of("POST", "actions", CHANGES, Gate.SMALL_BODY, actions::serve, Right.OPERATE),
                        Route.get("keys", KeysApi::get),
                        Route.of("PUT", "keys", CHANGES, VALUE_BODY, KeysApi::put),
                        Route.of("DELETE", "keys", CHANGES, 0, KeysApi::delete),
                        Route.get("prefixes", new PrefixesApi(watcher)::serve),
                        Route.of("POST", "invalidate", CHANGES_UNLESS_PREVIEW, TEXT_BODY, KeysApi::invalidate),
                        Route.get("commands", shell::commands),
                        Route.of("POST", "command", AS_ITS_COMMAND, VALUE_BODY, shell::run),
                        Route.of("POST", "sql", LOOKS, TEXT_BODY, sql::serve)));
        cleaner.scheduleWithFixedDelay(this::clean, CLEAN_S, CLEAN_S, TimeUnit.SECONDS);
    }

    /** Records the nodes from now on, so that the first page shows the past too. Otherwise that page begins it. */
    public void watchFromNow() {
        watcher.stayAwake();
        cleaner.execute(this::tryWithoutLogin);
    }

    private void tryWithoutLogin() {
        try (HeapBudget allowance = new HeapBudget(heldBytes)) {
            logins.offerNobodyToWatch(allowance);
        } catch (IOException e) { // the nodes may start later than the console
            cleaner.schedule(this::tryWithoutLogin, CLEAN_S, TimeUnit.SECONDS);
        }
    }

    List<Route> routes() {
        return gate.routes();
    }

    private void clean() {
        try {
            logins.clean();
            managers.rest();
            sql.closeIdle();
        } catch (RuntimeException e) {
            LOG.warn("the console's idle connections were not closed", e);
        }
    }

    @Override
    public void handle(HttpExchange http) throws IOException {
        try (http;
                HeapBudget allowance = new HeapBudget(heldBytes)) {
            http.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            http.getResponseHeaders().set("Referrer-Policy", "no-referrer");
            Exchange exchange = null;
            try {
                exchange = new Exchange(http, allowance);
                guard.check(exchange);
                serve(exchange);
            } catch (Problem e) {
                refuse(http, exchange, e);
            } catch (IOException e) { // a node does not answer, or the browser went away
                refuse(http, exchange, new Problem(status(e), String.valueOf(e.getMessage())));
            } catch (RuntimeException e) {
                LOG.warn("the console's request {} {} failed", http.getRequestMethod(), http.getRequestURI(), e);
                refuse(http, exchange, new Problem(Problem.FAILED, "internal error: see the console's log"));
            }
        }
    }

    private static int status(IOException e) {
        int status = e instanceof RefusedException refused
                ? Commands.problem(refused.error()).status()
                : 0;
        return status == Problem.UNAUTHORIZED || status == Problem.TOO_MANY ? status : Problem.BAD_GATEWAY;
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
            PageFiles.send(exchange, exchange.length() > 2 ? "no/such/page" : path);
            return;
        }
        gate.serve(exchange);
    }

    /**
     * Says who is logged in, and which buttons the page should show. {@code ?commands} adds the commands that the user
     * may run, {@code ?commands=KEY} those for one key.
     */
    private void session(Exchange exchange, User user) throws IOException {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("user", user.name());
        data.put("readOnly", user.isReadOnly());
        logins.offerToWatch(user);
        boolean isWatching = logins.watching() != null;
        data.put("watch", isWatching && user.may(Right.WATCH));
        data.put("inspect", isWatching && user.may(Right.INSPECT));
        data.put("operate", !user.isReadOnly() && user.may(Right.OPERATE));
        byte[] key = exchange.bytesOf("commands");
        if (key != null) {
            data.put("commands", RightsProbe.allowed(user, key.length == 0 ? null : key));
        }
        if (key != null && key.length == 0) {
            data.put("sql", user.commands().findsNodesAlone());
            data.put("shield", user.may(Right.SHIELD));
        }
        data.put("environment", options.environment);
        data.put(
                "nodes",
                options.cluster.address().hosts().stream().map(String::valueOf).toList());
        exchange.reply(200, data);
    }

    private void logIn(Exchange exchange, User user) throws IOException {
        exchange.reply(200, Map.of("token", logins.begin(exchange, user)));
    }

    @Override
    public void close() {
        cleaner.shutdownNow();
        watcher.close();
        managers.close();
        sql.close();
        logins.close();
    }
}
