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
     * @param assumesNoCascades whether the watermark of MySQL rises although the foreign keys of a table are not known
     */
    public record Options(KafkaAccess kafka, String prefix, String name, Duration settle, boolean assumesNoCascades) {}

    private final Options options;
    private final List<Rule> rules;
    private final List<TableEvents> tables;
    private final SchemaTopic schemaTopic;
    private final FollowStatus status;
    private final Brokers brokers;
    private @Nullable Election election;
    private boolean hasLostRecords;

    public DebeziumSource(Options options, List<Rule> rules, FollowStatus status) {
        long startMs = System.currentTimeMillis();
        this.options = options;
        this.tables = rules.stream().map(rule -> new TableEvents(rule, startMs)).toList();
        this.rules = rules;
        this.schemaTopic = new SchemaTopic(options.prefix, rules);
        this.status = status;
        this.brokers = new Brokers(options.kafka, options.prefix);
    }

    @Override
    public void check() throws IOException {
        brokers.layout();
        try {
            warnings().forEach(LOG::warn);
        } catch (IOException e) {
            LOG.warn("The tables' topics could not be checked: {}", e.getMessage());
        }
    }

    List<String> warnings() throws IOException {
        return TopicCheck.warnings(brokers, routes(), rules);
    }

    private Routes routes() throws IOException {
        TopicLayout layout = brokers.layout();
        schemaTopic.catchUp(brokers, layout);
        return new Routes(layout, tables, schemaTopic, !options.assumesNoCascades);
    }

    @Override
    public boolean isFree() throws IOException {
        String topic = brokers.layout().topics().tailMap(options.prefix + ".").firstKey();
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
        Routes routes = routes();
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
