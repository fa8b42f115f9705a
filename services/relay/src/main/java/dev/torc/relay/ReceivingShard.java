package dev.torc.relay;

import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.store.marks.Marks;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One shard of the own region, and its offsets in one source. The offsets here run ahead of those in the shard until
 * {@link #store}. They hold as long as the shard's token stays the same.
 */
final class ReceivingShard {
    /** Thrown if a shard has lost data or got other slots, so that what was applied to it may be gone. */
    static final class ChangedException extends IOException {
        ChangedException(String what) {
            super(what);
        }
    }

    /**
     * The keys that a shard has.
     *
     * @param hashSlots those in which the keys may lie
     */
    private record Keys(SlotSet hashSlots, SlotSet homeSlots, Homes homes) {
        static Keys of(RespValue marks) throws IOException {
            SlotSet hashSlots = SlotSet.parse(marks.item(1).text());
            return marks.items().size() < 5
                    ? new Keys(hashSlots, hashSlots, Homes.NONE)
                    : new Keys(
                            hashSlots,
                            SlotSet.parse(marks.item(3).text()),
                            Homes.of(WholeDatabases.NONE, marks.item(4).text()));
        }
    }

    private final Nodes nodes;
    private final Node primary;
    private final String source;
    private final Keys keys;

    /** The marks that the shard had at first. */
    private final Marks found;

    /** The marks of the partitions that this relay reads. */
    private final SortedMap<Integer, Marks.Mark> marks = new TreeMap<>();

    private String token;

    private String log;
    private int partitions;

    /** The shard has all changes from before this time, in all partitions. */
    private long heardMs;

    /** Whether the shard mends after events were lost. It then waits for the source's history too. */
    private boolean lacksHistory;

    private ReceivingShard(Nodes nodes, Node primary, String source, String token, Keys keys, Marks found) {
        this.nodes = nodes;
        this.primary = primary;
        this.source = source;
        this.token = token;
        this.keys = keys;
        this.found = found;
        this.log = found.log();
        this.heardMs = found.heardMs();
        this.lacksHistory = heardMs == 0;
    }

    /** @throws IOException if the node is not reached, or takes no writes now */
    static ReceivingShard ask(Nodes nodes, Node primary, String source) throws IOException {
        RespValue reply = nodes.callAt(primary, "REGION", "MARKS", source);
        checked(primary, reply);
        try {
            return new ReceivingShard(
                    nodes,
                    primary,
                    source,
                    reply.item(0).text(),
                    Keys.of(reply),
                    Marks.parse(reply.item(2).text()));
        } catch (IllegalArgumentException e) {
            throw new IOException(primary.address() + ": " + e.getMessage(), e);
        }
    }

    private static RespValue checked(Node primary, RespValue reply) throws IOException {
        if (reply.isError() && reply.text().startsWith("CHANGED ")) {
            throw new ChangedException(primary.address() + " has other data or slots now");
        }
        return RefusedException.check(primary.address(), reply);
    }

    /** Returns the hash slots in which the shard's keys may lie: all, if it has those of a placement rule. */
    SlotSet slots() {
        return keys.hashSlots;
    }

    boolean has(byte[] key) {
        return keys.homeSlots.contains(
                keys.homes.hasRules(KeyShare.DB) ? keys.homes.of(KeyShare.DB, key) : Slots.of(key));
    }

    long heardMs() {
        return heardMs;
    }

    boolean lacksHistory() {
        return lacksHistory;
    }

    /**
     * Takes a partition up. Where a shard has no mark because the last commit predates marks, Kafka's offset counts.
     *
     * @return false if the log does not have the events that the shard lacks, or has too many of them
     */
    boolean begin(int partition, EventLog.Extent extent, long replayMax) {
        Marks.Mark mark = found.of(partition);
        boolean adopts = mark.offset() == 0 && !extent.isMarked();
        long offset = adopts ? extent.committed() : mark.offset();
        log = extent.log();
        marks.put(partition, new Marks.Mark(offset, found.fit(log) ? mark.timeMs() : 0, found.isMending(partition)));
        return found.fit(log)
                && offset >= extent.start()
                && offset <= extent.end()
                && (offset > 0 || extent.end() <= replayMax);
    }

    Marks.Mark mark(int partition) {
        return marks.getOrDefault(partition, Marks.Mark.NONE);
    }

    void mark(int partition, Marks.Mark mark) {
        marks.put(partition, mark);
    }

    /** Notes to how many partitions the source writes. */
    void partitions(int count) {
        partitions = Math.max(partitions, count);
    }

    /**
     * Stores marks that jump over lost events. These may have concerned any slot, so all partitions are mending then.
     * The shard has no time until they are mended, which tells later readers that it lacks the history.
     *
     * @param count the partitions of the source's log
     * @param awaitsHistory false if no invalidations were lost
     */
    void storeGap(int count, boolean awaitsHistory) throws IOException {
        marks.replaceAll((_, mark) -> new Marks.Mark(mark.offset(), 0, true));
        heardMs = 0;
        lacksHistory = awaitsHistory;
        RespValue reply = nodes.callAt(primary, "REGION", "MARKS", source, "GAP", token, news(), count);
        token = checked(primary, reply).item(0).text();
    }

    /** Lets the shard count as behind until the source has sent the replicated keys of its slots again. */
    void awaitKeys() throws IOException {
        storeGap(Math.max(1, found.partitions()), false); // no partition is taken up, so the times stay
    }

    private Marks news() {
        return new Marks(log, partitions, marks);
    }

    /**
     * Stores the marks in the shard.
     *
     * @throws ChangedException if the marks here do not hold any more
     */
    void store() throws IOException {
        checked(primary, nodes.callAt(primary, "REGION", "MARKS", source, "RAISE", token, news()));
    }

    /**
     * Tells the shard up to when the source has everything from this region.
     *
     * @return up to when the shard has everything from the source, in all partitions; 0 if it knows no such region
     */
    long confirm(long confirmedMs) throws IOException {
        RespValue reply = nodes.callAt(primary, "REGION", "CLOCK", source, confirmedMs, partitions);
        heardMs = reply.isError() ? 0 : reply.integer();
        return heardMs;
    }

    @Override
    public String toString() {
        return primary.address();
    }
}
