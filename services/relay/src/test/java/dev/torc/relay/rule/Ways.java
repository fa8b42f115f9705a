package dev.torc.relay.rule;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The ways to change or delete a key. A semicolon parts commands. K stands for the key, S for a spare key in its slot,
 * T for its tag, V for the new value, and L for a lease's token.
 */
final class Ways {
    /** All values have this length, which is enough for the SSD. */
    private static final int VALUE_BYTES = 1_500;

    private static final int DIGITS = 8;

    private static final List<String> DELETE_ANY = List.of(
            "DEL K",
            "UNLINK K",
            "DEL S K",
            "PEXPIRE K -1",
            "EXPIREAT K 1",
            "MULTI;DEL K;EXEC",
            "EVAL return(redis.call('del',KEYS[1])) 1 K");
    private static final List<String> DELETE_STRING = List.of("GETDEL K", "DELEX K", "GETEX K PXAT 1");
    private static final List<String> DELETE_FIELD = List.of("HDEL K f", "HGETDEL K FIELDS 1 f");
    private static final List<String> STORE_STRING = List.of(
            "SET K V",
            "SET K V EX 100000",
            "SETEX K 100000 V",
            "GETSET K V",
            "MSET K V",
            "SETRANGE K 0 V",
            "MULTI;SET S V;RENAME S K;EXEC",
            "MULTI;SET S V;COPY S K REPLACE;EXEC",
            "EVAL return(redis.call('set',KEYS[1],ARGV[1])) 1 K V");
    private static final List<String> STORE_TAGGED_STRING =
            List.of("SET K V TAGS 1 T", "SET K V TAGS 2 other T", "MULTI;SET K V;TAG K T;EXEC");
    private static final List<String> STORE_HASH =
            List.of("HSET K f V", "HMSET K g 1 f V", "HSETEX K EX 100000 FIELDS 1 f V", "MULTI;DEL K;HSET K f V;EXEC");
    private static final List<String> STORE_TAGGED_HASH = List.of("MULTI;HSET K f V;TAG K T;EXEC");

    private Ways() {}

    static List<String> toStore(Item.Form form) {
        return switch (form) {
            case STRING -> STORE_STRING;
            case TAGGED_STRING -> STORE_TAGGED_STRING;
            case HASH -> STORE_HASH;
            case TAGGED_HASH -> STORE_TAGGED_HASH;
        };
    }

    static List<List<String>> toDelete(Item.Form form) {
        return List.of(DELETE_ANY, form.isHash() ? DELETE_FIELD : DELETE_STRING);
    }

    static String toRead(Item.Form form) {
        return form.isHash() ? "HGET K f" : "GET K";
    }

    static String toEndLoad(Item.Form form) {
        return form.isTagged() ? "SET K V LEASE L TAGS 1 T" : "SET K V LEASE L";
    }

    static List<List<String>> commands(String way, Item item, long version, String token) {
        return Arrays.stream(way.split(";"))
                .map(command -> Arrays.stream(command.split(" "))
                        .map(word -> switch (word) {
                            case "K" -> item.key;
                            case "S" -> item.spare();
                            case "T" -> item.tag;
                            case "V" -> value(version);
                            case "L" -> token;
                            default -> word;
                        })
                        .toList())
                .toList();
    }

    private static String value(long version) {
        return String.format(Locale.ROOT, "%0" + DIGITS + "d", version) + "-".repeat(VALUE_BYTES - DIGITS);
    }

    static long version(String value) {
        return Long.parseLong(value.substring(0, DIGITS));
    }
}
