package dev.torc.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.http.JsonReader;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.terminal.Json;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A console in front of one server, and requests to it. */
final class RunningConsole implements AutoCloseable {
    private final LocalServers servers;
    final Node node;
    final Console handler;
    private final ConsoleServer console;
    private final HttpClient http = HttpClient.newHttpClient();
    private NodeAccess asking = LocalServers.ACCESS;

    /** Starts a server of Torc too. */
    RunningConsole(Path directory, boolean isReadOnly) throws IOException {
        this(directory, isReadOnly, new LocalServers(directory), null);
    }

    /** Uses a server that runs already. */
    RunningConsole(Path directory, Node node) throws IOException {
        this(directory, false, new LocalServers(directory), node);
    }

    private RunningConsole(Path directory, boolean isReadOnly, LocalServers servers, @Nullable Node other)
            throws IOException {
        this.servers = servers;
        node = other != null ? other : servers.start();
        handler = new Console(new Console.Options(
                Cluster.at("127.0.0.1:" + node.port()),
                Set.of(),
                isReadOnly,
                () -> Trusted.THIS_MACHINE,
                "test",
                (settings, access) -> {
                    throw new IOException("there are no managers in this test");
                },
                directory.resolve("backups").toString()));
        console = new ConsoleServer("127.0.0.1", 0, handler);
    }

    int port() {
        return console.port();
    }

    /** Sends a request. Headers are names and values by turns. */
    HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }

    HttpResponse<String> json(String method, String path, String body) throws Exception {
        return send(method, path, body, "Content-Type", "application/json");
    }

    /** Sends JSON with the header Authorization. */
    HttpResponse<String> as(String login, String method, String path, String body) throws Exception {
        return send(method, path, body, "Content-Type", "application/json", "Authorization", login);
    }

    /** Returns the header Authorization for a name and a password. */
    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Logs in, and returns the header Authorization with the token. */
    String bearer(String user, String password) throws Exception {
        String request = new Json().put("user", user).put("password", password).toString();
        return "Bearer " + map(json("POST", "/v1/session", request)).get("token");
    }

    /** Gives a user the password "secret" and these rules. */
    void setUser(String name, String rules) throws IOException {
        ask(("ACL SETUSER " + name + " reset on >secret " + rules).strip().split(" ", -1));
    }

    /** Returns the reply of a request that succeeds, with its numbers, strings, lists and maps. */
    Map<?, ?> get(String path) throws Exception {
        return map(send("GET", path, ""));
    }

    static Map<?, ?> map(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return (Map<?, ?>) JsonReader.read(response.body());
    }

    String ask(String... words) throws IOException {
        try (NodeClient client = asking.connect(node)) {
            RespValue reply = client.call(words);
            return reply.isNull() ? "(nil)" : reply.text();
        }
    }

    /** Has {@link #ask} log in as a user of {@link #setUser}. */
    void askAs(String user) {
        asking = new NodeAccess("secret", null, user);
    }

    /** The server's address refuses connections from then on. */
    void stopServer() {
        servers.close();
    }

    @Override
    public void close() {
        http.close();
        console.close();
        servers.close();
    }
}
