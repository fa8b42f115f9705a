package dev.torc.console.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One request and its reply. Paths and parameters are decoded to bytes, since keys need not be text. */
public final class Exchange {
    private static final String JSON = "application/json";
    private static final int PIECE = 64 << 10;

    /** Heap that a byte of the body takes: in its piece, and in the whole. */
    private static final int BODY_WEIGHT = 2;

    /** Further heap that a byte of JSON takes at worst: in the parser, as a value, and as bytes again. */
    private static final int JSON_WEIGHT = 5;

    private static final List<String> PROXY_HEADERS =
            List.of("Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP");

    private final HttpExchange http;
    private final HeapBudget allowance;
    private final List<byte[]> path = new ArrayList<>();
    private final Map<String, List<byte[]>> query = new LinkedHashMap<>();
    private byte[] body = new byte[0];
    private @Nullable Map<String, @Nullable Object> json;

    /** @throws Problem if the address is not encoded as it should be */
    public Exchange(HttpExchange http, HeapBudget allowance) throws Problem {
        this.http = http;
        this.allowance = allowance;
        for (String part : http.getRequestURI().getRawPath().substring(1).split("/", -1)) {
            path.add(decoded(part, false));
        }
        String raw = http.getRequestURI().getRawQuery();
        if (raw != null && !raw.isEmpty()) {
            for (String pair : raw.split("&", -1)) {
                String[] parts = pair.split("=", 2);
                byte[] value = decoded(parts.length < 2 ? "" : parts[1], true);
                String name = new String(decoded(parts[0], true), StandardCharsets.UTF_8);
                query.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
            }
        }
    }

    /** The JDK reads each byte of the request line as one character. */
    private static byte[] decoded(String part, boolean plusIsBlank) throws Problem {
        try {
            return URLDecoder.decode(plusIsBlank ? part : part.replace("+", "%2B"), ISO_8859_1)
                    .getBytes(ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest("'" + part + "' (expected: % and two hexadecimal digits)");
        }
    }

    public String method() {
        return http.getRequestMethod();
    }

    public HeapBudget allowance() {
        return allowance;
    }

    /** Returns the number of the path's parts between its slashes. */
    public int length() {
        return path.size();
    }

    /** Returns a part of the path as bytes; empty if the path is shorter. */
    public byte[] bytes(int part) {
        return part < path.size() ? path.get(part) : new byte[0];
    }

    public String part(int part) {
        return new String(bytes(part), StandardCharsets.UTF_8);
    }

    public @Nullable String header(String name) {
        return http.getRequestHeaders().getFirst(name);
    }

    /** Returns all values of a header. */
    public List<String> headers(String name) {
        return http.getRequestHeaders().getOrDefault(name, List.of());
    }

    /**
     * Whether the request comes from this machine, with no sign of a proxy. What a proxy's headers say is never
     * believed, as visitors can send them too. Without any configuration nginx sends none, but speaks HTTP/1.0.
     */
    public boolean isFromThisMachine() {
        return http.getRemoteAddress().getAddress().isLoopbackAddress()
                && !http.getProtocol().equals("HTTP/1.0")
                && PROXY_HEADERS.stream().allMatch(name -> header(name) == null);
    }

    /** Whether the browser or a proxy says that the request began with TLS. */
    public boolean isByHttps() {
        return headers("Origin").stream().anyMatch(origin -> origin.startsWith("https://"))
                || headers("X-Forwarded-Proto").stream().anyMatch(scheme -> scheme.startsWith("https"));
    }

    // ---- parameters

    public byte @Nullable [] bytesOf(String name) {
        List<byte[]> values = query.get(name);
        return values == null ? null : values.getFirst();
    }

    public @Nullable String text(String name) {
        byte[] value = bytesOf(name);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    public String text(String name, String otherwise) {
        String value = text(name);
        return value == null ? otherwise : value;
    }

    /** Returns all values of a parameter that may be repeated. */
    public List<byte[]> allOf(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Returns a whole number from 1 to a maximum. */
    public int number(String name, int otherwise, int max) throws Problem {
        String value = text(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) < 1 || Integer.parseInt(value) > max) {
            throw Problem.badRequest(name + "=" + value + " (expected: 1 to " + max + ")");
        }
        return Integer.parseInt(value);
    }

    // ---- body

    public boolean isJson() {
        String type = header("Content-Type");
        return type != null && type.split(";", 2)[0].strip().equalsIgnoreCase(JSON);
    }

    /**
     * Reads the body, which is empty for {@link #body} and {@link #json} until then.
     *
     * @param bytesMax 0 to leave it unread
     */
    public void readBody(int bytesMax) throws IOException {
        if (bytesMax == 0) {
            return;
        }
        List<byte[]> pieces = new ArrayList<>();
        int length = 0;
        byte[] piece;
        do {
            piece = http.getRequestBody().readNBytes(Math.min(PIECE, bytesMax + 1 - length));
            length += piece.length;
            if (length > bytesMax) {
                throw new Problem(
                        Problem.TOO_LARGE, "the body (expected: at most " + Quantity.written(bytesMax) + " here)");
            }
            allowance.take((long) BODY_WEIGHT * piece.length);
            pieces.add(piece);
        } while (piece.length > 0);
        ByteBuffer whole = ByteBuffer.allocate(length);
        pieces.forEach(whole::put);
        body = whole.array();
    }

    public byte[] body() {
        return body;
    }

    /** Returns the body, which must be a JSON object. {@link #body} is empty afterwards. */
    @SuppressWarnings("unchecked")
    public Map<String, @Nullable Object> json() throws IOException {
        if (json != null) {
            return json;
        }
        if (!isJson()) {
            throw new Problem(Problem.WRONG_CONTENT_TYPE, "the body needs the header 'Content-Type: application/json'");
        }
        allowance.take((long) JSON_WEIGHT * body.length);
        byte[] utf8 = body;
        body = new byte[0];
        if (JsonReader.read(utf8, allowance) instanceof Map<?, ?> map) {
            json = (Map<String, @Nullable Object>) map;
            return json;
        }
        throw Problem.badRequest("the body (expected: a JSON object)");
    }

    /** Whether the request only asks what would happen. */
    public boolean isPreview() throws IOException {
        return flag(json(), "preview");
    }

    /** Returns a member that is true or false; false if it is missing. */
    public static boolean flag(Map<String, @Nullable Object> request, String name) throws Problem {
        return switch (request.get(name)) {
            case null -> false;
            case Boolean flag -> flag;
            default -> throw Problem.badRequest(name + " (expected: true or false, without quotes)");
        };
    }

    // ---- reply

    public void replyHeader(String name, String value) {
        http.getResponseHeaders().set(name, value);
    }

    /** Replies with JSON. */
    public void reply(int status, Object data) throws IOException {
        replyHeader("Cache-Control", "no-store");
        replyHeader("Content-Type", JSON);
        Json.write(data, !(data instanceof Json), new ReplyStream(http, status, 0));
    }

    public void reply(int status, String type, byte[] bytes) throws IOException {
        replyHeader("Content-Type", type);
        try (OutputStream out = new ReplyStream(http, status, bytes.length)) {
            out.write(bytes);
        }
    }
}
