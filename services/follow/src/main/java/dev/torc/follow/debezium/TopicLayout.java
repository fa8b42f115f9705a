package dev.torc.follow.debezium;

import dev.torc.follow.rules.Rule;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A connector's topics at one moment. Behind the prefix, a table's topic is named {@code SCHEMA.TABLE} for PostgreSQL
 * and Oracle, {@code DATABASE.TABLE} for MySQL, and {@code DATABASE.SCHEMA.TABLE} for SQL Server. The topic of schema
 * changes is named like the prefix alone.
 */
record TopicLayout(String prefix, SortedMap<String, Topic> topics) {
    /** Follows the name of a table in those of most partitions: _2026_01, _p7, _y2026m01, _part_3, _default. */
    private static final Pattern PARTITION = Pattern.compile("(?i)_(default|(p|y|part_?)?\\d\\w*)");

    /** @param id is another one when the topic is made anew */
    record Topic(Uuid id, int partitions) {}

    /** Whether a topic has a rule's rows. {@code PREFIX.transaction} and {@code PREFIX.message} are of no table. */
    boolean isOf(String topic, Rule rule) {
        return topic.indexOf('.', prefix.length() + 1) > 0 && endsWith(topic, inTopic(rule.table()));
    }

    /** Whether a topic is named like one of a partition of a rule's table. Events do not name a partition's table. */
    boolean mayBeOfPartition(String topic, Rule rule) {
        for (int at = topic.indexOf('_', topic.lastIndexOf('.')); at > 0; at = topic.indexOf('_', at + 1)) {
            if (isOf(topic.substring(0, at), rule)
                    && PARTITION.matcher(topic.substring(at)).matches()) {
                return true;
            }
        }
        return false;
    }

    /** Returns what follows the prefix and its dot, in lower case. */
    String tableOf(String topic) {
        return topic.substring(Math.min(topic.length(), prefix.length() + 1)).toLowerCase(Locale.ROOT);
    }

    /** Returns a name as Debezium writes it into a topic's. */
    static String inTopic(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "_");
    }

    /** Whether the last parts of a name with dots are a rule's table. */
    static boolean endsWith(String name, String table) {
        int at = name.length() - table.length();
        return name.regionMatches(true, at, table, 0, table.length()) && (at == 0 || name.charAt(at - 1) == '.');
    }

    List<TopicPartition> partitionsOf(String topic) {
        return partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .toList();
    }

    /** Returns all partitions, sorted. */
    List<TopicPartition> partitions() {
        return topics.entrySet().stream()
                .flatMap(topic -> IntStream.range(0, topic.getValue().partitions)
                        .mapToObj(partition -> new TopicPartition(topic.getKey(), partition)))
                .toList();
    }

    /**
     * Returns a text that changes whenever the offsets of some topics would mean something else. Shards store offsets
     * by the partitions' numbers, without the topics' names, and a new topic shifts these numbers. So it invalidates
     * all tables, which happens once in a table's life.
     */
    String origin(List<String> names) {
        StringBuilder origin = new StringBuilder(prefix);
        topics.forEach((name, topic) -> {
            if (names.contains(name)) {
                origin.append(' ').append(topic.id).append('/').append(topic.partitions);
            }
        });
        return origin.toString();
    }
}
