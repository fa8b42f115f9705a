package dev.torc.follow.mysql;

import com.github.shyiko.mysql.binlog.network.ServerException;
import dev.torc.follow.apply.MissingSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a server lacks for following, and the SQL that mends it. */
final class ServerCheck {
    private static final int SYNTAX_ERROR = 1064;
    private static final int ACCESS_DENIED = 1227;
    private static final String ONGOING = "ongoing";
    private static final String SETTINGS = """
            SHOW GLOBAL VARIABLES WHERE Variable_name IN ('log_bin', 'binlog_format', 'binlog_row_metadata',
                'binlog_row_image', 'gtid_mode', 'innodb_native_foreign_keys', 'lower_case_table_names',
                'log_slave_updates', 'binlog_storage_engine')""";

    private final Session session;
    private final Map<String, String> settings = new HashMap<>();
    private final ServerIdentity identity;
    private final String unloggedWrites;

    ServerCheck(Session session) throws IOException {
        this.session = session;
        session.rows(SETTINGS).forEach(row -> settings.put(row.text(0), row.text(1)));
        identity = ServerIdentity.of(session);
        unloggedWrites = readUnloggedWrites();
    }

    static String statusOf(Session session, String name) throws IOException {
        return session.rows("SHOW GLOBAL STATUS LIKE '" + name + "'").stream()
                .map(row -> row.text(1))
                .findFirst()
                .orElse("");
    }

    ServerIdentity identity() {
        return identity;
    }

    /** Returns a text that changes when the server has applied another server's writes without logging them. */
    String unloggedWrites() {
        return unloggedWrites;
    }

    boolean hasNewUnloggedWrites() throws IOException {
        return !unloggedWrites.equals(readUnloggedWrites());
    }

    /** MySQL counts such writes in {@code gtid_executed}, so the {@link Watermark} notices them by itself. */
    private String readUnloggedWrites() throws IOException {
        if (!has("log_slave_updates", "OFF")) {
            return "";
        }
        boolean isMariadb = session.dialect() == Dialect.MARIADB;
        if (identity.isGaleraNode()
                || (isMariadb && !statusOf(session, "Slaves_running").equals("0"))) {
            return ONGOING;
        }
        return isMariadb ? session.row("SELECT @@global.gtid_slave_pos").text(0) : "";
    }

    /** A replica's log lacks the commits that are still on their way. So it cannot vouch for any time. */
    static void requirePrimary(Session session) throws IOException {
        // Aurora's readers set only the second one.
        Session.Values readOnly = session.row("SELECT @@global.read_only, @@global.innodb_read_only");
        if (readOnly.is(0) || readOnly.is(1)) {
            throw new IOException("the server is read-only (expected: the primary)");
        }
    }

    private boolean has(String setting, String value) {
        return value.equalsIgnoreCase(settings.get(setting));
    }

    /** From 9.6 on, MySQL logs the rows that a cascade changes, unless it leaves cascades to InnoDB. */
    boolean logsCascades() {
        return has("innodb_native_foreign_keys", "OFF");
    }

    boolean ignoresCaseOfTables() {
        return !has("lower_case_table_names", "0");
    }

    /** Returns what keeps the follower from reading the log at all. */
    MissingSetup ofLog() throws IOException {
        MissingSetup needs = new MissingSetup();
        if (!has("log_bin", "ON")) {
            needs.add("the binary log is off. Put log_bin into the server's option file, and restart it");
        }
        if (!settings.getOrDefault("binlog_storage_engine", "").isEmpty()) {
            needs.add(
                    "the binary log is stored in InnoDB, which the follower does not support. Remove binlog_storage_engine from the server's option file, and restart it");
        }
        if (session.dialect() == Dialect.MYSQL && !has("gtid_mode", "ON")) {
            needs.add(
                    "gtid_mode is " + settings.get("gtid_mode") + " (expected: ON). With replicas, take each step on"
                            + " all servers before the next",
                    gtidSteps().toArray(String[]::new));
        }
        if (!mayReadLog() || status() == null) {
            needs.add(
                    "the user may not read the binary log",
                    "GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO " + account(session) + ";");
        }
        return needs;
    }

