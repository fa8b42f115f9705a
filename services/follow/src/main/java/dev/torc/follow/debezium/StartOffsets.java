package dev.torc.follow.debezium;

import dev.torc.follow.apply.LogName;
import dev.torc.nodes.Work;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Where a reading begins: at the marks, or at the ends if Kafka lacks one of their places. The follower invalidates all
 * tables then. A mark has the offset plus one, since 0 means none.
 *
 * @param offsets of all partitions
 */
record StartOffsets(LogName log, Map<TopicPartition, Long> offsets, boolean hasGap) {
    /**
     * How much is read of a partition that only tells the time. It may end with tombstones and ends of transactions.
     */
    static final int LAST_RECORDS = 8;

    static StartOffsets find(Brokers brokers, Routes routes, Marks heard, boolean hasLostRecords, Duration settle)
            throws IOException {
        List<TopicPartition> all = routes.layout().partitions();
        Map<TopicPartition, Long> firsts = brokers.beginnings(all);
        Map<TopicPartition, Long> ends = brokers.ends(all, IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        all.forEach(partition ->
                offsets.put(partition, Math.max(of(firsts, partition), of(ends, partition) - LAST_RECORDS)));
        LogName log = routes.log();
        List<TopicPartition> marked = routes.marked();
        boolean isSameLog = log.hasOriginOf(heard.log());
        boolean resumes = isSameLog && !hasLostRecords;
        for (int i = 0; i < marked.size(); i++) {
            TopicPartition partition = marked.get(i);
            long wanted = heard.of(i).offset() - 1;
            resumes &= wanted >= of(firsts, partition) && wanted <= of(ends, partition);
            offsets.put(partition, wanted);
        }
        if (resumes) {
            return new StartOffsets(log, offsets, false);
        }
        marked.forEach(partition -> offsets.put(partition, of(ends, partition)));
        offsets.putAll(routes.schemaTopic().learned()); // the schema must get each statement
        Work.pause(settle.toMillis(), TimeUnit.MILLISECONDS); // the skipped changes must be visible too
        // Another log with as many partitions has a topic that was made anew. Otherwise tables have come or gone.
        boolean hadTopics = !LogName.of(routes.layout().origin(List.of()), List.of(), _ -> "")
                .hasOriginOf(heard.log());
        return new StartOffsets(log, offsets, isSameLog || hadTopics && heard.partitions() == marked.size());
    }

    private static long of(Map<TopicPartition, Long> offsets, TopicPartition partition) {
        return Objects.requireNonNull(offsets.get(partition));
    }
}
