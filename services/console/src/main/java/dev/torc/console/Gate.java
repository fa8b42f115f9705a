package dev.torc.console;

import dev.torc.console.Route.Effect;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Logins;
import dev.torc.console.users.Right;
import dev.torc.console.users.User;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The only way to the API's handlers. For each request it
 *
 * <ol>
 *   <li>has the servers check the login,
 *   <li>asks them for the route's rights,
 *   <li>refuses a change to a login that only looks,
 *   <li>reads the body, up to the route's bound.
 * </ol>
 *
 * <p>Only a route with a small body has it read first. So nobody can get a yes, and then wait before they say what for.
 */
final class Gate {
    /** Longest body that is read before the login is checked. */
    static final int SMALL_BODY = 8 << 10;

    private final Logins logins;
    private final List<Route> routes;

    Gate(Logins logins, List<Route> routes) {
        this.logins = logins;
        this.routes = List.copyOf(routes);
    }

    List<Route> routes() {
        return routes;
    }

    void serve(Exchange exchange) throws IOException {
        if (exchange.part(1).equals("session") && exchange.method().equals("DELETE")) {
            logins.end(exchange); // needs no server: whoever has a token may end it
            exchange.reply(200, Map.of("ended", true));
            return;
        }
        Route route = find(exchange);
        boolean isSmall = route.bodyMax() <= SMALL_BODY;
        if (isSmall) {
            exchange.readBody(route.bodyMax());
        }
        User user = route.effect() == Effect.LOGS_IN ? logins.ofBody(exchange) : logins.of(exchange);
        for (Right right : route.rights()) {
            user.require(right);
        }
        if (route.effect() == Effect.CHANGES) {
            user.requireChanges();
        }
        if (!isSmall) {
            exchange.readBody(route.bodyMax());
        }
        if (route.effect() == Effect.CHANGES_UNLESS_PREVIEW && !exchange.isPreview()) {
            user.requireChanges();
        }
        if (!route.rights().isEmpty() || route.effect() == Effect.LOGS_IN) {
            logins.offerToWatch(user);
        }
        route.handler().serve(exchange, user.in(database(exchange)));
    }

    private static int database(Exchange exchange) throws Problem {
        String number = exchange.text("db", "0");
        if (!number.matches("[0-9]{1,9}")) {
            throw Problem.badRequest("db=" + number + " (expected: the number of a database)");
        }
        return Integer.parseInt(number);
    }

    private Route find(Exchange exchange) throws Problem {
        String name = exchange.part(1);
        String method = exchange.method().equals("HEAD") ? "GET" : exchange.method();
        List<Route> named =
                routes.stream().filter(route -> route.name().equals(name)).toList();
        if (named.isEmpty()) {
            String names = routes.stream().map(Route::name).distinct().collect(Collectors.joining(", "));
            throw new Problem(Problem.NOT_FOUND, "there is no /v1/" + name + " (expected: " + names + ")");
        }
        return named.stream()
                .filter(route -> route.method().equals(method))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        Problem.METHOD_NOT_ALLOWED,
                        "expected: " + named.stream().map(Route::method).collect(Collectors.joining(" or "))));
    }
}
