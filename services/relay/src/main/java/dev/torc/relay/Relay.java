package dev.torc.relay;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.SlotMap;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    private final Home home;
    private final Traffic traffic = new Traffic();
    private final Producer<byte[], byte[]> producer;
    private final EventSender sender;
    private final ShardShares shares;
    private final ClockSender clock;
    private final Repair repair;
    private final ReceiverThread receiver;
    private final Map<String, ShardPublisher> publishers = new ConcurrentHashMap<>();

    /**
     * Connects to Kafka and begins.
     *
     * @param partitions of the region's topics, if they are made now
     * @param mendRate bytes a second that may be sent to mend what was missed
     * @throws IOException if Kafka is not there, or lacks topics that this user may not make
     */
    Relay(Topics topics, Home home, KafkaAccess kafka, int partitions, long mendRate) throws IOException {
        this.home = home;
        TopicSetup.Partitions made = topics(topics, kafka, partitions);
        int events = made.events();
        producer = kafka.producer();
        sender = new EventSender(producer, topics.events(), events, traffic);
        shares = new ShardShares(
                kafka.consumer("torc-relay-" + topics.region() + "-shards", "earliest"),
                producer,
                topics.positions(),
                made.positions(),
                home,
                new ShardWork());
        repair = new Repair(home, sender, events, mendRate, traffic);
        KafkaLog others = new KafkaLog(kafka.consumer("torc-relay-" + topics.region(), "none"), kafka.admin(), topics);
        receiver = new ReceiverThread(others, topics.region(), home, sender, repair, traffic);
        clock = new ClockSender(sender, events, shares::shards, receiver::heard);
        repair.start();
        receiver.start();
        shares.start();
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
                FEW_PARTITIONS,
                MEND_RATE);
    }

    /** Makes the topics. While Kafka is away, it waits: the nodes keep what is to be told. */
    private static TopicSetup.Partitions topics(Topics topics, KafkaAccess kafka, int partitions) throws IOException {
        boolean isWaiting = false;
        while (true) {
            try (Admin admin = kafka.admin()) {
                return new TopicSetup(admin, kafka.brokers(), partitions).make(topics);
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
        for (Worker part : List.of(shares, receiver, clock, repair)) {
            part.checkWorking();
        }
        for (Worker publisher : publishers.values()) {
            publisher.checkWorking();
        }
    }

    Traffic traffic() {
        return traffic;
    }

    /** Returns the names of the shards that this relay tells to other regions. */
    Iterable<String> shards() {
        return publishers.keySet();
    }

    private final class ShardWork implements ShardShares.Work, ShardPublisher.Listener {
        @Override
        public void begin(String shard, Node primary, String position) {
            ShardPublisher publisher = new ShardPublisher(shard, primary, position, home, sender, traffic, this);
            publishers.put(shard, publisher);
            publisher.start();
            LOG.info("Shard {} is told to other regions from position {} on", shard, position);
        }

        @Override
        public void goOn(String shard, Node primary) {
            ShardPublisher publisher = publishers.get(shard);
            if (publisher != null) {
                publisher.primary(primary);
            }
        }

        @Override
        public void end(String shard) {
            ShardPublisher publisher = publishers.remove(shard);
            if (publisher != null) {
                publisher.close();
            }
            clock.forget(shard);
        }

        @Override
        public void reached(String shard, long timeMs) {
            clock.reached(shard, timeMs);
        }

        @Override
        public void save(String shard, String position) {
            shares.save(shard, position);
        }

        @Override
        public boolean isMended() {
            return repair.hasResent();
        }

        @Override
        public void missed(String shard, Node primary, boolean isNew) throws IOException, InterruptedException {
            if (!isNew) {
                LOG.warn("Some changes of shard {} are not known any more. Other regions forget its slots", shard);
            }
            SlotMap owners = home.cluster().now();
            int first = 0;
            for (int slot = 1; slot <= Slots.COUNT; slot++) {
                boolean isMine = owners.primary(first).equals(primary);
                if (slot == Slots.COUNT || owners.primary(slot).equals(primary) != isMine) {
                    if (isMine && !isNew) {
                        repair.forgetElsewhere(first, slot - 1);
                    }
                    if (isMine) {
                        repair.resend(first, slot - 1);
                    }
                    first = slot;
                }
            }
        }
    }

    @Override
    public void close() {
        shares.close();
        receiver.close();
        clock.close();
        repair.close();
        producer.close();
    }
}
