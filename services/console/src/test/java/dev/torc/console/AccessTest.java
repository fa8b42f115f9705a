package dev.torc.console;

import static dev.torc.console.RunningConsole.basic;
import static dev.torc.console.RunningConsole.map;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may do what, and which requests are refused. */
class AccessTest {
    @Test
    void usersHaveTheirRightsAtTheServer(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, false)) {
            console.ask(
                    "ACL", "SETUSER", "ann", "on", ">secret", "~user:*", "+get", "+type", "+pttl", "+strlen", "+set");
            console.ask("SET", "user:1", "x");
            console.ask("SET", "other", "x");
            String ann = basic("ann", "secret");
            assertThat(console.send("GET", "/v1/keys/user:1", "", "Authorization", ann)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(console.send("GET", "/v1/keys/other", "", "Authorization", ann)
                            .statusCode())
                    .isEqualTo(403);
            assertThat(console.send("DELETE", "/v1/keys/user:1", "", "Authorization", ann)
                            .statusCode())
                    .isEqualTo(403);
            assertThat(console.send("GET", "/v1/keys/user:1", "", "Authorization", basic("ann", "wrong"))
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void withoutAPasswordNobodySeesAServerThatWantsOne(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, false)) {
            console.ask("CONFIG", "SET", "requirepass", "secret");
            HttpResponse<String> refused = console.send("GET", "/v1/keys", "");
            assertThat(refused.statusCode()).as(refused.body()).isEqualTo(401);
            HttpResponse<String> login = console.json(
                    "POST", "/v1/session", "{\"user\": \"\", \"password\": \"secret\", \"readOnly\": true}");
            String cookie = login.headers().firstValue("Set-Cookie").orElse("");
            assertThat(cookie).contains("HttpOnly").contains("SameSite=Strict");
            String sent = cookie.split(";", 2)[0];
            assertThat(console.send("GET", "/v1/keys", "", "Cookie", sent).statusCode())
                    .isEqualTo(200);
            assertThat(console.send("PUT", "/v1/keys/k", "x", "Cookie", sent).statusCode())
                    .as("this session is read-only")
                    .isEqualTo(403);
            String bearer = "Bearer " + map(login).get("token");
            assertThat(console.send("DELETE", "/v1/session", "", "Authorization", bearer)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(console.send("GET", "/v1/keys", "", "Cookie", sent).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void aReadOnlyConsoleChangesNothing(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, true)) {
            console.ask("SET", "k", "v");
            assertThat(console.get("/v1/keys/k").get("value")).isEqualTo("v");
            assertThat(console.send("PUT", "/v1/keys/k", "x").statusCode()).isEqualTo(403);
            assertThat(console.send("DELETE", "/v1/keys/k", "").statusCode()).isEqualTo(403);
            assertThat(console.json("POST", "/v1/invalidate", "{\"prefix\": \"k\"}")
                            .statusCode())
                    .isEqualTo(403);
            for (String command : List.of(
                    "\"SET\", \"k\", \"x\"",
                    "\"FLUSHALL\"",
                    "\"CONFIG\", \"SET\", \"hz\", \"20\"",
                    "\"EVAL\", \"return redis.call('del', 'k')\", \"0\"",
                    "\"SCRIPT\", \"FLUSH\"",
                    "\"CLUSTER\", \"RESET\"",
                    "\"LATENCY\", \"RESET\"",
                    "\"MEMORY\", \"PURGE\"",
                    "\"PUBLISH\", \"c\", \"m\"",
                    "\"TORC\", \"SPREAD\", \"k\"")) {
                HttpResponse<String> response = console.json("POST", "/v1/command", "{\"command\": [" + command + "]}");
                assertThat(response.statusCode()).as(command).isEqualTo(403);
            }
            assertThat(console.json("POST", "/v1/command", "{\"command\": [\"INFO\"]}")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(console.ask("GET", "k")).isEqualTo("v");
        }
    }

    @Test
    void requestsFromOtherSitesAreRefused(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, false)) {
            assertThat(console.send("PUT", "/v1/keys/k", "x", "Origin", "http://other.example")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(console.send("GET", "/v1/keys", "", "Sec-Fetch-Site", "cross-site")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(console.send("POST", "/v1/command", "{}", "Content-Type", "text/plain")
                            .statusCode())
                    .isEqualTo(415);
            assertThat(statusOf(console.port(), "GET /v1/keys HTTP/1.1\r\nHost: other.example\r\n\r\n"))
                    .contains(" 403 ");
            assertThat(statusOf(console.port(), "GET /v1/keys HTTP/1.1\r\nHost: localhost:1\r\n\r\n"))
                    .contains(" 200 ");
            assertThat(console.ask("EXISTS", "k")).isEqualTo("0");
        }
    }

    private static String statusOf(int port, String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] line = socket.getInputStream().readNBytes(20);
            return new String(line, StandardCharsets.US_ASCII);
        }
    }

    @Test
    void aGetChangesNothing(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, false)) {
            console.ask("SET", "k", "v");
            for (String path : List.of("/v1/command?command=flushall", "/v1/invalidate?prefix=k", "/v1/session/end")) {
                console.send("GET", path, "");
            }
            assertThat(console.ask("GET", "k")).isEqualTo("v");
            assertThat(console.send("GET", "/v1/command", "").statusCode()).isEqualTo(405);
            assertThat(console.send("GET", "/v1/invalidate", "").statusCode()).isEqualTo(405);
        }
    }

    /** Otherwise an open port for metrics would give away the data of a server that trusts its own machine. */
    @Test
    void otherMachinesNeedAServerWithAPassword(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, false)) {
            assertThat(status(console, "/v1/keys")).isEqualTo(403);
            assertThat(status(console, "/v1/keys", "Authorization", basic("default", "anything")))
                    .isEqualTo(403);
        }
        try (RunningConsole console = new RunningConsole(directory.resolve("other"), false)) {
            console.ask("CONFIG", "SET", "requirepass", "secret");
            assertThat(status(console, "/v1/keys")).isEqualTo(401);
            assertThat(status(console, "/v1/keys", "Authorization", basic("default", "secret")))
                    .isEqualTo(200);
        }
    }

    /** An admin port has no --host that would tell of a proxy. */
    @Test
    void aRequestWithSignsOfAProxyIsNotFromThisMachine(@TempDir Path directory) throws Exception {
        try (RunningConsole console = new RunningConsole(directory, false)) {
            for (String header : List.of("X-Forwarded-For", "Forwarded", "X-Real-IP")) {
                assertThat(console.send("GET", "/v1/keys", "", header, "127.0.0.1")
                                .statusCode())
                        .isEqualTo(403);
            }
            assertThat(statusOf(console.port(), "GET /v1/keys HTTP/1.0\r\nHost: 127.0.0.1:1\r\n\r\n"))
                    .contains(" 403 ");
        }
    }

    private static int status(RunningConsole console, String path, String... headers) throws IOException {
        RemoteExchange exchange = new RemoteExchange("GET", path, headers);
        console.handler.handle(exchange);
        return exchange.getResponseCode();
    }
}
