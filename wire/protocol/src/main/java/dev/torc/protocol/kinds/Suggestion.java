package dev.torc.protocol.kinds;

import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule that would help.
 *
 * @param keys its pattern, with the figures of all kinds that it covers
 */
public record Suggestion(KeyKind keys) {
    /** The time of a rule that names none. */
    public static final int USUAL_WITHIN_MS = 2_000;

    /** A rule without options learns the time of loads up to this. */
    public static final int LEARNED_LOAD_MS_MAX = 30_000;

    /** Returns the usual time, or twice the longest load in whole seconds if no rule would learn that. */
    public long withinMs() {
        long longestMs = keys.count(KindCounter.LONGEST_LOAD_MS);
        return longestMs <= LEARNED_LOAD_MS_MAX ? USUAL_WITHIN_MS : Math.ceilDiv(2 * longestMs, 1_000) * 1_000;
    }

    /**
     * Returns the line that adds the rule in a POSIX shell.
     *
     * @param server the address for {@code --server}; empty for none
     * @param login further arguments, for the user, the password file and TLS
     */
    public String command(String server, String... login) {
        String options = (server.isEmpty() ? "" : " --server " + word(server))
                + Stream.of(login).map(argument -> " " + word(argument)).collect(Collectors.joining())
                + (withinMs() == USUAL_WITHIN_MS ? "" : " --within " + withinMs() / 1_000 + "s");
        return "torc shield " + word(unmistakable(keys.pattern())) + options;
    }

    /** Escapes the first character of a pattern that would be read as an option, a file of options or a subcommand. */
    private static String unmistakable(String pattern) {
        return pattern.matches("[-@].*|(?i:list|remove|suggest|help|within|strict)") ? "\\" + pattern : pattern;
    }

    private static String word(String text) {
        return text.matches("[A-Za-z0-9:/.,_-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Writes an element of the reply to SHIELD SUGGEST. */
    public void write(Reply reply) {
        reply.map(8);
        reply.bulk("pattern");
        reply.bulk(keys.pattern().getBytes(StandardCharsets.UTF_8));
        reply.field("within", withinMs());
        reply.field("strict", 0);
        for (KindCounter sign : new KindCounter[] {
            KindCounter.LOADS, KindCounter.DUPLICATE_LOADS, KindCounter.LATE_SETS, KindCounter.LONGEST_LOAD_MS
        }) {
            reply.field(sign.field(), keys.count(sign));
        }
        reply.field("estimated", keys.count(KindCounter.SAMPLED) > 0 ? 1 : 0);
    }

    Map<String, Object> toJson(String server, String... login) {
        Map<String, Object> data = Advice.toJson(keys);
        data.put("withinMs", withinMs());
        data.put("strict", false);
        data.put("command", command(server, login));
        return data;
    }
}
