package dev.torc.relay.rule;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The notation for ways to use a key, and the ways that all forms share. A bar parts ways, a semicolon parts commands,
 * and an underscore is a blank in a request of memcached's protocol.
 *
 * <pre>
 * K  the key          S  a spare key in its slot     T  its tag        L  a lease's token
 * V  a long value     N  the version as a number     B  a bit that stands for the version
 * O  all versions that were ever stored
 * </pre>
 */
final class Ways {
    static final List<String> DELETES =
            of("DEL K|UNLINK K|DEL S K|MULTI;DEL K;EXEC|EVAL return(redis.call('del',KEYS[1])) 1 K");
    static final List<String> ENDINGS = of("PEXPIRE K -1|EXPIREAT K 1");

    /** All long values have this length, which is enough for the SSD. */
    private static final int VALUE_BYTES = 1_500;

    private static final int DIGITS = 8;

    private Ways() {}

    static List<String> of(String ways) {
        return ways.isEmpty() ? List.of() : List.of(ways.split("\\|"));
    }

    static String toEndLoad(Form form) {
        return form.isTagged() ? "SET K V LEASE L TAGS 1 T" : "SET K V LEASE L";
    }

    static List<List<String>> commands(String way, Item item, long version, String token) {
        return Arrays.stream(way.split(";"))
                .map(command -> Arrays.stream(command.split(" "))
                        .flatMap(word -> word.equals("O")
                                ? Stream.concat(Stream.of(0L), item.stored.stream())
                                        .map(String::valueOf)
                                : Stream.of(word(word, item, version, token)))
                        .toList())
                .toList();
    }

    private static String word(String word, Item item, long version, String token) {
        return switch (word) {
            case "K" -> item.key;
            case "S" -> item.spare();
            case "T" -> item.tag;
            case "L" -> token;
            case "V" -> String.format(Locale.ROOT, "%0" + DIGITS + "d", version) + "-".repeat(VALUE_BYTES - DIGITS);
            case "N" -> Long.toString(version);
            case "B" -> Long.toString(item.bitOf(version));
            case "-B" -> Long.toString(-item.bitOf(version));
            case "MEMCACHED_RO" -> word;
            default -> word.replace('_', ' ');
        };
    }

    /** Returns the value in a reply of memcached's protocol, "" for its miss, and any other text as it is. */
    static String withoutMemcachedLines(String text) {
        List<String> lines = text.lines().toList();
        return !text.endsWith("\r\n") ? text : lines.size() == 1 ? "" : lines.get(1);
    }

    static long version(String value) {
        return Long.parseLong(value.substring(0, Math.min(DIGITS, value.length())));
    }
}
