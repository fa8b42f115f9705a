package dev.torc.follow.postgres;

import dev.torc.follow.apply.MissingSetup;
import java.sql.Connection;
import java.sql.SQLException;

/** Who runs a PostgreSQL. That decides how its settings are changed: most operators refuse or override ALTER SYSTEM. */
enum Hosting {
    OWN("false", "", ""),
    /** Amazon RDS and Aurora. */
    AMAZON(
            hasRole("rds_superuser"),
            "Set rds.logical_replication to 1 in the parameter group, and reboot",
            "Set it in the parameter group, in megabytes"),
    CLOUD_SQL(
            hasRole("cloudsqlsuperuser"),
            "Set the database flag cloudsql.logical_decoding to on",
            "Set the database flag of that name"),
    AZURE(
            hasRole("azure_pg_admin"),
            "Set that server parameter in Azure, and restart",
            "Set that server parameter in Azure"),
    /** Patroni passes wal_level on the command line, and Kubernetes' operators forbid ALTER SYSTEM. */
    MANAGER(
            "current_setting('allow_alter_system', true) = 'off'"
                    + " OR EXISTS (SELECT FROM pg_settings WHERE name = 'wal_level' AND source = 'command line')",
            "Set it in the program that starts PostgreSQL, such as by patronictl edit-config, and restart",
            "Set it in the program that starts PostgreSQL, such as by patronictl edit-config");

    private final String sign;
    private final String forLogicalLog;
    private final String forSlotLimit;

    Hosting(String sign, String forLogicalLog, String forSlotLimit) {
        this.sign = sign;
        this.forLogicalLog = forLogicalLog;
        this.forSlotLimit = forSlotLimit;
    }

    private static String hasRole(String name) {
        return "to_regrole('" + name + "') IS NOT NULL";
    }

    static Hosting of(Connection connection) throws SQLException {
        for (Hosting hosting : values()) {
            if (Database.is(connection, hosting.sign)) {
                return hosting;
            }
        }
        return OWN;
    }

    /** Adds a problem with {@code wal_level}, and its cure. */
    void needLogicalLog(String problem, MissingSetup needs) {
        if (this == OWN) {
            needs.add(
                    problem,
                    "ALTER SYSTEM SET wal_level = logical; -- takes effect when PostgreSQL has been restarted");
        } else {
            needs.add(problem + ". " + forLogicalLog);
        }
    }

    /** Adds a problem with {@code max_slot_wal_keep_size}, and its cure. */
    void needSlotLimit(String problem, MissingSetup needs) {
        if (this == OWN) {
            needs.add(
                    problem,
                    "ALTER SYSTEM SET max_slot_wal_keep_size = '10GB'; -- for all slots; less than the free disk",
                    "SELECT pg_reload_conf();");
        } else {
            needs.add(problem + ". " + forSlotLimit
                    + ". If that is not allowed, watch the disk and start with --allow-unbounded-slot");
        }
    }

    /** Returns the SQL that lets a user read the log. */
    String grantReplication(String user) {
        return this == AMAZON ? "GRANT rds_replication TO " + user + ";" : "ALTER ROLE " + user + " REPLICATION;";
    }
}
