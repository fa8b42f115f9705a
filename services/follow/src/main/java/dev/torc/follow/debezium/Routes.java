package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.apply.LogName;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.ForeignKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Leads the records of some topics to their rules. These topics are read whole, and have marks:
 *
 * <ul>
 *   <li>those of the rules' tables. The topic decides, so the events of a table's shards count for it if Debezium
 *       routes them there;
 *   <li>those that are named like partitions of these tables;
 *   <li>those of tables whose changes a foreign key passes on to them;
 *   <li>the topic of schema changes.
 * </ul>
 */
final class Routes {
    /** Debezium sends an update of a primary key as a delete with this header, and an insert. */
    private static final String NEW_KEY = "__debezium.newkey";

    private final TopicLayout layout;
    private final List<TableEvents> tables;
    private final List<Rule> rules;
    private final SchemaTopic schemaTopic;
    private final boolean needsSchema;
    private final Map<String, List<TableEvents>> byTopic = new HashMap<>();
    private final Map<String, List<TableEvents>> byPartition = new HashMap<>();
    private final Map<String, List<ForeignKey>> byParent = new HashMap<>();
    private final Set<String> markedTopics = new HashSet<>();
    private final SortedSet<String> parentsWithoutTopic = new TreeSet<>();
    private List<String> undefined = List.of();
    private Cascades cascades;
    private boolean isMysql;
    private boolean hasNewStatements;

    /** @param needsSchema whether the watermark of MySQL waits until the tables' foreign keys are known */
    Routes(TopicLayout layout, List<TableEvents> tables, SchemaTopic schemaTopic, boolean needsSchema) {
        this.layout = layout;
        this.tables = tables;
        this.rules = tables.stream().map(TableEvents::rule).toList();
        this.schemaTopic = schemaTopic;
        this.needsSchema = needsSchema;
        for (String topic : layout.topics().keySet()) {
            if (!route(topic, rule -> layout.isOf(topic, rule), byTopic)) {
                route(topic, rule -> layout.mayBeOfPartition(topic, rule), byPartition);
            }
        }
        routeCascades();
        Stream.of(byTopic, byPartition, byParent).forEach(routes -> markedTopics.addAll(routes.keySet()));
        if (schemaTopic.isFollowed()) {
            markedTopics.add(layout.prefix());
        }
    }

    private boolean route(String topic, Predicate<Rule> matches, Map<String, List<TableEvents>> routes) {
        List<TableEvents> found =
                tables.stream().filter(table -> matches.test(table.rule())).toList();
        if (!found.isEmpty()) {
            routes.put(topic, found);
        }
        return !found.isEmpty();
    }

    private void routeCascades() {
        Schema schema = schemaTopic.schema();
        Map<String, List<String>> topics =
                layout.topics().keySet().stream().collect(Collectors.groupingBy(layout::tableOf));
        cascades = new Cascades(schema, rules);
        byParent.clear();
        parentsWithoutTopic.clear();
        for (String parent : schema.ancestors()) {
            List<String> found = topics.getOrDefault(TopicLayout.inTopic(parent), List.of());
            if (found.isEmpty()) {
                parentsWithoutTopic.add(parent);
            }
            for (String topic : found) {
                byParent.computeIfAbsent(topic, _ -> new ArrayList<>()).addAll(schema.keysTo(parent));
            }
        }
        Set<String> defined = schema.tables().stream().map(TopicLayout::inTopic).collect(Collectors.toSet());
        undefined = Stream.concat(byTopic.keySet().stream(), byParent.keySet().stream())
                .map(layout::tableOf)
                .filter(table -> !defined.contains(table))
                .sorted()
                .toList();
    }

    TopicLayout layout() {
        return layout;
    }

    SchemaTopic schemaTopic() {
        return schemaTopic;
    }

    /** Returns the tables whose changes would reach a rule's table through foreign keys, but that have no topic. */
    List<String> parentsWithoutTopic() {
        return List.copyOf(parentsWithoutTopic);
    }

    boolean isMarked(TopicPartition partition) {
        return markedTopics.contains(partition.topic());
    }

    /** Returns the partitions that have marks, in the order of these. */
    List<TopicPartition> marked() {
        return layout.partitions().stream().filter(this::isMarked).toList();
    }

    LogName log() {
        return LogName.of(layout.origin(List.copyOf(markedTopics)), rules, _ -> "");
    }

    /** Adds what a record invalidates, and returns the time that it tells, or 0. {@link #update} must follow. */
    long add(ConsumerRecord<byte[], byte[]> record, ChangeBatch batch) throws ChangedException {
        ChangeEvent event = new ChangeEvent(record.key(), record.value());
        String topic = record.topic();
        if (topic.equals(layout.prefix())) {
            hasNewStatements |= schemaTopic.add(record, event, layout, batch);
            return 0;
        }
        long timeMs = event.isOf(layout.prefix()) ? event.timeMs() : 0;
        isMysql |= timeMs != 0 && event.vendor() == Vendor.MYSQL;
        for (ForeignKey key : byParent.getOrDefault(topic, List.of())) {
            cascades.add(key, event, record.headers().lastHeader(NEW_KEY) != null, batch);
        }
        List<TableEvents> ofTopic = byTopic.get(topic);
        if (ofTopic != null) {
            ofTopic.forEach(table -> table.add(event, record.timestamp(), batch));
        } else if (timeMs != 0 && event.kind() != ChangeEvent.Kind.MESSAGE) {
            byPartition
                    .getOrDefault(topic, List.of())
                    .forEach(table -> table.addOfPartition(event, record.timestamp(), batch));
            addMisrouted(event.table(), record, batch);
        }
        return timeMs;
    }

    /**
     * Takes up the foreign keys of the statements that were added.
     *
     * @throws ChangedException if more topics need marks from now on
     */
    void update() throws ChangedException {
        if (hasNewStatements) {
            hasNewStatements = false;
            routeCascades();
            if (!markedTopics.containsAll(byParent.keySet())) {
                throw new ChangedException("a new foreign key changes a rule's table");
            }
        }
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

    /** Returns why the changes of one of the tables cannot be vouched for. */
    @Nullable String problem() {
        if (needsSchema && isMysql && !undefined.isEmpty()) {
            return "the foreign keys of " + undefined.getFirst() + " are not known, since the topic " + layout.prefix()
                    + " shows no CREATE TABLE for it (expected: include.schema.changes=true, permission to"
                    + " read that topic, retention.ms=-1 for it, and then a new snapshot; or --assume-no-cascades)";
        }
        return tables.stream()
                .map(TableEvents::problem)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
