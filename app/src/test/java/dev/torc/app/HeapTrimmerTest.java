package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Large
class HeapTrimmerTest {
    private static final Duration INTERVAL = Duration.ofMillis(10);
    private static final String FULL_COLLECTION = "Pause Full (System.gc())";

    /** Promotes 40 MB, drops it, and waits until it has been reclaimed. The JVM alone would keep it. */
    static final class Garbage {
        static void main() throws InterruptedException {
            promote(40).clear();
            if (usedMegabytes() < 40) {
                throw new AssertionError("the JVM has reclaimed the garbage by itself");
            }
            HeapTrimmer.start(INTERVAL);
            for (int i = 0; i < 3_000 && usedMegabytes() >= 20; i++) {
                Thread.sleep(INTERVAL);
            }
            System.out.println(usedMegabytes() < 20 ? "reclaimed" : "kept");
        }
    }

    /** Keeps 60 MB, and then adds more than the minimum growth, but less than half. */
    static final class LiveData {
        private static final List<List<byte[]>> KEPT = new ArrayList<>();

        static void main() throws InterruptedException {
            ManagementFactory.getMemoryPoolMXBeans(); // so that the trimmer's first check is quick
            KEPT.add(promote(60));
            System.gc();
            KEPT.add(promote(26));
            HeapTrimmer.start(INTERVAL);
            Thread.sleep(INTERVAL.multipliedBy(50));
        }
    }

    /** Keeps 160 MB. */
    static final class LargeHeap {
        private static final List<List<byte[]>> KEPT = new ArrayList<>();

        static void main() throws InterruptedException {
            ManagementFactory.getMemoryPoolMXBeans();
            KEPT.add(promote(160));
            HeapTrimmer.start(INTERVAL);
            Thread.sleep(INTERVAL.multipliedBy(50));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Serial", "Parallel"})
    void aLargeHeapIsNotPaused(String collector) throws Exception {
        assertThat(run(LargeHeap.class, collector)).doesNotContain(FULL_COLLECTION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Serial", "Parallel"})
    void oldGarbageIsReclaimedFarBelowTheHeapsLimit(String collector) throws Exception {
        assertThat(run(Garbage.class, collector)).contains("reclaimed").containsOnlyOnce(FULL_COLLECTION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Serial", "Parallel"})
    void liveDataIsNotCollectedAgainUntilItHasGrownByHalf(String collector) throws Exception {
        assertThat(run(LiveData.class, collector)).containsOnlyOnce(FULL_COLLECTION);
    }

    private static List<byte[]> promote(int megabytes) {
        List<byte[]> arrays = new ArrayList<>();
        for (int i = 0; i < 16 * megabytes; i++) {
            arrays.add(new byte[1 << 16]);
        }
        return arrays;
    }

    private static long usedMegabytes() {
        return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20;
    }

    private static String run(Class<?> program, String collector) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms16m",
                        "-Xmx512m",
                        "-Xmn8m",
                        "-XX:+Use" + collector + "GC",
                        "-Xlog:gc",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName())
                .redirectErrorStream(true)
                .start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
