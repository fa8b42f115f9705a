package dev.torc.relay;

import dev.torc.nodes.RefusedException;
import dev.torc.relay.Event.Digests.Scope;
import dev.torc.relay.Event.Forget.Reason;
import dev.torc.retry.Backoff;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.Marks;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Receiver}'s work on one source, from one reading of the shards' marks to the next. A shard that does not
 * answer is left out, so that it holds up no other.
 */
final class SourceReader {
    private static final Logger LOG = LoggerFactory.getLogger(SourceReader.class);

    /** A shard without marks reads a partition from its first event only if it has at most this many. */
    static final long REPLAY_MAX = 1_000_000;

    /** How long an answer with replicated keys may take before they are asked for again. It doubles each time. */
    static final long ASK_AGAIN_MS = 10_000;

    private static final long ASK_AGAIN_MAX_MS = 600_000;

    /** Equals no digest. A region that finds equal digests would not answer. */
    private static final String NO_DIGEST = "?";

    private final String source;
    private final Nodes nodes;
    private final Delivery delivery;
    private final Map<Node, ReceivingShard> shards = new LinkedHashMap<>();
    private final SortedMap<EventLog.Partition, PartitionReader> readers = new TreeMap<>();

    /** The shards whose last trouble was logged. */
    private final Set<Node> troubled = new HashSet<>();

    private long confirmedMs;
    private SlotSet asked = SlotSet.NONE;
    private long askedMs;
    private final Backoff askAgainMs = new Backoff(ASK_AGAIN_MS, ASK_AGAIN_MAX_MS);

    /**
     * Reads the marks. A shard forgets its values if the log does not have what it lacks.
     *
     * @param extents of the partitions to read, as they were before this call
     * @param before the last reader of the same source, or null
     * @throws IOException if no shard answers, or one cannot forget
     */
    SourceReader(
            String source,
            Nodes nodes,
            Delivery delivery,
            SortedMap<EventLog.Partition, EventLog.Extent> extents,
            @Nullable SourceReader before)
            throws IOException {
        this.source = source;
        this.nodes = nodes;
        this.delivery = delivery;
        IOException problem = null;
        for (Node primary : nodes.slots().primaries()) {
            try {
                shards.put(primary, begin(ReceivingShard.ask(nodes, primary, source), extents));
            } catch (IOException e) {
                problem = e;
            }
        }
        if (problem != null) {
            if (shards.isEmpty()) {
                throw problem;
            }
            LOG.warn("Events from {} are delayed for a shard: {}", source, problem.getMessage());
        }
        List<ReceivingShard> present = List.copyOf(shards.values());
        extents.forEach((partition, extent) -> readers.put(
                partition,
                new PartitionReader(
                        partition, extent, present, before == null ? null : before.readers.get(partition))));
    }

    private ReceivingShard begin(ReceivingShard shard, SortedMap<EventLog.Partition, EventLog.Extent> extents)
            throws IOException {
        int count = 0;
        for (Map.Entry<EventLog.Partition, EventLog.Extent> each : extents.entrySet()) {
            int partition = each.getKey().number();
            EventLog.Extent extent = each.getValue();
            if (!shard.begin(partition, extent, REPLAY_MAX)) {
                shard.mark(partition, new Marks.Mark(extent.end(), 0, true));
                count = extent.partitions();
            }
        }
        if (count > 0) {
            // A partition has had other slots if the number of partitions has changed, so all slots are concerned.
            if (delivery.forget(shard.slots(), Reason.RETOLD_TAGS) instanceof String refusal) {
                throw new RefusedException("the cluster", refusal);
            }
            shard.storeGap(count, true);
            LOG.warn(
                    "{} lacks events of {} that cannot be read again. It has dropped its unreplicated"
                            + " values, and counts as behind until the others are repaired",
                    shard,
                    source);
        }
        return shard;
    }

