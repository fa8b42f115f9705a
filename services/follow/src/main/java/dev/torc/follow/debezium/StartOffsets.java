package dev.torc.follow.debezium;

import dev.torc.follow.apply.LogName;
import dev.torc.nodes.Work;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Where a reading begins: at the marks, or at the ends if Kafka lacks one of their places. The follower invalidates all
 * tables then. A mark has the offset plus one, since 0 means none.
 *
 * <p>An offline partition keeps its mark, or gets none if the reading begins at the ends. Then its return invalidates
 * all tables again. The same holds for an offline topic of schema changes, since cascades may be missed without it.
 *
 * @param offsets of the partitions that are online or have marks
 * @param offline the partitions that are left out. The reading must begin again when one of them is back
 */
record StartOffsets(LogName log, Map<TopicPartition, Long> offsets, Set<TopicPartition> offline, boolean hasGap) {
    /**
     * How much is read of a partition that only tells the time. It may end with tombstones and ends of transactions.
     */
    static final int LAST_RECORDS = 8;

    private static final long NO_OFFSET = -1;

    static StartOffsets find(Brokers brokers, Routes routes, Marks heard, boolean hasLostRecords, Duration settle)
            throws IOException {
        List<TopicPartition> all = routes.layout().partitions();
        Map<TopicPartition, Long> firsts = brokers.beginnings(all);
        Map<TopicPartition, Long> ends = new HashMap<>(brokers.ends(firsts.keySet(), IsolationLevel.READ_COMMITTED));
        List<TopicPartition> unlearned = routes.schemaTopic().wasOffline()
                ? routes.layout().partitionsOf(routes.layout().prefix())
                : List.of();
        unlearned.forEach(ends::remove);
        if (ends.isEmpty()) {
            throw new IOException(brokers + " has no leader for any topic of "
                    + routes.layout().prefix() + " that answers (expected: running brokers)");
        }
        Set<TopicPartition> offline = new HashSet<>(all);
        offline.removeAll(ends.keySet());
        Map<TopicPartition, Long> offsets = new HashMap<>();
        ends.forEach((partition, end) -> offsets.put(partition, Math.max(of(firsts, partition), end - LAST_RECORDS)));
        LogName log = routes.log();
        List<TopicPartition> marked = routes.marked();
        boolean isSameLog = log.hasOriginOf(heard.log());
        boolean resumes = isSameLog && !hasLostRecords;
        for (int i = 0; i < marked.size(); i++) {
            TopicPartition partition = marked.get(i);
            long wanted = heard.of(i).offset() - 1;
            resumes &= offline.contains(partition) || wanted >= of(firsts, partition) && wanted <= of(ends, partition);
            offsets.put(partition, unlearned.contains(partition) ? NO_OFFSET : wanted);
        }
        if (resumes) {
            return new StartOffsets(log, offsets, offline, false);
        }
        marked.forEach(partition -> offsets.put(partition, ends.getOrDefault(partition, NO_OFFSET)));
        offsets.putAll(routes.schemaTopic().learned()); // the schema must get each statement
        Work.pause(settle.toMillis(), TimeUnit.MILLISECONDS); // the skipped changes must be visible too
        // Another log with as many partitions has a topic that was made anew. Otherwise tables have come or gone.
        boolean hadTopics = !LogName.of(routes.layout().origin(List.of()), List.of(), _ -> "")
                .hasOriginOf(heard.log());
        return new StartOffsets(log, offsets, offline, isSameLog || hadTopics && heard.partitions() == marked.size());
    }

    private static long of(Map<TopicPartition, Long> offsets, TopicPartition partition) {
        return Objects.requireNonNull(offsets.get(partition));
    }
}
