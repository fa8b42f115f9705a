package dev.torc.app.kubernetes;

import dev.torc.console.http.JsonReader;
import dev.torc.terminal.Json;
import dev.torc.terminal.UsageException;
import dev.torc.text.TextFile;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Kubernetes' API server, as a service account sees it. Objects are maps of parsed JSON. */
final class ApiServer implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Path account;
    private final HttpClient client;

    /** @param account a folder with the account's token, and the API server's ca.crt */
    ApiServer(Path account) throws IOException {
        this.account = account;
        client = HttpClient.newBuilder()
                .sslContext(TlsClient.trusting(account.resolve("ca.crt")))
                .build();
    }

    /** Refuses an address to which the token would travel in the clear. */
    static void requireHttps(String option, URI address) {
        if (!"https".equals(address.getScheme()) || address.getHost() == null) {
            throw new UsageException(option + " " + address + " (expected: an address that begins with https://)");
        }
    }

    Map<?, ?> get(URI object) throws IOException, InterruptedException {
        return body(exchange(HttpRequest.newBuilder(object)));
    }

    /** Returns null if the object does not exist. */
    @Nullable Map<?, ?> find(URI object) throws IOException, InterruptedException {
        HttpResponse<String> response = exchange(HttpRequest.newBuilder(object));
        return response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND ? null : body(response);
    }

    /** Sends a request that changes something. A PATCH is a merge patch. */
    void send(String method, URI object, Map<String, ?> content) throws IOException, InterruptedException {
        body(exchange(HttpRequest.newBuilder(object)
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, BodyPublishers.ofString(Json.line(content)))));
    }

    private HttpResponse<String> exchange(HttpRequest.Builder request) throws IOException, InterruptedException {
        // Kubernetes renews the token's file every few minutes.
        request.timeout(PATIENCE).header("Authorization", "Bearer " + TextFile.password(account.resolve("token")));
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static Map<?, ?> body(HttpResponse<String> response) throws IOException {
        if (response.statusCode() >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException("the API server answers " + response.statusCode() + ": " + response.body());
        }
        return object(JsonReader.read(response.body()));
    }

    /** Returns what lies at a path of names in nested objects, or null. */
    static @Nullable Object at(@Nullable Object json, String... path) {
        Object found = json;
        for (String name : path) {
            found = object(found).get(name);
        }
        return found;
    }

    /** Returns the number at a path of names. Kubernetes leaves out numbers that are 0. */
    static long number(Map<?, ?> json, String... path) {
        return at(json, path) instanceof Number number ? number.longValue() : 0;
    }

    /** Returns an object's members. Anything else has none. */
    static Map<?, ?> object(@Nullable Object json) {
        return json instanceof Map<?, ?> members ? members : Map.of();
    }

    @Override
    public void close() {
        client.close();
    }
}
