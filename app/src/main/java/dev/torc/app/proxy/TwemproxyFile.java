package dev.torc.app.proxy;

import dev.torc.app.proxy.TextLines.Line;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a configuration file of twemproxy ({@code nutcracker.yml}) with one pool to options of {@code torc proxy}.
 * Every key stays on the same server.
 */
final class TwemproxyFile {
    private static final Logger LOG = LoggerFactory.getLogger(TwemproxyFile.class);
    private static final Pattern POOL = Pattern.compile("([^\\s:]+):");
    private static final Pattern SETTING = Pattern.compile("([a-z_]+)\\s*:\\s*(.*)");
    private static final Pattern SERVER = Pattern.compile("(\\S+)(?:\\s+(\\S+))?");

    private final Path file;
    private final String pool;
    private final List<String> options = new ArrayList<>();
    private final List<String> servers = new ArrayList<>();
    private String listen = "";
    private boolean isRedis;
    private boolean ejects;
    private String failureLimit = "2";
    private @Nullable String password;

    /** @throws IllegalArgumentException if the proxy does not support what the file says; the message names the line */
    TwemproxyFile(Path file, List<Line> all) {
        this.file = file;
        List<Line> lines = content(all);
        pool = lines.getFirst().text().replaceAll("[:\"']", "");
        for (Line line : lines.subList(1, lines.size())) {
            if (line.indent() == lines.getFirst().indent() && !line.text().startsWith("-")) {
                throw wrong(line, "one pool. Run a proxy for each, with a file of its own");
            }
            read(line);
        }
    }

    /** Whether a file begins like twemproxy's: with a pool's name and a colon. */
    static boolean match(List<Line> all) {
        List<Line> lines = content(all);
        return !lines.isEmpty() && POOL.matcher(lines.getFirst().text()).matches();
    }

    /** Leaves out YAML's marks around a document, and its comments, which need no blank behind their sign. */
    private static List<Line> content(List<Line> lines) {
        return lines.stream()
                .map(line -> new Line(line.number(), line.indent(), line.text().replaceFirst("\\s+#.*", "")))
                .filter(line -> !line.text().matches("---|\\.\\.\\.|%YAML .*"))
                .toList();
    }

    private void read(Line line) {
        if (line.text().startsWith("-")) {
            Matcher server =
                    SERVER.matcher(ProxyFile.unquoted(line.text().substring(1).strip()));
            require(line, server.matches(), "'- HOST:PORT:WEIGHT', and a name if it has one");
            servers.add(server.group(1) + (server.group(2) == null ? "" : "=" + server.group(2)));
            return;
        }
        Matcher setting = SETTING.matcher(line.text());
        if (!setting.matches()) {
            throw wrong(line, "a setting of twemproxy, 'name: value'");
        }
        String value = ProxyFile.unquoted(setting.group(2).strip());
        switch (setting.group(1)) {
            case "listen" -> listen = value;
            case "redis" -> isRedis = flag(line, value);
            case "auto_eject_hosts" -> ejects = flag(line, value);
            case "server_failure_limit" -> {
                require(line, value.matches("[0-9]{1,9}"), "a number");
                failureLimit = Integer.toString(Math.max(1, Integer.parseInt(value)));
            }
            case "server_retry_timeout" -> options.add("--eject-for=" + value);
            case "hash" -> options.add("--hash=" + value);
            case "hash_tag" -> options.add("--hash-tag=" + value);
            case "client_connections" -> {
                if (!value.equals("0")) { // 0 is twemproxy's default
                    options.add("--maxclients=" + value);
                }
            }
            case "timeout" -> {
                options.add("--node-timeout=" + value);
                options.add("--patience=" + value);
            }
            case "distribution" -> {
                require(line, value.matches("ketama|modula|random"), "ketama, modula or random");
                // With random, any server will do for any key.
                options.add("--distribution=" + value.replace("random", "modula"));
            }
            case "redis_db" -> options.add("--database=" + value);
            case "redis_auth" -> password = value;
            case "servers" -> require(line, value.isEmpty(), "a line '- HOST:PORT:WEIGHT' for each server");
            case "backlog", "preconnect", "server_connections", "tcpkeepalive", "reuseport" ->
                LOG.info(
                        "{}:{}: '{}' is not needed: the proxy tunes its connections", file, line.number(), line.text());
            default -> throw wrong(line, "a setting of twemproxy");
        }
    }

    private boolean flag(Line line, String value) {
        require(line, value.matches("(?i)true|false"), "true or false");
        return Boolean.parseBoolean(value);
    }

    private void require(Line line, boolean isSo, String expected) {
        if (!isSo) {
            throw wrong(line, expected);
        }
    }

    private IllegalArgumentException wrong(Line line, String expected) {
        return new IllegalArgumentException(
                file + ":" + line.number() + ": '" + line.text() + "' (expected: " + expected + ")");
    }

    /** Returns the password of both the clients and the servers, or null. No option can carry it. */
    @Nullable String password() {
        return password;
    }

    List<String> options() {
        List<String> all = new ArrayList<>(options);
        int colon = listen.lastIndexOf(':');
        String port = listen.substring(colon + 1);
        boolean isSocket = listen.startsWith("/");
        if (!isSocket && !port.matches("[0-9]{1,5}") || servers.isEmpty()) {
            throw new IllegalArgumentException(
                    file + ": pool " + pool + " (expected: 'listen: ADDRESS:PORT' or 'listen: /PATH', and servers)");
        }
        if (isSocket) {
            String[] words = listen.split("\\s+", 2);
            all.addAll(List.of(
                    "--port=0", "--unixsocket=" + words[0], "--unixsocketperm=" + (words.length > 1 ? words[1] : "0")));
        } else {
            String address = colon < 0 ? "0.0.0.0" : listen.substring(0, colon);
            all.add("--bind=" + (address.equals("0.0.0.0") ? "*" : address));
            all.addAll(isRedis ? List.of("--port=" + port) : List.of("--port=0", "--memcached-port=" + port));
        }
        if (!isRedis) {
            all.add("--pool-protocol=memcached");
        }
        if (ejects) {
            all.add("--eject-after=" + failureLimit);
        }
        all.add("--pool=" + pool + "=" + String.join(",", servers));
        return all;
    }
}
