package dev.torc.follow.debezium;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Pattern;

/** The databases whose events need more than the common treatment. */
enum Vendor {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    SQL_SERVER,
    OTHER;

    private static final Pattern NEGATIVE = Pattern.compile("-\\d{1,19}");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** @param connector an event's {@code source.connector} */
    static Vendor of(String connector) {
        return switch (connector) {
            case "postgresql" -> POSTGRESQL;
            case "mysql", "mariadb" -> MYSQL;
            case "sqlserver" -> SQL_SERVER;
            default -> OTHER;
        };
    }

    /**
     * Returns another text that applications may write for a value, or the same. Debezium writes MySQL's BIGINT
     * UNSIGNED from 2^63 on as a negative number, without naming the type. SQL Server prints UUIDs in uppercase, unlike
     * most languages.
     */
    String otherSpelling(String text) {
        if (this == MYSQL && NEGATIVE.matcher(text).matches()) {
            return new BigInteger(text).add(BigInteger.ONE.shiftLeft(Long.SIZE)).toString();
        }
        return this == SQL_SERVER && UUID.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : text;
    }
}
