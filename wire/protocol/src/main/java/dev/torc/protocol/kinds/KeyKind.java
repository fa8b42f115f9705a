package dev.torc.protocol.kinds;

import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Keys whose names differ only in their identifiers, and what was counted for them.
 *
 * @param pattern a glob pattern, in which identifiers are {@code *}. It ends in {@link #NUMBER} if the keys end in one
 * @param isShielded whether a rule covers the keys
 * @param signs the figures; one that is missing is 0
 */
public record KeyKind(String pattern, boolean isShielded, Map<KindCounter, Long> signs) {
    public static final String NUMBER = "*[0-9]";

    private static final Pattern SPECIAL = Pattern.compile("\\\\(.)|\\*\\[0-9]|[*?]");

    public long count(KindCounter sign) {
        return signs.getOrDefault(sign, 0L);
    }

    /** Returns this kind with the figures of another one added. */
    KeyKind plus(KeyKind other) {
        Map<KindCounter, Long> sums = new EnumMap<>(KindCounter.class);
        for (KindCounter sign : KindCounter.values()) {
            sums.put(sign, sign.join(count(sign), other.count(sign)));
        }
        return new KeyKind(pattern, isShielded && other.isShielded, sums);
    }

    /** Returns made-up names of this kind: one with digits for its identifiers, and one with letters. */
    public List<byte[]> examples() {
        return List.of(example("0"), example("x"));
    }

    private byte[] example(String identifier) {
        return SPECIAL.matcher(pattern)
                .replaceAll(
                        found -> found.group(1) != null ? "$1" : found.group().equals(NUMBER) ? "0" : identifier)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether a pattern matches all of a kind's {@link #examples}. */
    public static boolean covers(byte[] pattern, List<byte[]> examples) {
        return examples.stream().allMatch(name -> Glob.matches(pattern, name, false));
    }

    /** Writes an element of the reply to SHIELD SUGGEST KINDS. */
    public void write(Reply reply) {
        reply.map(2 + signs.size());
        reply.bulk("pattern");
        reply.bulk(pattern.getBytes(StandardCharsets.UTF_8));
        reply.field("shielded", isShielded ? 1 : 0);
        signs.forEach((sign, count) -> reply.field(sign.field(), count));
    }

    /** Reads the reply to SHIELD SUGGEST KINDS. */
    public static List<KeyKind> allOf(RespValue reply) throws IOException {
        List<KeyKind> kinds = new ArrayList<>();
        for (RespValue item : reply.orThrow().items()) {
            if (!(item.get("pattern") instanceof RespValue pattern)) {
                throw new IOException("a kind of keys is " + item + " (expected: a map with a pattern)");
            }
            Map<KindCounter, Long> signs = new EnumMap<>(KindCounter.class);
            for (KindCounter sign : KindCounter.values()) {
                if (item.get(sign.field()) instanceof RespValue count) {
                    signs.put(sign, count.integer());
                }
            }
            boolean isShielded = item.get("shielded") instanceof RespValue flag && flag.integer() == 1;
            kinds.add(new KeyKind(pattern.text(), isShielded, signs));
        }
        return kinds;
    }
}
