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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Job queues such as arq watch a new key in order to create it, and drop the job if EXEC replies with null. */
@Nightly
class WatchesDuringSplitTest {
    private static final int PRODUCERS = 8;
    private static final int JOBS_MAX = 100_000;
    private static final int THINKING_MS = 5;

    @Test
    void noJobIsLostWhilePrimariesShardsAndRulesChange(@TempDir Path home)
            throws IOException, InterruptedException, ExecutionException {
        AtomicBoolean isOver = new AtomicBoolean();
        try (SessionCluster cluster = new SessionCluster(home);
                ExecutorService threads = Executors.newFixedThreadPool(PRODUCERS)) {
            List<Future<Integer>> producers = new ArrayList<>();
            try {
                for (int i = 0; i < PRODUCERS; i++) {
                    RespConnection client = connect(cluster.port(i % 2));
                    String prefix = "job:" + i + ":";
                    producers.add(threads.submit(() -> produce(client, prefix, isOver)));
                }
                cluster.failOver();
                cluster.failOver();
                cluster.addShard(1);
                cluster.failOver();
                cluster.addShard(0);
                try (RespConnection administrator = connect(cluster.port(0))) {
                    for (String change : List.of("ADD", "REMOVE", "ADD", "REMOVE")) {
                        administrator.expect("TORC", "PLACEMENT", change, "0", "PREFIX", "job:");
                    }
                }
            } finally {
                isOver.set(true);
            }
            int jobs = 0;
            for (Future<Integer> producer : producers) {
                jobs += producer.get();
            }
            try (RespConnection client = connect(cluster.port(0))) {
                assertThat(client.call("ZCARD", "queue").text()).isEqualTo(Integer.toString(jobs));
            }
        }
    }

    private static RespConnection connect(int port) throws IOException {
        RespConnection client = new RespConnection(HOST, port, 60_000);
        client.expect("AUTH", ADMIN_PASSWORD);
        return client;
    }

    private static int produce(RespConnection client, String prefix, AtomicBoolean isOver) throws InterruptedException {
        int jobs = 0;
        try (client) {
            for (; jobs < JOBS_MAX && !isOver.get(); jobs++) {
                String job = prefix + jobs;
                long startNs = System.nanoTime();
                client.expect("WATCH", job);
                client.expect("EXISTS", job);
                Thread.sleep(THINKING_MS);
                List<RespReply> replies = client.callAll(List.of(
                        List.of("MULTI"),
                        List.of("SET", job, "x"),
                        List.of("ZADD", "queue", "1", job),
                        List.of("EXEC")));
                assertThat(replies.getLast().wire())
                        .as("%s, after %d ms", job, (System.nanoTime() - startNs) / 1_000_000)
                        .isEqualTo("*2\r\n+OK\r\n:1\r\n");
                for (String other : List.of(job, job + ":result")) {
                    replies = client.callAll(
                            List.of(List.of("MULTI"), List.of("GET", job), List.of("EXISTS", other), List.of("EXEC")));
                    assertThat(replies.getLast().wire()).as(job).startsWith("*2\r\n$1\r\nx\r\n");
                }
            }
        }
        return jobs;
    }
}
