package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Clients that transfer money between accounts through a proxy, and add up the balances. An account is a hash with a
 * balance and a counter for each transfer that it took part in.
 */
final class Transfers implements AutoCloseable {
    private static final List<String> ACCOUNTS =
            IntStream.range(0, 12).mapToObj(i -> "account:" + i).toList();
    private static final int CLIENTS = 3;
    private static final int TRANSFERS_MAX = 1_000_000;
    private static final long PAUSE_NS = 5_000_000;

    private enum Outcome {
        UNKNOWN,
        DONE,
        NOT_DONE
    }

    private record Transfer(String id, String from, String to) {}

    private final int port;
    private final Map<Transfer, Outcome> outcomes = new ConcurrentHashMap<>();
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ids = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();
    private final List<Thread> clients = new ArrayList<>();
    private volatile String lastReply = "none";
    private volatile boolean isStopped;

    Transfers(int port, long seed) {
        this.port = port;
        for (int i = 0; i < CLIENTS; i++) {
            Random random = new Random(seed + i);
            clients.add(Thread.ofPlatform().daemon().start(() -> run(random)));
        }
    }

    private void run(Random random) {
        while (!isStopped && ids.get() < TRANSFERS_MAX) {
            try (RespConnection client = connect()) {
                for (int i = 0; i < 100 && !isStopped; i++) {
                    if (random.nextInt(4) == 0) {
                        audit(client);
                    } else {
                        transfer(client, random);
                    }
                    LockSupport.parkNanos(PAUSE_NS);
                }
            } catch (IOException | UncheckedIOException e) {
                wrong.add("the proxy has failed: " + e);
                return;
            }
        }
    }

    private RespConnection connect() throws IOException {
        return new RespConnection(TestCluster.HOST, port, 120_000);
    }

    private void transfer(RespConnection client, Random random) {
        int from = random.nextInt(ACCOUNTS.size());
        int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
        Transfer transfer = new Transfer("t" + ids.incrementAndGet(), ACCOUNTS.get(from), ACCOUNTS.get(to));
        List<List<String>> commands = new ArrayList<>();
        if (random.nextBoolean()) {
            commands.add(List.of("HINCRBY", transfer.from, "balance", "-1"));
            commands.add(List.of("HINCRBY", transfer.to, "balance", "1"));
        } else {
            List<RespReply> read = client.callAll(List.of(
                    List.of("WATCH", transfer.from, transfer.to),
                    List.of("HGET", transfer.from, "balance"),
                    List.of("HGET", transfer.to, "balance")));
            if (read.stream().anyMatch(RespReply::isError)) {
                client.call("UNWATCH");
                return;
            }
            commands.add(List.of("HSET", transfer.from, "balance", Long.toString(number(read.get(1)) - 1)));
            commands.add(List.of("HSET", transfer.to, "balance", Long.toString(number(read.get(2)) + 1)));
        }
        commands.add(List.of("HINCRBY", transfer.from, transfer.id, "1"));
        commands.add(List.of("HINCRBY", transfer.to, transfer.id, "1"));
        outcomes.put(transfer, Outcome.UNKNOWN);
        RespReply reply = execute(client, commands);
        lastReply = reply.toString();
        if (reply.items().size() == commands.size()) {
            outcomes.put(transfer, Outcome.DONE);
            done.incrementAndGet();
        } else if (!reply.text().startsWith("UNCERTAIN")) {
            outcomes.put(transfer, Outcome.NOT_DONE);
        }
    }

    /** Returns whether all accounts could be read. */
    private boolean audit(RespConnection client) {
        RespReply reply = execute(
                client,
                ACCOUNTS.stream()
                        .map(account -> List.of("HGET", account, "balance"))
                        .toList());
        if (reply.items().stream().mapToLong(Transfers::number).sum() != 0) {
            wrong.add("the balances are " + reply);
        }
        return !reply.items().isEmpty();
    }

    private static RespReply execute(RespConnection client, List<List<String>> commands) {
        List<List<String>> all = new ArrayList<>(commands);
        all.addFirst(List.of("MULTI"));
        all.add(List.of("EXEC"));
        return client.callAll(all).getLast();
    }

    private static long number(RespReply reply) {
        return reply.kind() == RespReply.NULL_BULK ? 0 : Long.parseLong(reply.text());
    }

    /** Waits until transfers succeed, and no account is blocked. */
    void awaitProgress() throws IOException {
        int before = done.get();
        TestCluster.await("transfers succeed")
                .untilAsserted(() -> assertThat(done.get() > before + 10 || !wrong.isEmpty())
                        .as("the last reply: %s", lastReply)
                        .isTrue());
        try (RespConnection client = connect()) {
            TestCluster.await("all accounts can be read").until(() -> audit(client));
        }
        assertThat(wrong).isEmpty();
    }

    /** Stops the clients, and checks that each transfer happened once or not at all, as its client was told. */
    void check() throws IOException {
        close();
        try (RespConnection client = connect()) {
            TestCluster.await("all accounts can be read").until(() -> audit(client));
            outcomes.forEach((transfer, outcome) -> {
                long from = number(client.expect("HGET", transfer.from, transfer.id));
                long to = number(client.expect("HGET", transfer.to, transfer.id));
                if (from != to || from > 1 || outcome == (from == 0 ? Outcome.DONE : Outcome.NOT_DONE)) {
                    wrong.add(transfer + " is " + outcome + ", but was counted " + from + " and " + to + " times");
                }
            });
        }
        System.out.println("  " + done + " of " + outcomes.size() + " transfers succeeded, and "
                + outcomes.values().stream().filter(Outcome.UNKNOWN::equals).count() + " were uncertain");
        assertThat(wrong).isEmpty();
    }

    @Override
    public void close() {
        isStopped = true;
        TestCluster.await("the clients stop").until(() -> clients.stream().noneMatch(Thread::isAlive));
    }
}