    void seek(EventLog log) {
        readers.forEach((partition, reader) -> log.seek(partition, reader.offset()));
    }

    PartitionReader reader(EventLog.Partition partition) {
        return Objects.requireNonNull(readers.get(partition));
    }

    /** Notes that the source has everything that this region wrote before a time. */
    void confirmed(long timeMs) {
        confirmedMs = Math.max(confirmedMs, timeMs);
    }

    /**
     * Stores the marks in all shards that take them.
     *
     * @throws IOException if a shard has changed, or may have a successor
     */
    void store() throws IOException {
        IOException problem = null;
        for (Map.Entry<Node, ReceivingShard> shard : shards.entrySet()) {
            try {
                shard.getValue().store();
                troubled.remove(shard.getKey());
            } catch (IOException e) {
                if (!(e instanceof RefusedException refusal) || refusal.isForTheMoment()) {
                    problem = e;
                } else if (troubled.add(shard.getKey())) {
                    LOG.warn(
                            "A shard counts as behind {}, because it rejects source offsets: {}",
                            source,
                            e.getMessage());
                }
            }
        }
        if (problem != null) {
            throw problem;
        }
    }

    private boolean hasAllShards() throws IOException {
        return troubled.isEmpty() && shards.keySet().containsAll(nodes.slots().primaries());
    }

    /** Commits what all shards have, once {@link #store} has succeeded. */
    void commit(EventLog log) throws IOException {
        if (hasAllShards()) {
            SortedMap<EventLog.Partition, Long> offsets = new TreeMap<>();
            readers.forEach((partition, reader) -> offsets.put(partition, reader.offset()));
            log.commit(offsets);
        }
    }

    /** Tells the shards what the source has confirmed. Returns up to when they all have everything from it, or 0. */
    long confirm() throws IOException {
        long heardMs = hasAllShards() ? Long.MAX_VALUE : 0;
        for (ReceivingShard shard : shards.values()) {
            heardMs = Math.min(heardMs, shard.confirm(confirmedMs));
        }
        return heardMs;
    }

    /** Asks for the replicated keys that shards wait for. The source's relay forgets the question if it ends. */
    void askForMending(Receiver.Mending mending, long nowMs) throws IOException {
        SlotSet wanted = unmended(false);
        if (!wanted.isEmpty() && !asked.isEmpty() && nowMs - askedMs >= askAgainMs.current()) {
            asked = SlotSet.NONE;
            askAgainMs.increase();
        }
        SlotSet unasked = wanted.without(asked);
        if (!unasked.isEmpty()) {
            List<Event.Digests> questions = questions(unasked.within(unmended(true)), Scope.HISTORY);
            questions.addAll(questions(unasked.without(unmended(true)), Scope.KEYS));
            mending.ask(questions);
            asked = asked.with(wanted);
            askedMs = nowMs;
        }
    }

    private SlotSet unmended(boolean withHistory) {
        return readers.values().stream()
                .map(reader -> reader.unmended(withHistory))
                .reduce(SlotSet.NONE, SlotSet::with);
    }

    private static List<Event.Digests> questions(SlotSet slots, Scope scope) {
        List<Event.Digests> questions = new ArrayList<>();
        slots.forEachRange((first, last) -> questions.add(
                new Event.Digests(Event.ROUNDS, first, Collections.nCopies(last - first + 1, NO_DIGEST), scope)));
        return questions;
    }

    /** Tries refused events and missing shards again. Returns whether the marks are to be read anew. */
    boolean retry() throws IOException {
        boolean isBetter = false;
        for (PartitionReader reader : readers.values()) {
            isBetter |= reader.retry(delivery);
        }
        for (Node primary : nodes.slots().primaries()) {
            isBetter |= !shards.containsKey(primary) && answers(primary);
        }
        return isBetter;
    }

    private boolean answers(Node primary) {
        try {
            ReceivingShard.ask(nodes, primary, source);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
