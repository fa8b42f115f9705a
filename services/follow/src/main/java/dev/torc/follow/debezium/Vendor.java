package dev.torc.follow.debezium;

/** The databases whose events need more than the common treatment. */
enum Vendor {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    SQL_SERVER,
    OTHER;

    /** @param connector an event's {@code source.connector} */
    static Vendor of(String connector) {
        return switch (connector) {
            case "postgresql" -> POSTGRESQL;
            case "mysql", "mariadb" -> MYSQL;
            case "sqlserver" -> SQL_SERVER;
            default -> OTHER;
        };
    }
}
