package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that wait for keys, on several event loops at a time. */
class BlockedClientsTest extends PersistenceFixture {
    /** Elements that the racing test pushes; more of them take longer. */
    private static final int ELEMENTS = Integer.getInteger("torc.blocked.elements", 4000);

    private static void awaitBlocked(TestClient control, int count) {
        await().until(() -> control.info("blocked_clients").equals(Integer.toString(count)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void aClientThatHangsUpTakesNothing(String transport) throws IOException {
        try (RunningServer server = new RunningServer("transport " + transport);
                TestClient control = server.connect();
                TestClient ended = server.connect()) {
            TestClient gone = server.connect();
            gone.send("BLPOP k 0\r\nPING\r\n");
            ended.send("BLPOP k 0\r\n");
            awaitBlocked(control, 2);
            gone.close();
            ended.endOutput();
            awaitBlocked(control, 0);
            assertThat(ended.bytesToTheEnd()).isZero();
            assertThat(control.ask("RPUSH k 1")).isEqualTo(":1");
            assertThat(control.ask("LLEN k")).isEqualTo(":1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec"})
    void whatAWaitingClientGotIsGoneAfterARestart(String fsync) throws IOException {
        try (RunningServer server = start(JOURNAL, "appendfsync " + fsync);
                TestClient control = server.connect();
                TestClient mover = server.connect();
                TestClient popper = server.connect()) {
            mover.send("BLMOVE k moved LEFT RIGHT 0\r\n");
            awaitBlocked(control, 1);
            popper.send("BLPOP k 0\r\n");
            awaitBlocked(control, 2);
            assertThat(control.ask("RPUSH k 1 2 3")).isEqualTo(":3");
            assertThat(mover.reply()).isEqualTo("1");
            assertThat(List.of(popper.reply(), popper.reply(), popper.reply())).containsExactly("*2", "k", "2");
        }
        try (RunningServer server = start(JOURNAL, "appendfsync " + fsync);
                TestClient client = server.connect()) {
            assertThat(client.ask("LPOP k")).isEqualTo("3");
            assertThat(client.ask("EXISTS k")).isEqualTo(":0");
            assertThat(client.ask("LPOP moved")).isEqualTo("1");
        }
    }

    /** Pushes, time-outs, CLIENT UNBLOCK and moves race for the same elements. */
    @Large
    @Test
    void everyElementReachesOneClient() throws IOException, InterruptedException, ExecutionException {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("BlockedClientsTest: -Dtorc.seed=" + seed);
        SplittableRandom random = new SplittableRandom(seed);
        ConcurrentLinkedQueue<String> received = new ConcurrentLinkedQueue<>();
        AtomicInteger producers = new AtomicInteger(2);
        try (RunningServer server = new RunningServer();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                int first = i;
                SplittableRandom own = random.split();
                all.add(threads.submit(() -> produce(server, first, own, producers)));
            }
            for (String command : List.of(
                    "BLPOP q1 q2 0.002",
                    "BRPOP q2 q3 q1 0.001",
                    "BLPOP q3 0.003",
                    "BLMOVE q1 q2 LEFT LEFT 0.002",
                    "BLMOVE q2 q3 RIGHT LEFT 0.001")) {
                all.add(threads.submit(() -> consume(server, command, received, producers)));
            }
            all.add(threads.submit(() -> unblock(server, producers)));
            for (Future<?> each : all) {
                each.get();
            }
            try (TestClient control = server.connect()) {
                assertThat(control.info("blocked_clients")).isEqualTo("0");
                for (String queue : List.of("q1", "q2", "q3")) {
                    String element;
                    while (!(element = control.ask("LPOP " + queue)).equals("$-1")) {
                        received.add(element);
                    }
                }
            }
        }
        assertThat(received).hasSize(ELEMENTS).doesNotHaveDuplicates();
    }

    private static Object produce(RunningServer server, int first, SplittableRandom random, AtomicInteger producers)
            throws Exception {
        try (TestClient client = server.connect()) {
            for (int i = first; i < ELEMENTS; i += 2) {
                String push = "RPUSH q" + random.nextInt(1, 4) + " e" + i;
                if (random.nextInt(4) == 0) {
                    client.send("MULTI\r\n" + push + "\r\nEXEC\r\n");
                    for (int line = 0; line < 4; line++) {
                        client.reply();
                    }
                } else {
                    client.ask(push);
                }
            }
        } finally {
            producers.decrementAndGet();
        }
        return "done";
    }

    private static Object consume(
            RunningServer server, String command, ConcurrentLinkedQueue<String> received, AtomicInteger producers)
            throws Exception {
        try (TestClient client = server.connect()) {
            client.ask("CLIENT SETNAME consumer");
            while (producers.get() > 0) {
                String reply = client.ask(command);
                if (reply.equals("*2")) {
                    client.reply();
                    received.add(client.reply());
                }
            }
        }
        return "done";
    }

    private static Object unblock(RunningServer server, AtomicInteger producers) throws Exception {
        try (TestClient client = server.connect()) {
            while (producers.get() > 0) {
                for (int id = 1; id < 12; id++) {
                    client.ask("CLIENT UNBLOCK " + id + (id % 2 == 0 ? " ERROR" : ""));
                }
            }
        }
        return "done";
    }
}
