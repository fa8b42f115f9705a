package dev.torc.acceptance.differential;

import dev.torc.peers.RespReply;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Takes out of a text what depends on time, place or the allocator, and leaves the rest to be compared. */
final class Masks {
    /** The fields of CLIENT LIST that differ between servers: identities, times, traffic and sizes of buffers. */
    private static final Set<String> CLIENT_FIELDS = Set.of(
            "id",
            "addr",
            "laddr",
            "fd",
            "age",
            "idle",
            "qbuf",
            "qbuf-free",
            "argv-mem",
            "multi-mem",
            "rbs",
            "rbp",
            "obl",
            "oll",
            "events",
            "omem",
            "tot-mem",
            "tot-net-in",
            "tot-net-out",
            "tot-cmds");

    private static final Pattern CLIENT_FIELD = Pattern.compile("\\b([a-z-]+)=(\\S*)");
    /** The fields of CLIENT LIST that only one of the peers has. */
    private static final Pattern ONE_PEERS =
            Pattern.compile(" (capa|io-thread|omem-(un)?shared|read-events|avg-pipeline-len-\\w+)=\\S*");

    private static final Pattern MONITOR_LINE = Pattern.compile("^\\d+\\.\\d{6} \\[(\\d+) (lua|[^ \\]]+)]");
    private static final Pattern DEBUG_OBJECT =
            Pattern.compile("(Value at:)0x[0-9a-f]+|(lru:)\\d+|(lru_seconds_idle:)\\d+");

    /** Counted per command in INFO commandstats; the harness itself lists clients and asks for ids. */
    private static final Pattern CALLS = Pattern.compile("(calls=\\d+).*(rejected_calls=\\d+,failed_calls=\\d+)");

    private static final Pattern KEYS = Pattern.compile("(keys=\\d+,expires=\\d+).*");

    private Masks() {}

    /** Applies a mask to every text in a reply. */
    static RespReply apply(UnaryOperator<String> mask, RespReply reply) {
        if (reply.isText()) {
            return reply.withText(mask.apply(reply.text()));
        }
        List<RespReply> items =
                reply.items().stream().map(item -> apply(mask, item)).toList();
        return reply.withItems(items);
    }

    static String clientFields(String text) {
        return CLIENT_FIELD
                .matcher(ONE_PEERS.matcher(text).replaceAll(""))
                .replaceAll(field -> CLIENT_FIELDS.contains(field.group(1)) ? field.group(1) + "=_" : "$0");
    }

    /** The time and the address of a line of MONITOR; the database stays. */
    static String monitorLine(String text) {
        return MONITOR_LINE.matcher(text).replaceFirst("time [$1 addr]");
    }

    /** What of a field's value in INFO must be the same everywhere: counts of keys, errors, scripts and commands. */
    static String infoField(String name, String value) {
        if (name.startsWith("errorstat_") || name.startsWith("number_of_")) {
            return value;
        }
        if (name.startsWith("cmdstat_") && !name.startsWith("cmdstat_client|")) {
            return CALLS.matcher(value).replaceAll("$1,$2");
        }
        return name.matches("db\\d+") ? KEYS.matcher(value).replaceAll("$1") : "";
    }

    static String debugObject(String text) {
        return DEBUG_OBJECT.matcher(text).replaceAll("_");
    }
}
