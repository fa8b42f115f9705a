package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ContractTest.WINDOW_MS;
import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shows why no server can give every program both the first invariant and the staleness bound. Two applications send
 * the same commands at the same times. In one, each forced load replaces a stale value. In the other, the row never
 * changes, and each forced load causes the next. The shield keeps the first one fresh, and limits the other to one
 * forced load per window.
 */
class ImitatedWriterTest {
    private static final int CHANGES = 200;
    private static final int STEP_MS = 100;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aLoaderCanSendExactlyWhatAWriterAndItsReadersSend(int seed) {
        try (Recording withWriter = new Recording();
                Recording withLoader = new Recording()) {
            Queue<Integer> pausesMs = runIndependentWriter(withWriter, new SplittableRandom(seed));
            int loads = runDeletingLoader(withLoader, pausesMs, withWriter.nowMs);

            assertThat(withLoader.exchanges).isEqualTo(withWriter.exchanges);
            assertThat(loads).isEqualTo(CHANGES).isLessThanOrEqualTo(withLoader.nowMs / WINDOW_MS);
        }
    }

    /**
     * The row changes at random times, and each commit becomes visible just after the load that its delete caused.
     * Returns the time from each fresh load to the next delete.
     */
    private static Queue<Integer> runIndependentWriter(Recording cache, SplittableRandom random) {
        Queue<Integer> pausesMs = new ArrayDeque<>();
        for (int version = 0; version < CHANGES; version++) {
            int committedMs = cache.nowMs;
            int changeMs = committedMs + STEP_MS * random.nextInt(30, 200);
            int loadedMs = 0;
            while (cache.nowMs < changeMs) {
                String value = cache.nextRead();
                if (value.equals(MISS)) {
                    cache.send("set p:1 " + version);
                    loadedMs = cache.nowMs;
                } else if (cache.nowMs - committedMs > WINDOW_MS) {
                    assertThat(value).as("after the window").isEqualTo(Integer.toString(version));
                }
            }
            pausesMs.add(changeMs - loadedMs);
            cache.send("del p:1", "get p:1", "set p:1 " + version);
        }
        return pausesMs;
    }

    /** Each load stores its own number, pauses, deletes the key and stores it again. Returns how many loads ran. */
    private static int runDeletingLoader(Recording cache, Queue<Integer> pausesMs, int runMs) {
        int loads = 0;
        int pauseEndMs = 0;
        while (cache.nowMs < runMs) {
            if (cache.nextRead().equals(MISS)) {
                cache.send("set p:1 " + loads++);
                pauseEndMs = cache.nowMs + pausesMs.remove();
            }
            if (cache.nowMs == pauseEndMs) {
                cache.send("del p:1", "get p:1", "set p:1 " + (loads - 1));
            }
        }
        return loads;
    }

    /** A server, and all that it has seen of one shared connection. */
    private static final class Recording implements AutoCloseable {
        final List<String> exchanges = new ArrayList<>();
        int nowMs;

        private final ShieldedServer server = new ShieldedServer("p:*");

        String nextRead() {
            server.commands.advance(STEP_MS);
            nowMs += STEP_MS;
            return send("get p:1");
        }

        /** Returns the last reply. */
        String send(String... requests) {
            String reply = "";
            for (String request : requests) {
                reply = server.run("A " + request);
                exchanges.add(nowMs + " " + request + ": " + reply);
            }
            return reply;
        }

        @Override
        public void close() {
            server.close();
        }
    }
}
