package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.ADMIN_PASSWORD;
import static dev.torc.acceptance.sessions.SessionCluster.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on all keys, and slow transactions, neither go wrong while slots migrate nor keep them from migrating. */
@Nightly
class SlowAndWideCommandsDuringSplitTest {
    private static final int ROUNDS_MAX = 100_000;
    private static final int SLOW_WORKERS = 4;
    private static final List<String> KEYS =
            IntStream.range(0, 300).mapToObj(i -> "key:" + i).toList();

    private interface Round {
        void run(RespConnection client, int number) throws InterruptedException;
    }

    @Test
    void noKeyIsMissedAndNoWatchIsLost(@TempDir Path home)
            throws IOException, InterruptedException, ExecutionException {
        List<Round> rounds = new ArrayList<>(List.of(
                SlowAndWideCommandsDuringSplitTest::listKeys,
                SlowAndWideCommandsDuringSplitTest::listKeysInTransaction,
                SlowAndWideCommandsDuringSplitTest::flush,
                SlowAndWideCommandsDuringSplitTest::flushAndWriteInOneTransaction));
        for (int i = 0; i < SLOW_WORKERS; i++) {
            int worker = i;
            rounds.add((client, number) -> enqueueSlowly(client, "{jobs}" + worker + ":" + number, worker));
        }
        AtomicBoolean isOver = new AtomicBoolean();
        try (SessionCluster cluster = new SessionCluster(home);
                ExecutorService threads = Executors.newFixedThreadPool(rounds.size())) {
            List<Future<Integer>> clients = new ArrayList<>();
            try {
                for (Round round : rounds) {
                    RespConnection client = new RespConnection(HOST, cluster.port(clients.size() % 2), 60_000);
                    client.expect("AUTH", ADMIN_PASSWORD);
                    client.expect("SELECT", Integer.toString(clients.size()));
                    clients.add(threads.submit(() -> repeat(round, client, isOver)));
                }
                cluster.addShard(0);
                cluster.removeShard();
            } finally {
                isOver.set(true);
            }
            for (Future<Integer> client : clients) {
                assertThat(client.get()).isPositive();
            }
        }
    }

    private static int repeat(Round round, RespConnection client, AtomicBoolean isOver) throws InterruptedException {
        int number = 0;
        try (client) {
            for (; number < ROUNDS_MAX && !isOver.get(); number++) {
                round.run(client, number);
                Thread.sleep(10);
            }
        }
        return number;
    }

    private static List<List<String>> sets(int keys) {
        return KEYS.stream().limit(keys).map(key -> List.of("SET", key, "x")).toList();
    }

    private static void listKeys(RespConnection client, int number) {
        if (number == 0) {
            client.callAll(sets(KEYS.size()));
        }
        assertThat(client.expect("KEYS", "*").items().stream()
                        .map(RespReply::text)
                        .sorted())
                .isEqualTo(KEYS.stream().sorted().toList());
    }

    private static void listKeysInTransaction(RespConnection client, int number) {
        if (number == 0) {
            client.callAll(sets(KEYS.size()));
        }
        RespReply reply = client.callAll(List.of(List.of("MULTI"), List.of("KEYS", "*"), List.of("EXEC")))
                .getLast();
        assertThat(reply.wire()).startsWith("*1\r\n*" + KEYS.size() + "\r\n");
    }

    private static void flush(RespConnection client, int number) {
        client.callAll(sets(100));
        client.expect("FLUSHDB");
        assertThat(client.expect("KEYS", "*").items()).as("round %d", number).isEmpty();
    }

    private static void flushAndWriteInOneTransaction(RespConnection client, int number) {
        List<List<String>> commands = new ArrayList<>(List.of(List.of("MULTI"), List.of("FLUSHDB")));
        commands.addAll(sets(100));
        commands.add(List.of("EXEC"));
        assertThat(client.callAll(commands).getLast().wire()).startsWith("*101\r\n");
        assertThat(client.expect("KEYS", "*").items()).as("round %d", number).hasSize(100);
    }

    private static void enqueueSlowly(RespConnection client, String job, int worker) throws InterruptedException {
        client.expect("WATCH", job);
        Thread.sleep(1_500 + 400L * worker);
        assertThat(client.callAll(List.of(List.of("MULTI"), List.of("SET", job, "x"), List.of("EXEC")))
                        .getLast()
                        .wire())
                .as(job)
                .isEqualTo("*1\r\n+OK\r\n");
    }
}
