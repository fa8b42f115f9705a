package dev.torc.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.terminal.UsageException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server as users name it: {@code host:port}, {@code redis://user:password@host:port/database}, or {@code rediss://}
 * for TLS. Commas separate several nodes of one cluster. {@code redis-sentinel://user:password@host:port/group} means
 * the primary of a group that this Sentinel watches. No message and no {@code toString} has the password.
 *
 * @param hosts at least one
 * @param database null if the address names none
 * @param group null for a server's own address
 */
public record ServerAddress(
        List<Host> hosts,
        boolean isEncrypted,
        @Nullable String user,
        @Nullable String password,
        @Nullable Integer database,
        @Nullable String group) {
    public static final int DEFAULT_PORT = 6379;
    private static final int SENTINEL_PORT = 26379;
    private static final String SENTINEL = "redis-sentinel";
    private static final String FORMS = "HOST:PORT, redis://HOST:PORT or rediss://HOST:PORT";

    /** The login ends at the last {@code @}, so a password may have any character but a bare {@code %}. */
    private static final Pattern PARTS =
            Pattern.compile("(?s)(?:(?<scheme>[A-Za-z-]+)://)?(?:(?<login>.*)@)?(?<hosts>[^/]*)(?:/(?<path>.*))?");

    /** A host's name or IP address, without brackets, and a port. */
    public record Host(String name, int port) {
        private static final Pattern FORM = Pattern.compile(
                "(?:\\[(?<six>[0-9A-Fa-f:][\\w:.%-]{1,99})]|(?<name>\\w[\\w.-]{0,254}))(?::(?<port>[0-9]{1,5}))?");
        private static final Pattern UNBRACKETED = Pattern.compile("^((?:\\p{XDigit}*:){2}.*)(:[0-9]+)$");

        /**
         * Parses {@code host}, {@code host:port}, {@code [ipv6]} or {@code [ipv6]:port}. Returns null for other text.
         *
         * @param defaultPort 0 if the text must have a port
         */
        public static @Nullable Host parse(String text, int defaultPort) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                return null;
            }
            int port = parts.group("port") == null ? defaultPort : Integer.parseInt(parts.group("port"));
            String name = parts.group("six") == null
                    ? parts.group("name")
                    : parts.group("six").replace("%25", "%");
            return port < 1 || port > 65_535 ? null : new Host(name, port);
        }

        /** Like {@link #parse}, but also accepts {@code ipv6:port} without brackets, as nodes announce it. */
        public static @Nullable Host parseAnnounced(String text, int defaultPort) {
            return parse(UNBRACKETED.matcher(text).replaceFirst("[$1]$2"), defaultPort);
        }

        @Override
        public String toString() {
            return (name.contains(":") ? "[" + name + "]" : name) + ":" + port;
        }
    }

    /** @throws UsageException if the text is no address; the message follows the name of an option */
    public static ServerAddress parse(String text) {
        return parse(text, DEFAULT_PORT);
    }

    /**
     * Reads an address like {@link #parse(String)}.
     *
     * @param defaultPort for a host without a port
     */
    public static ServerAddress parse(String text, int defaultPort) {
        ServerAddress all = null;
        for (String url : text.split(",(?=\\s*(?i:rediss?|redis-sentinel)://)", -1)) {
            ServerAddress next = parseOne(url.strip(), defaultPort);
            all = all == null ? next : all.and(next);
        }
        return Objects.requireNonNull(all);
    }

    private static ServerAddress parseOne(String text, int defaultPort) {
        Matcher parts = PARTS.matcher(text);
        String scheme = parts.matches() && parts.group("scheme") != null
                ? parts.group("scheme").toLowerCase(Locale.ROOT)
                : "redis";
        if (!List.of("redis", "rediss", SENTINEL).contains(scheme)) {
            throw wrong("has the scheme " + scheme, FORMS);
        }
        boolean isGroup = scheme.equals(SENTINEL);
        List<Host> hosts = new ArrayList<>();
        for (String host : parts.group("hosts").split(",", -1)) {
            Host found = Host.parseAnnounced(host.strip(), isGroup ? SENTINEL_PORT : defaultPort);
            if (found == null) { // any part of a malformed URL may be the password
                throw wrong(text.matches("[^@/]+") ? text : "is not an address", FORMS);
            }
            hosts.add(found);
        }
        String path = Objects.requireNonNullElse(parts.group("path"), "");
        if (isGroup && path.isEmpty()) {
            throw wrong("names no group", SENTINEL + "://HOST:PORT/GROUP");
        }
        if (!isGroup && !path.matches("[0-9]{0,9}")) {
            throw wrong("has no database after its slash", "a number, as in redis://HOST:PORT/2");
        }
        String[] login = Objects.requireNonNullElse(parts.group("login"), "").split(":", 2);
        return new ServerAddress(
                List.copyOf(hosts),
                scheme.equals("rediss"),
                decoded(login[0]),
                login.length < 2 ? null : decoded(login[1]),
                isGroup || path.isEmpty() ? null : Integer.valueOf(path),
                isGroup ? decoded(path) : null);
    }

    private static @Nullable String decoded(String part) {
        if (part.matches("(?s).*%(?!\\p{XDigit}{2}).*")) {
            throw wrong("has a % without two hexadecimal digits", "%25 for the sign itself");
        }
        return part.isEmpty() ? null : URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
    }

    private static UsageException wrong(String what, String expected) {
        return new UsageException(what + " (expected: " + expected + ")");
    }

    /** Joins the addresses of two nodes of one cluster. */
    private ServerAddress and(ServerAddress other) {
        if (!at(other.hosts).equals(other)) {
            throw wrong("has addresses that differ in more than host and port", "nodes of one cluster");
        }
        List<Host> both = new ArrayList<>(hosts);
        both.addAll(other.hosts);
        return at(List.copyOf(both));
    }

    private ServerAddress at(List<Host> others) {
        return new ServerAddress(others, isEncrypted, user, password, database, group);
    }

    /** Hides the logins of all addresses in a word of the command line, or in a message that quotes one. */
    public static String withoutLogins(String text) {
        return text.replaceAll("(?s)(://|(?<![^\\s'=])(?![^\\s@]*://)(?=[^\\s@'=]*:\\S*@)).*@", "$1***@");
    }

    /** Returns the address without user and password. */
    @Override
    public String toString() {
        Object path = group != null ? group : database;
        return String.join(",", hosts.stream().map(Host::toString).toList()) + (path == null ? "" : "/" + path);
    }
}
