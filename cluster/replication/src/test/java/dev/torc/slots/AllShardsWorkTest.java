package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the work of a command for all shards. */
@Large
class AllShardsWorkTest {
    private static TwoShards shards;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        shards = new TwoShards(directory, "event-loops 1");
        shards.catchUp(0);
        try (TestClient client = shards.connect(0)) {
            assertThat(client.ask("invalidate tag first")).isEqualTo("+OK");
        }
    }

    @AfterAll
    static void stop() {
        shards.close();
    }

    @Test
    void noThreadWakesButTheEventLoops() throws IOException {
        int commands = 300;
        try (TestClient client = shards.connect(0)) {
            long before = sleepsOfPools();
            for (int i = 0; i < commands; i++) {
                assertThat(client.ask("invalidate tag t" + i)).isEqualTo("+OK");
            }
            assertThat(sleepsOfPools() - before).isLessThan(commands / 2);
        }
    }

    /** Counts the sleeps of the threads that run virtual threads, delayed tasks and futures. */
    private static long sleepsOfPools() {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().startsWith("ForkJoinPool"))
                .mapToLong(ThreadInfo::getWaitedCount)
                .sum();
    }

    @Test
    void theOwnShardIsReachedWithoutASocket() throws IOException {
        try (TestClient client = shards.connect(0)) {
            assertThat(client.ask("client list").lines().filter(line -> line.contains("cmd=torc|saw")))
                    .singleElement()
                    .asString()
                    .contains(" fd=-1 ");
        }
    }

    @Test
    void commandsThatWaitForAShardAreSentTogether() throws IOException {
        int commands = 20;
        List<TestClient> clients = new ArrayList<>();
        try (TestClient near = shards.connect(0);
                TestClient far = shards.connect(1)) {
            long ran = calls(near, "invalidate|tag");
            far.ask("client pause 600000 write");
            while (clients.size() < commands) {
                clients.add(shards.connect(0));
                clients.getLast().send("invalidate tag t\r\n");
            }
            awaitTrue(() -> calls(near, "invalidate|tag") == ran + commands);
            long ranFar = calls(far, "invalidate|tag");
            long batches = calls(far, "torc|alone") / 2;
            far.ask("client unpause");
            for (TestClient client : clients) {
                assertThat(client.reply()).isEqualTo("+OK");
            }
            assertThat(calls(far, "invalidate|tag") - ranFar).isEqualTo(commands);
            assertThat(calls(far, "torc|alone") / 2 - batches).as("batches").isLessThanOrEqualTo(5);
        } finally {
            for (TestClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aBusyLoopDoesNotDelayTheCommandsOfAnother(@TempDir Path directory) throws IOException {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        CompletableFuture<Void> free = new CompletableFuture<>();
        try (TwoShards two = new TwoShards(directory, "event-loops 2");
                TestClient onSecondLoop = connectToSecondLoop(two)) {
            two.catchUp(0);
            two.server(0).transport().loops().getFirst().execute(() -> {
                busy.complete(null);
                free.join();
            });
            try {
                busy.join();
                assertThat(onSecondLoop.ask("invalidate tag t")).isEqualTo("+OK");
            } finally {
                free.complete(null);
            }
        }
    }

    /** A connection goes to the loop with the fewest, and the other shard's links count too, whenever they arrive. */
    private static TestClient connectToSecondLoop(TwoShards two) throws IOException {
        TestClient client = two.connect(0);
        long id = Long.parseLong(client.ask("client id").substring(1));
        Client session = two.server(0).state().clients().get(id);
        if (session.connection().loopNumber() == 1) {
            return client;
        }
        try (client) {
            return connectToSecondLoop(two);
        }
    }

    private static long calls(TestClient client, String command) throws IOException {
        Matcher count = Pattern.compile("cmdstat_" + Pattern.quote(command) + ":calls=(\\d+)")
                .matcher(client.ask("info commandstats"));
        assertThat(count.find()).isTrue();
        return Long.parseLong(count.group(1));
    }
}
