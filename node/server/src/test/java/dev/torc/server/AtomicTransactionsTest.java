package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TorcServer.Surroundings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions with commands about the server between their writes: beside other clients, and after a crash. */
class AtomicTransactionsTest extends PersistenceFixture {
    private static final int CLIENTS = 8;
    private static final int ROUNDS = Integer.getInteger("torc.transactions", 40);

    private static final List<String> ABOUT_THE_SERVER = List.of(
            "CLIENT SETNAME x",
            "INFO everything",
            "CONFIG GET hz",
            "CONFIG SET hz 10",
            "CONFIG RESETSTAT",
            "CONFIG REWRITE",
            "CLIENT TRACKING ON",
            "CLIENT TRACKING OFF",
            "CLIENT LIST",
            "CLIENT KILL ID 999999",
            "ACL SETUSER somebody",
            "SCRIPT FLUSH",
            "FUNCTION FLUSH",
            "MEMORY STATS",
            "TORC BIGKEYS",
            "DEBUG DIGEST",
            "INVALIDATE TAG t",
            "PUBLISH c m",
            "WAIT 0 0");

    /** Commands that hold a lock of their own while they wait for partitions. */
    private static final List<String> SWITCHES = List.of(
            "CONFIG SET appendonly yes",
            "CONFIG SET notify-keyspace-events KEA",
            "CLIENT TRACKING ON",
            "CONFIG SET appendonly no",
            "CONFIG SET notify-keyspace-events \"\"",
            "CLIENT TRACKING OFF");

    private interface Work {
        void run(TestClient client, int number) throws IOException;
    }

    private static List<Future<?>> startClients(RunningServer server, ExecutorService threads, Work work) {
        return IntStream.range(0, CLIENTS)
                .<Future<?>>mapToObj(number -> threads.submit(() -> {
                    try (TestClient client = server.connect()) {
                        work.run(client, number);
                    }
                    return null;
                }))
                .toList();
    }

    /** Runs a transaction. Returns the first line of each reply, or nothing if a watched key has changed. */
    private static List<String> exec(TestClient client, String... commands) throws IOException {
        client.send("MULTI\r\n" + String.join("\r\n", commands) + "\r\nEXEC\r\n");
        assertThat(client.reply()).isEqualTo("+OK");
        for (String command : commands) {
            assertThat(client.reply()).as(command).isEqualTo("+QUEUED");
        }
        List<String> replies = new ArrayList<>();
        for (int i = elements(client.reply()); i > 0; i--) {
            replies.add(wholeReply(client));
        }
        return replies;
    }

    private static String wholeReply(TestClient client) throws IOException {
        String first = client.reply();
        for (int i = first.matches("\\*\\d+") ? elements(first) : 0; i > 0; i--) {
            wholeReply(client);
        }
        return first;
    }

    private static int elements(String header) {
        assertThat(header).startsWith("*");
        return Integer.parseInt(header.substring(1));
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"CLIENT SETNAME x", "INFO", "CONFIG SET hz 10"})
    void noAcknowledgedUpdateIsLost(String between) throws Exception {
        try (RunningServer server = start("event-loops 4");
                TestClient control = server.connect();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            control.ask("SET k 0");
            List<Future<?>> clients = startClients(server, threads, (client, _) -> {
                for (int done = 0; done < ROUNDS; ) {
                    client.ask("WATCH k");
                    int next = Integer.parseInt(client.ask("GET k")) + 1;
                    done += exec(client, between, "SET k " + next).isEmpty() ? 0 : 1;
                }
            });
            for (Future<?> client : clients) {
                client.get();
            }
            assertThat(control.ask("GET k")).isEqualTo(Integer.toString(CLIENTS * ROUNDS));
        }
    }

    @Large
    @Test
    void nobodyComesBetweenTwoWritesOrHangsWhileTheServerIsReconfigured() throws Exception {
        try (RunningServer server = start("event-loops 4", "appendfsync no");
                TestClient control = server.connect();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> clients = startClients(server, threads, (client, number) -> {
                for (int i = number; i < number + 2 * ROUNDS; i++) {
                    String between = ABOUT_THE_SERVER.get(i % ABOUT_THE_SERVER.size());
                    assertThat(exec(client, "INCR inside", between, "DECR inside"))
                            .as(between)
                            .startsWith(":1")
                            .endsWith(":0");
                }
            });
            for (int i = 0; !clients.stream().allMatch(Future::isDone); i++) {
                assertThat(control.ask(SWITCHES.get(i % SWITCHES.size()))).isEqualTo("+OK");
            }
            for (Future<?> client : clients) {
                client.get();
            }
        }
    }

    @Test
    void longRepliesStayInOrderWithThoseOfCommandsThatWait() throws IOException {
        try (RunningServer server = start();
                TestClient client = server.connect()) {
            for (int i = 0; i < 40; i++) {
                client.ask("RPUSH list" + " element".repeat(2_000));
            }
            assertThat(exec(
                            client,
                            "LRANGE list 0 -1",
                            "CONFIG GET hz",
                            "LRANGE list 1 -1",
                            "CONFIG GET *",
                            "DEL list"))
                    .hasSize(5)
                    .startsWith("*80000", "*2", "*79999")
                    .endsWith(":1");
            assertThat(client.ask("PING")).isEqualTo("+PONG");
        }
    }

    @Test
    void aJournalThatIsCutAnywhereHasAllOfATransactionOrNothing() throws IOException {
        try (RunningServer server = start(JOURNAL, "appendfsync always");
                TestClient client = server.connect()) {
            client.ask("SET before 1");
            exec(client, "SET a 1", "CLIENT SETNAME x", "SET b 1", "INFO", "SET c 1", "CONFIG GET hz", "SET d 1");
        }
        Set<String> found = new TreeSet<>();
        for (long length = Files.size(newestFile(journal)); !found.contains(":1"); length -= 16) {
            try (RunningServer server = new RunningServer(crashedAt(length), Surroundings.none(), JOURNAL);
                    TestClient client = server.connect()) {
                found.add(client.ask("EXISTS before a b c d"));
            }
        }
        assertThat(found).containsExactly(":1", ":5");
    }

    /** Returns a directory with a copy of the journal, whose newest file ends after so many bytes. */
    private Path crashedAt(long length) throws IOException {
        Path copy = Files.createDirectories(directory.resolve("cut-" + length).resolve(journal.getFileName()));
        for (String name : journalFiles()) {
            Files.copy(journal.resolve(name), copy.resolve(name));
        }
        try (FileChannel file = FileChannel.open(newestFile(copy), StandardOpenOption.WRITE)) {
            file.truncate(length);
        }
        return copy.getParent();
    }

    private Path newestFile(Path folder) throws IOException {
        return folder.resolve(journalFiles().stream()
                .filter(name -> name.startsWith("journal-"))
                .toList()
                .getLast());
    }
}
