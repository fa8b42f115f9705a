package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.heap.SharedHeap;
import dev.torc.peers.Large;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Large
class HeapWatchdogTest {
    /** Fills the heap until it is nearly full, but never so far that the JVM throws an OutOfMemoryError. */
    static final class Leak {
        private static final List<byte[]> KEPT = new LinkedList<>();

        static void main() throws InterruptedException {
            HeapWatchdog.start();
            while (!SharedHeap.PROCESS.isExhausted()) {
                KEPT.add(new byte[100_000]);
            }
            KEPT.add(new byte[300_000]);
            Thread.sleep(Duration.ofMinutes(1));
        }
    }

    @Test
    void aProcessWhoseHeapStaysFullExits() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process leak = new ProcessBuilder(
                        java,
                        "-Xmx128m",
                        "-Xmn8m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Leak.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(leak.inputReader().readAllAsString()).contains("The Java heap is exhausted");
        assertThat(leak.waitFor()).isEqualTo(3);
    }
}
