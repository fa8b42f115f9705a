package dev.torc.topology;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records which topologies the managers' state descends from, so that a node can detect state that was lost or restored
 * from an older copy.
 *
 * <p>Comparing epochs is not enough, because restored managers would soon issue the lost epochs again. A manager
 * therefore skips a pseudo-random number of epochs with its first change after any interruption, and records the gap. A
 * topology whose epoch lies in a gap comes from a history that these managers do not know.
 *
 * @param gaps the epochs that were never issued, in ascending order
 * @param rebuiltAt the epoch in which the state was last rebuilt from the nodes, or 0
 * @param waiting the shards that have had no primary lease since then, by id
 */
public record Lineage(List<Gap> gaps, long rebuiltAt, Map<String, Evidence> waiting) {
    public static final Lineage NONE = new Lineage(List.of(), 0, Map.of());

    private static final String KIND = "torc-lineage";
    private static final int MAX_GAPS = 200;
    private static final int MAX_BYTES = 200_000;

    /** The epochs between two issued ones, both exclusive. */
    public record Gap(long after, long before) {}

    /** Why a shard waits after a rebuild. */
    public enum Evidence {
        /** A node that may know a newer topology, or have newer data, has not reported yet. */
        INCOMPLETE,
        /** The shard's slots were served in two histories, and an operator must choose one. */
        CONFLICTING
    }

    /** How a node's topology relates to the managers'. */
    public enum Relation {
        /** The managers' topology is the same, or descends from it. */
        KNOWN,
        /** It belongs to this cluster, but the managers have lost it. */
        LOST,
        /** It belongs to another cluster. */
        FOREIGN
    }

    public Lineage {
        gaps = List.copyOf(gaps.subList(Math.max(0, gaps.size() - MAX_GAPS), gaps.size()));
        waiting = Map.copyOf(waiting);
    }

    /** Compares a node's topology with the managers' topology, to which this lineage belongs. */
    public Relation relation(Topology ofNode, Topology ofManagers) {
        if (!ofNode.isFormed() || ofNode.equals(ofManagers)) {
            return Relation.KNOWN;
        }
        if (!ofManagers.isFormed()) {
            return Relation.LOST;
        }
        // Nodes come and go, but a cluster rarely replaces all of them while one is away.
        if (ofNode.nodes().stream().allMatch(node -> ofManagers.node(node.id()) == null)) {
            return Relation.FOREIGN;
        }
        long epoch = ofNode.epoch();
        boolean wasSkipped = gaps.stream().anyMatch(gap -> gap.after < epoch && epoch < gap.before);
        return wasSkipped || epoch >= ofManagers.epoch() ? Relation.LOST : Relation.KNOWN;
    }

    public Lineage with(Gap gap) {
        return new Lineage(Stream.concat(gaps.stream(), Stream.of(gap)).toList(), rebuiltAt, waiting);
    }

    /** Returns this lineage after a lost topology, and with it all of its ancestors, has been taken into account. */
    public Lineage including(long epoch) {
        List<Gap> later = gaps.stream()
                .filter(gap -> gap.before > epoch + 1)
                .map(gap -> new Gap(Math.max(gap.after, epoch), gap.before))
                .toList();
        return new Lineage(later, rebuiltAt, waiting);
    }

    public Lineage withRebuildAt(long epoch) {
        return new Lineage(gaps, epoch, waiting);
    }

    public Lineage withWaiting(Map<String, Evidence> shards) {
        return new Lineage(gaps, rebuiltAt, shards);
    }

    /**
     * Returns the nodes that must report before a waiting shard gets a primary. Besides its members, these are the
     * members of waiting shards at the other end of a slot migration, because only they may know that it has finished.
     */
    public List<Node> witnesses(Shard shard, Topology topology) {
        Stream<Shard> partners = topology.moves().stream()
                .filter(move -> move.from().equals(shard.id()) || move.to().equals(shard.id()))
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .filter(waiting::containsKey)
                .map(id -> Objects.requireNonNull(topology.shard(id)));
        return Stream.concat(Stream.of(shard), partners)
                .distinct()
                .flatMap(each -> topology.members(each).stream())
                .toList();
    }

    public byte[] encode() {
        StringJoiner text = new StringJoiner("\n", "", "\n").add(Fields.line(KIND, 1, rebuiltAt));
        gaps.forEach(gap -> text.add(Fields.line("gap", gap.after, gap.before)));
        new TreeMap<>(waiting).forEach((shard, why) -> text.add(Fields.line("waiting", shard, Fields.written(why))));
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** @throws MalformedException if the value is damaged, or of a later version */
    public static Lineage decode(byte[] value) {
        if (value.length == 0 || value.length > MAX_BYTES) {
            throw new MalformedException(KIND + ": " + value.length + " bytes (expected: 1 to " + MAX_BYTES + ")");
        }
        List<String> lines =
                new String(value, StandardCharsets.US_ASCII).lines().toList();
        Fields head = Fields.ofValue(lines.getFirst().getBytes(StandardCharsets.US_ASCII), KIND, 1);
        long rebuiltAt = head.end(epoch(head));
        List<Gap> gaps = new ArrayList<>();
        Map<String, Evidence> waiting = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            Fields fields = new Fields(KIND, line);
            switch (fields.text("kind")) {
                case "gap" -> gaps.add(new Gap(epoch(fields), epoch(fields)));
                case "waiting" -> waiting.put(fields.name("shard"), fields.constant("evidence", Evidence.class));
                default -> throw new MalformedException(KIND + ": unknown line '" + line + "'");
            }
            fields.end();
        }
        return new Lineage(gaps, rebuiltAt, waiting);
    }

    private static long epoch(Fields fields) {
        return fields.number("epoch", 0, Long.MAX_VALUE);
    }
}
