package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.Rule;
import dev.torc.relay.KafkaAccess;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The topics of one of Debezium's connectors as a source. It writes nothing to Kafka. */
public final class DebeziumSource implements ChangeSource {
    private static final Logger LOG = LoggerFactory.getLogger(DebeziumSource.class);

    /**
     * @param prefix the connector's {@code topic.prefix}
     * @param name of the follower. Of those with one name, one reads
     * @param settle after this time, readers of the database see a change that Debezium has sent
     */
    public record Options(KafkaAccess kafka, String prefix, String name, Duration settle) {}

    private final Options options;
    private final List<TableEvents> tables;
    private final FollowStatus status;
    private final Brokers brokers;
    private @Nullable Election election;
    private boolean hasLostRecords;

    public DebeziumSource(Options options, List<Rule> rules, FollowStatus status) {
        long startMs = System.currentTimeMillis();
        this.options = options;
        this.tables = rules.stream().map(rule -> new TableEvents(rule, startMs)).toList();
        this.status = status;
        this.brokers = new Brokers(options.kafka, options.prefix);
    }

    @Override
    public void check() throws IOException {
        TopicLayout layout = brokers.layout();
        List<String> without = tables.stream()
                .map(TableEvents::rule)
                .filter(rule -> layout.topics().keySet().stream().noneMatch(topic -> layout.isOf(topic, rule)))
                .map(Rule::table)
                .toList();
        if (!without.isEmpty()) {
            LOG.warn(
                    "These tables have no topic yet, and count as unchanged: {}. Check their names, the connector's"
                            + " table.include.list, and the rights in Kafka",
                    without);
        }
    }

    @Override
    public boolean isFree() throws IOException {
        String topic = brokers.layout().topics().firstKey();
        try {
            if (election == null) {
                election = new Election(brokers, "torc-follow-" + options.name);
            }
            return election.stand(topic);
        } catch (KafkaException e) {
            leaveElection();
            throw brokers.failure(e);
        }
    }

    boolean isStillChosen() {
        return election != null && election.isStillWon();
    }

    @Override
    public Reading open(Marks heard) throws IOException {
        tables.forEach(TableEvents::beginAgain);
        Routes routes = new Routes(brokers.layout(), tables);
        StartOffsets startOffsets = StartOffsets.find(brokers, routes, heard, hasLostRecords, options.settle);
        try {
            return new DebeziumReading(this, brokers, routes, startOffsets, options.settle, status);
        } catch (KafkaException e) {
            throw brokers.failure(e);
        }
    }

    /** Notes whether Kafka has lost records that the shards' marks do not show yet. New ones may have their offsets. */
    void lostRecords(boolean lost) {
        hasLostRecords = lost;
    }

    private void leaveElection() {
        if (election != null) {
            election.close();
            election = null;
        }
    }

    @Override
    public void close() {
        leaveElection();
        brokers.close();
    }
}
