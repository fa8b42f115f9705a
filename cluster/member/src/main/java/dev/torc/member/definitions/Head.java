package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.topology.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that decides what a cluster's definitions are. It names a base, which never changes, and has the changes
 * since. So a change costs little, however many definitions there are.
 *
 * <p>One value could not hold everything: ZooKeeper takes less than 1 MB at once, and libraries may have 4 MB.
 *
 * @param origin random word, chosen when the value was created; versions of different origins cannot be compared
 * @param count number of changes so far; unlike the version in the tree, it outlasts a restore of the managers
 * @param isComplete whether all shards have handed in their notes
 * @param base random word that names the base
 * @param parts number of values that the base is cut into
 * @param writers a random word for each of the last versions, the newest last
 */
record Head(
        String origin,
        long count,
        boolean isComplete,
        String base,
        int parts,
        List<String> writers,
        Map<Subject, String> changes) {
    private static final String KIND = "torc-definitions 1 ";
    private static final Pattern LINE =
            Pattern.compile(KIND + "(\\w+) (\\d{1,18}) (complete|gathering) (\\w+) (\\d{1,3}) ([\\w,]+)\n");

    /** Returns the first head of a cluster. */
    static Head first(String origin) {
        return new Head(origin, 0, false, origin, 0, List.of(origin), Map.of());
    }

    byte[] encode() {
        String line = KIND + origin + " " + count + (isComplete ? " complete " : " gathering ") + base + " " + parts
                + " " + String.join(",", writers);
        return (line + "\n" + Entries.encode(changes)).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** @throws MalformedException if the value is damaged, or of a later version */
    static Head decode(byte[] value) {
        String text = new String(value, StandardCharsets.ISO_8859_1);
        Matcher line = LINE.matcher(text);
        if (!line.lookingAt()) {
            throw new MalformedException("definitions in an unknown format (expected: " + KIND.strip() + ")");
        }
        return new Head(
                line.group(1),
                Long.parseLong(line.group(2)),
                line.group(3).equals("complete"),
                line.group(4),
                Integer.parseInt(line.group(5)),
                List.of(line.group(6).split(",", -1)),
                Entries.decode(text.substring(line.end())));
    }
}
