package dev.torc.relay;

import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Receiver} between Kafka and the real cluster. */
final class ReceiverThread extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiverThread.class);
    private static final long PATIENCE_MS = 2_000;

    private final KafkaLog log;
    private final ConnectedNodes nodes;
    private final Receiver receiver;

    ReceiverThread(KafkaLog log, String region, Home home, AntiEntropyRepair repair, Traffic traffic) {
        super(Thread.ofPlatform().name("receiver").daemon());
        this.log = log;
        this.nodes = new ConnectedNodes(home, PATIENCE_MS);
        this.receiver = new Receiver(region, log, nodes, repair, traffic, Worker::nowMs, System::currentTimeMillis);
    }

    /** Returns up to when this region has everything from each other one. */
    Map<String, Long> heard() {
        return receiver.heard();
    }

    @Override
    void run() {
        try (KafkaLog _ = log;
                ConnectedNodes _ = nodes) {
            try {
                while (!isClosing()) {
                    receiver.step();
                }
            } catch (WakeupException e) {
                LOG.debug("Leaving the group");
            }
            receiver.finish();
        } catch (KafkaException e) {
            LOG.error("Stopped reading events from other regions", e);
        }
    }

    @Override
    void wake() {
        log.wake();
    }
}