    private List<String> gtidSteps() {
        List<String> modes = List.of("OFF", "OFF_PERMISSIVE", "ON_PERMISSIVE", "ON");
        List<String> steps = new ArrayList<>(List.of("SET PERSIST enforce_gtid_consistency = ON;"));
        modes.stream()
                .skip(modes.indexOf(settings.getOrDefault("gtid_mode", "OFF")) + 1L)
                .forEach(mode -> steps.add("SET PERSIST gtid_mode = " + mode + ";"));
        return steps;
    }

    /** SHOW GRANTS has the rights of the session's roles too. */
    private boolean mayReadLog() throws IOException {
        return session.rows("SHOW GRANTS").stream()
                .anyMatch(
                        row -> row.text(0)
                                .matches(
                                        "(?s)GRANT .*(ALL PRIVILEGES|REPLICATION SLAVE|REPLICATION REPLICA).* ON \\*\\.\\* .*"));
    }

    /** Returns the rows about the log's end, or null if the user may not see them. */
    private @Nullable List<Session.Values> status() throws IOException {
        for (String sql : List.of(session.dialect().logStatus(), "SHOW MASTER STATUS")) { // MySQL 8.0 knows only this
            try {
                return session.rows(sql);
            } catch (ServerException e) {
                if (e.getErrorCode() != SYNTAX_ERROR && e.getErrorCode() != ACCESS_DENIED) {
                    throw e;
                }
            }
        }
        return null;
    }

    private Session.Values logStatus() throws IOException {
        List<Session.Values> rows = status();
        if (rows == null || rows.isEmpty()) {
            throw new IOException("the server does not show its binary log");
        }
        return rows.getFirst();
    }

    LogPlace endOfLog() throws IOException {
        Session.Values status = logStatus();
        return LogPlace.of(status.text(0), Long.parseLong(status.text(1)));
    }

    /** Whether the server's filters let a schema's rows into the log. */
    boolean logs(String schema) throws IOException {
        List<Session.Values> rows = status();
        if (rows == null || rows.isEmpty()) {
            return true; // ofLog tells what is wrong
        }
        String only = rows.getFirst().text(2);
        return only.isEmpty() ? !lists(rows.getFirst().text(3), schema) : lists(only, schema);
    }

    private boolean lists(String names, String schema) {
        return Stream.of(names.split(",", -1))
                .anyMatch(name -> ignoresCaseOfTables() ? name.equalsIgnoreCase(schema) : name.equals(schema));
    }

    /** Returns the settings with which changes would be missed, or would invalidate whole tables instead of rows. */
    MissingSetup ofRows(boolean needsWholeRows) {
        MissingSetup needs = new MissingSetup();
        if (unloggedWrites.equals(ONGOING)) {
            needs.add(
                    "the server applies writes of other servers without logging them. Put log_slave_updates into its option file, and restart it");
        }
        require("binlog_format", "ROW", needs);
        require("binlog_row_metadata", "FULL", needs);
        if (needsWholeRows && has("binlog_row_image", "MINIMAL")) {
            require("binlog_row_image", "FULL", needs);
        }
        return needs;
    }

    private void require(String setting, String value, MissingSetup needs) {
        if (!settings.containsKey(setting) && !setting.equals("binlog_format")) {
            needs.add("the server has no " + setting + " (expected: MySQL 8.0 or MariaDB 10.5, or later)");
        } else if (settings.containsKey(setting) && !has(setting, value)) {
            needs.add(
                    setting + " is " + settings.get(setting) + " (expected: " + value + ")",
                    session.dialect() == Dialect.MYSQL
                            ? "SET PERSIST " + setting + " = " + value + ";"
                            : "SET GLOBAL " + setting + " = " + value + "; -- also put it into the option file");
        }
    }

    /** Returns the session's account, as GRANT takes it. */
    static String account(Session session) throws IOException {
        String account = session.row("SELECT CURRENT_USER()").text(0);
        int at = account.lastIndexOf('@');
        return Session.quoted(account.substring(0, at)) + "@" + Session.quoted(account.substring(at + 1));
    }
}
