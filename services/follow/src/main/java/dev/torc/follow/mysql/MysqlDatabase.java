package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.ServerAddress.Host;
import dev.torc.terminal.Problem;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The address of a database in MySQL or MariaDB, with its login. Its text has neither password nor parameters. */
public final class MysqlDatabase {
    private static final int PORT = 3306;
    private static final Pattern URL = Pattern.compile("(?<scheme>mysql|mariadb)://"
            + "(?:(?<user>[^:/?]*)(?::(?<password>[^?]*))?@)?(?<hosts>[^/?@]+)/(?<name>[^/?]+)(?:\\?(?<tls>.*))?");

    private final String text;
    private final List<Host> hosts;
    private final String name;
    private final String user;
    private final String password;
    private final Tls tls;

    private MysqlDatabase(String url, @Nullable String givenPassword, @Nullable MysqlDatabase primary) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw wrongAddress();
        }
        text = parts.group("scheme") + "://" + parts.group("hosts") + "/" + parts.group("name");
        hosts = Stream.of(parts.group("hosts").split(",", -1))
                .map(MysqlDatabase::host)
                .toList();
        name = decoded(parts.group("name"));
        user = partOr(parts.group("user"), primary == null ? System.getProperty("user.name", "") : primary.user);
        String otherwise =
                primary == null ? Objects.requireNonNullElse(System.getenv("MYSQL_PWD"), "") : primary.password;
        password = givenPassword != null ? givenPassword : partOr(parts.group("password"), otherwise);
        tls = parts.group("tls") == null && primary != null
                ? primary.tls
                : Tls.parse(Objects.requireNonNullElse(parts.group("tls"), ""));
    }

    /** Whether an address begins as one of this kind does. */
    public static boolean isOne(String url) {
        return url.startsWith("mysql://") || url.startsWith("mariadb://");
    }

    /**
     * @param password wins over one in the address
     * @throws UsageException if the address has another form. The message does not repeat it
     */
    public static MysqlDatabase at(String url, @Nullable String password) {
        return new MysqlDatabase(url, password, null);
    }

    /** Returns a replica of this database. It has the same login and TLS, unless it names its own. */
    public MysqlDatabase replica(String url) {
        MysqlDatabase replica = new MysqlDatabase(url, null, this);
        if (replica.hosts.size() > 1) {
            throw new UsageException("--standby " + replica + " (expected: one host. Repeat the option for more)");
        }
        return replica;
    }

    private static Host host(String text) {
        if (Host.parse(text, PORT) instanceof Host host) {
            return host;
        }
        throw wrongAddress();
    }

    private static UsageException wrongAddress() {
        return new UsageException("a database's address (expected: mysql://USER@HOST:PORT/DATABASE)");
    }

    private static String partOr(@Nullable String part, String otherwise) {
        return part == null || part.isEmpty() ? otherwise : decoded(part);
    }

    static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException _) {
            throw new UsageException("a database's address (expected: %25 for a %)");
        }
    }

    public String name() {
        return name;
    }

    /** Connects to the first host that answers, and makes this database the session's default. */
    public Session connect() throws IOException {
        return first(session -> session.run("USE " + Session.quoted(name)));
    }

    /** Connects to the first host that answers. That needs no right to the database. */
    Session connectToServer() throws IOException {
        return first(_ -> {});
    }

    /** Connects to the first host that takes writes. */
    Session connectToPrimary() throws IOException {
        return first(ServerCheck::requirePrimary);
    }

    Session connect(Host host) throws IOException {
        return Session.open(host, user, password, tls);
    }

    @FunctionalInterface
    private interface FirstStep {
        void run(Session session) throws IOException;
    }

    private Session first(FirstStep step) throws IOException {
        List<String> reasons = new ArrayList<>();
        for (Host host : hosts) {
            Session session = null;
            try {
                session = connect(host);
                step.run(session);
                return session;
            } catch (IOException e) {
                if (session != null) {
                    session.close();
                }
                reasons.add((hosts.size() > 1 ? host + ": " : "") + Problem.of(e));
            }
        }
        throw new IOException(this + ": " + String.join("; ", reasons));
    }

    @Override
    public String toString() {
        return text;
    }
}
