package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.Test;

class WorkerTest {
    @Test
    void aPartThatIsClosedInsideKafkasClientEndsQuietly() throws IOException {
        List<Throwable> uncaught = new CopyOnWriteArrayList<>();
        Consumer<byte[], byte[]> kafka =
                KafkaAccess.of("127.0.0.1:" + FreePort.find(), null).consumer("g", "latest");
        Worker part = new Worker(Thread.ofVirtual().uncaughtExceptionHandler((_, e) -> uncaught.add(e))) {
            @Override
            void run() {
                kafka.listTopics(Duration.ofMinutes(1)); // no broker answers, so only the interrupt ends it
            }
        };

        part.start();
        part.close();
        kafka.close(CloseOptions.timeout(Duration.ZERO));

        assertThat(uncaught).isEmpty();
    }
}
