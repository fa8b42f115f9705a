package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients take all connections or all of the heap, and the server stays under control. */
@Large
class OverloadTest {
    private static final int MAX_CLIENTS = 12;
    private static final String FULL = "ERR max number of clients reached";

    @TempDir
    Path home;

    private final List<RespConnection> clients = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeClients() {
        clients.forEach(RespConnection::close);
    }

    private RespConnection connect(TorcProcess server) throws IOException {
        RespConnection client = new RespConnection(TestCluster.HOST, server.port, 120_000);
        clients.add(client);
        return client;
    }

    /** Lowers the limit afterwards, so that a link which ends leaves no place either. */
    private void fill(TorcProcess server) throws IOException {
        for (int i = 0; i < MAX_CLIENTS; i++) {
            connect(server).expect("PING");
        }
        clients.getLast().expect("CONFIG", "SET", "maxclients", Integer.toString(MAX_CLIENTS));
        assertThat(server.call("PING").text()).isEqualTo(FULL);
    }

    @Test
    void managersReplicasAndTheOperatorGetInWhenClientsFillMaxclients() throws Exception {
        try (TestCluster cluster = new TestCluster(home, 1, false)) {
            int primary = cluster.primary();
            TorcProcess replica = cluster.node(1 - primary);
            fill(cluster.node(primary));
            fill(replica);
            cluster.startManager();
            cluster.node(primary).kill();

            TestCluster.await("a failover").ignoreExceptions().until(() -> cluster.primary() != primary);
            cluster.startNode(primary);
            cluster.awaitComplete();

            for (int i = 0; i < 300; i++) {
                connect(replica);
            }
            assertThat(replica.call("CLIENT", "LIST").text()).contains("cmd=client|list");
            assertThat(clients.getLast().read().text()).isEqualTo(FULL);
            assertThat(replica.call("CONFIG", "SET", "maxclients", "1000").text())
                    .isEqualTo("OK");
            assertThat(replica.call("SET", "k", "v").text()).isEqualTo("OK");
        }
    }

    @Test
    void allConsumersOfTheHeapTogetherAreRefusedBeforeItIsExhausted() throws Exception {
        try (TorcProcess server = TorcProcess.server(
                                home, "server", "--event-loops", "4", "--appendonly", "no", "--maxmemory", "0")
                        .withJvmFlags(List.of("-Xmn8m", "-XX:+ExitOnOutOfMemoryError"))
                        .start(Build.TODAY);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            String large = "x".repeat(500_000);
            String patch = IntStream.range(0, 200_000)
                    .mapToObj(i -> "\"m" + i + "\":1")
                    .collect(Collectors.joining(",", "{", "}"));
            RespConnection operator = connect(server);
            operator.expect("FT.CREATE", "i", "PREFIX", "1", "h:", "SCHEMA", "n", "NUMERIC");
            IntStream.range(0, 60).forEach(i -> operator.expect("HSET", "h:" + i, "n", "1", "text", large));
            IntStream.range(0, 4).forEach(i -> operator.expect("JSON.SET", "j" + i, "$", "{}"));
            operator.expect(
                    "EVAL", "for i = 1, 100 do redis.call('RPUSH', 'l', string.rep('a', 4000):byte(1, -1)) end", "0");
            List<Callable<String>> consumers = new ArrayList<>();
            for (String command : List.of("SUBSCRIBE", "WATCH")) {
                consumers.add(() -> repeat(server, 200, i -> List.of(command, i + large)));
            }
            consumers.add(() -> repeat(server, 200, i -> List.of("FETCH", i + large)));
            consumers.add(
                    () -> repeat(server, 200, i -> List.of("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", i + large)));
            consumers.add(() -> repeat(server, 3, _ -> List.of("SORT", "l", "LIMIT", "0", "1")));
            consumers.add(
                    () -> repeat(server, 3, _ -> List.of("FT.SEARCH", "i", "*", "LIMIT", "0", "60", "TIMEOUT", "0")));
            consumers.add(() -> repeat(server, 3, _ -> List.of("PUBLISH", "c", large.repeat(40))));
            consumers.add(() -> repeat(
                    server,
                    1,
                    _ -> List.of("EVAL", "local t = {} while true do t = {t, string.rep('x', 999)} end", "0")));
            IntStream.range(0, 4)
                    .forEach(i ->
                            consumers.add(() -> repeat(server, 2, _ -> List.of("JSON.MERGE", "j" + i, "$", patch))));

            for (Future<String> consumer : threads.invokeAll(consumers)) {
                assertThat(consumer.get())
                        .as(server.lastLines())
                        .matches("|OOM .*|.*(too many|more memory|too much).*");
            }

            assertThat(Long.parseLong(server.info("java_heap_refusals"))).isPositive();
            assertThat(operator.call("SET", "k", "v").text()).isEqualTo("OK");
            closeClients();
            TorcProcess.await("the heap is free again")
                    .until(() -> !server.call("JSON.MERGE", "j0", "$", patch).isError());
        }
    }

    /** Returns the first error, or an empty string. The connection stays open and keeps what it holds. */
    private String repeat(TorcProcess server, int times, IntFunction<List<String>> command) throws IOException {
        RespConnection client = connect(server);
        return IntStream.range(0, times)
                .mapToObj(i -> client.call(command.apply(i).toArray(String[]::new)))
                .filter(reply -> reply.isError() || reply.kind() == RespReply.CLOSED)
                .map(reply -> reply.isError() ? reply.text() : "closed")
                .findFirst()
                .orElse("");
    }
}
