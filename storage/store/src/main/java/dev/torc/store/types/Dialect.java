package dev.torc.store.types;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which values a server can hold, and which commands and payloads it takes.
 *
 * @param version 100 times the product's major version plus its minor one; for Torc, that of the Redis it replies like
 */
public record Dialect(Product product, int version) {
    public enum Product {
        TORC,
        REDIS,
        VALKEY
    }

    public static final Dialect TORC = new Dialect(Product.TORC, 700);

    /** @param info the server's reply to {@code INFO server}; without a version it counts as a very old Redis */
    public static Dialect of(String info) {
        if (info.contains("torc_version:")) {
            return TORC;
        }
        int valkey = version(info, "valkey");
        return valkey > 0 ? new Dialect(Product.VALKEY, valkey) : new Dialect(Product.REDIS, version(info, "redis"));
    }

    private static int version(String info, String product) {
        Matcher found = Pattern.compile("(?m)^" + product + "_version:([0-9]{1,4})\\.([0-9]{1,4})")
                .matcher(info);
        return found.find() ? Integer.parseInt(found.group(1)) * 100 + Integer.parseInt(found.group(2)) : 0;
    }

    public boolean isTorc() {
        return product == Product.TORC;
    }

    /** Returns whether the fields of a hash can expire. */
    public boolean hasFieldExpiry() {
        return switch (product) {
            case TORC -> true;
            case REDIS -> version >= 704;
            case VALKEY -> version >= 900;
        };
    }
}
