package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.LogName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Leads the records of some topics to their rules. The topic decides, so the events of a table's partitions or shards
 * count for it if Debezium routes them into its topic.
 */
final class Routes {
    private final TopicLayout layout;
    private final List<TableEvents> tables;
    private final Map<String, List<TableEvents>> byTopic = new HashMap<>();

    Routes(TopicLayout layout, List<TableEvents> tables) {
        this.layout = layout;
        this.tables = tables;
        for (String topic : layout.topics().keySet()) {
            List<TableEvents> found = tables.stream()
                    .filter(table -> layout.isOf(topic, table.rule()))
                    .toList();
            if (!found.isEmpty()) {
                byTopic.put(topic, found);
            }
        }
    }

    TopicLayout layout() {
        return layout;
    }

    boolean hasRule(TopicPartition partition) {
        return byTopic.containsKey(partition.topic());
    }

    /** Returns the partitions that have marks, in the order of these. */
    List<TopicPartition> marked() {
        return layout.partitions().stream().filter(this::hasRule).toList();
    }

    LogName log() {
        return LogName.of(
                layout.origin(List.copyOf(byTopic.keySet())),
                tables.stream().map(TableEvents::rule).toList(),
                _ -> "");
    }

    /** Adds what a record invalidates, and returns the time that it tells, or 0. */
    long add(ConsumerRecord<byte[], byte[]> record, ChangeBatch batch) {
        ChangeEvent event = new ChangeEvent(record.key(), record.value());
        long timeMs = event.isOf(layout.prefix()) ? event.timeMs() : 0;
        List<TableEvents> ofTopic = byTopic.get(record.topic());
        if (ofTopic != null) {
            ofTopic.forEach(table -> table.add(event, record.timestamp(), batch));
        } else if (timeMs != 0 && event.kind() != ChangeEvent.Kind.MESSAGE) {
            addMisrouted(event.table(), record, batch);
        }
        return timeMs;
    }

    /** Of a topic without a rule only some records are read. So it must not have rows of a rule's table. */
    private void addMisrouted(String name, ConsumerRecord<byte[], byte[]> record, ChangeBatch batch) {
        for (TableEvents table : tables) {
            if (TopicLayout.endsWith(name, table.rule().table())) {
                String why = "is in the topic " + record.topic() + " (expected: " + layout.prefix() + ".SCHEMA.TABLE)";
                table.addUnusable(new UnusableException(why), record.timestamp(), batch);
            }
        }
    }

    /** Returns what is wrong with the events of one of the tables. */
    @Nullable String problem() {
        return tables.stream()
                .map(TableEvents::problem)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
