package dev.torc.commands.call.spec;

import dev.torc.protocol.reply.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What Redis has as modules. Torc loads none, but has the commands of some built in. It lists these under Redis's
 * names, because libraries look there before they use the commands.
 */
public final class Modules {
    /** The version of the modules of {@link RedisVersion#TEXT}, with two digits for each part. */
    public static final int VERSION = 8_08_00;

    public static final List<BuiltIn> BUILT_IN =
            List.of(new BuiltIn("ReJSON", "json."), new BuiltIn("bf", "bf."), new BuiltIn("search", "ft."));

    private static final Set<String> OF_VECTOR_SETS = Set.of(
            "vadd",
            "vcard",
            "vdim",
            "vemb",
            "vgetattr",
            "vinfo",
            "vismember",
            "vlinks",
            "vrandmember",
            "vrange",
            "vrem",
            "vsetattr",
            "vsim");

    /** @param prefix begins the names of its commands, in lower case */
    public record BuiltIn(String name, String prefix) {}

    private Modules() {}

    /** Writes the list that MODULE LIST and HELLO have. */
    public static void list(Reply reply) {
        reply.array(BUILT_IN.size());
        for (BuiltIn module : BUILT_IN) {
            reply.map(4);
            reply.field("name", module.name());
            reply.field("ver", VERSION);
            reply.field("path", "");
            reply.bulk("args");
            reply.array(0);
        }
    }

    /** Returns whether Redis has a command in the module of this name. */
    public static boolean has(String name, CommandSpec command) {
        return BUILT_IN.stream()
                .anyMatch(module ->
                        module.name().equals(name) && command.fullName().startsWith(module.prefix()));
    }

    /** Returns whether a command would belong to Redis's search. */
    static boolean isOfSearch(String command) {
        return command.toLowerCase(Locale.ROOT).matches("_?ft\\..*");
    }

    /** Returns the words for the missing module that a command belongs to, or null if it belongs to none. */
    static @Nullable String missing(String command) {
        String name = command.toLowerCase(Locale.ROOT);
        return switch (name.substring(0, name.indexOf('.') + 1)) {
            case "ts." -> "time series";
            case "cf." -> "cuckoo filters";
            case "cms." -> "count-min sketches";
            case "topk." -> "top-k sketches";
            case "tdigest." -> "t-digests";
            case "graph." -> "graphs";
            case "ai." -> "tensors and models";
            case "rg." -> "Gears functions";
            case "cl." -> "rate limits by redis-cell";
            default -> OF_VECTOR_SETS.contains(name) ? "vector sets" : null;
        };
    }
}
