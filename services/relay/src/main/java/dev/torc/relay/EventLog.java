package dev.torc.relay;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The events of other regions, as a {@link Receiver} reads them. A simulator can stand in for Kafka here. An
 * {@link IOException} says that the log is not reached for the moment. For one thread.
 */
interface EventLog {
    /** One of the partitions of a source's events. */
    record Partition(String source, int number) implements Comparable<Partition> {
        private static final Comparator<Partition> ORDER =
                Comparator.comparing(Partition::source).thenComparingInt(Partition::number);

        @Override
        public int compareTo(Partition other) {
            return ORDER.compare(this, other);
        }
    }

    /** @param event null if this version does not know the record */
    record Entry(Partition partition, long offset, @Nullable Event event) {}

    /**
     * What the log has of a partition.
     *
     * @param log differs when a source's log is deleted and made again
     * @param partitions how many the source's log has
     * @param start offset of the oldest event that is kept
     * @param end offset of the next event
     * @param committed the offset of the last {@link #commit}; 0 if there is none
     * @param isMarked whether all shards kept marks at that commit; false only for commits of format level 2
     */
    record Extent(String log, int partitions, long start, long end, long committed, boolean isMarked) {}

    /** Returns the partitions that this relay is to read. Only {@link #poll} changes them. */
    Set<Partition> share();

    /**
     * Whether a partition is not read until {@link #seek} is called: it is new in the share, or has lost the events
     * that were next.
     */
    boolean awaitsSeek();

    /** Returns the extent of each partition of the share. */
    Map<Partition, Extent> extents() throws IOException;

    /** Reads a partition from this offset on. */
    void seek(Partition partition, long offset);

    /** Reads no partition until {@link #seek} is called for it. */
    void pause();

    /** Returns the next events, in order within each partition. It may wait a moment for them. */
    List<Entry> poll() throws IOException;

    /** Notes up to where all shards have the events. The note may get lost. */
    void commit(Map<Partition, Long> offsets);
}
