package dev.torc.follow.debezium;

import dev.torc.follow.rules.Rule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Finds tables whose changes may never come. Kafka cannot tell them from tables that nobody changes. */
final class TopicCheck {
    private TopicCheck() {}

    /** Returns a warning for each kind of such tables. */
    static List<String> warnings(Brokers brokers, Routes routes, List<Rule> rules) throws IOException {
        TopicLayout layout = routes.layout();
        Set<String> snapshots = endingInSnapshot(brokers, routes.marked());
        List<String> withoutTopic = new ArrayList<>();
        List<String> withoutChange = new ArrayList<>();
        for (Rule rule : rules) {
            List<String> topics = layout.topics().keySet().stream()
                    .filter(topic -> layout.isOf(topic, rule))
                    .toList();
            if (topics.isEmpty()) {
                withoutTopic.add(rule.table());
            } else if (snapshots.containsAll(topics)) {
                withoutChange.add(rule.table());
            }
        }
        List<String> warnings = new ArrayList<>();
        String advice = "the connector's table.include.list, and the permissions in Kafka";
        if (!withoutTopic.isEmpty()) {
            warnings.add("These tables have no topic yet, and count as unchanged: " + withoutTopic
                    + ". Check their names, " + advice);
        }
        if (!routes.parentsWithoutTopic().isEmpty()) {
            warnings.add("These tables have no topic yet, but foreign keys pass their changes on to tables with rules: "
                    + routes.parentsWithoutTopic() + ". Check " + advice);
        }
        if (!withoutChange.isEmpty()) {
            warnings.add("These tables have had no event since their snapshot: " + withoutChange
                    + ". A partitioned table needs a publication with publish_via_partition_root");
        }
        return warnings;
    }

    /** Returns the topics in which each partition's last record is from a snapshot of PostgreSQL. */
    private static Set<String> endingInSnapshot(Brokers brokers, List<TopicPartition> partitions) throws IOException {
        Map<TopicPartition, Long> starts = new HashMap<>(brokers.beginnings(partitions));
        Map<TopicPartition, Long> ends = brokers.ends(starts.keySet(), IsolationLevel.READ_COMMITTED);
        ends.forEach((partition, end) -> starts.merge(partition, end - StartOffsets.LAST_RECORDS, Math::max));
        Map<TopicPartition, Boolean> isSnapshot = new HashMap<>();
        try {
            brokers.read(starts, ends, record -> {
                ChangeEvent event = new ChangeEvent(record.key(), record.value());
                isSnapshot.put(
                        new TopicPartition(record.topic(), record.partition()),
                        event.kind() == ChangeEvent.Kind.SNAPSHOT && event.vendor() == Vendor.POSTGRESQL);
                return true;
            });
        } catch (TopicAuthorizationException _) {
            // The reading names that topic, and goes on with the others.
        }
        Set<String> topics = new HashSet<>();
        isSnapshot.keySet().forEach(partition -> topics.add(partition.topic()));
        isSnapshot.forEach((partition, is) -> topics.removeIf(topic -> !is && topic.equals(partition.topic())));
        return topics;
    }
}
