package dev.torc.topology;

import dev.torc.topology.Topology.SlotRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The topology as text; docs/format/topology.md has the layout. Reading checks everything, and takes memory in
 * proportion to the text.
 */
public final class TopologyFormat {
    /**
     * Maximum size of a topology in bytes. More than 1,000 shards need less, and a coordination service can store more
     * in one value.
     */
    static final int MAX_BYTES = 1_000_000;

    private static final int MAX_NODES = 5_000;
    static final int MAX_SHARDS = 1_000;

    private TopologyFormat() {}

    public static byte[] encode(Topology topology) {
        StringBuilder text = new StringBuilder(4096);
        text.append("torc-topology ")
                .append(
                        !topology.placement().isEmpty()
                                ? 4
                                : topology.replaced().isEmpty() ? 2 : 3);
        text.append(' ').append(topology.epoch()).append('\n');
        topology.nodes().stream()
                .sorted(Comparator.comparing(Node::id))
                .forEach(node -> text.append("node ").append(node.line()).append('\n'));
        writeNodes("drained", topology.drained(), text);
        writeNodes("joining", topology.joining(), text);
        writeNodes("replaced", topology.replaced(), text);
        for (Shard shard : topology.shards()) {
            String replicas = Fields.written(shard.replicas());
            String state = Fields.written(shard.state());
            text.append(
                    Fields.line("shard", shard.id(), shard.weight(), shard.epoch(), shard.primary(), replicas, state));
            text.append('\n');
        }
        SlotMap slots = topology.slotMap();
        for (Move move : slots.moves()) {
            text.append(Fields.line("move", move.id(), move.from(), move.to(), move.maxRate()));
            writeRanges(move.slots(), text);
        }
        if (!slots.rules().isEmpty()) {
            text.append("rules ").append(slots.rules()).append('\n');
        }
        if (slots.change() instanceof RuleChange change) {
            String direction = change.gathers() ? "gather" : "scatter";
            text.append(Fields.line(direction, change.pivot(), Fields.written(change.next())));
            writeRanges(change.switched(), text);
        }
        if (!slots.isAtGoal()) {
            if (slots.maxRate() > 0) {
                text.append("rate ").append(slots.maxRate()).append('\n');
            }
            writeRuns("goal", slots.goal(), text);
        }
        writeRuns("slots", slots.owners(), text);
        byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalStateException(
                    "topology of " + bytes.length + " bytes (expected: up to " + MAX_BYTES + ")");
        }
        return Packed.pack(bytes);
    }

    private static void writeRanges(List<SlotRange> ranges, StringBuilder text) {
        ranges.forEach(
                range -> text.append(' ').append(range.first()).append('-').append(range.last()));
        text.append('\n');
    }

    private static void writeNodes(String mark, Collection<String> nodes, StringBuilder text) {
        nodes.stream()
                .sorted()
                .forEach(node -> text.append(mark).append(' ').append(node).append('\n'));
    }

    private static void writeRuns(String kind, short[] shards, StringBuilder text) {
        text.append(kind);
        for (int first = 0, end; first < shards.length; first = end) {
            end = SlotMap.endOfRun(shards, first);
            text.append(' ').append(end - first).append('*').append(shards[first]);
        }
        text.append('\n');
    }

    /** @throws MalformedException if this is not a topology that this version can read */
    public static Topology decode(byte[] value) {
        if (value.length > MAX_BYTES) {
            throw new MalformedException("topology of " + value.length + " bytes (expected: up to " + MAX_BYTES + ")");
        }
        String[] lines = new String(Packed.unpack(value, MAX_BYTES), StandardCharsets.US_ASCII)
                .split("\n", 4 * MAX_NODES + MAX_SHARDS + SlotMap.MAX_MOVES + 8);
        Fields head = new Fields("topology", lines[0]);
        head.literal("torc-topology");
        head.number("format version", 1, 4);
        long epoch = head.number("epoch", 0, Long.MAX_VALUE);
        head.end();

        List<Node> nodes = new ArrayList<>();
        List<Shard> shards = new ArrayList<>();
        Set<String> drained = new HashSet<>();
        Set<String> joining = new HashSet<>();
        Set<String> replaced = new HashSet<>();
        List<Move> moves = new ArrayList<>();
        short[] goal = null;
        long maxRate = 0;
        String rules = "";
        RuleChange change = null;
        for (int number = 1; number < lines.length; number++) {
            Fields line = new Fields("topology, line " + (number + 1), lines[number]);
            switch (line.text("kind")) {
                case "node" -> nodes.add(Node.read(line));
                case "shard" -> shards.add(shard(line));
                case "drained" -> drained.add(line.end(line.name("node")));
                case "joining" -> joining.add(line.end(line.name("node")));
                case "replaced" -> replaced.add(line.end(line.name("node")));
                case "rate" -> maxRate = line.end(line.number("rate", 1, Long.MAX_VALUE));
                case "rules" -> rules = line.end(line.printable("rules"));
                case "gather" -> change = change(line, true);
                case "scatter" -> change = change(line, false);
                case "move" -> moves.add(move(line));
                case "goal" -> {
                    if (goal != null) {
                        throw new MalformedException("topology: two goals");
                    }
                    goal = slots(line);
                }
                case "slots" -> {
                    if (number != lines.length - 2 || !lines[number + 1].isEmpty()) {
                        throw new MalformedException("topology: more after its slots");
                    }
                    return Topology.checked(
                            epoch,
                            nodes,
                            shards,
                            new Marks(drained, joining, replaced),
                            new SlotMap(slots(line), goal, maxRate, moves, rules, change));
                }
                default -> throw new MalformedException("topology, line " + (number + 1) + ": unknown kind");
            }
            if (nodes.size() > MAX_NODES || shards.size() > MAX_SHARDS) {
                throw new MalformedException(
                        "topology: more than " + MAX_NODES + " nodes or " + MAX_SHARDS + " shards");
            }
        }
        throw new MalformedException("topology: no slots");
    }

    private static Shard shard(Fields line) {
        return line.end(new Shard(
                line.name("id"),
                (int) line.number("weight", 0, 100),
                line.number("epoch", 0, Long.MAX_VALUE),
                line.name("primary"),
                line.names("replicas"),
                line.constant("state", Shard.State.class)));
    }

    private static Move move(Fields line) {
        String id = line.name("move");
        String from = line.name("source");
        String to = line.name("target");
        long maxRate = line.number("rate", 0, Long.MAX_VALUE);
        return new Move(id, ranges("topology, move " + id, line), from, to, maxRate);
    }

    private static RuleChange change(Fields line, boolean gathers) {
        int pivot = (int) line.number("pivot", 0, Topology.SLOTS - 1);
        String next = line.printable("rules");
        return new RuleChange(next.equals("-") ? "" : next, pivot, gathers, ranges("topology, change of rules", line));
    }

    private static List<SlotRange> ranges(String what, Fields line) {
        List<SlotRange> slots = new ArrayList<>();
        int next = 0;
        while (line.hasMore()) {
            Fields ends = parts(what, line.text("slots"), '-');
            int first = (int) ends.number("first slot", next, Topology.SLOTS - 1);
            int last = (int) ends.number("last slot", first, Topology.SLOTS - 1);
            ends.end();
            slots.add(new SlotRange(first, last));
            next = last + 1;
        }
        return slots;
    }

    /** Opens the two numbers beside a separator, as in {@code 5-9}. */
    private static Fields parts(String what, String text, char sign) {
        int at = text.indexOf(sign);
        return new Fields(what, at < 0 ? text : text.substring(0, at) + " " + text.substring(at + 1));
    }

    private static short[] slots(Fields line) {
        short[] owners = new short[Topology.SLOTS];
        int slot = 0;
        while (line.hasMore()) {
            Fields parts = parts("topology, slots", line.text("run"), '*');
            int end = slot + (int) parts.number("length", 1, Topology.SLOTS - slot);
            short owner = (short) parts.number("shard", 0, MAX_SHARDS - 1);
            parts.end();
            Arrays.fill(owners, slot, end, owner);
            slot = end;
        }
        if (slot != Topology.SLOTS) {
            throw new MalformedException("topology: " + slot + " slots (expected: " + Topology.SLOTS + ")");
        }
        return owners;
    }
}
