package dev.torc.console;

import static dev.torc.console.RunningConsole.basic;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.Route.Effect;
import dev.torc.console.users.Right;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Walks the console's own table of routes, so a new route is covered as soon as it exists. */
@SuppressWarnings("NullAway.Init")
class AllRoutesTest {
    /** For each route with a body, one that reads or changes as much as it can. */
    private static final Map<String, String> BODIES = Map.of(
            "POST /v1/session", "{\"user\": \"ann\", \"password\": \"secret\"}",
            "POST /v1/actions", "{\"action\": \"backup\"}",
            "PUT /v1/keys", "{\"value\": \"changed\"}",
            "POST /v1/invalidate", "{\"tags\": [\"t\"]}",
            "POST /v1/command", "{\"command\": [\"GETDEL\", \"k\"]}",
            "POST /v1/shield", "{\"pattern\": \"k*\"}",
            "POST /v1/sql", "{}");

    private Path directory;
    private RunningConsole console;
    private List<Route> routes;

    @BeforeEach
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        console = new RunningConsole(directory, false);
        routes = console.handler.routes();
        console.ask("CONFIG", "SET", "slowlog-log-slower-than", "0");
        console.ask("SET", "k", "confidential", "TAGS", "1", "t");
        console.setUser("admin", "~* +@all");
        console.setUser("ann", "~* +@all");
        console.ask("ACL", "SETUSER", "default", "off");
        console.askAs("admin");
    }

    @AfterEach
    void nothingHasChanged() throws IOException {
        try (RunningConsole running = console) {
            assertThat(running.ask("GET", "k")).isEqualTo("confidential");
            assertThat(directory.resolve("backups")).doesNotExist();
        }
    }

    private static byte[] body(Route route) {
        return route.bodyMax() == 0
                ? new byte[0]
                : Objects.requireNonNull(BODIES.get(route.toString()), "add a body for " + route)
                        .getBytes(UTF_8);
    }

    private RemoteExchange send(Route route, byte[] body, String... headers) throws IOException {
        RemoteExchange exchange = new RemoteExchange(route.method(), "/v1/" + route.name() + "/k", headers).with(body);
        console.handler.handle(exchange);
        return exchange;
    }

    private int status(Route route, String login) throws IOException {
        return send(route, body(route), "Authorization", login).getResponseCode();
    }

    @Test
    void withoutALoginNoRouteAnswersOrReadsMuch() throws IOException {
        for (Route route : routes) {
            assertThat(send(route, "{}".getBytes(UTF_8)).getResponseCode())
                    .as("%s", route)
                    .isEqualTo(401);
            RemoteExchange large = send(route, new byte[1 << 20], "Authorization", "Bearer unknown");
            assertThat(large.getResponseCode()).as("%s", route).isIn(401, 413);
            assertThat(large.bytesRead()).as("%s", route).isLessThan(10_000);
        }
    }

    @Test
    void everyBodyHasABound() throws IOException {
        byte[] tooLong = new byte[33 << 20];
        for (Route route : routes) {
            if (route.bodyMax() > 0) {
                RemoteExchange large = send(route, tooLong, "Authorization", basic("ann", "secret"));
                assertThat(large.getResponseCode()).as("%s", route).isEqualTo(413);
                assertThat(large.bytesRead()).as("%s", route).isLessThanOrEqualTo(route.bodyMax() + 1);
            }
        }
    }

    @Test
    void noRouteServesAUserWhoWasTurnedOffAMomentAgo() throws Exception {
        for (Route route : routes) {
            console.ask("ACL", "SETUSER", "ann", "on");
            String token = console.bearer("ann", "secret");
            console.ask("ACL", "SETUSER", "ann", "off");
            assertThat(status(route, token)).as("%s", route).isEqualTo(401);
        }
    }

    @Test
    void noRouteLendsTheConsolesOwnRights() throws Exception {
        RunningConsole.map(console.as(basic("admin", "secret"), "GET", "/v1/cluster", ""));
        for (String rules : List.of("", "max-requests=1")) {
            console.setUser("ann", rules);
            String token = console.bearer("ann", "secret");
            for (Route route : routes) {
                if (!route.name().equals("session") && !route.name().equals("sql")) {
                    assertThat(status(route, token)).as("%s", route).isIn(403, 429);
                }
            }
        }
    }

    @Test
    void eachRightIsAskedForAtEachRequest() throws Exception {
        String token = console.bearer("ann", "secret");
        List<Right> asked = new ArrayList<>();
        for (Route route : routes) {
            for (Right right : route.rights()) {
                String command = right.probe().split(" ", 2)[0].toLowerCase(Locale.ROOT);
                console.ask("ACL", "SETUSER", "ann", "+@all", "-" + command);
                assertThat(status(route, token)).as("%s", route).isEqualTo(403);
                asked.add(right);
            }
        }
        assertThat(asked).contains(Right.WATCH, Right.INSPECT, Right.OPERATE);
    }

    @Test
    void aLoginThatOnlyLooksChangesNothingByAnyRoute() throws Exception {
        String login = "{\"user\": \"ann\", \"password\": \"secret\", \"readOnly\": true}";
        for (Route route : routes) {
            // A new token each time, because logging in again ends the previous one.
            String token = "Bearer "
                    + RunningConsole.map(console.json("POST", "/v1/session", login))
                            .get("token");
            boolean looks = route.effect() == Effect.LOOKS || route.effect() == Effect.LOGS_IN;
            assertThat(status(route, token) == 403).as("%s is refused", route).isEqualTo(!looks);
        }
    }
}
