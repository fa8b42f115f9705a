package dev.torc.topology;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The format level of each node of the topology: what its version of Torc can hold. Older versions refuse a topology
 * with more fields, so this is a separate value. It names only the nodes below the highest level, and is short except
 * during an upgrade.
 *
 * @param highest the highest level of any node, which all nodes have that {@code lower} does not name
 * @param lower the levels of the other nodes, by id
 */
public record NodeFormats(int highest, Map<String, Integer> lower) {
    /** The level of a node that has not told it yet. */
    public static final int UNKNOWN = 0;

    /** What is known before a manager has written the value. Managers below level 3 never do. */
    public static final NodeFormats NONE = new NodeFormats(UNKNOWN, Map.of());

    private static final String KIND = "torc-formats";
    private static final int LEVEL_MAX = 9_999;
    private static final int MAX_BYTES = 1_000_000;

    public NodeFormats {
        lower = Map.copyOf(lower);
    }

    /** @param levels the level of each node, by id */
    public static NodeFormats of(Map<String, Integer> levels) {
        int highest = levels.values().stream().max(Integer::compare).orElse(UNKNOWN);
        Map<String, Integer> lower = new HashMap<>(levels);
        lower.values().removeIf(level -> level == highest);
        return new NodeFormats(highest, lower);
    }

    /** Returns the level of a node of the topology, or {@link #UNKNOWN}. */
    public int level(String node) {
        return lower.getOrDefault(node, highest);
    }

    /** Returns the level that all nodes have, or {@link #UNKNOWN} while the level of any node is not known. */
    public int lowest() {
        return lower.values().stream().min(Integer::compare).orElse(highest);
    }

    /**
     * Returns a node with the lowest known level. All known levels may be the same and still lie below the caller's,
     * whose own new level is not published yet.
     *
     * @param nodes the ids of the topology's nodes
     */
    public Optional<String> oldest(Collection<String> nodes) {
        return Stream.concat(lower.keySet().stream(), nodes.stream())
                .filter(node -> level(node) != UNKNOWN)
                .min(Comparator.comparingInt(this::level).thenComparing(Comparator.naturalOrder()));
    }

    /** Writes {@code torc-formats 1} and the highest level, followed by a line for each node below it. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder(KIND + " 1 " + highest + "\n");
        new TreeMap<>(lower).forEach((node, level) -> text.append(node + " " + level + "\n"));
        return Packed.pack(text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** @throws MalformedException if the value is not such a list */
    public static NodeFormats decode(byte[] value) {
        if (value.length > MAX_BYTES) {
            throw new MalformedException(KIND + ": " + value.length + " bytes (expected: up to " + MAX_BYTES + ")");
        }
        List<String> lines = new String(Packed.unpack(value, MAX_BYTES), StandardCharsets.US_ASCII)
                .lines()
                .toList();
        Fields head = new Fields(KIND, lines.isEmpty() ? "" : lines.getFirst());
        head.literal(KIND);
        head.number("format version", 1, 1);
        int highest = (int) head.number("highest level", UNKNOWN, LEVEL_MAX);
        head.end();
        Map<String, Integer> lower = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            Fields fields = new Fields(KIND, line);
            lower.put(fields.name("node"), (int) fields.number("level", UNKNOWN, highest - 1L));
            fields.end();
        }
        return new NodeFormats(highest, lower);
    }
}
