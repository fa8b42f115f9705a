package dev.torc.topology;

import dev.torc.topology.SlotTransfers.Progress;
import java.nio.charset.StandardCharsets;

/**
 * A node's answer to a manager.
 *
 * @param process process that answered
 * @param leads epoch in which the process acts as primary, or 0
 * @param journalEpoch epoch of the last frame in its journal, or 0 without a journal
 * @param offset offset up to which it has the journal; while it loads, the maximum that its files can have
 * @param coordinated whether the coordination service answered it recently; otherwise it could not keep a lease
 * @param upstream how it sees its primary
 * @param dataOf shard whose complete data it has had since it started; empty if there is none, or during a full sync
 * @param leaving progress of the slots that leave its shard, or {@link Progress#NONE}
 * @param health whether it has loaded its data and can write
 */
public record Pulse(
        String process,
        long leads,
        long journalEpoch,
        long offset,
        boolean coordinated,
        ShardControl.Upstream upstream,
        String dataOf,
        Progress leaving,
        Health health)
        implements Comparable<Pulse> {
    /** The {@code dataOf} of a node that brings keys to a cluster that is not formed yet. No shard has this name. */
    public static final String STANDALONE = "standalone";

    /** Orders nodes by how much of the journal they have. */
    @Override
    public int compareTo(Pulse other) {
        int byEpoch = Long.compare(journalEpoch, other.journalEpoch);
        return byEpoch != 0 ? byEpoch : Long.compare(offset, other.offset);
    }

    /**
     * Writes one line: {@code torc-pulse}, a version and the fields. Version 3 has the health before {@code leaving}.
     * It is written only if something is wrong, so that older managers understand healthy nodes. Version 4 adds an
     * unusual priority to it.
     */
    public byte[] encode() {
        boolean isGood = health.equals(Health.GOOD);
        int version = isGood ? 2 : health.priority() == Health.USUAL_PRIORITY ? 3 : 4;
        String text = "torc-pulse " + version + " " + process + " " + leads + " " + journalEpoch + " " + offset + " "
                + (coordinated ? 1 : 0) + " " + Fields.written(upstream) + " " + Fields.written(dataOf)
                + (isGood ? "" : " " + health.written())
                + (leaving.equals(Progress.NONE) ? "" : " " + leaving.written());
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** @throws MalformedException if the value is not a pulse */
    public static Pulse decode(byte[] value) {
        Fields fields = Fields.ofValue(value, "torc-pulse", 4);
        String process = fields.name("process");
        long leads = fields.number("epoch that it leads", 0, Long.MAX_VALUE);
        long journalEpoch = fields.number("journal's epoch", 0, Long.MAX_VALUE);
        long offset = fields.number("offset", 0, Long.MAX_VALUE);
        boolean coordinated = fields.number("coordinated", 0, 1) == 1;
        ShardControl.Upstream upstream = fields.constant("upstream", ShardControl.Upstream.class);
        String dataOf = fields.version() < 2 ? "" : fields.optionalName("shard");
        Health health = fields.version() < 3 ? Health.GOOD : Health.read(fields);
        Progress leaving = fields.hasMore() ? Progress.read(fields) : Progress.NONE;
        return fields.end(
                new Pulse(process, leads, journalEpoch, offset, coordinated, upstream, dataOf, leaving, health));
    }
}
