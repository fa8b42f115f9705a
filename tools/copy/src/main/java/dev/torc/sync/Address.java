package dev.torc.sync;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A server's address as users write it: {@code redis://user:password@host:port}, {@code rediss://} for TLS, or
 * {@code host:port}. {@code redis-sentinel://user:password@host:port/group} means the primary of a group that this
 * Sentinel watches.
 *
 * @param group null for a server's own address
 */
record Address(
        String host,
        int port,
        boolean isEncrypted,
        @Nullable String user,
        @Nullable String password,
        @Nullable String group) {
    private static final String SENTINEL = "redis-sentinel";
    private static final int SENTINEL_PORT = 26379;
    private static final int DEFAULT_PORT = 6379;
    private static final String EXPECTED = " (expected: redis://HOST:PORT, rediss://HOST:PORT or HOST:PORT)";

    /** @throws IllegalArgumentException if the text is not an address; the message does not contain the password */
    static Address parse(String text) {
        URI uri;
        try {
            uri = new URI(text.contains("://") ? text : "redis://" + text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is no address: " + e.getReason() + EXPECTED, e);
        }
        String scheme = String.valueOf(uri.getScheme());
        boolean isGroup = scheme.equals(SENTINEL);
        if (uri.getHost() == null
                || uri.getPort() > 65_535
                || !isGroup && !scheme.equals("redis") && !scheme.equals("rediss")) {
            throw new IllegalArgumentException("is no address" + EXPECTED);
        }
        String path = uri.getRawPath() == null ? "" : uri.getRawPath().replaceFirst("^/", "");
        if (isGroup && path.isEmpty()) {
            throw new IllegalArgumentException("names no group (expected: redis-sentinel://HOST:PORT/GROUP)");
        }
        if (!isGroup && !path.isEmpty()) {
            throw new IllegalArgumentException("names a database: --db N copies only that one" + EXPECTED);
        }
        String host = uri.getHost().replaceAll("[\\[\\]]", "");
        int port = uri.getPort() < 0 ? isGroup ? SENTINEL_PORT : DEFAULT_PORT : uri.getPort();
        String group = isGroup ? decoded(path) : null;
        String login = uri.getRawUserInfo();
        if (login == null) {
            return new Address(host, port, scheme.equals("rediss"), null, null, group);
        }
        int colon = login.indexOf(':');
        String user = decoded(colon < 0 ? login : login.substring(0, colon));
        String password = colon < 0 ? null : decoded(login.substring(colon + 1));
        return new Address(host, port, scheme.equals("rediss"), user.isEmpty() ? null : user, password, group);
    }

    private static String decoded(String part) {
        return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Returns the address without user and password. */
    @Override
    public String toString() {
        return host + ":" + port + (group == null ? "" : "/" + group);
    }
}
