package dev.torc.relay;

import dev.torc.nodes.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One relay of a region: all its parts, from the start to the end. */
public final class Relay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    private static final int FEW_PARTITIONS = 4;
    private static final long MEND_RATE = 20 << 20;

    private final Traffic traffic = new Traffic();
    private final Producer<byte[], byte[]> producer;
    private final ShardAssignment assignment;
    private final ClockSender clock;
    private final AntiEntropyRepair repair;
    private final ReceiverThread receiver;
    private final Publishers publishers;

    /**
     * Connects to Kafka and begins.
     *
     * @param shape of the region's topics, if they are made now
     * @param mendRate bytes a second that may be sent to mend what was missed
     * @throws IOException if Kafka is not there, or lacks topics that this user may not make
     */
    Relay(Topics topics, Home home, KafkaAccess kafka, TopicSetup.Shape shape, long mendRate) throws IOException {
        makeTopics(topics, kafka, shape);
        producer = kafka.producer();
        EventSender sender = new EventSender(producer, topics.events());
        SavedProgress saved = new SavedProgress(producer, topics.positions());
        repair = new AntiEntropyRepair(home, sender, mendRate, traffic);
        KafkaLog others = new KafkaLog(kafka.consumer(topics.receivers(), "none"), kafka.admin(), topics);
        receiver = new ReceiverThread(others, topics.region(), home, repair, traffic);
        clock = new ClockSender(sender, this::allShards, receiver::heard);
        publishers = new Publishers(home, sender, traffic, clock, repair, saved);
        SavedShards ofAllRelays = new SavedShards(kafka.consumer(topics.publishers(), "earliest"));
        assignment = new ShardAssignment(
                kafka.consumer(topics.publishers(), "earliest"), saved, ofAllRelays, home, publishers);
        repair.start();
        receiver.start();
        assignment.start();
        clock.start();
    }

    /**
     * Starts a relay between a cluster without passwords and a Kafka without encryption.
     *
     * @param node address of one of the cluster's nodes, {@code HOST:PORT}
     * @param brokers addresses of Kafka's brokers
     */
    public static Relay start(String region, String node, String brokers) throws IOException {
        return new Relay(
                new Topics(region),
                new Home(Cluster.at(node)),
                KafkaAccess.of(brokers, null),
                new TopicSetup.Shape(FEW_PARTITIONS, 0),
                MEND_RATE);
    }

    /** Makes the topics. While Kafka is away, it waits: the nodes keep what is to be told. */
    private static void makeTopics(Topics topics, KafkaAccess kafka, TopicSetup.Shape shape) throws IOException {
        boolean isWaiting = false;
        while (true) {
            try (Admin admin = kafka.admin()) {
                new TopicSetup(admin, kafka.brokers(), shape).make(topics);
                return;
            } catch (IOException e) {
                if (!(e.getCause() instanceof RetriableException)) {
                    throw e;
                }
                if (!isWaiting) {
                    LOG.warn("{}. The relay waits for it", e.getMessage());
                    isWaiting = true;
                }
            }
        }
    }

    /** @throws IOException if a part has ended by an error, so that this relay does not do its work any more */
    void checkWorking() throws IOException {
        for (Worker part : List.of(assignment, receiver, clock, repair)) {
            part.checkWorking();
        }
        publishers.checkWorking();
    }

    private Set<String> allShards() {
        return assignment.shards();
    }

    Traffic traffic() {
        return traffic;
    }

    /** Returns the names of the shards that this relay tells to other regions. */
    Iterable<String> shards() {
        return publishers.shards();
    }

    @Override
    public void close() {
        assignment.close();
        receiver.close();
        clock.close();
        repair.close();
        producer.close();
    }
}
