package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.kinds.Suggestion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A rule of the shield, as SHIELD LIST tells it.
 *
 * @param pattern in Latin-1, so that each character is one byte
 * @param source {@code stored}, {@code setting} or {@code other-node}
 * @param isAdaptive whether the rule has no options, and learns its {@code windowMs}
 * @param usualLoadMs how long a load usually takes, or 0 if none has ended
 * @param figures what was counted, by the names in the reply
 */
public record ListedRule(
        String pattern,
        String source,
        int withinMs,
        boolean isStrict,
        boolean isAdaptive,
        long windowMs,
        long usualLoadMs,
        Map<String, Long> figures) {
    private static final Set<String> NO_FIGURES =
            Set.of("pattern", "source", "within", "strict", "usual-load-ms", "adaptive", "window-ms");

    /**
     * Asks a server for its rules.
     *
     * @throws RefusedException if the server {@linkplain #lacksShield has no shield}, or the user may not ask
     */
    public static List<ListedRule> allAt(NodeClient server) throws IOException {
        List<ListedRule> rules = new ArrayList<>();
        for (RespValue rule : server.call("SHIELD", "LIST").items()) {
            Map<String, Long> figures = new LinkedHashMap<>();
            List<RespValue> fields = rule.items();
            for (int i = 0; i + 1 < fields.size(); i += 2) {
                if (!NO_FIGURES.contains(fields.get(i).text())) {
                    figures.put(fields.get(i).text(), fields.get(i + 1).integer());
                }
            }
            int withinMs = (int) field(rule, "within").integer();
            boolean isStrict = field(rule, "strict").integer() != 0;
            boolean isOlder = rule.get("adaptive") == null;
            rules.add(new ListedRule(
                    new String(Objects.requireNonNull(field(rule, "pattern").bytes()), StandardCharsets.ISO_8859_1),
                    field(rule, "source").text(),
                    withinMs,
                    isStrict,
                    isOlder
                            ? withinMs == Suggestion.USUAL_WITHIN_MS && !isStrict
                            : field(rule, "adaptive").integer() != 0,
                    isOlder ? withinMs : field(rule, "window-ms").integer(),
                    field(rule, "usual-load-ms").integer(),
                    figures));
        }
        return rules;
    }

    private static RespValue field(RespValue rule, String name) throws IOException {
        RespValue found = rule.get(name);
        if (found == null || found.isNull()) {
            throw new IOException("SHIELD LIST has a rule without " + name);
        }
        return found;
    }

    /** Returns whether a refusal of SHIELD comes from Redis, or from an older version of Torc. */
    public static boolean lacksShield(RefusedException refusal) {
        return refusal.error().startsWith("ERR unknown command");
    }

    public boolean isStored() {
        return source.equals("stored");
    }

    /** Returns the pattern as people type it, whose bytes are UTF-8. */
    public String typed() {
        return new String(pattern.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    public long figure(String name) {
        return figures.getOrDefault(name, 0L);
    }
}
