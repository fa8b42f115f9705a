package dev.torc.relay;

import java.io.IOException;
import java.io.InterruptedIOException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes events into the own region's topic. Any thread. */
final class EventSender {
    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);

    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private final int partitions;
    private final Traffic traffic;

    EventSender(Producer<byte[], byte[]> producer, String topic, int partitions, Traffic traffic) {
        this.producer = producer;
        this.topic = topic;
        this.partitions = partitions;
        this.traffic = traffic;
    }

    /** Sends an event to all partitions, without waiting for the brokers. */
    void toAll(Event event) throws IOException {
        Batch batch = new Batch();
        for (int partition = 0; partition < partitions; partition++) {
            batch.sendTo(partition, event);
        }
    }

    /** Events that are sent at once, and confirmed together. */
    final class Batch implements Callback {
        private int open;
        private @Nullable Exception failure;

        /** Sends an event that concerns a slot. It waits if too much is on its way already. */
        void send(int slot, Event event) throws IOException {
            sendTo(Topics.partition(slot, partitions), event);
        }

        private void sendTo(int partition, Event event) throws IOException {
            synchronized (this) {
                open++;
            }
            try {
                producer.send(new ProducerRecord<>(topic, partition, event.recordKey(), event.recordValue()), this);
            } catch (InterruptException e) {
                throw interrupted();
            } catch (KafkaException | IllegalStateException e) {
                throw new IOException("Kafka: " + e.getMessage(), e);
            }
        }

        @Override
        public synchronized void onCompletion(@Nullable RecordMetadata at, @Nullable Exception problem) {
            open--;
            if (problem instanceof RecordTooLargeException) {
                traffic.tooLarge();
                LOG.warn("An event is too large for other regions: {}", problem.getMessage());
            } else if (problem != null) {
                failure = problem;
            }
            notifyAll();
        }

        /**
         * Waits until Kafka has all events of the batch.
         *
         * @throws IOException if it may not have some of them
         */
        synchronized void await() throws IOException {
            try {
                while (open > 0) {
                    wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw interrupted();
            }
            Exception problem = failure;
            if (problem != null) {
                throw new IOException("Kafka: " + problem.getMessage(), problem);
            }
        }
    }

    private static InterruptedIOException interrupted() {
        return new InterruptedIOException("interrupted");
    }
}
