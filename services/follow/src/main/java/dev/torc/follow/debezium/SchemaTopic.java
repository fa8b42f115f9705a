package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.Ddl;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Debezium's topic of schema changes, whose name is the prefix. A statement invalidates the tables that it changes. All
 * statements from the topic's beginning on make up the {@link Schema}.
 *
 * <p>The topic is not read in step with the rows, so a parent's delete may meet the foreign keys of another time. That
 * leaves no old value: a change of a foreign key is read after its commit, and invalidates all tables below the key.
 */
final class SchemaTopic {
    private enum State {
        ABSENT,
        FOLLOWED,
        /** The follower may see it, but not read it. */
        REFUSED,
        /** Another program has a topic of this name. */
        FOREIGN
    }

    private final String name;
    private final List<Rule> rules;

    /** The offsets behind the statements that the schema has. */
    private final Map<TopicPartition, Long> learned = new HashMap<>();

    private Schema schema;
    private State state = State.ABSENT;
    private boolean wasOffline;
    private TopicLayout.@Nullable Topic topic;

    SchemaTopic(String prefix, List<Rule> rules) {
        this.name = prefix;
        this.rules = rules;
        this.schema = emptySchema();
    }

    private Schema emptySchema() {
        return new Schema(table -> rules.stream().anyMatch(rule -> TopicLayout.endsWith(table, rule.table())));
    }

    Schema schema() {
        return schema;
    }

    boolean isFollowed() {
        return state == State.FOLLOWED;
    }

    /** Whether the schema may lack statements, since the topic was offline at the last {@link #catchUp}. */
    boolean wasOffline() {
        return wasOffline;
    }

    Map<TopicPartition, Long> learned() {
        return isFollowed() && !wasOffline ? Map.copyOf(learned) : Map.of();
    }

    /** Brings the schema up to the topic's end. It invalidates nothing. */
    void catchUp(Brokers brokers, TopicLayout layout) throws IOException {
        TopicLayout.Topic now = layout.topics().get(name);
        List<TopicPartition> partitions = layout.partitionsOf(name);
        Map<TopicPartition, Long> firsts = brokers.beginnings(partitions);
        if (now == null
                || !now.equals(topic)
                || !isFollowed()
                || firsts.entrySet().stream().anyMatch(first -> first.getValue() > offsetOf(first.getKey()))) {
            schema = emptySchema();
            learned.clear();
            learned.putAll(firsts);
        }
        topic = now;
        state = now == null ? State.ABSENT : State.FOLLOWED;
        Map<TopicPartition, Long> ends = brokers.ends(firsts.keySet(), IsolationLevel.READ_COMMITTED);
        wasOffline = ends.size() < partitions.size();
        try {
            brokers.read(Map.copyOf(learned), ends, record -> {
                ChangeEvent event = new ChangeEvent(record.key(), record.value());
                if (isStatement(event)) {
                    learn(record, stepsOf(event));
                } else if (schema.tables().isEmpty()) {
                    state = State.FOREIGN;
                }
                return isFollowed();
            });
            learned.putAll(ends);
        } catch (TopicAuthorizationException _) {
            state = State.REFUSED;
            schema = emptySchema();
        }
    }

    private long offsetOf(TopicPartition partition) {
        return learned.getOrDefault(partition, 0L);
    }

    private boolean isStatement(ChangeEvent event) {
        return event.kind() == ChangeEvent.Kind.SCHEMA_CHANGE && event.isOf(name);
    }

    /** Other databases' statements are in other dialects, or missing. Their events name the table. */
    private static List<Ddl.Step> stepsOf(ChangeEvent event) {
        return event.vendor() == Vendor.MYSQL
                ? new Ddl(event.ddl(), event.defaultDatabase()).steps()
                : List.of(new Ddl.Altered(event.table()));
    }

    private void learn(ConsumerRecord<byte[], byte[]> record, List<Ddl.Step> steps) {
        TopicPartition partition = new TopicPartition(name, record.partition());
        if (record.offset() >= offsetOf(partition)) {
            steps.forEach(schema::apply);
            learned.put(partition, record.offset() + 1);
        }
    }

    /** Adds the tables that one of the topic's records changes, and returns whether it is a statement. */
    boolean add(ConsumerRecord<byte[], byte[]> record, ChangeEvent event, TopicLayout layout, ChangeBatch batch)
            throws ChangedException {
        if (!isStatement(event) || state == State.FOREIGN) {
            return false;
        }
        if (state == State.REFUSED) {
            throw new ChangedException("the topic " + name + " can be read now");
        }
        List<Ddl.Step> steps = stepsOf(event);
        learn(record, steps);
        Cascades tables = new Cascades(schema, rules);
        for (Ddl.Step step : steps) {
            if (step instanceof Ddl.DatabaseDropped(String database)) {
                tablesOf(database, layout)
                        .forEach(table -> tables.rulesOf(table).forEach(batch::addTable));
            } else if (step instanceof Ddl.Altered || step instanceof Ddl.ColumnRenamed) {
                tables.rulesOf(step.table()).forEach(batch::addTable);
            } else {
                tables.reachedRules(step.table()).forEach(batch::addTable);
            }
        }
        if (event.vendor() == Vendor.MYSQL) {
            new Ddl(event.ddl(), event.defaultDatabase())
                    .writtenTables()
                    .forEach(table -> tables.reachedRules(table).forEach(batch::addTable));
        }
        return true;
    }

    private List<String> tablesOf(String database, TopicLayout layout) {
        Set<String> all = new HashSet<>(schema.tables());
        layout.topics().keySet().forEach(other -> all.add(layout.tableOf(other)));
        return all.stream().filter(table -> table.startsWith(database + ".")).toList();
    }
}
