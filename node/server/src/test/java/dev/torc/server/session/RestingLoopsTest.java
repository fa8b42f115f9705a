package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Large
@OnLinux
class RestingLoopsTest {
    private static final String SLEEPS = "voluntary_ctxt_switches:";

    @Test
    void sixtyFourIdleLoopsWakeUpFarLessThanAHundredTimesASecondEach() throws Exception {
        TorcServer.Surroundings named = new TorcServer.Surroundings() {
            @Override
            public String loopThreads() {
                return "resting";
            }
        };
        try (RunningServer _ = new RunningServer(named, "event-loops 64")) {
            List<Path> loops = loopThreads();
            assertThat(loops).hasSize(64);
            long startNs = System.nanoTime();
            long before = sleeps(loops);

            await().atMost(1, TimeUnit.MINUTES).until(() -> sleeps(loops) - before > 2_000);

            long sleeps = sleeps(loops) - before;
            long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            assertThat(sleeps * 1_000 / elapsedMs).as("a second, of all loops").isLessThan(3_000);
        }
    }

    private static List<Path> loopThreads() throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            return threads.filter(thread -> field(thread, "Name:").startsWith("resting"))
                    .toList();
        }
    }

    private static long sleeps(List<Path> threads) {
        return threads.stream()
                .mapToLong(thread -> Long.parseLong(field(thread, SLEEPS)))
                .sum();
    }

    /** Returns a field of a thread's status, or an empty string if the thread has ended. */
    private static String field(Path thread, String name) {
        try {
            return Files.readAllLines(thread.resolve("status")).stream()
                    .filter(line -> line.startsWith(name))
                    .map(line -> line.substring(name.length()).strip())
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            return "";
        }
    }
}
