package dev.torc.client.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.cluster.SlotHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The owners of all slots. Immutable.
 *
 * @param epoch grows with each change
 * @param owners owner of each slot, or null if it has none
 * @param rules the placement rules of the client's database
 */
record Topology(long epoch, @Nullable Shard[] owners, PlacementRules rules) {
    /**
     * If no server has confirmed a topology for this long, it is dropped. The cluster may have been created again, and
     * its epochs begin again then.
     */
    static final long CONFIRMED_NANOS = 10_000_000_000L;

    /** The epoch of a server that is in no cluster. */
    private static final long ALONE = -1;

    private static final Pattern EPOCH = Pattern.compile("cluster_current_epoch:(\\d+)");

    record Shard(Node primary, List<Node> replicas) {}

    Topology(long epoch, @Nullable Shard[] owners) {
        this(epoch, owners, PlacementRules.NONE);
    }

    /** The topology of a single server, which owns all slots. */
    static Topology alone(Node node) {
        Shard[] owners = new Shard[SlotHash.SLOT_COUNT];
        Arrays.fill(owners, new Shard(node, List.of()));
        return new Topology(ALONE, owners);
    }

    boolean isAlone() {
        return epoch == ALONE;
    }

    /**
     * Returns whether this topology should replace the known one.
     *
     * @param sinceNanos time since a server has confirmed the known one
     */
    boolean replaces(@Nullable Topology known, long sinceNanos) {
        return known == null || epoch >= known.epoch || sinceNanos > CONFIRMED_NANOS;
    }

    @Nullable Shard owner(byte[] key) {
        return owners[isAlone() ? 0 : rules.slot(key)];
    }

    /** Returns whether each slot has a primary. */
    boolean isComplete() {
        return Arrays.stream(owners).allMatch(Objects::nonNull);
    }

    /** Returns all primaries and replicas. */
    Set<Node> members() {
        Set<Node> members = new LinkedHashSet<>(primaries());
        Arrays.stream(owners).filter(Objects::nonNull).distinct().forEach(shard -> members.addAll(shard.replicas()));
        return members;
    }

    Collection<Node> primaries() {
        LinkedHashSet<Node> primaries = new LinkedHashSet<>();
        for (Shard shard : owners) {
            if (shard != null) {
                primaries.add(shard.primary());
            }
        }
        return primaries;
    }

    /**
     * Reads the replies to CLUSTER INFO and CLUSTER SLOTS.
     *
     * @param asked server that has replied, which may leave out its own address
     * @param nodes finds a node by host and port
     * @return null if no slot is served
     */
    static @Nullable Topology read(
            List<Object> info,
            List<Object> slots,
            int database,
            String asked,
            BiFunction<String, Integer, Node> nodes) {
        Matcher epoch = EPOCH.matcher(new String((byte[]) info.get(0), UTF_8));
        Shard[] owners = new Shard[SlotHash.SLOT_COUNT];
        boolean any = false;
        for (Object range : slots) {
            if (!(range instanceof List<?> parts) || parts.size() < 3) {
                continue;
            }
            List<Node> members = new ArrayList<>();
            for (Object member : parts.subList(2, parts.size())) {
                List<?> address = (List<?>) member;
                String host =
                        address.get(0) instanceof byte[] name && name.length > 0 ? new String(name, UTF_8) : asked;
                members.add(nodes.apply(host, ((Long) address.get(1)).intValue()));
            }
            Shard shard = new Shard(members.get(0), List.copyOf(members.subList(1, members.size())));
            Arrays.fill(owners, ((Long) parts.get(0)).intValue(), ((Long) parts.get(1)).intValue() + 1, shard);
            any = true;
        }
        long number = epoch.find() ? Long.parseLong(epoch.group(1)) : 0;
        return any ? new Topology(number, owners, rules(slots, database)) : null;
    }

    /** The rules are among the facts about the first node of the reply. */
    private static PlacementRules rules(List<Object> slots, int database) {
        if (slots.get(0) instanceof List<?> range
                && range.size() > 2
                && range.get(2) instanceof List<?> node
                && node.size() > 3
                && node.get(3) instanceof List<?> facts) {
            for (int i = 0; i + 1 < facts.size(); i += 2) {
                if (facts.get(i) instanceof byte[] name && new String(name, UTF_8).equals(PlacementRules.FIELD)) {
                    return new PlacementRules(new String((byte[]) facts.get(i + 1), UTF_8), database);
                }
            }
        }
        return PlacementRules.NONE;
    }
}
