package dev.torc.relay;

import dev.torc.nodes.Work;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/** Writes events into the own region's topic. Any thread. */
record EventSender(Producer<byte[], byte[]> producer, String topic) implements OwnTopic {
    /** The producer knows the number from its metadata, which it renews in the background. */
    @Override
    public int partitions() throws IOException {
        try {
            return producer.partitionsFor(topic).size();
        } catch (KafkaException | IllegalStateException e) {
            throw failure(e);
        }
    }

    @Override
    public Batch batch() throws IOException {
        return new Records(partitions());
    }

    /**
     * Sends an event to all partitions that earlier events may be in, without waiting for the brokers.
     *
     * @param event for a number of partitions
     */
    void toAll(IntFunction<Event> event) throws IOException {
        Records records = new Records(partitions());
        Event same = event.apply(records.partitions);
        for (int partition = 0; partition < records.partitions; partition++) {
            records.sendTo(partition, same);
        }
    }

    private final class Records implements Batch {
        private final int partitions;
        private final List<byte[]> tooLarge = new ArrayList<>();
        private int open;
        private @Nullable Exception failure;

        Records(int partitions) {
            this.partitions = partitions;
        }

        @Override
        public void send(int slot, Event event) throws IOException {
            sendTo(Topics.partition(slot, partitions), event);
        }

        private void sendTo(int partition, Event event) throws IOException {
            byte[] key = event instanceof Event.Key changed ? changed.key() : null; // the value is not kept
            synchronized (this) {
                open++;
            }
            try {
                producer.send(
                        new ProducerRecord<>(topic, partition, event.recordKey(), event.recordValue()),
                        (_, problem) -> completed(key, problem));
            } catch (KafkaException | IllegalStateException e) {
                throw failure(e);
            }
            requireNoFailure(); // each further event could wait as long for a broker as this one has
        }

        private synchronized void completed(byte @Nullable [] key, @Nullable Exception problem) {
            open--;
            boolean isTooLarge =
                    problem instanceof RecordTooLargeException || problem instanceof RecordBatchTooLargeException;
            if (isTooLarge && key != null) {
                tooLarge.add(key);
            } else if (problem != null) {
                failure = problem;
            }
            notifyAll();
        }

        private synchronized void requireNoFailure() throws IOException {
            Exception problem = failure;
            if (problem != null) {
                throw failure(problem);
            }
        }

        @Override
        public synchronized List<byte[]> await() throws IOException {
            try {
                while (open > 0) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw Work.interrupted();
            }
            requireNoFailure();
            return List.copyOf(tooLarge);
        }
    }

    private static IOException failure(Exception e) {
        return e instanceof InterruptException
                ? new InterruptedIOException("interrupted")
                : new IOException("Kafka: " + e.getMessage(), e);
    }
}
