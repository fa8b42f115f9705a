package dev.torc.topology;

import java.util.ArrayList;
import java.util.List;

/**
 * A problem that only one process can see, and that it publishes for {@code torc cluster status}. No decision about a
 * lease or the topology depends on it.
 *
 * @param source the address of the process that found it
 * @param target the address of the process that it concerns
 * @param port the target's port that is unreachable, or 0
 */
public record Finding(Kind kind, String source, String target, int port) {
    private static final String KIND = "torc-findings";
    private static final int MAX_PER_PROCESS = 24;

    public enum Kind {
        /** The ensemble is configured with fewer than three managers. */
        FEW_MANAGERS,
        /** A manager is not in ZooKeeper's quorum. */
        ABSENT_MANAGER,
        /** A manager cannot open a connection that it would need after losing ZooKeeper's leader. */
        MANAGER_LINK,
        /** A replica cannot connect to another that may become its primary. */
        REPLICA_LINK,
        /** A node has the data of another cluster. */
        FOREIGN_NODE,
        /** The cluster does not use all of its machines yet. Only tools find this, so it is never published. */
        UNUSED_MACHINES,
        /** A node cannot hold its shard, which is the target. This is never published either. */
        SMALL_NODE,
        /** State is displacing the cache of the target shard. Never published. */
        LOW_MEMORY,
        /** Writes to the target shard get OOM. Never published. */
        OUT_OF_MEMORY
    }

    public static Finding aboutSelf(Kind kind, String address) {
        return new Finding(kind, address, address, 0);
    }

    public static byte[] encode(List<Finding> findings) {
        List<Object> fields = new ArrayList<>(List.of(KIND, 1));
        findings.stream()
                .limit(MAX_PER_PROCESS)
                .forEach(each ->
                        fields.add(Fields.line(Fields.written(each.kind), each.source, each.target, each.port)));
        return Fields.value(fields.toArray());
    }

    /** @throws MalformedException if the value is damaged, or of a later version */
    public static List<Finding> decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 1);
        List<Finding> findings = new ArrayList<>();
        while (fields.hasMore()) {
            Kind kind = fields.constant("kind", Kind.class);
            findings.add(new Finding(
                    kind, fields.text("source"), fields.text("target"), (int) fields.number("port", 0, 65_535)));
        }
        return findings;
    }
}
